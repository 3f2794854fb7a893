package dev.anvil.postgres.backup;

import dev.anvil.model.ByteRange;
import java.io.IOException;
import java.nio.channels.WritableByteChannel;

/** Reads blobs from the drives of a running store, in the disk time that clients leave. Thread-safe. */
public interface DriveContents extends AutoCloseable {
    /**
     * Returns false if too few shards can be read. A part of the range may have been written then.
     *
     * @param layout the result of the SQL function {@code pack_blob}
     */
    boolean read(byte[] layout, ByteRange range, WritableByteChannel out) throws IOException;

    @Override
    void close();
}
