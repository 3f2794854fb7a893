package dev.anvil.storage.engine.disk;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;

/** The buffers in which the rotating drives of a node gather units. They are created on demand. Thread-safe. */
public final class RunBuffers {
    /** The size of the units of a fast upload. */
    public static final int BYTES = 256 << 10;

    /** For drives that need no runs. */
    public static final RunBuffers NONE = new RunBuffers(0);

    /** A disk writes them in a third of a second, for which a seal may have to wait. */
    private static final int MAX_PER_DRIVE = 192;

    private final long maxBytes;
    private final int unitBytes;
    private volatile int driveCount = 1;
    private final Deque<ByteBuffer> free = new ArrayDeque<>();
    private long taken;

    public RunBuffers(long maxBytes) {
        this(maxBytes, BYTES);
    }

    /** Simulations use shorter units. */
    public RunBuffers(long maxBytes, int unitBytes) {
        this.maxBytes = maxBytes;
        this.unitBytes = unitBytes;
    }

    public int unitBytes() {
        return unitBytes;
    }

    public void setDriveCount(int count) {
        driveCount = Math.max(1, count);
    }

    /** Each drive keeps to its part, so that a drive that hangs cannot take the buffers of the others. */
    public int perDrive() {
        return Math.clamp(maxBytes / driveCount / unitBytes, 1, MAX_PER_DRIVE);
    }

    public synchronized ByteBuffer take() {
        ByteBuffer buffer = free.isEmpty()
                ? ByteBuffer.allocateDirect(unitBytes)
                : free.pop().clear();
        taken++;
        return buffer;
    }

    public synchronized void release(ByteBuffer buffer) {
        taken--;
        free.push(buffer);
    }

    public synchronized long usedBytes() {
        return taken * unitBytes;
    }

    /** The next garbage collection frees them. */
    public synchronized void dropUnused() {
        free.clear();
    }
}
