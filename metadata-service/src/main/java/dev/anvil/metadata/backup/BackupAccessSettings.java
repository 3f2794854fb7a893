package dev.anvil.metadata.backup;

import dev.anvil.runtime.setting.KnownSetting;
import java.util.Map;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/** How a bucket with backups is reached; set as {@code ANVIL_BACKUP_ACCESS_KEY} and so on. */
@ConfigurationProperties("anvil.backup")
record BackupAccessSettings(
        @DefaultValue("") String accessKey,
        @DefaultValue("") String secretKey,
        @DefaultValue("") String region,
        @DefaultValue("") String ca) {

    Map<String, String> variables() {
        return Map.of(
                KnownSetting.ANVIL_BACKUP_ACCESS_KEY.name(), accessKey,
                KnownSetting.ANVIL_BACKUP_SECRET_KEY.name(), secretKey,
                KnownSetting.ANVIL_BACKUP_REGION.name(), region,
                KnownSetting.ANVIL_BACKUP_CA.name(), ca);
    }

    @Override
    public String toString() {
        return "BackupAccessSettings[hidden]";
    }
}
