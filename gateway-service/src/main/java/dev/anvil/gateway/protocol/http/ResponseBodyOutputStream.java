package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.security.admission.SlowTransferDetector;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;

/**
 * The body of a response. Buffers that are at least as large as Tomcat's bypass those of the servlet API, see
 * {@link S3HttpOutputBuffer}.
 */
final class ResponseBodyOutputStream extends OutputStream implements WritableByteChannel {
    private final HttpServletRequest request;
    private final HttpServletResponse response;
    private final ServletOutputStream buffered;
    private final SlowTransferDetector transfer;

    ResponseBodyOutputStream(HttpServletRequest request, HttpServletResponse response, SlowTransferDetector transfer)
            throws IOException {
        this.request = request;
        this.response = response;
        this.transfer = transfer;
        transfer.responseStarted();
        this.buffered = response.getOutputStream();
    }

    @Override
    public int write(ByteBuffer bytes) throws IOException {
        int length = bytes.remaining();
        transfer.startWait();
        try {
            if (length < TomcatCustomizer.BUFFER_BYTES) {
                buffered.write(bytes);
            } else {
                response.flushBuffer();
                TomcatInternalsValve.write(request, bytes);
            }
        } finally {
            transfer.endWait(length);
        }
        if (transfer.isTooSlow()) {
            throw new SocketTimeoutException("the client reads the response too slowly");
        }
        return length;
    }

    @Override
    public void write(int b) throws IOException {
        buffered.write(b);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        write(ByteBuffer.wrap(bytes, offset, length));
    }

    @Override
    public void flush() throws IOException {
        transfer.startWait();
        try {
            buffered.flush();
        } finally {
            transfer.endWait(0);
        }
    }

    @Override
    public boolean isOpen() {
        return true;
    }
}
