package dev.anvil.select.sql;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The data types of CAST. */
enum DataType {
    BOOL,
    INT,
    FLOAT,
    DECIMAL,
    STRING,
    TIMESTAMP;

    private static final double LONG_LIMIT = 0x1p63;

    static Optional<DataType> of(String name) {
        return Optional.ofNullable(
                switch (name.toUpperCase(Locale.ROOT)) {
                    case "BOOL", "BOOLEAN" -> BOOL;
                    case "INT", "INTEGER" -> INT;
                    case "FLOAT" -> FLOAT;
                    case "DECIMAL", "NUMERIC" -> DECIMAL;
                    case "STRING" -> STRING;
                    case "TIMESTAMP" -> TIMESTAMP;
                    default -> null;
                });
    }

    Value cast(Value value) {
        if (value instanceof Value.Absent) {
            return value;
        }
        Value converted = convert(value);
        if (converted == null) {
            throw new S3ErrorException(
                    S3ErrorCode.CAST_FAILED, "A value in the object cannot be converted to " + this + ".");
        }
        return converted;
    }

    /** Returns null if the value has no equivalent in this type. */
    @Nullable
    Value convert(Value value) {
        return switch (this) {
            case BOOL -> toBool(value);
            case STRING -> new Value.Text(value.text());
            case TIMESTAMP ->
                value instanceof Value.Text text ? Timestamp.parse(text.value().strip()) : timestamp(value);
            case INT, FLOAT, DECIMAL -> toNumber(value);
        };
    }

    private static @Nullable Value timestamp(Value value) {
        return value instanceof Timestamp ? value : null;
    }

    private static @Nullable Value toBool(Value value) {
        return switch (value) {
            case Value.Bool bool -> bool;
            case Value.Numeric number -> new Value.Bool(Arithmetic.order(number, new Value.Int(0)) != 0);
            case Value.Text text when text.value().equalsIgnoreCase("true") -> new Value.Bool(true);
            case Value.Text text when text.value().equalsIgnoreCase("false") -> new Value.Bool(false);
            default -> null;
        };
    }

    private @Nullable Value toNumber(Value value) {
        Value.Numeric number = switch (value) {
            case Value.Numeric numeric -> numeric;
            case Value.Text text -> Arithmetic.parse(text.value());
            case Value.Bool bool -> new Value.Int(bool.value() ? 1 : 0);
            default -> null;
        };
        if (number == null) {
            return null;
        }
        try {
            return switch (this) {
                case FLOAT -> new Value.Real(Arithmetic.toDouble(number));
                case DECIMAL -> new Value.Decimal(Arithmetic.toDecimal(number));
                default ->
                    number instanceof Value.Int
                            ? number
                            : Math.abs(Arithmetic.toDouble(number)) >= LONG_LIMIT
                                    ? null
                                    : new Value.Int(Arithmetic.toDecimal(number).longValue());
            };
        } catch (NumberFormatException _) {
            // Infinity and NaN have no equivalent.
            return null;
        }
    }
}
