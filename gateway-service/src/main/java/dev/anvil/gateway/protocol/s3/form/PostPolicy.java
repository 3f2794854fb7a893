package dev.anvil.gateway.protocol.s3.form;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The policy of a form: the conditions that the signer specified, and its expiration. */
record PostPolicy(Instant expiration, List<PostPolicyCondition> conditions) {
    private static final JsonMapper JSON = new JsonMapper();
    private static final Set<String> EXEMPT_FIELDS =
            Set.of("policy", "signature", "awsaccesskeyid", "x-amz-signature", "file");

    PostPolicy {
        conditions = List.copyOf(conditions);
    }

    static PostPolicy parse(String base64) {
        try {
            JsonNode document =
                    JSON.readTree(new String(Base64.getDecoder().decode(base64.strip()), StandardCharsets.UTF_8));
            JsonNode conditions = document.path("conditions");
            if (!document.path("expiration").isString() || !conditions.isArray()) {
                throw invalid("expiration and conditions are required");
            }
            if (document.size() > 2) {
                throw invalid("only expiration and conditions are allowed");
            }
            List<PostPolicyCondition> parsed = new ArrayList<>();
            for (JsonNode condition : conditions) {
                parsed.addAll(condition(condition));
            }
            return new PostPolicy(Instant.parse(document.path("expiration").stringValue()), parsed);
        } catch (IllegalArgumentException | JacksonException _) {
            throw invalid("not valid JSON in Base64");
        } catch (DateTimeException _) {
            throw invalid("expiration is not a date in ISO 8601");
        }
    }

    /** Refuses a form that is expired, violates a condition, or contains fields that no condition covers. */
    void check(Map<String, String> fields, Instant now) {
        if (!now.isBefore(expiration)) {
            throw denied("Policy expired.");
        }
        Set<String> uncovered = new HashSet<>(fields.keySet());
        for (PostPolicyCondition condition : conditions) {
            if (!condition.isMet(fields)) {
                throw denied("Policy Condition failed: " + condition);
            }
            condition.field().ifPresent(uncovered::remove);
        }
        uncovered.removeIf(PostPolicy::isExempt);
        if (!uncovered.isEmpty()) {
            throw denied("Extra input fields: " + String.join(", ", uncovered));
        }
    }

    /** Returns the permitted length of the file. */
    PostPolicyCondition.Length length() {
        return conditions.stream()
                .filter(PostPolicyCondition.Length.class::isInstance)
                .map(PostPolicyCondition.Length.class::cast)
                .findFirst()
                .orElse(PostPolicyCondition.Length.ANY);
    }

    private static boolean isExempt(String field) {
        return EXEMPT_FIELDS.contains(field) || field.startsWith("x-ignore-") || field.startsWith("x-amz-checksum-");
    }

    private static List<PostPolicyCondition> condition(JsonNode node) {
        if (node.isObject() && !node.isEmpty()) {
            List<PostPolicyCondition> exact = new ArrayList<>();
            node.properties()
                    .forEach(entry ->
                            exact.add(new PostPolicyCondition.Equal(lower(entry.getKey()), text(entry.getValue()))));
            return exact;
        }
        if (!node.isArray() || node.size() != 3) {
            throw invalid("a condition must be an object or a list of three elements");
        }
        String kind = lower(text(node.get(0)));
        return switch (kind) {
            case "eq" -> List.of(new PostPolicyCondition.Equal(fieldName(node), text(node.get(2))));
            case "starts-with" -> List.of(new PostPolicyCondition.StartsWith(fieldName(node), text(node.get(2))));
            case "content-length-range" ->
                List.of(new PostPolicyCondition.Length(number(node.get(1)), number(node.get(2))));
            default -> throw invalid("unknown condition '" + kind + "'");
        };
    }

    private static String fieldName(JsonNode condition) {
        String name = text(condition.get(1));
        if (!name.startsWith("$")) {
            throw invalid("the field name of a condition must start with '$'");
        }
        return lower(name.substring(1));
    }

    private static String text(JsonNode node) {
        if (!node.isString()) {
            throw invalid("string expected");
        }
        return node.stringValue();
    }

    private static long number(JsonNode node) {
        if (!node.canConvertToLong() || !node.isIntegralNumber() || node.longValue() < 0) {
            throw invalid("content-length-range requires numbers that are not negative");
        }
        return node.longValue();
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }

    private static S3ErrorException invalid(String reason) {
        return new S3ErrorException(S3ErrorCode.INVALID_POLICY_DOCUMENT, "Invalid Policy: " + reason + ".");
    }

    private static S3ErrorException denied(String reason) {
        return new S3ErrorException(S3ErrorCode.ACCESS_DENIED, "Invalid according to Policy: " + reason);
    }
}
