package dev.anvil.blob;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;

/** Receives the bytes of a blob: the remaining bytes of a buffer, which is reused after the call. */
@FunctionalInterface
public interface BlobSink {
    void write(ByteBuffer bytes) throws IOException;

    /** Receives the units of a stripe together, for sinks that pay for each call. */
    default void write(ByteBuffer[] units) throws IOException {
        for (ByteBuffer unit : units) {
            write(unit);
        }
    }

    /** Passes buffers directly to streams that are also channels, and as arrays to others. */
    static BlobSink to(OutputStream out) {
        if (!(out instanceof WritableByteChannel channel)) {
            return new OutputStreamSink(out);
        }
        return bytes -> {
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
        };
    }
}
