package dev.anvil.console.iam;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Adds the tenant that an administrator has chosen to all redirects and all {@code @{...}} links below /access. It is
 * in the address and not in a cookie, so that a form in one tab never changes the tenant of another.
 */
final class ChosenTenantFilter extends OncePerRequestFilter {
    /** Returns an empty string if none was chosen. */
    static String tenant(HttpServletRequest request) {
        return Objects.requireNonNullElse(request.getParameter("tenant"), "");
    }

    static String withTenant(String url, String tenant) {
        if (tenant.isEmpty() || !url.startsWith("/access/") || url.contains("?tenant=") || url.contains("&tenant=")) {
            return url;
        }
        return url + (url.contains("?") ? "&" : "?") + "tenant=" + URLEncoder.encode(tenant, StandardCharsets.UTF_8);
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        chain.doFilter(request, new HttpServletResponseWrapper(response) {
            @Override
            public String encodeURL(String url) {
                return withTenant(url, tenant(request));
            }

            @Override
            public String encodeRedirectURL(String url) {
                return withTenant(url, tenant(request));
            }
        });
    }
}
