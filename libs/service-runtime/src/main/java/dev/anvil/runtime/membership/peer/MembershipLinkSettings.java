package dev.anvil.runtime.membership.peer;

import dev.anvil.runtime.setting.HostPort;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.Name;

/**
 * The addresses of membership, set as {@code MEMBERSHIP_ADDRS}: one or more of HOST:PORT, in the order in which they
 * are tried.
 *
 * @param processNodeId equal for all services of one process, which are displayed as one node
 * @param nodeName the name of the node for operators; blank for that of the machine
 */
@ConfigurationProperties("anvil")
record MembershipLinkSettings(
        @Name("membership-link.addresses") @DefaultValue("") String addresses,
        @DefaultValue("") String processNodeId,
        @DefaultValue("") String nodeName) {
    List<HostPort> peers() {
        return HostPort.parseRequiredList("MEMBERSHIP_ADDRS", "membership", addresses);
    }
}
