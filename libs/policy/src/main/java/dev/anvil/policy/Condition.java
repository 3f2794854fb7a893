package dev.anvil.policy;

import java.util.List;

/**
 * A condition: a key must match one of several values.
 *
 * @param quantifier how several values of a request are compared
 * @param ifExists whether the condition holds if the request has no such key
 */
record Condition(Quantifier quantifier, ConditionOperator operator, boolean ifExists, String key, List<String> values) {
    enum Quantifier {
        /** The key has a single value. */
        SINGLE,
        ANY_VALUE,
        ALL_VALUES
    }

    Condition {
        values = List.copyOf(values);
    }

    boolean holds(ConditionContext conditionKeys) {
        List<String> actual = conditionKeys.of(key);
        if (operator == ConditionOperator.NULL) {
            return values.stream().anyMatch(expected -> Boolean.parseBoolean(expected) == actual.isEmpty());
        }
        if (actual.isEmpty()) {
            // Without the key, negated operators hold, and so does ForAllValues.
            return ifExists
                    || quantifier == Quantifier.ALL_VALUES
                    || quantifier == Quantifier.SINGLE && operator.negates();
        }
        return switch (quantifier) {
            case ALL_VALUES -> actual.stream().allMatch(value -> holdsFor(value, conditionKeys));
            case ANY_VALUE -> actual.stream().anyMatch(value -> holdsFor(value, conditionKeys));
            // Some keys have several values that mean the same, such as the id and the name of an account.
            case SINGLE ->
                operator.negates()
                        ? actual.stream().allMatch(value -> holdsFor(value, conditionKeys))
                        : actual.stream().anyMatch(value -> holdsFor(value, conditionKeys));
        };
    }

    private boolean holdsFor(String actual, ConditionContext conditionKeys) {
        for (String value : values) {
            String expected = operator.comparesText()
                    ? PolicyVariableResolver.substitute(value, conditionKeys, operator::quote)
                    : value;
            if (expected != null && operator.compare(actual, expected)) {
                return !operator.negates();
            }
        }
        return operator.negates();
    }

    /** Returns whether the condition restricts the statement to specific callers, so that it is not public. */
    boolean restrictsCallers() {
        return ConditionKeyClassifier.restrictsCallers(key)
                && !operator.negates()
                && !ifExists
                && operator != ConditionOperator.NULL
                && values.stream().noneMatch(Condition::allowsAnyValue);
    }

    boolean dependsOnObjectOrBody() {
        return ConditionKeyClassifier.isObjectTag(key)
                || ConditionKeyClassifier.isRequestTag(key)
                || ConditionKeyClassifier.isObjectLock(key);
    }

    /** Returns whether the condition is independent of the principal. */
    boolean dependsOnlyOnRequest() {
        return ConditionKeyClassifier.isS3ConditionKey(key) && values.stream().noneMatch(value -> value.contains("${"));
    }

    private static boolean allowsAnyValue(String value) {
        return value.equals("*") || value.contains("${") || value.endsWith("/0");
    }
}
