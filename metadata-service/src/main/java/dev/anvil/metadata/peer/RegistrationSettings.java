package dev.anvil.metadata.peer;

import dev.anvil.runtime.setting.HostPort;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.Name;

/**
 * Settings of the registration with membership.
 *
 * @param addresses set as {@code MEMBERSHIP_ADDRS}; blank: the service does not register
 * @param bind the host on which the service listens
 * @param nodeName blank for the name of the machine
 */
@ConfigurationProperties("anvil")
record RegistrationSettings(
        @Name("membership-link.addresses") @DefaultValue("") String addresses,
        @Name("metadata.bind") @DefaultValue("0.0.0.0") String bind,
        @DefaultValue("") String zone,
        @DefaultValue("") String nodeName) {
    List<HostPort> peers() {
        return addresses.isBlank()
                ? List.of()
                : HostPort.parseRequiredList("MEMBERSHIP_ADDRS", "membership", addresses);
    }
}
