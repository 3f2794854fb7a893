package dev.anvil.console.preview.parquet;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.LogicalType;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.TimeUnit;

/**
 * A column of a Parquet file.
 *
 * @param path the names of the structures that contain it, and its own
 * @param maxDefinition the number of its ancestors and itself that can be null or empty
 * @param maxRepetition the number of nested lists that it is in
 * @param elementDefinition the definition level from which on the innermost list has an element
 */
record ParquetColumn(String path, SchemaElement element, int maxDefinition, int maxRepetition, int elementDefinition) {
    static final int MAX_COLUMNS = 500;
    static final int MAX_TEXT = 200;

    private static final int MAX_DEPTH = 50;

    private static final int MAX_PATH = 500;
    private static final int MAX_SCALE = 100;
    private static final int JULIAN_DAY_OF_1970 = 2_440_588;

    /** The logical types that say more than the physical type. */
    private static final Set<String> LOGICAL_TYPES =
            Set.of("string", "enum", "decimal", "date", "time", "timestamp", "json", "bson", "uuid");

    /** Returns at most one column more than {@link #MAX_COLUMNS}. */
    static List<ParquetColumn> of(List<SchemaElement> schema) {
        List<ParquetColumn> columns = new ArrayList<>();
        Iterator<SchemaElement> elements = schema.iterator();
        if (elements.hasNext()) {
            add(elements, new ParquetColumn("", elements.next(), 0, 0, 0), 0, columns);
        }
        return columns;
    }

    /** @param elements the elements after the parent, each followed by its children */
    private static void add(
            Iterator<SchemaElement> elements, ParquetColumn parent, int depth, List<ParquetColumn> columns) {
        if (depth > MAX_DEPTH) {
            throw new IllegalArgumentException("the columns are nested too deeply");
        }
        long children = parent.element.getNum_children();
        for (long i = 0; i < children && elements.hasNext() && columns.size() <= MAX_COLUMNS; i++) {
            SchemaElement element = elements.next();
            String path = parent.path.isEmpty() ? element.getName() : parent.path + "." + element.getName();
            if (path.length() > MAX_PATH) {
                throw new IllegalArgumentException("the name of a column is too long");
            }
            FieldRepetitionType repetition = element.getRepetition_type();
            int definition = parent.maxDefinition + (repetition == FieldRepetitionType.REQUIRED ? 0 : 1);
            ParquetColumn column = new ParquetColumn(
                    path,
                    element,
                    definition,
                    parent.maxRepetition + (repetition == FieldRepetitionType.REPEATED ? 1 : 0),
                    repetition == FieldRepetitionType.REPEATED ? definition : parent.elementDefinition);
            if (element.getNum_children() > 0) {
                add(elements, column, depth + 1, columns);
            } else {
                columns.add(column);
            }
        }
    }

    /** Returns the path without the structures that only represent a list. */
    String title() {
        return path.replace(".list.element", "").replace(".key_value", "");
    }

    boolean isNullable() {
        return element.getRepetition_type() != FieldRepetitionType.REQUIRED;
    }

    String type() {
        String kind = kind();
        return kind.equals("decimal") ? "decimal(" + element.getPrecision() + ", " + element.getScale() + ")" : kind;
    }

    private String kind() {
        LogicalType._Fields logical = logicalType().getSetField();
        String name =
                logical == null ? convertedType().replace("UTF8", "STRING").split("_", 2)[0] : logical.name();
        String kind = name.toLowerCase(Locale.ROOT);
        if (LOGICAL_TYPES.contains(kind)) {
            return kind;
        }
        return switch (element.getType()) {
            case null -> "unknown";
            case BYTE_ARRAY -> "binary";
            case FIXED_LEN_BYTE_ARRAY -> "fixed binary";
            default -> element.getType().name().toLowerCase(Locale.ROOT);
        };
    }

    private LogicalType logicalType() {
        return element.isSetLogicalType() ? element.getLogicalType() : new LogicalType();
    }

    /** Returns what older programs write instead of a logical type, for example TIME_MILLIS, or an empty text. */
    private String convertedType() {
        return Objects.toString(element.getConverted_type(), "");
    }

    /** Reads a value in the encoding PLAIN. */
    String read(ByteBuffer in) {
        return switch (element.getType()) {
            case INT32 -> {
                int number = in.getInt();
                yield text(isUnsigned() ? Integer.toUnsignedLong(number) : number);
            }
            case INT64 -> {
                long number = in.getLong();
                yield isUnsigned() ? Long.toUnsignedString(number) : text(number);
            }
            case INT96 -> legacyTimestamp(in);
            case FLOAT -> Float.toString(in.getFloat());
            case DOUBLE -> Double.toString(in.getDouble());
            case BYTE_ARRAY -> text(bytes(in, in.getInt()));
            case FIXED_LEN_BYTE_ARRAY -> text(bytes(in, element.getType_length()));
            case null, default -> throw new IllegalArgumentException("unexpected type " + type());
        };
    }

    private static byte[] bytes(ByteBuffer in, int length) {
        if (length < 0 || length > in.remaining()) {
            throw new IllegalArgumentException("a value is longer than its page");
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    private String text(long number) {
        return switch (kind()) {
            case "decimal" -> BigDecimal.valueOf(number, scale()).toPlainString();
            case "date" -> LocalDate.ofEpochDay(number).toString();
            case "time" -> LocalTime.MIDNIGHT.plus(number, unit()).toString();
            case "timestamp" -> {
                String instant = Instant.EPOCH.plus(number, unit()).toString();
                boolean isLocal = logicalType().isSetTIMESTAMP()
                        && !logicalType().getTIMESTAMP().isIsAdjustedToUTC();
                yield isLocal ? instant.replace("Z", "") : instant;
            }
            default -> Long.toString(number);
        };
    }

    private boolean isUnsigned() {
        return logicalType().isSetINTEGER()
                ? !logicalType().getINTEGER().isIsSigned()
                : convertedType().startsWith("UINT");
    }

    private ChronoUnit unit() {
        LogicalType type = logicalType();
        if (!type.isSetTIME() && !type.isSetTIMESTAMP()) {
            return convertedType().endsWith("MILLIS") ? ChronoUnit.MILLIS : ChronoUnit.MICROS;
        }
        TimeUnit unit = type.isSetTIME()
                ? type.getTIME().getUnit()
                : type.getTIMESTAMP().getUnit();
        return unit.isSetNANOS() ? ChronoUnit.NANOS : unit.isSetMILLIS() ? ChronoUnit.MILLIS : ChronoUnit.MICROS;
    }

    /** Nanoseconds of the day and the Julian day, as older versions of Spark and Impala write them. */
    private static String legacyTimestamp(ByteBuffer in) {
        long nanos = in.getLong();
        return LocalDate.ofEpochDay((long) in.getInt() - JULIAN_DAY_OF_1970)
                .atStartOfDay()
                .plusNanos(nanos)
                .toInstant(ZoneOffset.UTC)
                .toString();
    }

    private String text(byte[] bytes) {
        String text = switch (kind()) {
            case "string", "enum", "json" -> new String(bytes, StandardCharsets.UTF_8);
            case "decimal" -> decimal(bytes);
            case "uuid" -> {
                ByteBuffer id = ByteBuffer.wrap(bytes).order(ByteOrder.BIG_ENDIAN);
                yield new UUID(id.getLong(), id.getLong()).toString();
            }
            default -> HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, MAX_TEXT / 2));
        };
        return text.length() > MAX_TEXT ? text.substring(0, MAX_TEXT) + "…" : text;
    }

    private String decimal(byte[] bytes) {
        // The time of a conversion to decimal digits grows with the square of the length.
        if (bytes.length == 0 || bytes.length > 32) {
            throw new IllegalArgumentException("a decimal number has " + bytes.length + " bytes");
        }
        return new BigDecimal(new BigInteger(bytes), scale()).toPlainString();
    }

    private int scale() {
        if (element.getScale() < 0 || element.getScale() > MAX_SCALE) {
            throw new IllegalArgumentException("a decimal number has too many digits");
        }
        return element.getScale();
    }
}
