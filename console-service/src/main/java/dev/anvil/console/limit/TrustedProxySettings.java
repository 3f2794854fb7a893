package dev.anvil.console.limit;

import dev.anvil.runtime.http.TrustedProxies;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/** The proxies in front of the console. Set as ANVIL_TRUSTED_PROXIES. */
@ConfigurationProperties("anvil")
record TrustedProxySettings(@DefaultValue List<String> trustedProxies) {
    TrustedProxySettings {
        trustedProxies = new TrustedProxies(trustedProxies).ranges();
    }

    TrustedProxies proxies() {
        return new TrustedProxies(trustedProxies);
    }
}
