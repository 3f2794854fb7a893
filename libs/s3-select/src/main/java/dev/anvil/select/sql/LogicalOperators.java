package dev.anvil.select.sql;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.util.List;

/** Logical operators with three values: true, false and NULL, which stands for unknown. */
final class LogicalOperators {
    private LogicalOperators() {}

    static Expression and(List<Expression> operands) {
        return combine(operands, false);
    }

    /** Combines the results of two comparisons. */
    static Value and(Value left, Value right) {
        boolean rightDecides = left.equals(new Value.Bool(true)) || right.equals(new Value.Bool(false));
        return rightDecides ? right : left;
    }

    static Expression or(List<Expression> operands) {
        return combine(operands, true);
    }

    /** @param decisive the value of an operand that determines the result */
    private static Expression combine(List<Expression> operands, boolean decisive) {
        if (operands.size() == 1) {
            return operands.getFirst();
        }
        Expression[] all = operands.toArray(Expression[]::new);
        return row -> {
            boolean unknown = false;
            for (Expression operand : all) {
                Value value = truth(operand.evaluate(row));
                if (value instanceof Value.Bool bool) {
                    if (bool.value() == decisive) {
                        return bool;
                    }
                } else {
                    unknown = true;
                }
            }
            return unknown ? Value.Absent.NULL : new Value.Bool(!decisive);
        };
    }

    static Value not(Value value) {
        return truth(value) instanceof Value.Bool bool ? new Value.Bool(!bool.value()) : Value.Absent.NULL;
    }

    static boolean isTrue(Value value) {
        return truth(value) instanceof Value.Bool bool && bool.value();
    }

    private static Value truth(Value value) {
        return switch (value) {
            case Value.Bool bool -> bool;
            case Value.Absent _ -> Value.Absent.NULL;
            case Value.Text text when DataType.BOOL.convert(text) instanceof Value.Bool bool -> bool;
            default ->
                throw new S3ErrorException(
                        S3ErrorCode.INCORRECT_SQL_FUNCTION_ARGUMENT_TYPE, "A condition is neither true nor false.");
        };
    }
}
