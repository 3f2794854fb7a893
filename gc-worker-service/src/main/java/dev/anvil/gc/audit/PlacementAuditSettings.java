package dev.anvil.gc.audit;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the audit.
 *
 * @param every the interval between two comparisons of the catalogue with the drives; 0 means only after a restore
 * @param page the number of blobs that are compared in one step
 * @param askEvery the interval at which drives are asked for corrupt shards; 0 disables it
 * @param absence how long a drive may be absent before its shards are reconstructed elsewhere
 */
@ConfigurationProperties("anvil.audit")
public record PlacementAuditSettings(
        @DefaultValue("1h") Duration every,
        @DefaultValue("1000") int page,
        @DefaultValue("10s") Duration askEvery,
        @DefaultValue("30m") Duration absence) {
    private static final int MAX_PAGE = 1_000;

    public PlacementAuditSettings {
        throwIf(page < 1 || page > MAX_PAGE, "anvil.audit.page", page, "choose 1 to " + MAX_PAGE);
        if (every.isNegative() || askEvery.isNegative() || absence.isNegative()) {
            throw new IllegalArgumentException("the durations of anvil.audit must not be negative");
        }
    }
}
