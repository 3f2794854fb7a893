package dev.anvil.storage.engine;

import java.time.Duration;
import java.time.InstantSource;

/**
 * Notices that a thread has been waiting for its disk for too long. A disk that hangs returns no error, so the thread
 * cannot report this itself. One thread begins and ends its steps, and any thread may ask.
 */
final class StallDetector {
    /** Gateways wait for as long if they cannot do without the drive. */
    static final Duration LIMIT = Duration.ofSeconds(15);

    private static final long IDLE = Long.MAX_VALUE;

    private final InstantSource clock;
    private volatile long deadlineMillis = IDLE;

    StallDetector(InstantSource clock) {
        this.clock = clock;
    }

    void begin() {
        deadlineMillis = clock.millis() + LIMIT.toMillis();
    }

    void end() {
        deadlineMillis = IDLE;
    }

    boolean isStalled() {
        return clock.millis() > deadlineMillis;
    }
}
