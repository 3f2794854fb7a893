package dev.anvil.cli.output;

import dev.anvil.model.HumanReadableText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * A table with aligned columns. Each row is one line, whatever its cells contain. Headings, warnings and the column
 * STATE have colours, and the column SINCE shows how long ago a time was.
 */
public final class Table {
    private static final String GAP = "  ";

    private final List<List<TextStyle.Cell>> lines = new ArrayList<>();

    /** @param header headings in capitals, or the first row of a table without headings */
    public Table(String... header) {
        boolean headings = header[0].equals(header[0].toUpperCase(Locale.ROOT));
        add(headings ? TextStyle.HEADING : TextStyle.PLAIN, header);
    }

    /** Adds a row of any values. A {@link TextStyle.Cell} has a colour. */
    public Table row(Object... cells) {
        add(TextStyle.PLAIN, cells);
        return this;
    }

    private void add(TextStyle style, Object[] values) {
        List<TextStyle.Cell> cells = new ArrayList<>();
        for (Object value : values) {
            boolean hasHeading =
                    !lines.isEmpty() && cells.size() < lines.getFirst().size();
            TextStyle.Cell cell =
                    cell(hasHeading ? lines.getFirst().get(cells.size()).text() : "", value, style);
            cells.add(cell.style().cell(HumanReadableText.escaped(cell.text())));
        }
        lines.add(cells);
    }

    private static TextStyle.Cell cell(String heading, Object value, TextStyle style) {
        String text = value instanceof Instant time ? HumanReadableText.localTime(time) : String.valueOf(value);
        if (value instanceof TextStyle.Cell styled) {
            return styled;
        }
        if (value instanceof Instant time && heading.equals("SINCE")) {
            return style.cell(HumanReadableText.ago(time, Instant.now()));
        }
        if (heading.equals("STATE")) {
            return TextStyle.ofState(text).cell(text);
        }
        return style.cell(text);
    }

    public boolean hasRows() {
        return lines.size() > 1;
    }

    public String render() {
        return render(StandardStream.OUT.hasColours());
    }

    String render(boolean colours) {
        int columns = lines.getFirst().size();
        int[] width = new int[columns];
        for (List<TextStyle.Cell> line : lines) {
            for (int i = 0; i < columns; i++) {
                width[i] = Math.max(width[i], line.get(i).text().length());
            }
        }
        StringBuilder text = new StringBuilder();
        for (List<TextStyle.Cell> line : lines) {
            StringBuilder row = new StringBuilder();
            for (int i = 0; i < columns; i++) {
                TextStyle.Cell cell = line.get(i);
                row.append(cell.style().apply(colours, cell.text()))
                        .repeat(' ', width[i] - cell.text().length())
                        .append(GAP);
            }
            text.append(row.toString().stripTrailing()).append('\n');
        }
        return text.toString();
    }
}
