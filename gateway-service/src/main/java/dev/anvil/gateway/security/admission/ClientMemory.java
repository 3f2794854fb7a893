package dev.anvil.gateway.security.admission;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The heap that connections, waiting requests, slow transfers and watchers share with the permits of the {@link
 * Admission}, so that each of them can use nearly all of it. Permits get half of what the others leave.
 */
public final class ClientMemory {
    /**
     * The maximum memory of a running request. An upload needs a stripe with its parity units and blocks that wait for
     * their digests, and the largest documents need less.
     */
    public static final long PERMIT_BYTES = 3 << 20;

    /** This part of the memory remains free for reading new requests, and for refusing them. */
    private static final int HEADROOM_DIVISOR = 32;

    private final long totalBytes;
    private final int minPermits;
    private final int maxPermits;
    private final AtomicLong heldBytes = new AtomicLong();
    private volatile int permitsInUse;

    /** @param minPermits the permits whose memory is never used for anything else */
    public ClientMemory(long totalBytes, int minPermits, int maxPermits) {
        this.totalBytes = totalBytes;
        this.minPermits = minPermits;
        this.maxPermits = maxPermits;
    }

    public static long permitsIn(long bytes) {
        return bytes / 2 / PERMIT_BYTES;
    }

    int permits() {
        return Math.clamp(permitsIn(totalBytes - heldBytes.get()), minPermits, maxPermits);
    }

    int permitsInUse() {
        return permitsInUse;
    }

    void setPermitsInUse(int permits) {
        permitsInUse = permits;
    }

    public long totalBytes() {
        return totalBytes;
    }

    public long usedBytes() {
        return heldBytes.get() + permitsInUse * PERMIT_BYTES;
    }

    public long freeBytes() {
        return totalBytes - heldBytes.get() - Math.max(minPermits, permitsInUse) * PERMIT_BYTES;
    }

    public long headroomBytes() {
        return totalBytes / HEADROOM_DIVISOR;
    }

    /** Returns the free bytes that requests may keep while they wait. */
    long spareBytes() {
        return freeBytes() - headroomBytes();
    }

    /**
     * Counts bytes as used without a check. The caller has seen that they are free, and the headroom covers callers
     * that do so at the same time.
     */
    public void charge(long bytes) {
        heldBytes.addAndGet(bytes);
    }

    public void release(long bytes) {
        heldBytes.addAndGet(-bytes);
    }
}
