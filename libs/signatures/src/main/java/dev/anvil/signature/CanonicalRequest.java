package dev.anvil.signature;

import dev.anvil.s3.http.PercentDecoder;
import dev.anvil.s3.http.QueryParameters.Parameter;
import dev.anvil.s3.xml.UrlEncoding;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The canonical form of a request, which is signed. By S3's rules the path is encoded once and not normalized, so that
 * {@code a//b} and {@code a/../b} are ordinary keys.
 */
final class CanonicalRequest {
    private static final Pattern SPACES = Pattern.compile(" +");
    private static final Comparator<Parameter> BY_NAME = Comparator.comparing(Parameter::name);

    private CanonicalRequest() {}

    /** Returns the form that AWS defines. */
    static String of(SignedRequest request, List<String> signedHeaders, String payload) {
        return of(request, signedHeaders, payload, BY_NAME.thenComparing(Parameter::value));
    }

    /**
     * Returns the form that MinIO's libraries sign, which leave the values of a repeated parameter in the order of the
     * URL.
     */
    static String withUnsortedValues(SignedRequest request, List<String> signedHeaders, String payload) {
        return of(request, signedHeaders, payload, BY_NAME);
    }

    private static String of(
            SignedRequest request, List<String> signedHeaders, String payload, Comparator<Parameter> order) {
        return String.join(
                "\n",
                request.method(),
                UrlEncoding.encodePath(PercentDecoder.path(request.rawPath())),
                query(request.parameters().all(), order),
                headers(request, signedHeaders),
                String.join(";", signedHeaders),
                payload);
    }

    private static String query(List<Parameter> parameters, Comparator<Parameter> order) {
        if (parameters.isEmpty()) {
            return "";
        }
        return parameters.stream()
                .filter(parameter -> !parameter.name().equals(SigV4PresignedUrlParser.SIGNATURE))
                .map(parameter ->
                        new Parameter(UrlEncoding.encode(parameter.name()), UrlEncoding.encode(parameter.value())))
                .sorted(order)
                .map(parameter -> parameter.name() + "=" + parameter.value())
                .collect(Collectors.joining("&"));
    }

    private static String headers(SignedRequest request, List<String> names) {
        StringBuilder lines = new StringBuilder();
        for (String name : names) {
            lines.append(name);
            char separator = ':';
            for (String value : values(request, name)) {
                lines.append(separator).append(withSingleSpaces(value.strip()));
                separator = ',';
            }
            lines.append(separator == ':' ? ":\n" : "\n");
        }
        return lines.toString();
    }

    /** Version 2 of the AWS SDK for JavaScript moves a header into the URL, and signs it as a header nevertheless. */
    private static List<String> values(SignedRequest request, String name) {
        List<String> sent = request.headers().all(name);
        if (sent.isEmpty() && name.equals("content-length") && hasNoBody(request)) {
            // Proxies that are written in Go, such as Caddy, remove this header from a GET or a DELETE.
            return List.of("0");
        }
        if (!sent.isEmpty() || !HoistedHeaderMerger.isInUrl(request, name)) {
            return sent;
        }
        return request.parameters().all().stream()
                .filter(parameter -> parameter.name().equalsIgnoreCase(name))
                .map(Parameter::value)
                .limit(1)
                .toList();
    }

    private static boolean hasNoBody(SignedRequest request) {
        return List.of("GET", "HEAD", "DELETE").contains(request.method())
                && request.headers().all("transfer-encoding").isEmpty();
    }

    private static String withSingleSpaces(String value) {
        return value.contains("  ") ? SPACES.matcher(value).replaceAll(" ") : value;
    }
}
