package dev.anvil.gateway.protocol.http;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.catalina.connector.ClientAbortException;
import org.apache.coyote.ActionCode;
import org.apache.coyote.Response;
import org.apache.coyote.http11.Http11OutputBuffer;
import org.apache.coyote.http11.Http11Processor;
import org.apache.coyote.http11.HttpOutputBuffer;
import org.apache.coyote.http11.OutputFilter;
import org.apache.tomcat.util.buf.MessageBytes;
import org.springframework.http.HttpStatus;

/**
 * Tomcat's output with two differences. Status lines have a reason phrase: boto3 and the AWS CLI do not recognize
 * {@code 100 Continue} without it, close the connection and never see why a request was refused. And it has no buffers
 * between responses, because it writes to the {@link ClientChannel}.
 */
final class S3HttpOutputBuffer extends Http11OutputBuffer {
    private static final byte[] CONTINUE = "HTTP/1.1 100 Continue\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    /** The index of the note of a response that refers to its output. Tomcat uses the first indexes itself. */
    private static final int NOTE = 20;

    private StringBuilder head = new StringBuilder(0);
    private boolean continueSent;

    private S3HttpOutputBuffer(Response response) {
        super(response, 0);
        response.setNote(NOTE, this);
        outputStreamOutputBuffer = new SocketOutput();
    }

    static ClientChannel channelOf(Response response) throws IOException {
        if (((S3HttpOutputBuffer) response.getNote(NOTE)).socketWrapper.getSocket() instanceof ClientChannel channel) {
            return channel;
        }
        throw new ClientAbortException("the connection is closed");
    }

    private final class SocketOutput implements HttpOutputBuffer {
        @Override
        public int doWrite(ByteBuffer chunk) throws IOException {
            int length = chunk.remaining();
            try {
                channelOf(response).append(chunk);
            } catch (IOException e) {
                response.action(ActionCode.CLOSE_NOW, e);
                throw e;
            }
            byteCount += length;
            return length;
        }

        @Override
        public long getBytesWritten() {
            return byteCount;
        }

        @Override
        public void flush() throws IOException {
            channelOf(response).flush();
        }

        @Override
        public void end() throws IOException {
            flush();
        }
    }

    /** Tomcat has no API for replacing its output buffer (ADR 49). */
    static void install(Http11Processor processor, Response response) {
        try {
            Field field = Http11Processor.class.getDeclaredField("outputBuffer");
            field.setAccessible(true);
            S3HttpOutputBuffer replacement = new S3HttpOutputBuffer(response);
            for (OutputFilter filter : ((Http11OutputBuffer) field.get(processor)).getFilters()) {
                replacement.addFilter(filter);
            }
            field.set(processor, replacement);
            response.setOutputBuffer(replacement);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "this version of Tomcat is not supported: reason phrases cannot be sent", e);
        }
    }

    @Override
    public void sendStatus(int status) {
        HttpStatus httpStatus = HttpStatus.resolve(status);
        String reason = httpStatus == null ? "Status" : httpStatus.getReasonPhrase();
        head = new StringBuilder(512)
                .append("HTTP/1.1 ")
                .append(status)
                .append(' ')
                .append(reason)
                .append("\r\n");
    }

    @Override
    public void sendHeader(MessageBytes name, MessageBytes value) {
        append(name).append(": ");
        append(value).append("\r\n");
    }

    /** Replaces control characters, with which a stored value could add headers. */
    private StringBuilder append(MessageBytes field) {
        String text = field.toString();
        int start = head.length();
        head.append(text);
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if ((character < ' ' && character != '\t') || character == 0x7f) {
                head.setCharAt(start + i, ' ');
            }
        }
        return head;
    }

    @Override
    public void endHeaders() {
        head.append("\r\n");
    }

    @Override
    protected void writeHeaders() throws IOException {
        byte[] bytes = head.toString().getBytes(StandardCharsets.ISO_8859_1);
        head = new StringBuilder(0);
        channelOf(response).append(ByteBuffer.wrap(bytes));
    }

    @Override
    public void sendAck() throws IOException {
        if (!response.isCommitted() && !continueSent) {
            continueSent = true;
            channelOf(response).send(ByteBuffer.wrap(CONTINUE));
        }
    }

    @Override
    public void nextRequest() {
        super.nextRequest();
        continueSent = false;
    }

    @Override
    public void recycle() {
        super.recycle();
        continueSent = false;
    }
}
