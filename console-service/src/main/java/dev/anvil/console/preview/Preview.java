package dev.anvil.console.preview;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.json.JsonMapper;

/**
 * The beginning of a file, formatted for people. Markdown stays text, which {@code markdown.js} renders in the browser.
 *
 * @param text the text of the file; beside tables, a remark about the whole file
 * @param truncated whether the file continues
 */
public record Preview(String text, List<Table> tables, boolean truncated) {
    /** The number of bytes that are read. */
    public static final int MAX_BYTES = 256 << 10;

    /** Deeply nested JSON can grow to a hundred times its size when it is indented. */
    private static final int MAX_INDENTED_CHARACTERS = 2 * MAX_BYTES;

    private static final int MAX_ROWS = 200;
    private static final int MAX_COLUMNS = 50;

    private static final JsonMapper JSON = JsonMapper.builder().build();

    /**
     * A part of the file as a table.
     *
     * @param title empty if there is only one
     * @param rows the names of the columns and the rows
     */
    public record Table(String title, List<List<String>> rows) {
        public Table {
            rows = List.copyOf(rows);
        }
    }

    public Preview {
        tables = List.copyOf(tables);
    }

    /** Returns nothing if the content is not text. */
    public static @Nullable Preview of(FileKind kind, String key, byte[] content, boolean truncated) {
        String text = decode(content).orElse(null);
        if (text == null) {
            return null;
        }
        return switch (kind) {
            case CSV ->
                table(
                        text,
                        key.endsWith(".tsv") ? '\t' : text.indexOf(';') >= 0 && text.indexOf(',') < 0 ? ';' : ',',
                        truncated);
            case JSON -> new Preview(truncated ? text : prettyPrint(text), List.of(), truncated);
            default -> new Preview(text, List.of(), truncated);
        };
    }

    /** Returns the text, or empty if the content is not text. */
    public static Optional<String> decode(byte[] content) {
        for (byte value : content) {
            if (value == 0) {
                return Optional.empty();
            }
        }
        return Optional.of(new String(content, StandardCharsets.UTF_8));
    }

    private static Preview table(String text, char delimiter, boolean truncated) {
        List<List<String>> rows = new ArrayList<>();
        try (CSVParser parser =
                CSVFormat.DEFAULT.builder().setDelimiter(delimiter).get().parse(new StringReader(text))) {
            for (CSVRecord row : parser) {
                if (rows.size() == MAX_ROWS) {
                    return table(rows, true);
                }
                rows.add(row.stream().limit(MAX_COLUMNS).toList());
            }
        } catch (IOException | UncheckedIOException | IllegalStateException _) {
            // The file is not CSV, or its last row is cut off.
            return rows.isEmpty() ? new Preview(text, List.of(), truncated) : table(rows, true);
        }
        return table(rows, truncated);
    }

    private static Preview table(List<List<String>> rows, boolean truncated) {
        return new Preview("", List.of(new Table("", rows)), truncated);
    }

    /** Returns the text unchanged if it is not valid JSON, or if it would become too long. */
    private static String prettyPrint(String text) {
        BoundedText indented = new BoundedText(MAX_INDENTED_CHARACTERS);
        // Without a tree, which would need much more memory than the text.
        try (JsonParser json = JSON.createParser(text);
                JsonGenerator out = JSON.writerWithDefaultPrettyPrinter().createGenerator(indented)) {
            while (json.nextToken() != null && !indented.isTruncated()) {
                out.copyCurrentEvent(json);
            }
        } catch (JacksonException _) {
            return text;
        }
        return indented.isTruncated() ? text : indented.toString();
    }
}
