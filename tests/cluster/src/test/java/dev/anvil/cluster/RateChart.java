package dev.anvil.cluster;

import static java.util.Objects.requireNonNull;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Draws requests per second as SVG: panels side by side, with one line per workload and a logarithmic axis. */
final class RateChart {
    private static final List<String> COLORS = List.of("#0072b2", "#d55e00", "#007a5a", "#a8508a");
    private static final int PANEL_WIDTH = 420;
    private static final int HEIGHT = 300;
    private static final int LEFT = 60;
    private static final int PLOT_WIDTH = 290;
    private static final int TOP = 45;
    private static final int BOTTOM = 265;
    private static final int LINE_HEIGHT = 13;

    /** The rates of all workloads at one position of the horizontal axis. */
    record Point(long x, Map<String, Double> rates) {
        double rate(String workload) {
            return requireNonNull(rates.get(workload), workload);
        }
    }

    /** @param points in ascending order, at least two */
    record Panel(String title, List<Point> points) {}

    private final StringBuilder svg = new StringBuilder();
    private final List<String> workloads;

    /** The powers of ten at the ends of the vertical axis. */
    private final int lowest;

    private final int highest;

    private RateChart(List<String> workloads, DoubleSummaryStatistics rates) {
        this.workloads = workloads;
        this.lowest = (int) Math.floor(Math.log10(rates.getMin()));
        this.highest = (int) Math.floor(Math.log10(rates.getMax())) + 1;
    }

    static String svg(List<String> workloads, List<Panel> panels) {
        RateChart chart = new RateChart(
                workloads,
                panels.stream()
                        .flatMap(panel -> panel.points().stream())
                        .flatMap(point -> point.rates().values().stream())
                        .mapToDouble(Double::doubleValue)
                        .summaryStatistics());
        chart.add(
                "<svg xmlns='http://www.w3.org/2000/svg' width='%d' height='%d' font-family='sans-serif'"
                        + " font-size='12'>",
                PANEL_WIDTH * panels.size(), HEIGHT);
        chart.add("<rect width='100%%' height='100%%' fill='%s'/>", "white");
        for (int i = 0; i < panels.size(); i++) {
            chart.add("<g transform='translate(%d)'>", i * PANEL_WIDTH + LEFT);
            chart.draw(panels.get(i));
            chart.svg.append("</g>\n");
        }
        return chart.svg + "</svg>\n";
    }

    private void draw(Panel panel) {
        add("<text y='22' font-weight='bold'>%s</text>", panel.title());
        for (int power = lowest; power <= highest; power++) {
            for (int factor : power == highest ? List.of(1) : List.of(1, 2, 5)) {
                double rate = factor * Math.pow(10, power);
                add("<path d='M0 %.1f h%d' stroke='#ddd'/>", y(rate), PLOT_WIDTH);
                add("<text x='-8' y='%.1f' text-anchor='end'>%,.0f</text>", y(rate) + 4, rate);
            }
        }
        for (Point point : panel.points()) {
            add("<text x='%.1f' y='%d' text-anchor='middle'>%,d</text>", x(panel, point), BOTTOM + 20, point.x());
        }
        Point last = panel.points().getLast();
        double labelY = 0;
        for (String workload : workloads.stream()
                .sorted((a, b) -> Double.compare(last.rate(b), last.rate(a)))
                .toList()) {
            String color = COLORS.get(workloads.indexOf(workload));
            StringBuilder line = new StringBuilder();
            for (Point point : panel.points()) {
                double y = y(point.rate(workload));
                line.append(String.format(Locale.ROOT, "%.1f,%.1f ", x(panel, point), y));
                add("<circle cx='%.1f' cy='%.1f' r='3' fill='%s'/>", x(panel, point), y, color);
            }
            add("<polyline points='%s' fill='none' stroke='%s' stroke-width='2'/>", line, color);
            labelY = Math.max(labelY + LINE_HEIGHT, y(last.rate(workload)) + 4);
            add("<text x='%d' y='%.1f' fill='%s'>%s</text>", PLOT_WIDTH + 8, labelY, color, workload);
        }
    }

    private static double x(Panel panel, Point point) {
        double first = panel.points().getFirst().x();
        return PLOT_WIDTH
                * Math.log(point.x() / first)
                / Math.log(panel.points().getLast().x() / first);
    }

    private double y(double rate) {
        return BOTTOM - (BOTTOM - TOP) * (Math.log10(rate) - lowest) / (highest - lowest);
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private void add(String element, Object... values) {
        svg.append(String.format(Locale.ROOT, element, values)).append('\n');
    }
}
