package dev.anvil.metadata.bucket;

import dev.anvil.model.HistoryLimits;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the history of buckets.
 *
 * @param retention how long buckets without a setting of their own keep deleted and overwritten objects
 * @param pause between two rounds of the background work, if nothing is left to do
 */
@ConfigurationProperties("anvil.history")
public record HistorySettings(
        @DefaultValue("24h") Duration retention,
        @DefaultValue("5s") Duration pause) {
    public static final Duration MAX_RETENTION = HistoryLimits.MAX_RETENTION;

    public HistorySettings {
        if (retention.isNegative() || retention.compareTo(MAX_RETENTION) > 0) {
            throw new InvalidSettingException(
                    "ANVIL_HISTORY_RETENTION",
                    retention.toString(),
                    "choose a duration of 0s to 10 years, such as 24h");
        }
    }
}
