package dev.anvil.gc.move;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of moves.
 *
 * @param keep how long replaced shards stay on their drives, because backups of the catalogue refer to them
 */
@ConfigurationProperties("anvil.move")
record MoveSettings(@DefaultValue("48h") Duration keep) {
    MoveSettings {
        throwIf(
                keep.isNegative() || keep.compareTo(Duration.ofDays(365)) > 0,
                "ANVIL_KEEP_MOVED_SHARDS",
                keep,
                "give 0s to 365d");
    }
}
