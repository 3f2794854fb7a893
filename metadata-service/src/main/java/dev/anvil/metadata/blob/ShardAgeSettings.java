package dev.anvil.metadata.blob;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The ages that protect shards (docs/PROTOCOL.md, rules C and S).
 *
 * @param commitAge the maximum age of a shard that a transaction may refer to for the first time
 * @param sweepAge the minimum age at which an unreferenced shard is garbage
 * @param reclaimDelay how long the shards of a dead blob stay, for readers that have already read its placement
 */
@ConfigurationProperties("anvil")
public record ShardAgeSettings(
        @DefaultValue("24h") Duration commitAge,
        @DefaultValue("48h") Duration sweepAge,
        @DefaultValue("30s") Duration reclaimDelay) {
    /** How far the clock of a gateway may be ahead, as in the schema's function check_id_ages. */
    static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(15);

    void validate() {
        throwIf(
                commitAge.isNegative() || commitAge.isZero(),
                "ANVIL_COMMIT_AGE",
                commitAge,
                "choose a duration such as 24h");
        throwIf(
                sweepAge.compareTo(commitAge) <= 0,
                "ANVIL_SWEEP_AGE",
                sweepAge,
                "choose a duration longer than ANVIL_COMMIT_AGE (" + commitAge
                        + "), otherwise the sweep would delete shards that a commit may still refer to");
        throwIf(reclaimDelay.isNegative(), "ANVIL_RECLAIM_DELAY", reclaimDelay, "choose a duration such as 30s");
    }

    /** Returns how long commits are remembered. A commit that is repeated after that is refused because of its age. */
    public Duration commitRetention() {
        return commitAge.plus(CLOCK_TOLERANCE);
    }
}
