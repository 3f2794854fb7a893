package dev.anvil.gc.reconcile;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the rebalancing.
 *
 * @param every the interval between two passes for the same drives; 0 disables rebalancing, but not drains
 * @param settle how long the drives must be unchanged before a pass starts
 * @param difference by how much of their capacity the contents of two disks may differ
 * @param concurrency the number of large blobs that a worker moves at the same time
 */
@ConfigurationProperties("anvil.rebalance")
record RebalanceSettings(
        @DefaultValue("24h") Duration every,
        @DefaultValue("1m") Duration settle,
        @DefaultValue("0.02") double difference,
        @DefaultValue("8") int concurrency) {
    private static final int MAX_CONCURRENCY = 64;

    RebalanceSettings {
        throwIf(every.isNegative(), "ANVIL_REBALANCE_EVERY", every, "give a duration such as 24h");
        throwIf(settle.isNegative(), "ANVIL_REBALANCE_SETTLE", settle, "give a duration such as 1m");
        throwIf(
                Double.isNaN(difference) || difference < 0.001 || difference > 1,
                "ANVIL_REBALANCE_DIFFERENCE",
                difference,
                "give 0.001 to 1");
        throwIf(
                concurrency < 1 || concurrency > MAX_CONCURRENCY,
                "ANVIL_REBALANCE_CONCURRENCY",
                concurrency,
                "give 1 to " + MAX_CONCURRENCY);
    }
}
