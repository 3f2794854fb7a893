package dev.anvil.benchmarks.s3;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/**
 * Draws rows of results as small bar charts in SVG, each with a scale of its own that starts at zero. The image has
 * its own background, because the theme of a page can differ from that of the browser.
 */
final class ComparisonChart {
    private static final int PANELS_PER_LINE = 3;
    private static final int MARGIN = 20;
    private static final int PANEL_WIDTH = 270;
    private static final int LABEL_WIDTH = 80;
    private static final int BAR_WIDTH = 125;
    private static final int LINE_HEIGHT = 19;

    private final StringBuilder shapes = new StringBuilder();
    private int height = MARGIN;

    /** Adds a heading and a panel for each selected row of the table. */
    void add(String heading, ResultTable table, Predicate<String> selected) {
        List<String> rows = table.rows().stream().filter(selected).toList();
        if (rows.isEmpty()) {
            return;
        }
        text("heading", MARGIN, height, heading);
        height += 2 * LINE_HEIGHT;
        int panelHeight = (table.columns().size() + 2) * LINE_HEIGHT;
        for (int index = 0; index < rows.size(); index++) {
            int x = MARGIN + index % PANELS_PER_LINE * PANEL_WIDTH;
            panel(table, rows.get(index), x, height + index / PANELS_PER_LINE * panelHeight);
        }
        height += Math.ceilDiv(rows.size(), PANELS_PER_LINE) * panelHeight;
    }

    private void panel(ResultTable table, String row, int x, int top) {
        text("row", x, top, row);
        double highest = table.highest(row, table.columns());
        int y = top;
        for (String store : table.columns()) {
            y += LINE_HEIGHT;
            double value = table.median(row, store);
            int width = value > 0 ? (int) Math.ceil(BAR_WIDTH * value / highest) : 0;
            text("label", x, y, store);
            shapes.append(String.format(
                    Locale.ROOT,
                    "<rect class='%s' x='%d' y='%d' width='%d' height='14' rx='2'/>\n",
                    store.equals(table.columns().getFirst()) ? "first" : "other",
                    x + LABEL_WIDTH,
                    y,
                    width));
            text("label", x + LABEL_WIDTH + width + 5, y, ResultTable.number(value));
        }
    }

    private void text(String style, int x, int top, String text) {
        String escaped = text.replace("&", "&amp;").replace("<", "&lt;");
        shapes.append("<text class='" + style + "' x='" + x + "' y='" + (top + 12) + "'>" + escaped + "</text>\n");
    }

    String svg() {
        return String.format(Locale.ROOT, """
                <svg xmlns='http://www.w3.org/2000/svg' width='%1$d' height='%2$d' viewBox='0 0 %1$d %2$d' role='img'>
                <title>S3 stores compared on one machine</title>
                <style>
                text { font: 12px system-ui, sans-serif; fill: #1f2328 }
                .heading { font-size: 16px } .heading, .row { font-weight: 600 }
                .card { fill: #f6f8fa } .first { fill: #e8590c } .other { fill: #8c959f }
                @media (prefers-color-scheme: dark) { text { fill: #e6edf3 } .card { fill: #161b22 } }
                </style>
                <rect class='card' width='%1$d' height='%2$d' rx='8'/>
                %3$s</svg>
                """, MARGIN + PANELS_PER_LINE * PANEL_WIDTH, height, shapes);
    }
}
