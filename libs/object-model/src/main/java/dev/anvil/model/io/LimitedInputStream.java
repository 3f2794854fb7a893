package dev.anvil.model.io;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.Supplier;

/** Fails as soon as more bytes were read than the limit allows. */
public final class LimitedInputStream extends BulkFilterInputStream {
    private final Supplier<RuntimeException> tooLong;
    private long remaining;

    public LimitedInputStream(InputStream in, long maxBytes, Supplier<RuntimeException> tooLong) {
        super(in);
        this.remaining = maxBytes;
        this.tooLong = tooLong;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        int read = in.read(bytes, offset, length);
        remaining -= Math.max(read, 0);
        if (remaining < 0) {
            throw tooLong.get();
        }
        return read;
    }
}
