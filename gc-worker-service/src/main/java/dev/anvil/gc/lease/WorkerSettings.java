package dev.anvil.gc.lease;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the worker.
 *
 * @param concurrency the number of tasks that run at the same time; a batch counts as one
 * @param lease the duration of a lease, which is extended after every third of it
 * @param poll how long the queue may wait for tasks before it answers
 * @param unknownAfter the delay before a task of an unknown type is tried again
 * @param drain how long running tasks may take when the worker stops
 */
@ConfigurationProperties("anvil.worker")
public record WorkerSettings(
        @DefaultValue("16") int concurrency,
        @DefaultValue("60s") Duration lease,
        @DefaultValue("10s") Duration poll,
        @DefaultValue("1m") Duration unknownAfter,
        @DefaultValue("10s") Duration drain) {
    /** The maximum number of tasks that one request can lease. */
    public static final int MAX_CONCURRENCY = 100;

    public WorkerSettings {
        throwIf(
                concurrency < 1 || concurrency > MAX_CONCURRENCY,
                "ANVIL_WORKER_CONCURRENCY",
                concurrency,
                "give 1 to " + MAX_CONCURRENCY + "; for more, start more workers");
        throwIf(lease.compareTo(Duration.ofSeconds(3)) < 0, "anvil.worker.lease", lease, "give at least 3s");
        throwIf(
                poll.isNegative() || poll.compareTo(Duration.ofSeconds(20)) > 0,
                "anvil.worker.poll",
                poll,
                "give at most 20s");
    }
}
