package dev.anvil.storage.engine.disk;

import java.nio.ByteBuffer;

/** Several buffers as one sequence of bytes that is consumed from the front. */
final class BufferSequence {
    private final ByteBuffer[] buffers;
    private int first;

    BufferSequence(ByteBuffer... buffers) {
        this.buffers = buffers;
    }

    long remaining() {
        long remaining = 0;
        for (int i = first; i < buffers.length; i++) {
            remaining += buffers[i].remaining();
        }
        return remaining;
    }

    /** Fills the target as far as bytes remain. */
    void drainTo(ByteBuffer target) {
        while (target.hasRemaining() && first < buffers.length) {
            ByteBuffer source = buffers[first];
            int count = Math.min(target.remaining(), source.remaining());
            target.put(source.slice(source.position(), count));
            source.position(source.position() + count);
            if (!source.hasRemaining()) {
                first++;
            }
        }
    }

    /** Returns a copy of the next {@code count} bytes. */
    ByteBuffer take(int count) {
        ByteBuffer taken = ByteBuffer.allocate(count);
        drainTo(taken);
        return taken.flip();
    }

    /** Returns the remaining buffers without copying. */
    ByteBuffer[] rest() {
        return buffers;
    }
}
