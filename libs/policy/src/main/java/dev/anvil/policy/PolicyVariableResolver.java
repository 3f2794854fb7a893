package dev.anvil.policy;

import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Policy variables such as {@code ${aws:username}}. */
final class PolicyVariableResolver {
    /** Limits the result, because a value may be used many times in one text. */
    private static final int MAX_CHARS = 2 * CachedConditionKeys.MAX_CHARS;

    private PolicyVariableResolver() {}

    /**
     * Replaces the variables with the values of the request.
     *
     * @param quote is applied to each value, so that a client's text is never treated as a wildcard
     * @return null if a variable has no value or several; such a text matches nothing
     */
    static @Nullable String substitute(String text, ConditionContext conditionKeys, UnaryOperator<String> quote) {
        int variable = text.indexOf("${");
        int end = text.indexOf('}', variable);
        if (variable < 0 || end < 0) {
            return text;
        }
        StringBuilder result = new StringBuilder();
        int from = 0;
        while (variable >= 0 && end >= 0) {
            String value = value(text.substring(variable + 2, end), conditionKeys);
            if (value == null) {
                return null;
            }
            result.append(text, from, variable).append(quote.apply(value));
            if (result.length() > MAX_CHARS) {
                throw UndecidableConditionException.valueTooLong();
            }
            from = end + 1;
            variable = text.indexOf("${", from);
            end = text.indexOf('}', variable);
        }
        return result.append(text, from, text.length()).toString();
    }

    /** Replaces the variables for single characters. Returns null if the text has others. */
    static @Nullable String withoutVariables(String text, UnaryOperator<String> quote) {
        StringBuilder result = new StringBuilder();
        int from = 0;
        for (int variable = text.indexOf("${"); variable >= 0; variable = text.indexOf("${", from)) {
            if (!text.startsWith("}", variable + 3) || "*?$".indexOf(text.charAt(variable + 2)) < 0) {
                return null;
            }
            result.append(text, from, variable).append(quote.apply(text.substring(variable + 2, variable + 3)));
            from = variable + 4;
        }
        return result.append(text, from, text.length()).toString();
    }

    private static @Nullable String value(String name, ConditionContext conditionKeys) {
        if (name.equals("*") || name.equals("?") || name.equals("$")) {
            return name;
        }
        // ${aws:username, 'guest'} has a default value.
        int comma = name.indexOf(',');
        List<String> values =
                conditionKeys.of(comma < 0 ? name : name.substring(0, comma).strip());
        if (values.isEmpty() && comma >= 0) {
            return unquoted(name.substring(comma + 1).strip());
        }
        return values.size() == 1 ? values.getFirst() : null;
    }

    private static @Nullable String unquoted(String text) {
        return text.length() >= 2 && text.startsWith("'") && text.endsWith("'")
                ? text.substring(1, text.length() - 1)
                : null;
    }
}
