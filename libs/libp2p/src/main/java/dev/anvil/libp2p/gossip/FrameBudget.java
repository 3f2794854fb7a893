package dev.anvil.libp2p.gossip;

import java.util.concurrent.atomic.AtomicLong;

/** The size of the frames of all peers that were read and are not processed yet. */
final class FrameBudget {
    private final long max;
    private final AtomicLong used = new AtomicLong();

    FrameBudget(long max) {
        this.max = max;
    }

    void acquire(int bytes) {
        used.addAndGet(bytes);
    }

    void release(int bytes) {
        used.addAndGet(-bytes);
    }

    boolean isExhausted() {
        return used.get() > max;
    }

    long used() {
        return used.get();
    }
}
