package dev.anvil.model.io;

import java.io.IOException;
import java.io.InputStream;

/** Reads another stream. Unlike with a {@link java.io.FilterInputStream}, no method bypasses the read of a subclass. */
public abstract class BulkFilterInputStream extends BulkInputStream {
    protected final InputStream in;

    protected BulkFilterInputStream(InputStream in) {
        this.in = in;
    }

    @Override
    public int available() throws IOException {
        return in.available();
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
