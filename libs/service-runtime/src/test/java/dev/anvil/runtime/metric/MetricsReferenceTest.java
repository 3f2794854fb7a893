package dev.anvil.runtime.metric;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MetricsReferenceTest {
    private static final Pattern TABLE =
            Pattern.compile("(<!-- Generated from KnownMetric.java: (\\w+) -->\n\n)(\\|.*\n)+");
    /** The name of a meter in the code. Names of settings in annotations are excluded. */
    private static final Pattern METER = Pattern.compile("(?<!@\\w{1,40}\\()\"(anvil(?:\\.[a-z0-9]+)+)\"");

    @Test
    void referenceIsGeneratedFromTheCode() throws IOException {
        Path file = Checkout.root().resolve("docs/reference/metrics.md");
        String generated = TABLE.matcher(Files.readString(file))
                .replaceAll(table ->
                        Matcher.quoteReplacement(table.group(1) + table(KnownMetric.Section.valueOf(table.group(2)))));
        if (Boolean.getBoolean("anvil.golden.update")) {
            Files.writeString(file, generated);
        }
        assertThat(file)
                .as("to update it, run: ./anvil test MetricsReferenceTest -Danvil.golden.update=true")
                .hasContent(generated);
        assertThat(KnownMetric.values()).allMatch(metric -> generated.contains(row(metric)));
    }

    /** The console's metrics are not created with Micrometer, and refer to their constants directly. */
    @Test
    void exactlyTheMetersOfTheCodeAreDescribed() throws IOException {
        List<String> meters = Checkout.productSources(".java").stream()
                .filter(source -> source.contains("import io.micrometer."))
                .flatMap(source -> METER.matcher(source).results())
                .map(name -> name.group(1))
                .toList();

        assertThat(meters).allMatch(name -> KnownMetric.ofMeter(name).isPresent(), "is described in KnownMetric");
        assertThat(meters.stream().flatMap(name -> KnownMetric.ofMeter(name).stream()))
                .hasSameElementsAs(Stream.of(KnownMetric.values())
                        .filter(metric -> metric.section() != KnownMetric.Section.CONSOLE)
                        .toList());
    }

    private static String table(KnownMetric.Section section) {
        return "| metric | type | labels | meaning |\n| --- | --- | --- | --- |\n"
                + Stream.of(KnownMetric.values())
                        .filter(metric -> metric.section() == section)
                        .map(MetricsReferenceTest::row)
                        .collect(Collectors.joining());
    }

    private static String row(KnownMetric metric) {
        String type = metric.type().name().toLowerCase(Locale.ROOT);
        String labels = metric.labels().stream().map(label -> "`" + label + "`").collect(Collectors.joining(", "));
        return "| `%s` | %s | %s | %s |\n"
                .formatted(metric.prometheusName(), type, labels, metric.meaning())
                .replace("|  |", "| |");
    }
}
