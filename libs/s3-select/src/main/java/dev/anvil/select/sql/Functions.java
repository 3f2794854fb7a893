package dev.anvil.select.sql;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;

/** The functions of strings and times, which return NULL if an argument is absent, and COALESCE and NULLIF. */
final class Functions {
    /** The sides from which TRIM removes characters. */
    enum Side {
        LEADING,
        TRAILING,
        BOTH
    }

    /** Calculates a value from arguments that are present. */
    @FunctionalInterface
    interface Function {
        Value apply(List<Value> arguments);
    }

    private static final int MAX_TRIMMED_CHARACTERS = 100;

    private Functions() {}

    static Expression call(List<Expression> arguments, Function function) {
        return row -> {
            Value[] values = new Value[arguments.size()];
            for (int i = 0; i < values.length; i++) {
                values[i] = arguments.get(i).evaluate(row);
                if (values[i] instanceof Value.Absent) {
                    return Value.Absent.NULL;
                }
            }
            return function.apply(List.of(values));
        };
    }

    static Expression coalesce(List<Expression> arguments) {
        return row -> {
            for (Expression argument : arguments) {
                Value value = argument.evaluate(row);
                if (!(value instanceof Value.Absent)) {
                    return value;
                }
            }
            return Value.Absent.NULL;
        };
    }

    static Value nullIf(Value value, Value other) {
        return value instanceof Value.Absent || LogicalOperators.isTrue(Comparison.EQUAL.apply(value, other))
                ? Value.Absent.NULL
                : value;
    }

    static Value length(Value value) {
        String text = string(value);
        return new Value.Int(text.codePointCount(0, text.length()));
    }

    static Value lower(Value value) {
        return new Value.Text(string(value).toLowerCase(Locale.ROOT));
    }

    static Value upper(Value value) {
        return new Value.Text(string(value).toUpperCase(Locale.ROOT));
    }

    static Value concatenate(Value left, Value right) {
        if (left instanceof Value.Absent || right instanceof Value.Absent) {
            return Value.Absent.NULL;
        }
        String a = string(left);
        String b = string(right);
        if (a.length() + b.length() > WorkLimit.MAX_TEXT_CHARS) {
            throw new S3ErrorException(S3ErrorCode.OVER_MAX_RECORD_SIZE);
        }
        return new Value.Text(a + b);
    }

    /** Positions start at 1. A start before the text counts towards the length, as in the SQL standard. */
    static Value substring(List<Value> arguments) {
        String text = string(arguments.getFirst());
        int characters = text.codePointCount(0, text.length());
        long start = Math.clamp(integer(arguments.get(1)), -Integer.MAX_VALUE, Integer.MAX_VALUE);
        long length = arguments.size() < 3 ? Integer.MAX_VALUE : integer(arguments.get(2));
        if (length < 0) {
            throw new S3ErrorException(
                    S3ErrorCode.EVALUATOR_INVALID_ARGUMENTS, "The length in SUBSTRING is negative: " + length);
        }
        long end = Math.min(start + Math.min(length, Long.MAX_VALUE / 2) - 1, characters);
        long first = Math.max(start, 1);
        if (first > end) {
            return new Value.Text("");
        }
        int from = text.offsetByCodePoints(0, (int) first - 1);
        return new Value.Text(text.substring(from, text.offsetByCodePoints(from, (int) (end - first + 1))));
    }

    static Value trim(Side side, Value value, Value removed) {
        String text = string(value);
        String characters = string(removed);
        if (characters.length() > MAX_TRIMMED_CHARACTERS) {
            throw new S3ErrorException(
                    S3ErrorCode.EVALUATOR_INVALID_ARGUMENTS,
                    "TRIM can remove at most " + MAX_TRIMMED_CHARACTERS + " different characters.");
        }
        int start = 0;
        int end = text.length();
        while (side != Side.TRAILING && start < end && characters.indexOf(text.charAt(start)) >= 0) {
            start++;
        }
        while (side != Side.LEADING && start < end && characters.indexOf(text.charAt(end - 1)) >= 0) {
            end--;
        }
        return new Value.Text(text.substring(start, end));
    }

    static Value dateAdd(ChronoUnit unit, Value amount, Value time) {
        return timestamp(time).plus(integer(amount), unit);
    }

    /** Counts complete units, so two times on successive days may differ by 0 days. */
    static Value dateDiff(ChronoUnit unit, Value from, Value to) {
        return new Value.Int(unit.between(timestamp(from).time(), timestamp(to).time()));
    }

    static Value extract(DatePart part, Value time) {
        return new Value.Int(part.of(timestamp(time).time()));
    }

    static Value format(Value time, Value pattern) {
        return new Value.Text(timestamp(time).format(string(pattern)));
    }

    private static String string(Value value) {
        if (value instanceof Value.Text text) {
            return text.value();
        }
        throw wrongType("a string");
    }

    private static long integer(Value value) {
        if (DataType.INT.convert(value) instanceof Value.Int integer) {
            return integer.value();
        }
        throw wrongType("an integer");
    }

    private static Timestamp timestamp(Value value) {
        if (DataType.TIMESTAMP.convert(value) instanceof Timestamp timestamp) {
            return timestamp;
        }
        throw wrongType("a time stamp");
    }

    private static S3ErrorException wrongType(String expected) {
        return new S3ErrorException(
                S3ErrorCode.INCORRECT_SQL_FUNCTION_ARGUMENT_TYPE,
                "An argument of a function in the SQL expression must be " + expected + ".");
    }
}
