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
        @DefaultValue("10000") int page,
        @DefaultValue("50ms") Duration pause,
        @DefaultValue("0.01") double maxShare,
        @DefaultValue("1000") int alwaysAllowed) {
    private static final int MAX_PAGE = 10_000;

    public SweepSettings {
        throwIf(page < 1 || page > MAX_PAGE, "anvil.sweep.page", page, "give 1 to " + MAX_PAGE);
        if (maxShare < 0 || maxShare > 1 || alwaysAllowed < 0) {
            throw new IllegalArgumentException(
                    "anvil.sweep.max-share must be from 0 to 1, and always-allowed must not be negative");
        }
        if (every.isNegative() || pause.isNegative()) {
            throw new IllegalArgumentException("anvil.sweep.every and pause must not be negative");
        }
    }

    long limitFor(long shards) {
        return Math.max(alwaysAllowed, (long) (shards * maxShare));
    }
}
