package dev.anvil.cluster;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** What one resource of a store measured at growing ages, and whether it follows the age or the live data. */
record AgeSeries(String name, Rule rule, List<Point> points) {
    /** @param live the amount of live data that the value may be proportional to, or 1 */
    record Point(double years, double live, double value) {}

    sealed interface Rule {}

    /** The value must not keep rising by more than its noise, apart from the share by which the live data grows. */
    record Steady(double noise) implements Rule {}

    /** The value grows by design until it reaches a limit. */
    record Capped(double limit) implements Rule {}

    /**
     * Judges the ages after {@code from}, up to and including {@code until}. It compares the lows of three equal
     * periods, because a leak raises them from each to the next, while a cache fills in the first and a backlog ends.
     */
    Optional<String> violation(double from, double until) {
        List<Point> judged = points.stream()
                .filter(point -> point.years > from && point.years <= until)
                .toList();
        if (judged.size() < 3) {
            throw new IllegalArgumentException(name + " has only " + judged.size() + " measurements");
        }
        return switch (rule) {
            case Capped(double limit) ->
                judged.stream()
                        .filter(point -> point.value > limit)
                        .findFirst()
                        .map(point -> "%s exceeds %.1f: %.1f after %.1f years"
                                .formatted(name, limit, point.value, point.years));
            case Steady(double noise) -> {
                List<Point> lows = judged.stream()
                        .skip(judged.size() % 3)
                        .gather(Gatherers.windowFixed(judged.size() / 3))
                        .map(period -> Collections.min(period, Comparator.comparing(point -> point.value / point.live)))
                        .toList();
                yield excess(lows.get(0), lows.get(1)) > noise && excess(lows.get(1), lows.get(2)) > noise
                        ? Optional.of(name + " follows the age: "
                                + lows.stream()
                                        .map(point -> "%.1f after %.1f years".formatted(point.value, point.years))
                                        .toList())
                        : Optional.empty();
            }
        };
    }

    private static double excess(Point earlier, Point later) {
        return later.value - earlier.value * Math.max(1, later.live / earlier.live);
    }

    double max() {
        return points.stream().mapToDouble(Point::value).max().orElse(0);
    }

    /** Returns an SVG image with one small chart for each series that is not constant. */
    static String plot(Collection<AgeSeries> all, int years) {
        StringBuilder charts = new StringBuilder();
        int count = 0;
        for (AgeSeries series : all) {
            if (series.points.stream().anyMatch(point -> point.value != series.max())) {
                charts.append("<g transform='translate(%d %d)'>%s</g>%n"
                        .formatted(60 + count % 5 * 270, 30 + count / 5 * 130, series.chart(years)));
                count++;
            }
        }
        return """
                <svg xmlns='http://www.w3.org/2000/svg' width='1370' height='%d'
                 font-family='sans-serif' font-size='12'>
                <rect width='100%%' height='100%%' fill='white'/>
                %s</svg>""".formatted(10 + Math.ceilDiv(count, 5) * 130, charts);
    }

    private String chart(int years) {
        String line = points.stream()
                .map(point -> Math.round(200 * point.years / years) + "," + Math.round(80 - 80 * point.value / max()))
                .collect(Collectors.joining(" "));
        return """
                <text y='-8' font-weight='bold'>%s</text><path d='M0 0V80H200' fill='none' stroke='gray'/>
                <g text-anchor='end'><text x='-4' y='8'>%.1f</text><text x='-4' y='84'>0</text>
                <text x='200' y='94'>%d years</text></g>
                <polyline points='%s' fill='none' stroke='steelblue' stroke-width='2'/>
                """.formatted(name, max(), years, line);
    }
}
