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

    private CanonicalRequest() {}

    static String of(SignedRequest request, List<String> signedHeaders, String payload) {
        return String.join(
                "\n",
                request.method(),
                UrlEncoding.encodePath(PercentDecoder.path(request.rawPath())),
                query(request.parameters().all()),
                headers(request, signedHeaders),
                String.join(";", signedHeaders),
                payload);
    }

    private static String query(List<Parameter> parameters) {
        if (parameters.isEmpty()) {
            return "";
        }
        return parameters.stream()
                .filter(parameter -> !parameter.name().equals(SigV4PresignedUrlParser.SIGNATURE))
                .map(parameter ->
                        new Parameter(UrlEncoding.encode(parameter.name()), UrlEncoding.encode(parameter.value())))
                .sorted(Comparator.comparing(Parameter::name).thenComparing(Parameter::value))
                .map(parameter -> parameter.name() + "=" + parameter.value())
                .collect(Collectors.joining("&"));
    }

    private static String headers(SignedRequest request, List<String> names) {
        StringBuilder lines = new StringBuilder();
        for (String name : names) {
            lines.append(name);
            char separator = ':';
            for (String value : request.headers().all(name)) {
                lines.append(separator).append(withSingleSpaces(value.strip()));
                separator = ',';
            }
            lines.append(separator == ':' ? ":\n" : "\n");
        }
        return lines.toString();
    }

    private static String withSingleSpaces(String value) {
        return value.contains("  ") ? SPACES.matcher(value).replaceAll(" ") : value;
    }
}
