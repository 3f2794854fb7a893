package dev.anvil.cli.output;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A table with aligned columns. Each row is one line, whatever its cells contain. */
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
            TextStyle.Cell cell = value instanceof TextStyle.Cell styled ? styled : style.cell(value);
            cells.add(cell.style().cell(PlainText.escaped(cell.text())));
        }
        lines.add(cells);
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
