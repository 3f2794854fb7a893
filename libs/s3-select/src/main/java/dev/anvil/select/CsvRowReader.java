package dev.anvil.select;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.select.sql.AttributePath;
import dev.anvil.select.sql.Row;
import dev.anvil.select.sql.Value;
import dev.anvil.select.sql.WorkLimit;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads CSV. The fields of the current record are in one array, and only those that the query uses become strings.
 *
 * <p>Quotes have a meaning only at the beginning of a field, and empty lines are ignored. Commons CSV and FastCSV do
 * not support other record delimiters than line breaks.
 */
final class CsvRowReader implements RowReader, Row {
    private static final int BUFFER_CHARS = 8 * 1024;
    private static final int MAX_INDEX_DIGITS = 9;
    /** All columns of a record are in memory for {@code SELECT *}. */
    private static final int MAX_COLUMNS = 1 << 16;

    private final Reader in;
    private final InputFormat.Csv input;
    private final char[] buffer = new char[BUFFER_CHARS];
    private int position;
    private int limit;

    /** The characters of all fields of the current record. */
    private char[] chars = new char[BUFFER_CHARS];

    private int length;
    /** The end of each field in {@link #chars}. */
    private int[] ends = new int[64];

    /** The fields that the query uses, so that a long one is in memory only once. */
    private Value.@Nullable Text[] values = new Value.Text[64];

    private int fields;
    private boolean started;
    private List<String> header = List.of();
    private final IdentityHashMap<AttributePath, Integer> indexes = new IdentityHashMap<>();

    CsvRowReader(InputStream in, InputFormat.Csv input) {
        this.in = new Utf8Reader(in);
        this.input = input;
    }

    @Override
    public @Nullable Row next() throws IOException {
        if (!started) {
            started = true;
            if (input.header() != InputFormat.HeaderInfo.NONE
                    && read()
                    && input.header() == InputFormat.HeaderInfo.USE) {
                header = names();
            }
        }
        return read() ? this : null;
    }

    private List<String> names() {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < fields; i++) {
            names.add(field(i));
        }
        return names;
    }

    /** Reads the next record that is neither empty nor a comment. */
    private boolean read() throws IOException {
        while (true) {
            int first = peek();
            if (first < 0) {
                return false;
            }
            if (first == input.comment()) {
                skipRecord();
            } else {
                readFields();
                if (fields > 1 || length > 0) {
                    return true;
                }
            }
        }
    }

    private void skipRecord() throws IOException {
        int next = nextChar();
        while (next >= 0 && !endsRecord(next)) {
            next = nextChar();
        }
    }

    private void readFields() throws IOException {
        CsvFormat format = input.format();
        Arrays.fill(values, 0, fields, null);
        length = 0;
        fields = 0;
        boolean atStart = true;
        boolean quoted = false;
        while (true) {
            int next = nextChar();
            if (next < 0) {
                if (quoted && input.quotedDelimiters()) {
                    throw new S3ErrorException(S3ErrorCode.CSV_PARSING_ERROR, "The object ends within a quoted field.");
                }
                break;
            }
            char c = (char) next;
            if (quoted && c == format.quoteEscape() && isEscaped(peek(), format)) {
                append((char) nextChar());
            } else if (quoted && c == format.quote()) {
                quoted = false;
            } else if (quoted && (input.quotedDelimiters() || !endsRecord(c))) {
                append(c);
            } else if (quoted) {
                break;
            } else if (atStart && c == format.quote()) {
                quoted = true;
                atStart = false;
            } else if (c == format.fieldDelimiter()) {
                endField();
                atStart = true;
            } else if (endsRecord(c)) {
                removeCarriageReturn();
                break;
            } else {
                append(c);
                atStart = false;
            }
        }
        endField();
    }

    private static boolean isEscaped(int next, CsvFormat format) {
        return next == format.quote() || next == format.quoteEscape();
    }

    /** Files from Windows can be read with the default delimiter. */
    private void removeCarriageReturn() {
        int start = fields == 0 ? 0 : ends[fields - 1];
        if (length > start
                && chars[length - 1] == '\r'
                && input.format().recordDelimiter().equals("\n")) {
            length--;
        }
    }

    private boolean endsRecord(int c) throws IOException {
        String delimiter = input.format().recordDelimiter();
        if (c != delimiter.charAt(0) || delimiter.length() > 1 && peek() != delimiter.charAt(1)) {
            return false;
        }
        position += delimiter.length() - 1;
        return true;
    }

    private void append(char c) {
        if (length == chars.length) {
            if (length == MAX_RECORD_LENGTH) {
                throw new S3ErrorException(S3ErrorCode.OVER_MAX_RECORD_SIZE);
            }
            chars = Arrays.copyOf(chars, 2 * length);
        }
        chars[length++] = c;
    }

    private void endField() {
        if (fields == ends.length) {
            if (fields == MAX_COLUMNS) {
                throw new S3ErrorException(S3ErrorCode.OVER_MAX_COLUMN);
            }
            ends = Arrays.copyOf(ends, 2 * fields);
            values = Arrays.copyOf(values, 2 * fields);
        }
        ends[fields++] = length;
    }

    private int nextChar() throws IOException {
        int next = peek();
        position++;
        return next;
    }

    /** Returns the next character, or -1 at the end. */
    private int peek() throws IOException {
        if (position >= limit) {
            limit = in.read(buffer, 0, buffer.length);
            position = 0;
            if (limit < 0) {
                limit = 0;
                return -1;
            }
        }
        return buffer[position];
    }

    private String field(int index) {
        int start = index == 0 ? 0 : ends[index - 1];
        return new String(chars, start, ends[index] - start);
    }

    private Value value(int index) {
        Value.Text value = values[index];
        if (value == null) {
            value = new Value.Text(field(index));
            values[index] = value;
        }
        return value;
    }

    @Override
    public Value get(AttributePath path, WorkLimit evaluationLimit) {
        Integer index = indexes.get(path);
        if (index == null) {
            evaluationLimit.add(header.size());
            index = indexOf(path);
            indexes.put(path, index);
        }
        return index < fields ? value(index) : Value.Absent.MISSING;
    }

    private int indexOf(AttributePath path) {
        if (path.steps().size() != 1 || !(path.steps().getFirst() instanceof AttributePath.Step.Name name)) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_KEY_PATH,
                    "CSV columns have no attributes, and a whole record cannot be used as a value.");
        }
        int exact = header.indexOf(name.text());
        if (exact >= 0) {
            return exact;
        }
        int found = -1;
        for (int i = 0; i < header.size(); i++) {
            if (name.matches(header.get(i))) {
                if (found >= 0) {
                    throw new S3ErrorException(S3ErrorCode.AMBIGUOUS_FIELD_NAME);
                }
                found = i;
            }
        }
        return found >= 0 ? found : positionOf(name.text());
    }

    /** Returns the index of a column by its number, such as {@code _1}. */
    private static int positionOf(String name) {
        if (!name.matches("_[0-9]{1," + MAX_INDEX_DIGITS + "}")) {
            throw new S3ErrorException(
                    S3ErrorCode.MISSING_HEADERS, "The file has no column with the name " + name + ".");
        }
        int number = Integer.parseInt(name.substring(1));
        if (number == 0) {
            throw new S3ErrorException(S3ErrorCode.INVALID_COLUMN_INDEX);
        }
        return number - 1;
    }

    @Override
    public List<Column> columns() {
        List<Column> columns = new ArrayList<>(fields);
        for (int i = 0; i < fields; i++) {
            columns.add(new Column(i < header.size() ? header.get(i) : "_" + (i + 1), value(i)));
        }
        return columns;
    }
}
