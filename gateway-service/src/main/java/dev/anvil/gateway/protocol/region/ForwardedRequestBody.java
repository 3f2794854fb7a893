package dev.anvil.gateway.protocol.region;

import dev.anvil.gateway.operation.body.FailureTrackingInputStream;
import dev.anvil.gateway.operation.body.RequestBody;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import org.apache.hc.core5.http.io.entity.AbstractHttpEntity;
import org.jspecify.annotations.Nullable;

/**
 * The body of a forwarded request. The client is told to send it only when the other gateway is ready, and at most one
 * buffer of it is held here.
 */
final class ForwardedRequestBody extends AbstractHttpEntity {
    static final int BUFFER_BYTES = 64 * 1024;

    private final RequestBody body;
    private final long length;
    private @Nullable FailureTrackingInputStream opened;

    /** @param length negative for a body that is sent in chunks */
    ForwardedRequestBody(RequestBody body, long length) {
        super((String) null, null, length < 0);
        this.body = body;
        this.length = length;
    }

    /** Returns the failure if reading from the client failed, as opposed to sending to the other gateway. */
    Optional<IOException> failureOfClient() {
        return Optional.ofNullable(opened).flatMap(FailureTrackingInputStream::failure);
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        InputStream in = getContent();
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
            out.write(buffer, 0, count);
        }
        out.flush();
    }

    @Override
    public InputStream getContent() throws IOException {
        opened = body.openRaw();
        return opened;
    }

    @Override
    public long getContentLength() {
        return length;
    }

    @Override
    public boolean isStreaming() {
        return true;
    }

    @Override
    public void close() {
        // The server closes the client's stream.
    }
}
