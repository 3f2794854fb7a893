package dev.anvil.select.sql;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import org.jspecify.annotations.Nullable;

/** An aggregate function, which ignores absent values. Without any value, the result is NULL, or 0 for COUNT. */
final class Aggregate implements Expression {
    enum Function {
        COUNT,
        SUM,
        AVG,
        MIN,
        MAX
    }

    private final Function function;
    private final Expression argument;
    private final WorkLimit evaluationLimit;
    private long count;
    private @Nullable Value result;

    Aggregate(Function function, Expression argument, WorkLimit evaluationLimit) {
        this.function = function;
        this.argument = argument;
        this.evaluationLimit = evaluationLimit;
    }

    void add(Row row) {
        Value value = argument.evaluate(row);
        if (value instanceof Value.Absent) {
            return;
        }
        count++;
        Value previous = result;
        result = switch (function) {
            case COUNT -> null;
            case SUM, AVG -> Arithmetic.ADD.apply(previous == null ? new Value.Int(0) : previous, value);
            case MIN -> previous == null || isLess(value, previous) ? keep(value) : previous;
            case MAX -> previous == null || isLess(previous, value) ? keep(value) : previous;
        };
    }

    private Value keep(Value value) {
        if (value instanceof Value.Json) {
            throw new S3ErrorException(
                    S3ErrorCode.INCORRECT_SQL_FUNCTION_ARGUMENT_TYPE, "MIN and MAX do not support arrays and objects.");
        }
        evaluationLimit.replaceAggregated(result, value);
        return value;
    }

    private static boolean isLess(Value a, Value b) {
        Integer order = Comparison.order(a, b);
        return order != null && order < 0;
    }

    /** Returns the result for all records that were added. */
    @Override
    public Value evaluate(Row row) {
        if (function == Function.COUNT) {
            return new Value.Int(count);
        }
        if (result == null) {
            return Value.Absent.NULL;
        }
        return function == Function.AVG
                ? Arithmetic.DIVIDE.apply(DataType.DECIMAL.cast(result), new Value.Int(count))
                : result;
    }
}
