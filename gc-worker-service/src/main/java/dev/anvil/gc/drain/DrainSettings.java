package dev.anvil.gc.drain;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the drain.
 *
 * @param every the interval at which the worker looks for drives to drain; 0 disables draining
 * @param again when a drained drive is checked again, because a running upload may have added a shard
 * @param page the number of blobs that are checked in one step
 * @param concurrency the number of shards of one drive that are moved at the same time
 */
@ConfigurationProperties("anvil.drain")
record DrainSettings(
        @DefaultValue("2s") Duration every,
        @DefaultValue("10m") Duration again,
        @DefaultValue("1000") int page,
        @DefaultValue("4") int concurrency) {
    private static final int MAX_PAGE = 1_000;
    private static final int MAX_CONCURRENCY = 64;

    DrainSettings {
        throwIf(page < 1 || page > MAX_PAGE, "anvil.drain.page", page, "give 1 to " + MAX_PAGE);
        throwIf(
                concurrency < 1 || concurrency > MAX_CONCURRENCY,
                "ANVIL_DRAIN_CONCURRENCY",
                concurrency,
                "give 1 to " + MAX_CONCURRENCY);
        throwIf(every.isNegative(), "anvil.drain.every", every, "give a duration such as 2s");
        throwIf(again.isNegative(), "anvil.drain.again", again, "give a duration such as 10m");
    }
}
