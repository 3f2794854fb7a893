package dev.anvil.select.sql;

import java.util.List;

/** A part of the SQL expression that has a value for each record. */
@FunctionalInterface
interface Expression {
    Value evaluate(Row row);

    /** An operator and its right operands. */
    @FunctionalInterface
    interface Operation {
        Value apply(Value left, Row row);
    }

    /**
     * Returns a sequence of operators with the same precedence, such as {@code a + b - c}. It is evaluated in a loop,
     * so that the depth of the stack does not depend on the number of operators.
     */
    static Expression chain(Expression first, List<Operation> operations) {
        if (operations.isEmpty()) {
            return first;
        }
        Operation[] steps = operations.toArray(Operation[]::new);
        return row -> {
            Value value = first.evaluate(row);
            for (Operation step : steps) {
                value = step.apply(value, row);
            }
            return value;
        };
    }
}
