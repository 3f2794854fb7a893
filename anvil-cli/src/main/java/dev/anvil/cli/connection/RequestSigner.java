package dev.anvil.cli.connection;

import dev.anvil.model.crypto.Hashes;
import dev.anvil.s3.xml.UrlEncoding;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * Signs requests with <a href="https://docs.aws.amazon.com/AmazonS3/latest/API/sig-v4-header-based-auth.html">Signature
 * Version 4</a>. AWS's SDK would be larger than all other commands together.
 */
public record RequestSigner(String region, String accessKey, String secretKey, String sessionToken) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final String ALGORITHM = "AWS4-HMAC-SHA256";
    private static final Payload S3 = new Payload("s3", "UNSIGNED-PAYLOAD");
    private static final int DATE_LENGTH = 8;

    private record Payload(String service, String hash) {}

    /**
     * Returns the headers with the signature for S3, which does not cover the content.
     *
     * @param uri its query parameters are in alphabetical order
     */
    public Map<String, String> sign(String method, URI uri, Map<String, String> headers, Instant now) {
        return sign(S3, method, uri, headers, now);
    }

    /** Returns the headers with the signature for an action of IAM. */
    public Map<String, String> signForm(URI uri, String form, Instant now) {
        Map<String, String> headers = Map.of("content-type", "application/x-www-form-urlencoded");
        return sign(new Payload("iam", Hashes.sha256Hex(form)), "POST", uri, headers, now);
    }

    private Map<String, String> sign(
            Payload payload, String method, URI uri, Map<String, String> headers, Instant now) {
        String time = TIME.format(now);
        Map<String, String> all = new TreeMap<>();
        headers.forEach((name, value) -> all.put(name.toLowerCase(Locale.ROOT), value));
        all.put("x-amz-date", time);
        all.put("x-amz-content-sha256", payload.hash());
        if (!sessionToken.isEmpty()) {
            all.put("x-amz-security-token", sessionToken);
        }
        Map<String, String> signed = new TreeMap<>(all);
        signed.put("host", uri.getRawAuthority());
        String query = uri.getRawQuery() == null ? "" : uri.getRawQuery();
        all.put(
                "authorization",
                ALGORITHM + " Credential=" + accessKey + "/" + scope(payload, time) + ", SignedHeaders="
                        + String.join(";", signed.keySet()) + ", Signature="
                        + signature(payload, method, uri.getRawPath(), query, signed, time));
        return all;
    }

    /**
     * Returns a presigned URL for a GET.
     *
     * @param path the encoded path
     */
    public String presign(URI endpoint, String path, Map<String, String> parameters, Duration validity, Instant now) {
        String time = TIME.format(now);
        Map<String, String> all = new TreeMap<>(parameters);
        all.put("X-Amz-Algorithm", ALGORITHM);
        all.put("X-Amz-Credential", accessKey + "/" + scope(S3, time));
        all.put("X-Amz-Date", time);
        all.put("X-Amz-Expires", Long.toString(validity.toSeconds()));
        all.put("X-Amz-SignedHeaders", "host");
        if (!sessionToken.isEmpty()) {
            all.put("X-Amz-Security-Token", sessionToken);
        }
        StringJoiner query = new StringJoiner("&");
        all.forEach((name, value) -> query.add(name + "=" + UrlEncoding.encode(value)));
        // Browsers send the host in lower case, and without the default port.
        boolean defaultPort =
                endpoint.getPort() < 0 || endpoint.getPort() == ("https".equals(endpoint.getScheme()) ? 443 : 80);
        String host = endpoint.getHost().toLowerCase(Locale.ROOT) + (defaultPort ? "" : ":" + endpoint.getPort());
        return endpoint.getScheme() + "://" + host + path + "?" + query + "&X-Amz-Signature="
                + signature(S3, "GET", path, query.toString(), Map.of("host", host), time);
    }

    private String scope(Payload payload, String time) {
        return time.substring(0, DATE_LENGTH) + "/" + region + "/" + payload.service() + "/aws4_request";
    }

    /** @param headers in alphabetical order */
    private String signature(
            Payload payload, String method, String path, String query, Map<String, String> headers, String time) {
        StringBuilder canonical = new StringBuilder(method + "\n" + path + "\n" + query + "\n");
        headers.forEach(
                (name, value) -> canonical.append(name + ":" + value.strip().replaceAll("\\s+", " ") + "\n"));
        canonical.append("\n" + String.join(";", headers.keySet()) + "\n" + payload.hash());
        String toSign =
                ALGORITHM + "\n" + time + "\n" + scope(payload, time) + "\n" + Hashes.sha256Hex(canonical.toString());
        byte[] key = ("AWS4" + secretKey).getBytes(StandardCharsets.UTF_8);
        for (String part : scope(payload, time).split("/", -1)) {
            key = Hashes.hmacSha256(key, part);
        }
        return HexFormat.of().formatHex(Hashes.hmacSha256(key, toSign));
    }

    /** Contains no secret. */
    @Override
    public String toString() {
        return "RequestSigner[" + accessKey + "]";
    }
}
