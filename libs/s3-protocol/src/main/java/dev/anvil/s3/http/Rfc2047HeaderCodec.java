package dev.anvil.s3.http;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Headers of replicas with characters outside ASCII, which HTTP clients do not send correctly. As in S3, they are
 * encoded according to RFC 2047. A further header names them, so that Anvil restores their values.
 */
public final class Rfc2047HeaderCodec {
    private static final String NAMES = "x-amz-anvil-encoded-headers";
    private static final String START = "=?UTF-8?B?";
    private static final String END = "?=";

    private Rfc2047HeaderCodec() {}

    /** Returns the headers that replace those with other characters, and the one that names them. */
    public static Map<String, String> encode(Map<String, List<String>> headers) {
        Map<String, String> encoded = new TreeMap<>();
        headers.forEach((name, values) -> {
            String value = String.join(",", values);
            byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
            if (bytes.length != value.length()) {
                encoded.put(name, START + Base64.getEncoder().encodeToString(bytes) + END);
            }
        });
        if (!encoded.isEmpty()) {
            encoded.put(NAMES, String.join(",", encoded.keySet()));
        }
        return encoded;
    }

    public static RequestHeaders decode(RequestHeaders headers) {
        String names = headers.get(NAMES);
        if (names == null) {
            return headers;
        }
        Map<String, String> decoded = new HashMap<>();
        for (String name : names.split(",", -1)) {
            headers.first(name)
                    .filter(value -> value.startsWith(START) && value.endsWith(END))
                    .ifPresent(value -> decoded.put(name.toLowerCase(Locale.ROOT), decode(value)));
        }
        return headers.with(decoded);
    }

    /** Returns the value itself if it is malformed, or would contain a line break. */
    private static String decode(String value) {
        try {
            String decoded = new String(
                    Base64.getDecoder().decode(value.substring(START.length(), value.length() - END.length())),
                    StandardCharsets.UTF_8);
            return decoded.chars().anyMatch(Character::isISOControl) ? value : decoded;
        } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
            return value;
        }
    }
}
