package dev.anvil.gateway.operation.body;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * A block of a body that is shared by the digests. It is filled by one thread, then read only, and released by the last
 * reader.
 */
final class DigestBlock implements DigestThread.Event {
    private final byte[] bytes;
    private final AtomicInteger readers;
    private final Consumer<byte[]> onRelease;
    private int length;

    DigestBlock(byte[] bytes, int readers, Consumer<byte[]> onRelease) {
        this.bytes = bytes;
        this.readers = new AtomicInteger(readers);
        this.onRelease = onRelease;
    }

    /** Copies as many bytes as there is space for and returns their number. */
    int fill(byte[] from, int offset, int count) {
        int copied = Math.min(count, bytes.length - length);
        System.arraycopy(from, offset, bytes, length, copied);
        length += copied;
        return copied;
    }

    boolean isFull() {
        return length == bytes.length;
    }

    void feed(Digest digest) {
        digest.update(bytes, 0, length);
    }

    void release() {
        if (readers.decrementAndGet() == 0) {
            onRelease.accept(bytes);
        }
    }
}
