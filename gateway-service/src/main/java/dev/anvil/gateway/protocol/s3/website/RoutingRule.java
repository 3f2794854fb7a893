package dev.anvil.gateway.protocol.s3.website;

import dev.anvil.gateway.protocol.s3.RequestOrigin;
import dev.anvil.s3.xml.UrlEncoding;
import dev.anvil.s3.xml.XmlElement;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Redirects requests for paths with a prefix.
 *
 * @param errorStatus the status of the error after which the rule applies, or {@link #NO_ERROR} for a rule that applies
 * before the object is looked up
 * @param host null for the host of the request
 * @param replacement replaces the prefix, or the whole path
 */
record RoutingRule(
        String prefix,
        int errorStatus,
        @Nullable String protocol,
        @Nullable String host,
        String replacement,
        boolean replacesPath,
        int redirectStatus) {
    static final int NO_ERROR = 0;

    static RoutingRule of(Optional<XmlElement> condition, XmlElement redirect) {
        String prefix =
                condition.flatMap(element -> element.text("KeyPrefixEquals")).orElse("");
        Optional<String> path = redirect.text("ReplaceKeyWith");
        return new RoutingRule(
                prefix,
                condition
                        .flatMap(element -> element.text("HttpErrorCodeReturnedEquals"))
                        .map(Integer::valueOf)
                        .orElse(NO_ERROR),
                redirect.text("Protocol").orElse(null),
                redirect.text("HostName").orElse(null),
                path.or(() -> redirect.text("ReplaceKeyPrefixWith")).orElse(prefix),
                path.isPresent(),
                redirect.text("HttpRedirectCode").map(Integer::valueOf).orElse(301));
    }

    boolean appliesTo(String path, int status) {
        return status == errorStatus && path.startsWith(prefix);
    }

    /** Returns whether the rule would redirect to the same URL again and again. */
    boolean redirectsToItself(String path, String scheme) {
        return keepsHost(scheme) && (replacement + keptPart(path)).equals(path);
    }

    String location(String path, RequestOrigin origin) {
        if (keepsHost(origin.scheme())) {
            return onSameHost(newPath(path));
        }
        // A port belongs to the protocol of the request.
        String target = host == null ? origin.host().replaceFirst(":\\d*$", "") : encodeUrl(host);
        return (protocol == null ? origin.scheme() : protocol) + "://" + target + "/" + newPath(path);
    }

    /**
     * Returns a URL without a host, which also works behind a proxy with another host name.
     *
     * @param path encoded, without the slash at the beginning
     */
    static String onSameHost(String path) {
        // Browsers take what follows two slashes for a host name, which the client of the request could choose.
        return path.startsWith("/") ? "/%2F" + path.substring(1) : "/" + path;
    }

    private boolean keepsHost(String scheme) {
        return host == null && (protocol == null || protocol.equals(scheme));
    }

    private String newPath(String path) {
        return encodeUrl(replacement) + UrlEncoding.encodePath(keptPart(path));
    }

    private String keptPart(String path) {
        return replacesPath ? "" : path.substring(prefix.length());
    }

    /** Keeps the characters that have a meaning in URLs, because owners use replacements such as {@code #!/}. */
    private static String encodeUrl(String text) {
        StringBuilder encoded = new StringBuilder();
        text.codePoints().forEach(c -> {
            if (c > ' ' && c < 0x7f && c != '\\') {
                encoded.append((char) c);
            } else {
                encoded.append(UrlEncoding.encode(Character.toString(c)));
            }
        });
        return encoded.toString();
    }
}
