package dev.anvil.policy;

import java.util.List;

/**
 * Compares policies without a request. A policy covers another one if it certainly allows everything that the other one
 * allows, for any principal.
 */
final class PolicySupersetCheck {
    private PolicySupersetCheck() {}

    static boolean covers(Policy policy, Policy other) {
        for (Statement required : other.statements()) {
            if (required.effect() == Effect.ALLOW && !covers(policy, required)) {
                return false;
            }
        }
        return true;
    }

    private static boolean covers(Policy policy, Statement required) {
        if (policy.statements().stream()
                .anyMatch(statement -> statement.effect() == Effect.DENY && mayOverlap(statement, required))) {
            return false;
        }
        List<String> actions =
                required.actions().negated() ? List.of("*") : required.actions().all();
        List<String> resources = required.resources().negated() ? List.of("*") : texts(required.resources());
        for (String action : actions) {
            for (String resource : resources) {
                if (policy.statements().stream()
                        .noneMatch(statement -> allows(statement, action, resource, required))) {
                    return false;
                }
            }
        }
        return true;
    }

    private static boolean allows(Statement statement, String action, String resource, Statement required) {
        return statement.effect() == Effect.ALLOW
                && !statement.actions().negated()
                && !statement.resources().negated()
                && anyCovers(statement.actions().all(), action)
                && anyCovers(texts(statement.resources()), resource)
                && statement.conditions().stream()
                        .allMatch(condition -> condition.dependsOnlyOnRequest()
                                && required.conditions().contains(condition));
    }

    private static boolean anyCovers(List<String> patterns, String other) {
        return patterns.stream().anyMatch(pattern -> covers(pattern, other));
    }

    /**
     * An asterisk of the other pattern is an ordinary character here, which only an asterisk matches. A question mark
     * or a quoted asterisk could match it too, and the value of a variable depends on the principal.
     */
    private static boolean covers(String pattern, String other) {
        return pattern.indexOf('?') < 0
                && pattern.indexOf('\0') < 0
                && !pattern.contains("${")
                && Wildcard.matches(pattern, other);
    }

    /** Two patterns can only overlap if the literal start of one of them is a prefix of the other's literal start. */
    private static boolean mayOverlap(Statement denial, Statement required) {
        return mayOverlap(
                        denial.actions().negated(),
                        denial.actions().all(),
                        required.actions().negated(),
                        required.actions().all())
                && mayOverlap(
                        denial.resources().negated(),
                        texts(denial.resources()),
                        required.resources().negated(),
                        texts(required.resources()));
    }

    private static boolean mayOverlap(
            boolean negated, List<String> patterns, boolean otherNegated, List<String> otherPatterns) {
        return negated
                || otherNegated
                || patterns.stream()
                        .anyMatch(pattern -> otherPatterns.stream().anyMatch(otherPattern -> {
                            String start = literalStart(pattern);
                            String otherStart = literalStart(otherPattern);
                            return start.startsWith(otherStart) || otherStart.startsWith(start);
                        }));
    }

    /** Returns the characters before the first wildcard or variable. */
    private static String literalStart(String pattern) {
        StringBuilder start = new StringBuilder();
        for (int i = 0; i < pattern.length() && "*?$".indexOf(pattern.charAt(i)) < 0; i++) {
            if (pattern.charAt(i) == '\0' && i + 1 < pattern.length()) {
                // The next character is quoted.
                i++;
            }
            start.append(pattern.charAt(i));
        }
        return start.toString();
    }

    private static List<String> texts(ResourcePatterns resources) {
        return resources.patterns().stream().map(ResourcePatterns.Pattern::text).toList();
    }
}
