package dev.anvil.model.io;

import java.io.IOException;
import java.io.InputStream;

/** A stream that implements only the read into an array. Single bytes and skipped ones pass through it as well. */
public abstract class BulkInputStream extends InputStream {
    @Override
    public final int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public abstract int read(byte[] bytes, int offset, int length) throws IOException;
}
