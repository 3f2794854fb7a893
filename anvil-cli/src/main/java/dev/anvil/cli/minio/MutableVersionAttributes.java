package dev.anvil.cli.minio;

import dev.anvil.s3.xml.UrlEncoding;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What can change in an existing version.
 *
 * @param metadata the headers that both stores return alike
 * @param retentionMode null if the version has no retention
 */
record MutableVersionAttributes(
        Map<String, String> metadata,
        Map<String, String> tags,
        @Nullable String retentionMode,
        @Nullable Instant retainUntil,
        boolean legalHold) {
    static final String MODE = "x-amz-object-lock-mode";
    static final String RETAIN_UNTIL = "x-amz-object-lock-retain-until-date";
    static final String LEGAL_HOLD = "x-amz-object-lock-legal-hold";
    private static final Set<String> COMPARED = Set.of("content-type", "cache-control", "content-disposition");

    /** The stores encode other characters differently. */
    private static final Pattern PLAIN = Pattern.compile("(?!=\\?)[ -~]+");

    /** @param headers with names in lower case */
    static MutableVersionAttributes of(Map<String, String> headers, Map<String, String> tags) {
        String until = headers.getOrDefault(RETAIN_UNTIL, "");
        return new MutableVersionAttributes(
                metadata(headers),
                tags,
                until.isEmpty() ? null : headers.get(MODE),
                until.isEmpty() ? null : OffsetDateTime.parse(until).toInstant(),
                "ON".equals(headers.get(LEGAL_HOLD)));
    }

    private static Map<String, String> metadata(Map<String, String> headers) {
        Map<String, String> metadata = new TreeMap<>(Map.of("content-type", "binary/octet-stream"));
        headers.forEach((name, value) -> {
            if ((COMPARED.contains(name) || name.startsWith("x-amz-meta-"))
                    && PLAIN.matcher(value).matches()) {
                metadata.put(name, value);
            }
        });
        return metadata;
    }

    /** Parses tags such as {@code team=pets&year=2026}. */
    static Map<String, String> parseTags(String text) {
        Map<String, String> tags = new TreeMap<>();
        for (String tag : text.split("&", -1)) {
            if (!tag.isEmpty()) {
                String[] pair = tag.split("=", 2);
                tags.put(decode(pair[0]), pair.length == 1 ? "" : decode(pair[1]));
            }
        }
        return tags;
    }

    private static String decode(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    String encodedTags() {
        return tags.entrySet().stream()
                .map(tag -> UrlEncoding.encode(tag.getKey()) + "=" + UrlEncoding.encode(tag.getValue()))
                .collect(Collectors.joining("&"));
    }

    boolean hasSameRetention(MutableVersionAttributes other) {
        return Objects.equals(retentionMode, other.retentionMode) && Objects.equals(retainUntil, other.retainUntil);
    }

    /** Returns the headers that give these settings to a new version. */
    Map<String, String> toHeaders() {
        Map<String, String> headers = new TreeMap<>();
        if (!tags.isEmpty()) {
            headers.put("x-amz-tagging", encodedTags());
        }
        if (retentionMode != null && retainUntil != null) {
            headers.put(MODE, retentionMode);
            headers.put(RETAIN_UNTIL, retainUntil.toString());
        }
        if (legalHold) {
            headers.put(LEGAL_HOLD, "ON");
        }
        return headers;
    }
}
