package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.runtime.metric.KnownMetric;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares scraped metrics with {@link KnownMetric}, from which the reference is generated. */
final class MetricAssertions {
    /** The suffixes that Prometheus adds to the names of timers and histograms. */
    private static final Pattern SUFFIX = Pattern.compile("_(count|sum|bucket|max)$");

    private static final Pattern LABEL = Pattern.compile("[{,](\\w+)=\"");

    private MetricAssertions() {}

    /** Checks the type, the help text and the labels of a metric that the scrape contains. */
    static void assertMatches(KnownMetric metric, String scrape) {
        String name = metric.prometheusName();
        String type = metric.type() == KnownMetric.Type.TIMER
                ? "summary"
                : metric.type().name().toLowerCase(Locale.ROOT);
        assertThat(scrape.lines().filter(line -> line.matches("# \\w+ " + name + " .*")))
                .containsExactly("# HELP " + name + " " + metric.help(), "# TYPE " + name + " " + type);
        assertThat(scrape.lines()
                        .filter(line -> line.startsWith(name + "{") || line.startsWith(name + "_count{"))
                        .flatMap(line -> LABEL.matcher(line).results())
                        .map(label -> label.group(1))
                        .filter(label -> !label.equals("service")))
                .as("labels of " + name)
                .hasSameElementsAs(metric.labels());
    }

    /** Returns those of Anvil's metrics among the names that are not described. */
    static Set<String> missing(Stream<String> names) {
        return names.filter(name -> name.startsWith("anvil_"))
                .map(name -> SUFFIX.matcher(name).replaceAll(""))
                .filter(name -> Stream.of(KnownMetric.values())
                        .noneMatch(metric -> metric.prometheusName().equals(name)))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
