package dev.anvil.storage.engine;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Notices that a thread has been waiting for its disk for too long. A disk that hangs returns no error, so the thread
 * cannot report this itself. One thread begins and ends its steps, and any thread may ask.
 */
final class StallDetector {
    /** Leaves a disk 15 seconds to spin up. Gateways wait for as long if they cannot do without the drive. */
    static final Duration LIMIT = Duration.ofSeconds(20);

    /** For work that no request waits for. */
    static final Duration BACKGROUND_LIMIT = Duration.ofMinutes(10);

    private static final long IDLE = Long.MAX_VALUE;

    private final InstantSource clock;
    private final Duration limit;
    private volatile long deadlineMillis = IDLE;

    StallDetector(InstantSource clock, Duration limit) {
        this.limit = limit;
        this.clock = clock;
    }

    void begin() {
        deadlineMillis = clock.millis() + limit.toMillis();
    }

    void end() {
        deadlineMillis = IDLE;
    }

    void watch(Runnable step) {
        begin();
        try {
            step.run();
        } finally {
            end();
        }
    }

    Optional<String> warning(String work) {
        return isStalled()
                ? Optional.of(work + " has made no progress for " + limit.toMinutes() + " minutes")
                : Optional.empty();
    }

    boolean isStalled() {
        return clock.millis() > deadlineMillis;
    }
}
