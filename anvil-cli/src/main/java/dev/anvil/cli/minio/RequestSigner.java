package dev.anvil.cli.minio;

import dev.anvil.model.crypto.Hashes;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Signs requests with <a href="https://docs.aws.amazon.com/AmazonS3/latest/API/sig-v4-header-based-auth.html">Signature
 * Version 4</a>, without the content. AWS's SDK would be larger than all other commands together.
 */
record RequestSigner(String region, String accessKey, String secretKey, String sessionToken) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final String ALGORITHM = "AWS4-HMAC-SHA256";
    private static final String CONTENT = "UNSIGNED-PAYLOAD";
    private static final int DATE_LENGTH = 8;

    /**
     * Returns the headers with the signature.
     *
     * @param uri its query parameters are in alphabetical order
     */
    Map<String, String> sign(String method, URI uri, Map<String, String> headers, Instant now) {
        String time = TIME.format(now);
        Map<String, String> all = new TreeMap<>();
        headers.forEach((name, value) -> all.put(name.toLowerCase(Locale.ROOT), value));
        all.put("x-amz-date", time);
        all.put("x-amz-content-sha256", CONTENT);
        if (!sessionToken.isEmpty()) {
            all.put("x-amz-security-token", sessionToken);
        }
        Map<String, String> signed = new TreeMap<>(all);
        signed.put("host", uri.getRawAuthority());
        StringBuilder canonical = new StringBuilder(method)
                .append('\n')
                .append(uri.getRawPath())
                .append('\n')
                .append(uri.getRawQuery() == null ? "" : uri.getRawQuery())
                .append('\n');
        signed.forEach((name, value) -> canonical
                .append(name)
                .append(':')
                .append(value.strip().replaceAll("\\s+", " "))
                .append('\n'));
        String names = String.join(";", signed.keySet());
        canonical.append('\n').append(names).append('\n').append(CONTENT);
        String scope = time.substring(0, DATE_LENGTH) + "/" + region + "/s3/aws4_request";
        String toSign = ALGORITHM + "\n" + time + "\n" + scope + "\n" + Hashes.sha256Hex(canonical.toString());
        byte[] key = ("AWS4" + secretKey).getBytes(StandardCharsets.UTF_8);
        for (String part : scope.split("/", -1)) {
            key = Hashes.hmacSha256(key, part);
        }
        all.put(
                "authorization",
                ALGORITHM + " Credential=" + accessKey + "/" + scope + ", SignedHeaders=" + names + ", Signature="
                        + HexFormat.of().formatHex(Hashes.hmacSha256(key, toSign)));
        return all;
    }

    /** Contains no secret. */
    @Override
    public String toString() {
        return "RequestSigner[" + accessKey + "]";
    }
}
