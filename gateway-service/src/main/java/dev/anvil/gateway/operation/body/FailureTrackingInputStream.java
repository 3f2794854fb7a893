package dev.anvil.gateway.operation.body;

import dev.anvil.model.io.BulkFilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Forwards raw bytes and records whether the stream ended or failed, so that a failure can be attributed to the client.
 */
public final class FailureTrackingInputStream extends BulkFilterInputStream {
    private boolean atEnd;
    private @Nullable IOException failure;

    FailureTrackingInputStream(InputStream raw) {
        super(raw);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        try {
            int count = in.read(buffer, offset, length);
            atEnd |= count < 0;
            return count;
        } catch (IOException e) {
            failure = e;
            throw e;
        }
    }

    boolean isAtEnd() {
        return atEnd;
    }

    public Optional<IOException> failure() {
        return Optional.ofNullable(failure);
    }

    /** Does not close the client's connection, which is reused. */
    @Override
    public void close() {
        // The server owns the underlying stream.
    }
}
