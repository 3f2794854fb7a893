package dev.anvil.gc.peer;

import dev.anvil.model.RegionName;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.setting.RegionSettingParser;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.Name;

/** The catalogue that the worker uses, set as {@code METADATA_ADDRS} and {@code REGION}. */
@ConfigurationProperties("anvil")
record WorkerCatalogueSettings(
        @Name("metadata.addresses") @DefaultValue("") String addresses,
        @Name("own-region") @DefaultValue("") String region) {
    List<HostPort> hosts() {
        return HostPort.parseRequiredList("METADATA_ADDRS", "metadata", addresses);
    }

    RegionName regionName() {
        return RegionSettingParser.parse(region);
    }
}
