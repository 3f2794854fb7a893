package dev.anvil.gateway.protocol.s3.cors;

import dev.anvil.s3.xml.XmlElement;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A CORS rule. Origins and lower-case headers may contain one asterisk, which matches any text. */
record CorsRule(
        List<String> origins,
        List<String> methods,
        List<String> headers,
        List<String> exposed,
        @Nullable String maxAge) {
    /** Limits the work, because each header is compared with every header of a rule. Browsers send far fewer. */
    private static final int MAX_REQUESTED_HEADERS = 100;

    static CorsRule of(XmlElement rule) {
        return new CorsRule(
                texts(rule, "AllowedOrigin"),
                texts(rule, "AllowedMethod"),
                texts(rule, "AllowedHeader").stream()
                        .map(pattern -> pattern.toLowerCase(Locale.ROOT))
                        .toList(),
                texts(rule, "ExposeHeader"),
                rule.text("MaxAgeSeconds").map(String::strip).orElse(null));
    }

    boolean allows(CorsRequest request) {
        return methods.contains(request.method())
                && origins.stream().anyMatch(pattern -> matches(pattern, request.origin()))
                && request.headers().size() <= MAX_REQUESTED_HEADERS
                && request.headers().stream().allMatch(this::allowsHeader);
    }

    /** Returns the allowed origin: that of the request, or an asterisk if the rule applies to all. */
    String origin(CorsRequest request) {
        return origins.contains("*") ? "*" : request.origin();
    }

    private boolean allowsHeader(String header) {
        return headers.stream().anyMatch(pattern -> matches(pattern, header));
    }

    private static boolean matches(String pattern, String text) {
        int star = pattern.indexOf('*');
        return star < 0
                ? pattern.equals(text)
                : text.length() >= pattern.length() - 1
                        && text.regionMatches(0, pattern, 0, star)
                        && text.endsWith(pattern.substring(star + 1));
    }

    private static List<String> texts(XmlElement rule, String name) {
        return rule.children(name).stream().map(child -> child.text().strip()).toList();
    }
}
