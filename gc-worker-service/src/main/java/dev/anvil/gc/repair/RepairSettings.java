package dev.anvil.gc.repair;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of repairs.
 *
 * @param share the share of the time in which repairs run while clients are busy
 */
@ConfigurationProperties("anvil.repair")
record RepairSettings(@DefaultValue("0.15") double share) {
    RepairSettings {
        throwIf(Double.isNaN(share) || share < 0.01 || share > 1, "ANVIL_REPAIR_SHARE", share, "give 0.01 to 1");
    }
}
