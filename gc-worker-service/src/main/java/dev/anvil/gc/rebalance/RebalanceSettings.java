package dev.anvil.gc.rebalance;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the rebalancing.
 *
 * @param every the interval between two passes for the same drives; 0 disables rebalancing
 * @param settle how long the drives must be unchanged before a pass starts
 * @param share the share of its time that a worker spends on rebalancing while clients are active
 * @param difference by how much of their capacity the contents of two disks may differ
 * @param concurrency the number of blobs that a worker moves at the same time
 */
@ConfigurationProperties("anvil.rebalance")
record RebalanceSettings(
        @DefaultValue("24h") Duration every,
        @DefaultValue("1m") Duration settle,
        @DefaultValue("0.05") double share,
        @DefaultValue("0.02") double difference,
        @DefaultValue("4") int concurrency) {
    private static final int MAX_CONCURRENCY = 64;

    RebalanceSettings {
        throwIf(every.isNegative(), "ANVIL_REBALANCE_EVERY", every, "give a duration such as 24h");
        throwIf(settle.isNegative(), "ANVIL_REBALANCE_SETTLE", settle, "give a duration such as 1m");
        requireShare("ANVIL_REBALANCE_SHARE", share);
        requireShare("ANVIL_REBALANCE_DIFFERENCE", difference);
        throwIf(
                concurrency < 1 || concurrency > MAX_CONCURRENCY,
                "ANVIL_REBALANCE_CONCURRENCY",
                concurrency,
                "give 1 to " + MAX_CONCURRENCY);
    }

    private static void requireShare(String variable, double value) {
        throwIf(Double.isNaN(value) || value < 0.001 || value > 1, variable, value, "give 0.001 to 1");
    }
}
