package dev.anvil.runtime.log;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs what a starting service is waiting for: the first failure immediately, later ones rarely, and the end of the
 * wait. Not thread-safe.
 */
public final class StartupWaitLog {
    /** Messages of this logger are shown on the terminal while {@code anvil up} starts. */
    public static final Logger LOG = LoggerFactory.getLogger(StartupWaitLog.class);

    private static final Duration REPEAT_EVERY = Duration.ofMinutes(5);

    private final String dependency;
    private final InstantSource clock;
    private @Nullable Instant since;
    private Instant reportedAt = Instant.EPOCH;

    /** @param dependency name and address of what the service is waiting for */
    public StartupWaitLog(String dependency, InstantSource clock) {
        this.dependency = dependency;
        this.clock = clock;
    }

    public void failed(String reason) {
        Instant now = clock.instant();
        Instant began = since == null ? now : since;
        since = began;
        if (Duration.between(reportedAt, now).compareTo(REPEAT_EVERY) >= 0) {
            reportedAt = now;
            LOG.warn("Waiting for {} since {}: {}", dependency, began.truncatedTo(ChronoUnit.SECONDS), reason);
        }
    }

    public void succeeded() {
        if (since != null) {
            Duration waited = Duration.between(since, clock.instant());
            LOG.info("Reachable: {} after {} s", dependency, waited.toSeconds());
            since = null;
            reportedAt = Instant.EPOCH;
        }
    }
}
