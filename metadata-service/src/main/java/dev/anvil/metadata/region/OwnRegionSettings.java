package dev.anvil.metadata.region;

import dev.anvil.model.RegionName;
import dev.anvil.runtime.setting.RegionSettingParser;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.Name;

/** The region of this process, set as {@code REGION}. */
@ConfigurationProperties("anvil")
record OwnRegionSettings(
        @Name("own-region") @DefaultValue("") String region) {
    RegionName name() {
        return RegionSettingParser.parse(region);
    }
}
