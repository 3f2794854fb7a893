package dev.anvil.runtime.setting;

import dev.anvil.model.RegionName;

/** The region of a service, set as {@code REGION}. */
public final class RegionSettingParser {
    private RegionSettingParser() {}

    public static RegionName parse(String region) {
        try {
            return new RegionName(region);
        } catch (IllegalArgumentException _) {
            throw new InvalidSettingException(
                    "REGION",
                    region.isEmpty() ? "not set" : "'" + region + "'",
                    "give the name of the region: 1 to 63 characters of a-z, 0-9 and '-', for example eu-central-1");
        }
    }
}
