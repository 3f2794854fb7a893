package dev.anvil.select;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The document in a request.
 *
 * @param progress whether the client wants Progress events
 */
public record SelectRequest(
        String expression,
        boolean progress,
        Compression compression,
        InputFormat input,
        ResultFormat output,
        @Nullable ScanRange scanRange) {
    /** The longest expression with character references, and the other elements. */
    public static final int MAX_BYTES = 1 << 20;

    private static final int MAX_EXPRESSION_BYTES = 256 << 10;

    public SelectRequest {
        if (scanRange != null
                && (compression != Compression.NONE
                        || switch (input) {
                            case InputFormat.Csv csv -> csv.quotedDelimiters();
                            case InputFormat.Json json -> !json.lines();
                        })) {
            throw new S3ErrorException(S3ErrorCode.UNSUPPORTED_SCAN_RANGE_INPUT);
        }
    }

    public static SelectRequest parse(byte[] document) {
        return XmlReader.parse(document, SelectRequest::parse);
    }

    private static SelectRequest parse(XmlElement root) {
        String expression = required(root.text("Expression"));
        if (expression.getBytes(StandardCharsets.UTF_8).length > MAX_EXPRESSION_BYTES) {
            throw new S3ErrorException(S3ErrorCode.EXPRESSION_TOO_LONG);
        }
        if (!required(root.text("ExpressionType")).equalsIgnoreCase("SQL")) {
            throw new S3ErrorException(S3ErrorCode.INVALID_EXPRESSION_TYPE);
        }
        XmlElement input = required(root.child("InputSerialization"));
        return new SelectRequest(
                expression,
                root.child("RequestProgress")
                        .map(progress -> bool(progress, "Enabled"))
                        .orElse(false),
                constant(input, "CompressionType", Compression.NONE, S3ErrorCode.INVALID_COMPRESSION_FORMAT),
                inputFormat(input),
                resultFormat(required(root.child("OutputSerialization"))),
                root.child("ScanRange").map(ScanRange::of).orElse(null));
    }

    private static InputFormat inputFormat(XmlElement element) {
        if (element.child("Parquet").isPresent()) {
            throw new S3ErrorException(
                    S3ErrorCode.NOT_IMPLEMENTED, "S3 Select does not support Parquet here. Use CSV or JSON.");
        }
        Optional<XmlElement> csv = element.child("CSV");
        Optional<XmlElement> json = element.child("JSON");
        requireOne(csv, json);
        return json.<InputFormat>map(format -> new InputFormat.Json(
                        constant(format, "Type", JsonType.DOCUMENT, S3ErrorCode.INVALID_JSON_TYPE) == JsonType.LINES))
                .orElseGet(() -> csvInput(csv.orElseThrow()));
    }

    private enum JsonType {
        DOCUMENT,
        LINES
    }

    private static InputFormat csvInput(XmlElement csv) {
        return new InputFormat.Csv(
                csvFormat(csv),
                constant(csv, "FileHeaderInfo", InputFormat.HeaderInfo.NONE, S3ErrorCode.INVALID_FILE_HEADER_INFO),
                character(csv, "Comments", '#'),
                bool(csv, "AllowQuotedRecordDelimiter"));
    }

    private static CsvFormat csvFormat(XmlElement csv) {
        CsvFormat defaults = CsvFormat.DEFAULT;
        return new CsvFormat(
                character(csv, "FieldDelimiter", defaults.fieldDelimiter()),
                recordDelimiter(csv),
                character(csv, "QuoteCharacter", defaults.quote()),
                character(csv, "QuoteEscapeCharacter", defaults.quoteEscape()));
    }

    private static ResultFormat resultFormat(XmlElement element) {
        Optional<XmlElement> csv = element.child("CSV");
        Optional<XmlElement> json = element.child("JSON");
        requireOne(csv, json);
        return json.<ResultFormat>map(format -> new ResultFormat.Json(recordDelimiter(format)))
                .orElseGet(() -> new ResultFormat.Csv(
                        csvFormat(csv.orElseThrow()),
                        constant(
                                        csv.orElseThrow(),
                                        "QuoteFields",
                                        QuoteFields.ASNEEDED,
                                        S3ErrorCode.INVALID_QUOTE_FIELDS)
                                == QuoteFields.ALWAYS));
    }

    private enum QuoteFields {
        ASNEEDED,
        ALWAYS
    }

    private static void requireOne(Optional<XmlElement> csv, Optional<XmlElement> json) {
        if (csv.isPresent() == json.isPresent()) {
            throw new S3ErrorException(S3ErrorCode.OBJECT_SERIALIZATION_CONFLICT);
        }
    }

    private static <T> T required(Optional<T> parameter) {
        return parameter.orElseThrow(() -> new S3ErrorException(S3ErrorCode.MISSING_REQUIRED_PARAMETER));
    }

    /** Returns the value of an element, or the default if it is absent or empty. */
    private static <E extends Enum<E>> E constant(XmlElement parent, String name, E byDefault, S3ErrorCode error) {
        String text = parent.text(name).map(String::strip).orElse("");
        return text.isEmpty()
                ? byDefault
                : Arrays.stream(byDefault.getDeclaringClass().getEnumConstants())
                        .filter(constant -> constant.name().equalsIgnoreCase(text))
                        .findFirst()
                        .orElseThrow(() -> new S3ErrorException(error));
    }

    private static boolean bool(XmlElement parent, String name) {
        return parent.text(name).map(String::strip).orElse("").equalsIgnoreCase("true");
    }

    private static char character(XmlElement parent, String name, char byDefault) {
        String text = parent.text(name).orElse("");
        if (text.length() > 1) {
            throw invalid(name, text);
        }
        return text.isEmpty() ? byDefault : text.charAt(0);
    }

    private static String recordDelimiter(XmlElement parent) {
        String text = parent.text("RecordDelimiter").orElse("");
        if (text.length() > 2) {
            throw invalid("RecordDelimiter", text);
        }
        return text.isEmpty() ? CsvFormat.DEFAULT.recordDelimiter() : text;
    }

    private static S3ErrorException invalid(String name, String text) {
        return new S3ErrorException(
                S3ErrorCode.INVALID_REQUEST_PARAMETER, "The value of " + name + " is too long: " + text);
    }
}
