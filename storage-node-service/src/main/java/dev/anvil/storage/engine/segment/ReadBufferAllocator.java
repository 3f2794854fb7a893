package dev.anvil.storage.engine.segment;

import java.nio.ByteBuffer;

/** Provides the buffers that records are read into. */
@FunctionalInterface
public interface ReadBufferAllocator {
    /** Returns a buffer for the caller's exclusive use with exactly {@code size} bytes remaining. */
    ByteBuffer take(int size);
}
