package dev.anvil.console.bucket;

import dev.anvil.console.page.TemplateValueFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Describes the document of a setting in one line. */
final class SettingSummaries {

    static final String OFF = "Off";

    private static final TemplateValueFormatter FORMAT = new TemplateValueFormatter();

    private SettingSummaries() {}

    static String of(BucketSettingDocument setting, Map<String, Object> document, boolean isPublic) {
        if (document.isEmpty() && setting != BucketSettingDocument.PUBLIC_ACCESS) {
            return OFF;
        }
        return switch (setting) {
            case VERSIONING -> "Enabled".equals(document.get("Status")) ? "On: all versions are kept" : "Suspended";
            case LIFECYCLE -> FORMAT.count(list(document.get("Rules")).size(), "rule", "rules");
            case LOCK -> lock(find(document, "Rule", "DefaultRetention"));
            case ENCRYPTION -> encryption(document);
            case PUBLIC_ACCESS ->
                isPublic
                        ? "Public: no access key is needed"
                        : Boolean.TRUE.equals(document.get("BlockPublicPolicy"))
                                ? "Private, and blocked from becoming public"
                                : "Private";
            case POLICY -> FORMAT.count(list(document.get("Statement")).size(), "statement", "statements");
            case CORS ->
                list(document.get("CORSRules")).stream()
                        .flatMap(rule -> list(find(rule, "AllowedOrigins")).stream())
                        .map(String::valueOf)
                        .distinct()
                        .collect(Collectors.joining(", ", "Allowed for ", ""));
            case WEBSITE ->
                document.containsKey("RedirectAllRequestsTo")
                        ? "Redirects to " + find(document, "RedirectAllRequestsTo", "HostName")
                        : "On, with " + find(document, "IndexDocument", "Suffix");
            case EVENTS ->
                FORMAT.count(
                        document.values().stream()
                                .mapToInt(rules -> list(rules).size())
                                .sum(),
                        "rule",
                        "rules");
            case ACCESS_LOGS ->
                "Stored in " + find(document, "LoggingEnabled", "TargetBucket") + "/"
                        + find(document, "LoggingEnabled", "TargetPrefix");
            case TAGS -> SettingFormConverter.tagLines(document).replace("\n", ", ");
        };
    }

    private static String encryption(Map<String, Object> document) {
        String byDefault =
                switch (String.valueOf(find(document, "Rules", "ApplyServerSideEncryptionByDefault", "SSEAlgorithm"))) {
                    case "AES256" -> "With the key of the installation";
                    case "aws:kms" -> "With a named key";
                    default -> "Only when the upload asks for it";
                };
        boolean blocked = String.valueOf(find(document, "Rules", "BlockedEncryptionTypes"))
                .contains("SSE-C");
        return blocked ? byDefault + "; keys of the client are refused" : byDefault;
    }

    private static String lock(Object retention) {
        if (!(retention instanceof Map<?, ?> rule)) {
            return "On, if the upload asks for it";
        }
        String time = rule.get("Days") instanceof Integer days
                ? FORMAT.count(days, "day", "days")
                : FORMAT.count(rule.get("Years") instanceof Integer years ? years : 0, "year", "years");
        return "New files are locked for " + time + " ("
                + String.valueOf(rule.get("Mode")).toLowerCase(Locale.ROOT) + ")";
    }

    /** Returns a nested value, or an empty text. Of a list on the way, the first item is used. */
    private static Object find(Object document, String... path) {
        Object value = document;
        for (String name : path) {
            List<?> items = list(value);
            Object child = !items.isEmpty() && items.getFirst() instanceof Map<?, ?> fields ? fields.get(name) : null;
            value = child == null ? "" : child;
        }
        return value;
    }

    /** Policies may have a single item in the place of a list. */
    static List<?> list(@Nullable Object value) {
        return value == null ? List.of() : value instanceof List<?> items ? items : List.of(value);
    }
}
