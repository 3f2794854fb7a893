package dev.anvil.select;

import dev.anvil.select.sql.Row;
import dev.anvil.select.sql.Value;
import java.util.List;
import tools.jackson.core.JsonGenerator;

/** The format of the result. */
sealed interface ResultFormat {
    void write(List<Row.Column> record, ResultBuffer out);

    /** @param quoteAll whether also fields without special characters are quoted */
    record Csv(CsvFormat format, boolean quoteAll) implements ResultFormat {
        @Override
        public void write(List<Row.Column> record, ResultBuffer out) {
            for (int i = 0; i < record.size(); i++) {
                if (i > 0) {
                    out.write(String.valueOf(format.fieldDelimiter()));
                }
                String text = record.get(i).value().text();
                out.write(quoteAll || needsQuotes(text) ? quoted(text) : text);
            }
            out.write(format.recordDelimiter());
        }

        private boolean needsQuotes(String text) {
            for (int i = 0; i < text.length(); i++) {
                char c = text.charAt(i);
                if (c == format.fieldDelimiter()
                        || c == format.quote()
                        || format.recordDelimiter().indexOf(c) >= 0) {
                    return true;
                }
            }
            return false;
        }

        private String quoted(String text) {
            StringBuilder quoted = new StringBuilder(text.length() + 2).append(format.quote());
            for (int i = 0; i < text.length(); i++) {
                char c = text.charAt(i);
                if (c == format.quote() || c == format.quoteEscape()) {
                    quoted.append(format.quoteEscape());
                }
                quoted.append(c);
            }
            return quoted.append(format.quote()).toString();
        }
    }

    /** One object for each record. Missing values are omitted. */
    record Json(String recordDelimiter) implements ResultFormat {
        @Override
        public void write(List<Row.Column> record, ResultBuffer out) {
            try (JsonGenerator json = JsonRowReader.JSON.createGenerator(out)) {
                json.writeStartObject();
                for (Row.Column column : record) {
                    if (column.value() != Value.Absent.MISSING) {
                        json.writeName(column.name());
                        write(column.value(), json);
                    }
                }
                json.writeEndObject();
            }
            out.write(recordDelimiter);
        }

        private static void write(Value value, JsonGenerator json) {
            switch (value) {
                case Value.Absent _ -> json.writeNull();
                case Value.Bool bool -> json.writeBoolean(bool.value());
                case Value.Int number -> json.writeNumber(number.value());
                case Value.Decimal number -> json.writeNumber(number.value());
                case Value.Real number -> json.writeNumber(number.value());
                case Value.Json node -> JsonRowReader.JSON.writeTree(json, node.value());
                default -> json.writeString(value.text());
            }
        }
    }
}
