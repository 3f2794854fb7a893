package dev.anvil.standalone.service;

import dev.anvil.gateway.protocol.http.BrowserRules;
import dev.anvil.standalone.https.AcmeSettings;
import dev.anvil.standalone.setting.EphemeralSettings;
import dev.anvil.standalone.setting.UpSettings;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.Ordered;

/** Protects the gateway and the console against attacks through browsers, with the options of a node that need it. */
final class BrowserFilters {
    private static final String LOCAL_DOMAINS = "anvil.browser.local-domains";
    private static final String HSTS = "anvil.browser.hsts";
    private static final String HSTS_HEADER = "Strict-Transport-Security";
    private static final Pattern IP_ADDRESS = Pattern.compile("[0-9.]+|\\[.*]");

    private BrowserFilters() {}

    /** Returns the properties that select the filters, since the console runs in another process. */
    static Map<String, String> properties(UpSettings settings) {
        Map<String, String> properties = new HashMap<>();
        if (EphemeralSettings.usesPublishedKey(settings)) {
            Map<String, String> variables = settings.sources().environment();
            properties.put(
                    LOCAL_DOMAINS,
                    String.join(
                            ",",
                            "localhost",
                            "internal",
                            settings.s3().host(),
                            settings.api().host(),
                            variables.getOrDefault("ANVIL_S3_DOMAIN", ""),
                            variables.getOrDefault("ANVIL_WEBSITE_DOMAIN", "")));
        }
        if (settings.https().source().orElse(null) instanceof AcmeSettings) {
            properties.put(HSTS, "max-age=31536000");
        }
        return properties;
    }

    /** The gateway takes the rules themselves, and servlets such as the console take filters. */
    static void register(GenericApplicationContext context, Map<String, String> properties) {
        Optional<Function<String, Optional<String>>> refusal =
                Optional.ofNullable(properties.get(LOCAL_DOMAINS)).map(BrowserFilters::refusalOfForeignNames);
        Optional<String> hsts = Optional.ofNullable(properties.get(HSTS));
        if (properties.containsKey(ServiceProperties.S3_ADDRESS)) {
            BrowserRules rules = new BrowserRules(refusal.orElse(_ -> Optional.empty()), hsts);
            RunningService.register(context, "browserRules", BrowserRules.class, () -> rules);
            return;
        }
        refusal.ifPresent(rule -> registerFirst(context, "localNamesOnly", refusing(rule)));
        hsts.ifPresent(value -> registerFirst(context, "hsts", hsts(value)));
    }

    /** The console resets a response before it sends an error. */
    private static Filter hsts(String value) {
        return (request, response, chain) -> {
            if (!request.isSecure()) {
                chain.doFilter(request, response);
                return;
            }
            HttpServletResponse keepingHeader = new HttpServletResponseWrapper((HttpServletResponse) response) {
                @Override
                public void reset() {
                    super.reset();
                    setHeader(HSTS_HEADER, value);
                }
            };
            keepingHeader.setHeader(HSTS_HEADER, value);
            chain.doFilter(request, keepingHeader);
        };
    }

    private static void registerFirst(GenericApplicationContext context, String name, Filter filter) {
        FilterRegistrationBean<Filter> registration = new FilterRegistrationBean<>(filter);
        registration.setOrder(Ordered.HIGHEST_PRECEDENCE);
        RunningService.register(context, name, FilterRegistrationBean.class, () -> registration);
    }

    /** A web page can reach a loopback address under its own name, by DNS rebinding. */
    private static Function<String, Optional<String>> refusalOfForeignNames(String domains) {
        List<String> suffixes = Stream.of(domains.toLowerCase(Locale.ROOT).split(",", -1))
                .filter(domain -> !domain.isBlank())
                .map(domain -> "." + domain.strip())
                .toList();
        return name -> {
            String host = name.toLowerCase(Locale.ROOT);
            return IP_ADDRESS.matcher(host).matches() || suffixes.stream().anyMatch(("." + host)::endsWith)
                    ? Optional.empty()
                    : Optional.of("A store with the published key accepts only local host names. Use localhost,"
                            + " or set your own ANVIL_ADMIN_CLIENT_ID and ANVIL_ADMIN_CLIENT_SECRET.");
        };
    }

    private static Filter refusing(Function<String, Optional<String>> refusalOfHost) {
        return (request, response, chain) -> {
            Optional<String> refusal = refusalOfHost.apply(request.getServerName());
            if (refusal.isEmpty()) {
                chain.doFilter(request, response);
                return;
            }
            ((HttpServletResponse) response).setStatus(HttpServletResponse.SC_FORBIDDEN);
            response.setContentType("text/plain");
            response.getWriter().println(refusal.get());
        };
    }
}
