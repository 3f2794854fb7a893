package dev.anvil.postgres.tunnel;

import java.io.Closeable;
import java.io.IOException;

/** One end of a connection. One thread may read while another writes, and closing it ends both. */
public interface Pipe extends Closeable {
    /** Returns at least one byte, or none at the end. */
    byte[] read() throws IOException;

    /** Waits while the other end does not read. The caller must not change the bytes afterwards. */
    void write(byte[] bytes) throws IOException;
}
