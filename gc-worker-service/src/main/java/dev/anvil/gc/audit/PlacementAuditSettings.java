package dev.anvil.gc.audit;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.Name;

/**
 * Settings of the audit.
 *
 * @param every the interval between two comparisons of the catalogue with the drives; 0 means only after a restore
 * @param askEvery the interval at which drives are asked for corrupt shards; 0 disables it
 * @param absence how long a drive may be absent before its shards are reconstructed elsewhere
 */
@ConfigurationProperties("anvil")
public record PlacementAuditSettings(
        @Name("audit.every") @DefaultValue("24h") Duration every,
        @Name("audit.ask-every") @DefaultValue("10s") Duration askEvery,
        @Name("drive-absence") @DefaultValue("30m") Duration absence) {

    public PlacementAuditSettings {
        throwIf(every.isNegative(), "ANVIL_AUDIT_EVERY", every, "give a duration such as 24h");
        throwIf(askEvery.isNegative(), "ANVIL_AUDIT_ASK_EVERY", askEvery, "give a duration such as 10s");
        throwIf(absence.isNegative(), "ANVIL_DRIVE_ABSENCE", absence, "give a duration such as 30m");
    }
}
