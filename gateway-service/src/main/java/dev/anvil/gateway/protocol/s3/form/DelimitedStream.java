package dev.anvil.gateway.protocol.s3.form;

import dev.anvil.model.io.BulkInputStream;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.io.IOException;
import java.io.InputStream;

/**
 * Reads up to a delimiter. The data behind it can be read after calling {@link #next}. Input that ends without a
 * delimiter is an error, which is thrown after its last byte was read.
 */
final class DelimitedStream extends BulkInputStream {
    private static final int BUFFER_BYTES = 64 * 1024;

    private final InputStream in;
    private final byte[] delimiter;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int from;
    private int to;
    /** The number of buffered bytes from {@link #from} on that are known to precede the delimiter. */
    private int readable;

    private boolean atDelimiter;
    private boolean ended;

    DelimitedStream(InputStream in, byte[] delimiter) {
        this.in = in;
        this.delimiter = delimiter.clone();
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (readable == 0 && !findReadable()) {
            return -1;
        }
        int read = Math.min(length, readable);
        System.arraycopy(buffer, from, bytes, offset, read);
        from += read;
        readable -= read;
        return read;
    }

    /** Skips the delimiter. */
    void next() {
        if (!atDelimiter) {
            throw new IllegalStateException("the delimiter was not found");
        }
        from += delimiter.length;
        atDelimiter = false;
    }

    /** Determines how many bytes precede the delimiter; returns false if it is next. */
    private boolean findReadable() throws IOException {
        while (!atDelimiter) {
            int found = findDelimiter();
            if (found >= 0) {
                readable = found - from;
                atDelimiter = readable == 0;
                if (readable > 0) {
                    return true;
                }
            } else if (to - from >= delimiter.length) {
                readable = to - from - delimiter.length + 1;
                return true;
            } else if (!ended) {
                fill();
            } else if (to > from) {
                readable = to - from;
                return true;
            } else {
                throw new S3ErrorException(S3ErrorCode.MALFORMED_POST_REQUEST);
            }
        }
        return false;
    }

    private int findDelimiter() {
        for (int at = from; at <= to - delimiter.length; at++) {
            if (isDelimiterAt(at)) {
                return at;
            }
        }
        return -1;
    }

    private boolean isDelimiterAt(int at) {
        for (int i = 0; i < delimiter.length; i++) {
            if (buffer[at + i] != delimiter[i]) {
                return false;
            }
        }
        return true;
    }

    private void fill() throws IOException {
        System.arraycopy(buffer, from, buffer, 0, to - from);
        to -= from;
        from = 0;
        int read = in.read(buffer, to, buffer.length - to);
        ended = read < 0;
        to += Math.max(read, 0);
    }
}
