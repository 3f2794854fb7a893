package dev.anvil.gateway.peer;

import dev.anvil.runtime.setting.HostPort;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/** The addresses of the metadata service, set as {@code METADATA_ADDRS}: one or more of HOST:PORT. */
@ConfigurationProperties("anvil.metadata")
record MetadataSettings(@DefaultValue("") String addresses) {
    List<HostPort> metadata() {
        return HostPort.parseRequiredList("METADATA_ADDRS", "metadata", addresses);
    }
}
