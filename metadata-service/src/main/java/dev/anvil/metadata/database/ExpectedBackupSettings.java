package dev.anvil.metadata.database;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/** @param every how often a CronJob or another scheduler creates backups; set as {@code ANVIL_BACKUP_EVERY} */
@ConfigurationProperties("anvil.backup")
public record ExpectedBackupSettings(@Nullable Duration every) {
    /** Returns zero if no backups are expected. */
    public Duration interval() {
        return every == null ? Duration.ZERO : every;
    }
}
