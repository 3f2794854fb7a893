package dev.anvil.select.sql;

import org.jspecify.annotations.Nullable;

/** Compares values. The result is NULL if one of them is absent. Values of different types are not equal. */
enum Comparison {
    EQUAL,
    NOT_EQUAL,
    LESS,
    LESS_OR_EQUAL,
    GREATER,
    GREATER_OR_EQUAL;

    Value apply(Value left, Value right) {
        if (left instanceof Value.Absent || right instanceof Value.Absent) {
            return Value.Absent.NULL;
        }
        Integer order = order(left, right);
        return new Value.Bool(order == null ? this == NOT_EQUAL : holds(order));
    }

    private boolean holds(int order) {
        return switch (this) {
            case EQUAL -> order == 0;
            case NOT_EQUAL -> order != 0;
            case LESS -> order < 0;
            case LESS_OR_EQUAL -> order <= 0;
            case GREATER -> order > 0;
            case GREATER_OR_EQUAL -> order >= 0;
        };
    }

    /** Returns a negative number, zero or a positive number, or null if the values cannot be compared. */
    static @Nullable Integer order(Value left, Value right) {
        Value a = likeOther(left, right);
        Value b = likeOther(right, left);
        if (a instanceof Value.Numeric x && b instanceof Value.Numeric y) {
            return Arithmetic.order(x, y);
        }
        if (a instanceof Value.Text x && b instanceof Value.Text y) {
            return x.value().compareTo(y.value());
        }
        if (a instanceof Timestamp x && b instanceof Timestamp y) {
            return x.time().toInstant().compareTo(y.time().toInstant());
        }
        if (a instanceof Value.Bool x && b instanceof Value.Bool y) {
            return Boolean.compare(x.value(), y.value());
        }
        // Comparing arrays and objects could take long.
        return null;
    }

    /** Converts text to the type of the other value, because all columns of CSV are text. */
    private static Value likeOther(Value value, Value other) {
        if (!(value instanceof Value.Text text)) {
            return value;
        }
        Value converted = switch (other) {
            case Value.Numeric _ -> Arithmetic.parse(text.value());
            case Value.Bool _ -> DataType.BOOL.convert(text);
            case Timestamp _ -> Timestamp.parse(text.value());
            default -> null;
        };
        return converted == null ? value : converted;
    }
}
