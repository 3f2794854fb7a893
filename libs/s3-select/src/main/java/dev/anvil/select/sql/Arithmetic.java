package dev.anvil.select.sql;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/**
 * Calculates with numbers. The result of integers is an integer, also for divisions. All others are calculated as
 * floating point numbers if one of the operands is one, and otherwise as decimals.
 */
enum Arithmetic {
    ADD,
    SUBTRACT,
    MULTIPLY,
    DIVIDE,
    REMAINDER;

    /** The precision of decimals on AWS. */
    static final MathContext PRECISION = new MathContext(38, RoundingMode.HALF_EVEN);

    private static final int MAX_NUMBER_CHARS = 64;
    private static final int MAX_EXPONENT = 1_000;
    private static final int MAX_LONG_DIGITS = 18;

    Value apply(Value left, Value right) {
        if (left instanceof Value.Absent || right instanceof Value.Absent) {
            return Value.Absent.NULL;
        }
        Value.Numeric a = operand(left);
        Value.Numeric b = operand(right);
        try {
            if (a instanceof Value.Int x && b instanceof Value.Int y) {
                return new Value.Int(apply(x.value(), y.value()));
            }
            return a instanceof Value.Real || b instanceof Value.Real
                    ? new Value.Real(apply(toDouble(a), toDouble(b)))
                    : new Value.Decimal(apply(toDecimal(a), toDecimal(b)));
        } catch (ArithmeticException e) {
            throw (this == DIVIDE || this == REMAINDER) && order(b, new Value.Int(0)) == 0
                    ? new S3ErrorException(S3ErrorCode.EXTERNAL_EVAL_EXCEPTION, "Division by zero")
                    : new S3ErrorException(S3ErrorCode.INTEGER_OVERFLOW, "The result of an operation is too large.", e);
        }
    }

    private long apply(long a, long b) {
        return switch (this) {
            case ADD -> Math.addExact(a, b);
            case SUBTRACT -> Math.subtractExact(a, b);
            case MULTIPLY -> Math.multiplyExact(a, b);
            case DIVIDE -> Math.divideExact(a, b);
            case REMAINDER -> a % b;
        };
    }

    private double apply(double a, double b) {
        return switch (this) {
            case ADD -> a + b;
            case SUBTRACT -> a - b;
            case MULTIPLY -> a * b;
            case DIVIDE -> a / b;
            case REMAINDER -> a % b;
        };
    }

    private BigDecimal apply(BigDecimal a, BigDecimal b) {
        return switch (this) {
            case ADD -> a.add(b, PRECISION);
            case SUBTRACT -> a.subtract(b, PRECISION);
            case MULTIPLY -> a.multiply(b, PRECISION);
            case DIVIDE -> a.divide(b, PRECISION);
            case REMAINDER -> a.remainder(b, PRECISION);
        };
    }

    private static Value.Numeric operand(Value value) {
        Value.Numeric number = value instanceof Value.Text text ? parse(text.value()) : null;
        if (number != null) {
            return number;
        }
        if (value instanceof Value.Numeric numeric) {
            return numeric;
        }
        throw new S3ErrorException(S3ErrorCode.CAST_FAILED, "A value in a calculation is not a number.");
    }

    /** Returns the number, or null if the text is none. Columns of CSV are text until they are used as numbers. */
    static Value.@Nullable Numeric parse(String text) {
        if (text.length() > MAX_NUMBER_CHARS) {
            return null;
        }
        String number = text.strip();
        boolean integer = true;
        for (int i = 0; i < number.length(); i++) {
            char c = number.charAt(i);
            if (c < '0' || c > '9') {
                integer &= i == 0 && (c == '-' || c == '+') && number.length() > 1;
                if ("+-.eE".indexOf(c) < 0) {
                    return null;
                }
            }
        }
        if (number.isEmpty()) {
            return null;
        }
        if (integer && number.length() <= MAX_LONG_DIGITS) {
            return new Value.Int(Long.parseLong(number));
        }
        try {
            BigDecimal decimal = new BigDecimal(number, PRECISION);
            if (integer && decimal.precision() - decimal.scale() <= MAX_LONG_DIGITS + 1) {
                return new Value.Int(decimal.longValueExact());
            }
            return Math.abs((long) decimal.scale()) > MAX_EXPONENT ? null : new Value.Decimal(decimal);
        } catch (NumberFormatException _) {
            return null;
        } catch (ArithmeticException _) {
            return new Value.Decimal(new BigDecimal(number, PRECISION));
        }
    }

    static int order(Value.Numeric a, Value.Numeric b) {
        if (a instanceof Value.Int x && b instanceof Value.Int y) {
            return Long.compare(x.value(), y.value());
        }
        return a instanceof Value.Real || b instanceof Value.Real
                ? Double.compare(toDouble(a), toDouble(b))
                : toDecimal(a).compareTo(toDecimal(b));
    }

    static double toDouble(Value.Numeric number) {
        return switch (number) {
            case Value.Int integer -> integer.value();
            case Value.Decimal decimal -> decimal.value().doubleValue();
            case Value.Real real -> real.value();
        };
    }

    static BigDecimal toDecimal(Value.Numeric number) {
        return switch (number) {
            case Value.Int integer -> BigDecimal.valueOf(integer.value());
            case Value.Decimal decimal -> decimal.value();
            case Value.Real real -> new BigDecimal(real.value(), PRECISION);
        };
    }
}
