package dev.anvil.cluster;

import dev.anvil.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The metrics that docs/reference/metrics.md describes. */
final class ExplainedMetrics {
    /** The suffixes that Prometheus adds to the names of timers and histograms. */
    private static final Pattern SUFFIX = Pattern.compile("_(count|sum|bucket|max)$");

    private ExplainedMetrics() {}

    /** Returns those of Anvil's metrics among the names that the document does not describe. */
    static Set<String> missing(Stream<String> names) throws IOException {
        String document = Files.readString(Checkout.root().resolve("docs/reference/metrics.md"));
        return names.filter(name -> name.startsWith("anvil_"))
                .map(name -> SUFFIX.matcher(name).replaceAll(""))
                .filter(name -> !document.contains("| `" + name + "` |"))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
