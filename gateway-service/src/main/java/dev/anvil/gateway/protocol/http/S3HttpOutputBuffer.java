package dev.anvil.gateway.protocol.http;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.coyote.Response;
import org.apache.coyote.http11.Http11OutputBuffer;
import org.apache.coyote.http11.Http11Processor;
import org.apache.coyote.http11.HttpOutputBuffer;
import org.apache.coyote.http11.OutputFilter;
import org.apache.tomcat.util.buf.MessageBytes;
import org.apache.tomcat.util.net.NioChannel;
import org.springframework.http.HttpStatus;

/**
 * Tomcat's output with two differences. Status lines have a reason phrase: boto3 and the AWS CLI do not recognize
 * {@code 100 Continue} without it, close the connection and never see why a request was refused. And large buffers are
 * written to the socket without a copy.
 */
final class S3HttpOutputBuffer extends Http11OutputBuffer {
    private static final byte[] CONTINUE = "HTTP/1.1 100 Continue\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    private boolean continueSent;

    private S3HttpOutputBuffer(Response response, int headerBytes) {
        super(response, headerBytes);
        outputStreamOutputBuffer = new SocketOutput(outputStreamOutputBuffer);
    }

    /** Writes large buffers as far as the socket accepts them, and leaves it to Tomcat to wait for slow clients. */
    private final class SocketOutput implements HttpOutputBuffer {
        private static final int BLOCKING_WRITE_BYTES = 64 * 1024;

        private final HttpOutputBuffer tomcat;

        SocketOutput(HttpOutputBuffer tomcat) {
            this.tomcat = tomcat;
        }

        @Override
        public int doWrite(ByteBuffer chunk) throws IOException {
            if (!chunk.isDirect() || chunk.remaining() < TomcatCustomizer.BUFFER_BYTES || hasDataToWrite()) {
                return tomcat.doWrite(chunk);
            }
            int length = chunk.remaining();
            int end = chunk.limit();
            while (chunk.hasRemaining()) {
                // After a connection is closed, Tomcat uses the same object for another one.
                NioChannel socket = (NioChannel) socketWrapper.getSocket();
                int written = socket.getClass() == NioChannel.class ? socket.write(chunk) : 0;
                byteCount += written;
                if (written == 0) {
                    chunk.limit(Math.min(end, chunk.position() + BLOCKING_WRITE_BYTES));
                    int _ = tomcat.doWrite(chunk);
                    tomcat.flush();
                    chunk.limit(end);
                }
            }
            return length;
        }

        @Override
        public long getBytesWritten() {
            return tomcat.getBytesWritten();
        }

        @Override
        public void flush() throws IOException {
            tomcat.flush();
        }

        @Override
        public void end() throws IOException {
            tomcat.end();
        }
    }

    /** Tomcat has no API for replacing its output buffer (ADR 49). */
    static void install(Http11Processor processor, Response response, int headerBytes) {
        try {
            Field field = Http11Processor.class.getDeclaredField("outputBuffer");
            field.setAccessible(true);
            S3HttpOutputBuffer replacement = new S3HttpOutputBuffer(response, headerBytes);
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
        write(("HTTP/1.1 " + status + " " + reason + "\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    /** Tomcat creates a {@code CharsetEncoder} for each name and each value, which plain texts do not need. */
    @Override
    public void sendHeader(MessageBytes name, MessageBytes value) {
        if (isPrintableAscii(name) && isPrintableAscii(value)) {
            write((name.getString() + ": " + value.getString() + "\r\n").getBytes(StandardCharsets.ISO_8859_1));
        } else {
            super.sendHeader(name, value);
        }
    }

    private static boolean isPrintableAscii(MessageBytes field) {
        if (field.getType() != MessageBytes.T_STR) {
            return false;
        }
        String text = field.getString();
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < ' ' || text.charAt(i) > '~') {
                return false;
            }
        }
        return true;
    }

    @Override
    public void sendAck() throws IOException {
        if (!response.isCommitted() && !continueSent) {
            continueSent = true;
            socketWrapper.write(isBlocking(), CONTINUE, 0, CONTINUE.length);
            if (flushBuffer(true)) {
                throw new IOException("the client does not read the interim response");
            }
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
