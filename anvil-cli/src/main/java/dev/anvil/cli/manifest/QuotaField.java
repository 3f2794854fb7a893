package dev.anvil.cli.manifest;

import static dev.anvil.cli.manifest.PlainValues.UNSET;
import static dev.anvil.cli.manifest.PlainValues.map;
import static dev.anvil.cli.manifest.PlainValues.text;
import static dev.anvil.cli.manifest.PlainValues.withoutUnset;

import dev.anvil.admin.v1.QuotaChange;
import dev.anvil.client.SizeLimitParser;
import dev.anvil.model.Quota;
import dev.anvil.status.QuotaProtoConverter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The field {@code quota} of buckets and tenants: a size, or a map with {@code bytes} and {@code objects}. */
final class QuotaField {
    static final String NAME = "quota";

    private QuotaField() {}

    static Object read(YamlValue value, ManifestPlan plan) {
        Map<String, Object> limits = value.isText()
                ? Map.of("bytes", read(value))
                : plan.read(value, List.of("bytes", "objects"), (_, limit) -> read(limit));
        return of(new Quota(number(limits.get("bytes")), number(limits.get("objects"))));
    }

    private static Object read(YamlValue value) {
        OptionalLong limit = value.parse(SizeLimitParser::parse);
        return limit.isPresent() ? limit.getAsLong() : UNSET;
    }

    private static @Nullable Long number(@Nullable Object limit) {
        return limit instanceof Long number ? number : null;
    }

    static Object of(Quota quota) {
        Map<String, Object> limits = new LinkedHashMap<>();
        limits.put("bytes", quota.bytes() == null ? UNSET : size(quota.bytes()));
        limits.put("objects", Objects.toString(quota.objects(), UNSET));
        return withoutUnset(limits);
    }

    /** Returns the shortest exact form. */
    private static String size(long bytes) {
        String shortest = Long.toString(bytes);
        for (String unit : List.of("PiB", "TiB", "GiB", "MiB", "KiB", "PB", "TB", "GB", "MB", "KB")) {
            long factor = SizeLimitParser.parse("1" + unit).orElseThrow();
            String text = bytes / factor + unit;
            if (bytes % factor == 0 && text.length() < shortest.length()) {
                shortest = text;
            }
        }
        return shortest;
    }

    static QuotaChange update(Map<String, Object> fields) {
        Map<String, Object> limits = map(fields.get(NAME));
        return QuotaChange.newBuilder()
                .setBytes(SizeLimitParser.parse(
                                limits.getOrDefault("bytes", "none").toString())
                        .orElse(QuotaProtoConverter.NO_LIMIT))
                .setObjects(SizeLimitParser.parse(
                                limits.getOrDefault("objects", "none").toString())
                        .orElse(QuotaProtoConverter.NO_LIMIT))
                .build();
    }
}
