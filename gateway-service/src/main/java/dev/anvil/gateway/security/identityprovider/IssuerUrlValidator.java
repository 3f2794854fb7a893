package dev.anvil.gateway.security.identityprovider;

import dev.anvil.runtime.setting.UrlValidator;
import java.net.URI;
import java.util.Objects;
import java.util.Set;

/** The rules for URLs of OpenID Connect providers. */
final class IssuerUrlValidator {
    private static final int MAX_CHARACTERS = 255;
    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");

    private IssuerUrlValidator() {}

    static boolean isValid(String issuer) {
        if (issuer.length() > MAX_CHARACTERS || !UrlValidator.isValid(issuer, "http", "https")) {
            return false;
        }
        URI uri = URI.create(issuer);
        return uri.getRawUserInfo() == null && uri.getRawQuery() == null && uri.getRawFragment() == null;
    }

    static boolean isLoopback(String host) {
        return LOOPBACK.contains(host);
    }

    static boolean haveSameOrigin(URI first, URI second) {
        return Objects.equals(first.getScheme(), second.getScheme())
                && Objects.equals(first.getHost(), second.getHost())
                && first.getPort() == second.getPort();
    }
}
