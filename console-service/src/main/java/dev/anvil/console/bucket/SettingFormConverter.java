package dev.anvil.console.bucket;

import dev.anvil.console.page.NameValueLinesCodec;
import dev.anvil.console.page.ProblemException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.util.MultiValueMap;

/** Converts the fields of the forms to documents. */
final class SettingFormConverter {
    private SettingFormConverter() {}

    /**
     * Returns the changed document.
     *
     * @param current the present document of the bucket
     */
    static Map<String, Object> apply(
            BucketSettingDocument setting, Map<String, Object> current, MultiValueMap<String, String> form) {
        return switch (setting) {
            case VERSIONING -> Map.of("Status", text(form, "status"));
            case LIFECYCLE -> changeRules(current, "Rules", form, SettingFormConverter::lifecycleRule);
            case CORS -> changeRules(current, "CORSRules", form, SettingFormConverter::corsRule);
            case EVENTS -> changeRules(current, "QueueConfigurations", form, SettingFormConverter::eventRule);
            case WEBSITE -> website(current, form);
            case ACCESS_LOGS ->
                form.containsKey("off")
                        ? Map.of()
                        : Map.of(
                                "LoggingEnabled",
                                Map.of("TargetBucket", text(form, "target"), "TargetPrefix", text(form, "prefix")));
            case LOCK -> lock(form);
            case ENCRYPTION -> encryption(form);
            case TAGS -> tags(text(form, "tags"));
            case PUBLIC_ACCESS -> {
                boolean blocked = form.containsKey("blocked");
                yield Map.of(
                        "BlockPublicAcls", blocked,
                        "IgnorePublicAcls", blocked,
                        "BlockPublicPolicy", blocked,
                        "RestrictPublicBuckets", blocked);
            }
            case POLICY ->
                throw new ProblemException(
                        HttpStatus.BAD_REQUEST, "The form has no policy", "Reload the page and try again.");
        };
    }

    @FunctionalInterface
    private interface Rule {
        Map<String, Object> of(MultiValueMap<String, String> form);
    }

    /** Adds a rule, or removes the one with the number in the field {@code remove}. */
    private static Map<String, Object> changeRules(
            Map<String, Object> current, String name, MultiValueMap<String, String> form, Rule added) {
        List<Object> rules = new ArrayList<>(SettingSummaries.list(current.get(name)));
        String removed = text(form, "remove");
        if (removed.isEmpty()) {
            rules.add(added.of(form));
        } else {
            int index = number(removed);
            if (index < rules.size()) {
                Object _ = rules.remove(index);
            }
        }
        return with(current, name, rules.isEmpty() ? null : rules);
    }

    /** Returns the document with another value, or without it. Parts that the form does not show stay. */
    private static Map<String, Object> with(Map<String, Object> document, String name, @Nullable Object value) {
        Map<String, Object> changed = new LinkedHashMap<>(document);
        changed.compute(name, (_, _) -> value);
        return changed;
    }

    private static Map<String, Object> website(Map<String, Object> current, MultiValueMap<String, String> form) {
        if (form.containsKey("off")) {
            return Map.of();
        }
        String error = text(form, "error");
        return with(
                with(current, "IndexDocument", Map.of("Suffix", text(form, "index"))),
                "ErrorDocument",
                error.isEmpty() ? null : Map.of("Key", error));
    }

    private static Map<String, Object> eventRule(MultiValueMap<String, String> form) {
        List<Map<String, String>> filters = Stream.of("prefix", "suffix")
                .filter(name -> !text(form, name).isEmpty())
                .map(name -> Map.of("Name", name, "Value", text(form, name)))
                .toList();
        return with(
                Map.of(
                        "QueueArn",
                        "arn:minio:sqs::" + text(form, "target") + ":" + text(form, "type"),
                        "Events",
                        form.getOrDefault("event", List.of())),
                "Filter",
                filters.isEmpty() ? null : Map.of("Key", Map.of("FilterRules", filters)));
    }

    /** Returns the policy of the bucket that receives the access logs, with a statement that allows their delivery. */
    static Map<String, Object> allowLogs(
            Map<String, Object> policy, String source, MultiValueMap<String, String> form) {
        Map<String, Object> delivery = Map.of(
                "Effect",
                "Allow",
                "Principal",
                Map.of("Service", "logging.s3.amazonaws.com"),
                "Action",
                "s3:PutObject",
                "Resource",
                "arn:aws:s3:::" + text(form, "target") + "/" + text(form, "prefix") + "*",
                "Condition",
                Map.of("ArnLike", Map.of("aws:SourceArn", "arn:aws:s3:::" + source)));
        List<Object> statements = new ArrayList<>(SettingSummaries.list(policy.get("Statement")));
        if (!statements.contains(delivery)) {
            statements.add(delivery);
        }
        return with(policy.isEmpty() ? Map.of("Version", "2012-10-17") : policy, "Statement", statements);
    }

    private static Map<String, Object> lifecycleRule(MultiValueMap<String, String> form) {
        Map<String, Object> rule = new LinkedHashMap<>();
        rule.put("ID", "rule-" + UUID.randomUUID().toString().substring(0, 8));
        rule.put("Status", "Enabled");
        rule.put("Filter", Map.of("Prefix", text(form, "prefix")));
        addDays(form, "expire", "Expiration", "Days", rule);
        addDays(form, "noncurrent", "NoncurrentVersionExpiration", "NoncurrentDays", rule);
        addDays(form, "incomplete", "AbortIncompleteMultipartUpload", "DaysAfterInitiation", rule);
        if (rule.size() == 3) {
            throw new ProblemException(
                    HttpStatus.BAD_REQUEST,
                    "The rule does nothing",
                    "Enter the number of days for at least one action.");
        }
        return rule;
    }

    private static void addDays(
            MultiValueMap<String, String> form, String field, String action, String unit, Map<String, Object> rule) {
        String days = text(form, field);
        if (!days.isEmpty()) {
            rule.put(action, Map.of(unit, number(days)));
        }
    }

    private static Map<String, Object> corsRule(MultiValueMap<String, String> form) {
        Map<String, Object> rule = new LinkedHashMap<>();
        rule.put("AllowedOrigins", List.of(text(form, "origins").split("[\\s,]+")));
        rule.put("AllowedMethods", form.getOrDefault("method", List.of()));
        rule.put("AllowedHeaders", List.of("*"));
        rule.put("ExposeHeaders", List.of("ETag"));
        return rule;
    }

    private static Map<String, Object> lock(MultiValueMap<String, String> form) {
        String mode = text(form, "mode");
        return mode.isEmpty()
                ? Map.of("ObjectLockEnabled", "Enabled")
                : Map.of(
                        "ObjectLockEnabled",
                        "Enabled",
                        "Rule",
                        Map.of("DefaultRetention", Map.of("Mode", mode, "Days", number(text(form, "days")))));
    }

    private static Map<String, Object> encryption(MultiValueMap<String, String> form) {
        Map<String, Object> rule = new LinkedHashMap<>();
        String algorithm = text(form, "algorithm");
        if (!algorithm.isEmpty()) {
            rule.put("ApplyServerSideEncryptionByDefault", defaultEncryption(algorithm, form));
        }
        if (form.containsKey("blockCustomerKeys")) {
            rule.put("BlockedEncryptionTypes", Map.of("EncryptionType", List.of("SSE-C")));
        }
        return rule.isEmpty() ? Map.of() : Map.of("Rules", List.of(rule));
    }

    private static Map<String, Object> defaultEncryption(String algorithm, MultiValueMap<String, String> form) {
        Map<String, Object> byDefault = new LinkedHashMap<>();
        byDefault.put("SSEAlgorithm", algorithm);
        String key = text(form, "key");
        if (algorithm.equals("aws:kms") && !key.isEmpty()) {
            byDefault.put("KMSMasterKeyID", key);
        }
        return byDefault;
    }

    private static Map<String, Object> tags(String lines) {
        List<Map<String, String>> tags = NameValueLinesCodec.parse(lines).entrySet().stream()
                .map(tag -> Map.of("Key", tag.getKey(), "Value", tag.getValue()))
                .toList();
        return tags.isEmpty() ? Map.of() : Map.of("TagSet", tags);
    }

    /** Returns the tags of a document, one on each line. */
    static String tagLines(Map<String, Object> document) {
        return document.get("TagSet") instanceof List<?> tags
                ? tags.stream()
                        .map(tag -> (Map<?, ?>) tag)
                        .map(tag -> tag.get("Key") + "=" + tag.get("Value"))
                        .collect(Collectors.joining("\n"))
                : "";
    }

    static String text(MultiValueMap<String, String> form, String field) {
        String value = form.getFirst(field);
        return value == null ? "" : value.strip();
    }

    private static int number(String text) {
        try {
            return Integer.parseUnsignedInt(text);
        } catch (NumberFormatException _) {
            throw new ProblemException(HttpStatus.BAD_REQUEST, "'" + text + "' is not a number", "Write digits only.");
        }
    }
}
