package dev.anvil.console.session;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Protects against cross-site request forgery without tokens: a request that may change something must come from a page
 * of the console. Browsers declare the origin in {@code Sec-Fetch-Site}, or in {@code Origin} if the page was not
 * loaded by https or from this machine. Pages cannot set either header.
 */
final class SameOriginCheck {
    private static final Set<String> SAFE = Set.of("GET", "HEAD", "OPTIONS");

    private SameOriginCheck() {}

    static boolean allows(HttpServletRequest request) {
        return SAFE.contains(request.getMethod())
                || isOwn(request.getHeader("Sec-Fetch-Site"), request.getHeader("Origin"), request.getHeader("Host"));
    }

    static boolean isOwn(@Nullable String site, @Nullable String origin, @Nullable String host) {
        if (site != null) {
            return site.equals("same-origin");
        }
        if (origin == null || host == null) {
            return false;
        }
        int scheme = origin.indexOf("://");
        return scheme > 0 && origin.substring(scheme + 3).equalsIgnoreCase(host);
    }
}
