package dev.anvil.runtime.log;

import static java.util.Objects.requireNonNull;

import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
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

    /**
     * Repeats an operation every second for as long as its failure is temporary. An interrupt ends the wait with the
     * last failure.
     *
     * @param reason describes a temporary failure for the log
     */
    public <T> T await(Supplier<T> operation, Predicate<Throwable> isTemporary, Function<Throwable, String> reason) {
        Retry retry = Retry.of(
                dependency,
                RetryConfig.custom()
                        .maxAttempts(Integer.MAX_VALUE)
                        .waitDuration(Duration.ofSeconds(1))
                        .retryOnException(isTemporary)
                        .build());
        retry.getEventPublisher().onRetry(event -> failed(reason.apply(requireNonNull(event.getLastThrowable()))));
        T result = retry.executeSupplier(operation);
        succeeded();
        return result;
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
