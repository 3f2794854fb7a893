package dev.anvil.gc.sweep;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * @param every interval between the sweeps of a drive; 0 disables scheduled sweeps
 * @param page shards checked in one step
 * @param pause pause after each step, to leave capacity to clients
 * @param maxShare a sweep stops if it would delete a larger share of a drive's old shards
 * @param alwaysAllowed up to this many old shards are deleted regardless of their share
 */
@ConfigurationProperties("anvil.sweep")
public record SweepSettings(
        @DefaultValue("24h") Duration every,
        @DefaultValue("1000") int page,
        @DefaultValue("20ms") Duration pause,
        @DefaultValue("0.01") double maxShare,
        @DefaultValue("1000") int alwaysAllowed) {
    /** The most shards that a drive deletes in one call. */
    private static final int MAX_PAGE = 1_000;

    public SweepSettings {
        throwIf(page < 1 || page > MAX_PAGE, "anvil.sweep.page", page, "give 1 to " + MAX_PAGE);
        throwIf(
                Double.isNaN(maxShare) || maxShare < 0 || maxShare > 1,
                "ANVIL_SWEEP_MAX_SHARE",
                maxShare,
                "give 0 to 1");
        throwIf(alwaysAllowed < 0, "anvil.sweep.always-allowed", alwaysAllowed, "give 0 or more");
        throwIf(every.isNegative(), "ANVIL_SWEEP_EVERY", every, "give a duration such as 24h");
        throwIf(pause.isNegative(), "anvil.sweep.pause", pause, "give a duration such as 50ms");
    }

    long limitFor(long shards) {
        return Math.max(alwaysAllowed, (long) (shards * maxShare));
    }
}
