package dev.anvil.select.sql;

import java.util.List;

/** A path to an attribute, such as {@code address.lines[0]}. Paths with wildcards occur only in the FROM clause. */
public record AttributePath(List<Step> steps) {
    public static final AttributePath RECORD = new AttributePath(List.of());

    /** A step from a value to one that it contains. */
    public sealed interface Step {
        /** Names in double quotes are case-sensitive. */
        record Name(String text, boolean quoted) implements Step {
            public boolean matches(String other) {
                return quoted ? text.equals(other) : text.equalsIgnoreCase(other);
            }
        }

        record Index(int index) implements Step {}

        /** All elements of an array, or all values of an object. */
        record Wildcard() implements Step {}
    }

    public AttributePath {
        steps = List.copyOf(steps);
    }

    AttributePath withoutFirst() {
        return new AttributePath(steps.subList(1, steps.size()));
    }
}
