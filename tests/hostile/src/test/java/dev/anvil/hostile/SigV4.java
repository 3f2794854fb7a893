package dev.anvil.hostile;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs the heads of S3 requests with wrong or missing bodies, which no SDK would send. See
 * https://docs.aws.amazon.com/AmazonS3/latest/API/sig-v4-header-based-auth.html.
 */
record SigV4(URI endpoint, String keyId, String secret, String region) {
    static final String UNSIGNED = "UNSIGNED-PAYLOAD";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    String head(String method, String path, String query, Map<String, String> headers) {
        return head(method, path, query, headers, Instant.now());
    }

    /**
     * Returns a request line and signed headers, with the empty line that ends them. Path and query must be encoded.
     */
    String head(String method, String path, String query, Map<String, String> headers, Instant time) {
        return method + " " + path + (query.isEmpty() ? "" : "?" + query) + " HTTP/1.1\r\n"
                + sign(method, path, query, headers, time).entrySet().stream()
                        .map(header -> header.getKey() + ": " + header.getValue() + "\r\n")
                        .collect(Collectors.joining())
                + "\r\n";
    }

    /** Returns the given headers and those of the signature. */
    Map<String, String> sign(String method, String path, String query, Map<String, String> headers, Instant time) {
        String timestamp = TIME.format(time);
        TreeMap<String, String> signed = new TreeMap<>(headers);
        signed.put("host", endpoint.getAuthority());
        signed.put("x-amz-date", timestamp);
        signed.putIfAbsent("x-amz-content-sha256", UNSIGNED);
        String names = String.join(";", signed.keySet());
        String canonicalQuery = Arrays.stream(query.split("&"))
                .filter(parameter -> !parameter.isEmpty())
                .map(parameter -> parameter.contains("=") ? parameter : parameter + "=")
                .sorted()
                .collect(Collectors.joining("&"));
        String canonical = method + "\n" + path + "\n" + canonicalQuery + "\n"
                + signed.entrySet().stream()
                        .map(header -> header.getKey() + ":" + header.getValue() + "\n")
                        .collect(Collectors.joining())
                + "\n" + names + "\n" + signed.get("x-amz-content-sha256");
        String scope = timestamp.substring(0, 8) + "/" + region + "/s3/aws4_request";
        try {
            String hash = HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(canonical.getBytes(StandardCharsets.UTF_8)));
            byte[] key = ("AWS4" + secret).getBytes(StandardCharsets.UTF_8);
            for (String part : scope.split("/", -1)) {
                key = hmac(key, part);
            }
            String signature =
                    HexFormat.of().formatHex(hmac(key, "AWS4-HMAC-SHA256\n" + timestamp + "\n" + scope + "\n" + hash));
            signed.put(
                    "authorization",
                    "AWS4-HMAC-SHA256 Credential=" + keyId + "/" + scope + ", SignedHeaders=" + names + ", Signature="
                            + signature);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK lacks SHA-256", e);
        }
        return signed;
    }

    private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
    }
}
