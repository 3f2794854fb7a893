package dev.anvil.storage.engine.disk;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Writes zeros from buffers that all drives share. */
public final class ZeroFiller {
    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(1 << 20).asReadOnlyBuffer();

    private ZeroFiller() {}

    /** Writes a buffer of zeros at a position of a file. */
    public interface Writer {
        void write(long position, ByteBuffer zeros) throws IOException;
    }

    public static void write(long from, long upTo, Writer writer) throws IOException {
        for (long at = from; at < upTo; at += ZEROS.capacity()) {
            writer.write(at, ZEROS.duplicate().limit((int) Math.min(ZEROS.capacity(), upTo - at)));
        }
    }
}
