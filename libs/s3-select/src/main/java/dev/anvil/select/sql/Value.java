package dev.anvil.select.sql;

import java.math.BigDecimal;
import tools.jackson.databind.JsonNode;

/** A value in a record, in the expression or in the result. */
public sealed interface Value permits Value.Absent, Value.Bool, Value.Numeric, Value.Text, Value.Json, Timestamp {
    /** {@code MISSING} is an attribute or column that the record does not have. */
    enum Absent implements Value {
        NULL,
        MISSING
    }

    record Bool(boolean value) implements Value {}

    sealed interface Numeric extends Value {}

    record Int(long value) implements Numeric {}

    record Decimal(BigDecimal value) implements Numeric {}

    record Real(double value) implements Numeric {}

    record Text(String value) implements Value {}

    /** An array or object. */
    record Json(JsonNode value) implements Value {}

    static Value of(JsonNode node) {
        return switch (node.getNodeType()) {
            case STRING -> new Text(node.stringValue());
            case NUMBER ->
                node.isIntegralNumber() && node.canConvertToLong()
                        ? new Int(node.longValue())
                        : new Decimal(node.decimalValue());
            case BOOLEAN -> new Bool(node.booleanValue());
            case ARRAY, OBJECT -> new Json(node);
            case MISSING -> Absent.MISSING;
            case NULL, BINARY, POJO -> Absent.NULL;
        };
    }

    /** Returns the value as a field in CSV. */
    default String text() {
        return switch (this) {
            case Absent _ -> "";
            case Bool bool -> Boolean.toString(bool.value());
            case Int number -> Long.toString(number.value());
            // A plain number with a large exponent would need gigabytes.
            case Decimal number ->
                Math.abs(number.value().scale()) <= Arithmetic.PRECISION.getPrecision()
                        ? number.value().toPlainString()
                        : number.value().toString();
            case Real number -> Double.toString(number.value());
            case Text text -> text.value();
            case Json json -> json.value().toString();
            case Timestamp timestamp -> timestamp.toString();
        };
    }
}
