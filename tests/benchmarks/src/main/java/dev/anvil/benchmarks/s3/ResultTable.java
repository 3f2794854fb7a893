package dev.anvil.benchmarks.s3;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Measurements by row and column, which are printed as a Markdown table of their medians. */
final class ResultTable {
    private static final String VOID = "void";

    private record Value(double number, boolean isVoid) {}

    private final String title;
    private final List<String> columns;
    private final Map<String, Map<String, List<Value>>> values = new LinkedHashMap<>();

    ResultTable(String title, List<String> columns) {
        this.title = title;
        this.columns = List.copyOf(columns);
    }

    void add(String row, String column, double value) {
        add(row, column, value, false);
    }

    /** @param isVoid whether foreign load has disturbed the measurement, which then enters no median, ratio or chart */
    void add(String row, String column, double value, boolean isVoid) {
        values.computeIfAbsent(row, _ -> new HashMap<>())
                .computeIfAbsent(column, _ -> new ArrayList<>())
                .add(new Value(value, isVoid));
    }

    String title() {
        return title;
    }

    List<String> columns() {
        return columns;
    }

    List<String> rows() {
        return List.copyOf(values.keySet());
    }

    /** Returns NaN if nothing was measured. */
    double median(String row, String column) {
        return median(row, column, false);
    }

    private boolean isVoid(String row, String column) {
        return Double.isNaN(median(row, column)) && !Double.isNaN(median(row, column, true));
    }

    private double median(String row, String column, boolean ofVoid) {
        List<Double> sorted = sorted(row, column, ofVoid);
        return sorted.isEmpty()
                ? Double.NaN
                : (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }

    private List<Double> sorted(String row, String column, boolean ofVoid) {
        return values.getOrDefault(row, Map.of()).getOrDefault(column, List.of()).stream()
                .filter(value -> value.isVoid() == ofVoid)
                .map(Value::number)
                .sorted()
                .toList();
    }

    ResultTable spread() {
        ResultTable spread = new ResultTable("Best minus worst round, percent of the median", columns);
        for (String row : rows()) {
            for (String column : columns) {
                List<Double> rounds = sorted(row, column, false);
                if (rounds.size() > 1) {
                    spread.add(row, column, 100 * (rounds.getLast() - rounds.getFirst()) / median(row, column));
                }
            }
        }
        return spread;
    }

    String markdown() {
        return markdown(title, columns, rows().stream().map(this::cells).toList()) + voidNote();
    }

    private String voidNote() {
        long count = values.values().stream()
                .flatMap(row -> row.values().stream())
                .flatMap(List::stream)
                .filter(Value::isVoid)
                .count();
        return count == 0
                ? ""
                : "Foreign load has made " + count
                        + " of these measurements void. They are shown only where there is no other.\n\n";
    }

    /** Adds a column with the first value of each row divided by the highest of the others. */
    String markdownWithRatios() {
        if (columns.size() == 1) {
            return markdown();
        }
        List<String> headings = new ArrayList<>(columns);
        headings.add(columns.getFirst() + " / best other");
        List<List<String>> lines = new ArrayList<>();
        for (String row : rows()) {
            double ratio = median(row, columns.getFirst()) / highest(row, columns.subList(1, columns.size()));
            List<String> cells = cells(row);
            String text = Double.isFinite(ratio) ? String.format(Locale.ROOT, "%.2f", ratio) : "-";
            cells.add(columns.stream().anyMatch(column -> isVoid(row, column)) ? VOID : text);
            lines.add(cells);
        }
        return markdown(title, headings, lines) + voidNote();
    }

    double highest(String row, List<String> among) {
        return among.stream()
                .mapToDouble(column -> median(row, column))
                .filter(Double::isFinite)
                .max()
                .orElse(0);
    }

    private List<String> cells(String row) {
        List<String> cells = new ArrayList<>(List.of(row));
        columns.forEach(column -> cells.add(
                isVoid(row, column) ? VOID + ": " + number(median(row, column, true)) : number(median(row, column))));
        return cells;
    }

    static String number(double value) {
        if (Double.isNaN(value)) {
            return "-";
        }
        return String.format(Locale.ROOT, value < 20 && value != Math.rint(value) ? "%.1f" : "%,.0f", value);
    }

    /** Aligns the columns, so that the table can also be read in a terminal. Without rows, the result is empty. */
    static String markdown(String title, List<String> headings, List<List<String>> rows) {
        if (rows.isEmpty()) {
            return "";
        }
        List<List<String>> lines = new ArrayList<>();
        lines.add(Stream.concat(Stream.of(title), headings.stream()).toList());
        lines.add(Stream.concat(Stream.of("---"), headings.stream().map(_ -> "---:"))
                .toList());
        lines.addAll(rows);
        int[] widths = new int[headings.size() + 1];
        lines.forEach(line -> Arrays.setAll(
                widths, column -> Math.max(widths[column], line.get(column).length())));
        StringBuilder text = new StringBuilder();
        for (List<String> line : lines) {
            for (int column = 0; column < widths.length; column++) {
                String cell = line.get(column);
                String padding = " ".repeat(widths[column] - cell.length());
                text.append("| ")
                        .append(column == 0 ? cell + padding : padding + cell)
                        .append(' ');
            }
            text.append("|\n");
        }
        return text.append('\n').toString();
    }
}
