package dev.anvil.model;

import static java.util.stream.Collectors.joining;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * The short form of a policy: allows an action such as {@code object:read} on a resource such as
 * {@code bucket/prefix/*}. An asterisk is a wildcard only at the end. The short form is an input; what is stored and
 * evaluated is its {@link #document}.
 */
public record ShortPolicy(String action, String resource) {
    private static final String ARN = "arn:aws:s3:::";
    private static final int MAX_NAME_CHARACTERS = 100;

    /** Parses {@code action|resource}. */
    public static ShortPolicy parse(String text) {
        int bar = text.indexOf('|');
        if (bar <= 0 || bar == text.length() - 1) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a policy: write ACTION|RESOURCE, for example 'object:read|photos/*'");
        }
        return new ShortPolicy(text.substring(0, bar), text.substring(bar + 1));
    }

    /** Returns the actions of IAM that the action stands for; none if it is unknown. */
    public List<String> iamActions() {
        return ShortActionMapping.of(action);
    }

    /** Returns the name of the inline policy, such as {@code object-read-photos-all-5d41402a}. */
    public String name() {
        String words = toString().replace("*", "all").replaceAll("[^A-Za-z0-9]+", "-");
        // Different short forms can have the same words.
        String hash = UUID.nameUUIDFromBytes(toString().getBytes(StandardCharsets.UTF_8))
                .toString();
        return words.substring(0, Math.min(words.length(), MAX_NAME_CHARACTERS)) + "-" + hash.substring(0, 8);
    }

    /** Returns the policy in the language of IAM. The action must be known. */
    public String document() {
        List<String> actions = iamActions();
        boolean all = action.equals("*");
        List<String> statements = new ArrayList<>();
        if (resource.equals("*")) {
            // A user with all permissions is an administrator of its account.
            statements.add(allow(all ? List.of("*") : actions, "*", ""));
        } else {
            statements.add(allow(all ? List.of("s3:*", "policy:grant") : actions, ARN + pattern(resource), ""));
            if (actions.contains(ShortActionMapping.LIST_BUCKETS)) {
                // The resource of the account has an asterisk in the place of the bucket.
                statements.add(allow(List.of(ShortActionMapping.LIST_BUCKETS), ARN + literal("*"), ""));
            }
            List<String> listings = actions.stream()
                    .filter(ShortActionMapping.LISTINGS::contains)
                    .toList();
            int slash = resource.indexOf('/');
            if (slash >= 0 && !listings.isEmpty()) {
                statements.add(allow(
                        listings,
                        ARN + pattern(resource.substring(0, slash)),
                        prefixCondition(resource.substring(slash + 1))));
            }
        }
        return "{\"Version\":\"2012-10-17\",\"Statement\":[" + String.join(",", statements) + "]}";
    }

    /** Returns a pattern of the policy language that matches only this text. */
    public static String literal(String text) {
        return text.replace("${", "${$}{").replace("*", "${*}").replace("?", "${?}");
    }

    private static String pattern(String text) {
        return text.endsWith("*") ? literal(text.substring(0, text.length() - 1)) + "*" : literal(text);
    }

    private static String allow(List<String> actions, String resource, String condition) {
        return "{\"Effect\":\"Allow\",\"Action\":"
                + actions.stream().map(ShortPolicy::json).collect(joining(",", "[", "]"))
                + ",\"Resource\":" + json(resource) + condition + "}";
    }

    private static String prefixCondition(String prefix) {
        if (prefix.equals("*")) {
            return "";
        }
        // A listing without a prefix is one with an empty prefix.
        String operator = prefix.isEmpty() ? "StringLikeIfExists" : "StringLike";
        return ",\"Condition\":{" + json(operator) + ":{\"s3:prefix\":" + json(pattern(prefix)) + "}}";
    }

    private static String json(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            quoted.append(c < ' ' || c == '"' || c == '\\' ? "\\u%04x".formatted((int) c) : c);
        }
        return quoted.append('"').toString();
    }

    @Override
    public String toString() {
        return action + "|" + resource;
    }
}
