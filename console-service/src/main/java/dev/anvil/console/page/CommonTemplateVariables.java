package dev.anvil.console.page;

import dev.anvil.admin.v1.AdminRole;
import dev.anvil.console.peer.GatewayClient;
import dev.anvil.console.peer.GatewaySettings;
import dev.anvil.console.session.ConsoleSession;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.util.WebUtils;

/**
 * Adds the variables that every template may use: {@code assets}, {@code format}, {@code path}, {@code s3},
 * {@code theme} and {@code person}. They are attributes of the request and not of the model, because the model becomes
 * the query of a redirect and is not available to error pages.
 */
final class CommonTemplateVariables extends OncePerRequestFilter {
    private static final TemplateValueFormatter FORMAT = new TemplateValueFormatter();
    private static final Set<String> THEMES = Set.of("light", "dark");

    private final VersionedAssetsPath assets;
    private final ObjectProvider<GatewayClient> administration;
    private final GatewaySettings gatewaySettings;

    /** The signed-in person, as the navigation shows it. */
    public record Person(ConsoleSession session, ObjectProvider<GatewayClient> client) {
        public String accessKeyId() {
            return session.credentials().accessKeyId();
        }

        public String name() {
            return client.getObject().profile(session).name();
        }

        public String tenant() {
            return client.getObject().profile(session).tenant();
        }

        public boolean administrator() {
            return client.getObject().isAdministrator(session);
        }

        public Set<String> sections() {
            return client.getObject().sections(session);
        }

        /** Returns whether the person may change something on the administration pages. */
        public boolean superAdministrator() {
            return client.getObject().role(session) == AdminRole.ADMIN_ROLE_SUPER_ADMIN;
        }
    }

    CommonTemplateVariables(
            VersionedAssetsPath assets, ObjectProvider<GatewayClient> administration, GatewaySettings gatewaySettings) {
        this.assets = assets;
        this.administration = administration;
        this.gatewaySettings = gatewaySettings;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        request.setAttribute("assets", assets.path());
        request.setAttribute("format", FORMAT);
        request.setAttribute("path", request.getRequestURI());
        request.setAttribute("s3", gatewaySettings.publicS3Endpoint());
        request.setAttribute("theme", theme(WebUtils.getCookie(request, "anvil_theme")));
        ConsoleSession.of(request)
                .ifPresent(session -> request.setAttribute("person", new Person(session, administration)));
        chain.doFilter(request, response);
    }

    private static @Nullable String theme(@Nullable Cookie chosen) {
        return chosen != null && THEMES.contains(chosen.getValue()) ? chosen.getValue() : null;
    }
}
