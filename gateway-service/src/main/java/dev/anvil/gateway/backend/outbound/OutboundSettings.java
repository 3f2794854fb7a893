package dev.anvil.gateway.backend.outbound;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import java.util.Set;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/** @param allowedLocalHosts the exceptions of {@link LocalAddressFilter}; set as {@code ANVIL_ALLOWED_LOCAL_HOSTS} */
@ConfigurationProperties("anvil")
record OutboundSettings(@DefaultValue Set<String> allowedLocalHosts) {
    private static final String NAME_OR_IPV4 = "[\\w.-]+";
    private static final String IPV6 = "\\[?(\\p{XDigit}*:){2,7}[\\p{XDigit}.]*]?";

    OutboundSettings {
        allowedLocalHosts = Set.copyOf(allowedLocalHosts);
        for (String host : allowedLocalHosts) {
            throwIf(
                    !host.matches(NAME_OR_IPV4) && !host.matches(IPV6),
                    "ANVIL_ALLOWED_LOCAL_HOSTS",
                    host,
                    "give names or addresses without a scheme or port, such as localhost,127.0.0.1");
        }
    }
}
