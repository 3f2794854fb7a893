package dev.anvil.standalone.meter;

import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.runtime.metric.KnownMetric;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The metrics of the console, which runs in a process of its own without a management port. The process prints them as
 * lines from time to time, and the metrics of the instance include the latest ones.
 */
public final class ConsoleMetrics implements MetricSource {
    /** The beginning of the lines. */
    public static final String PREFIX = "metrics\t";

    private static final String SEPARATOR = "\t";
    private static final int HEAP_AND_REQUESTS = 3;
    private static final int ACCOUNT_FIELDS = 4;

    private volatile Optional<PrometheusRegistry> latest = Optional.empty();

    /** Returns the line with the present metrics of this process. */
    public static String line(MemoryBudget memory, long requests) {
        Runtime jvm = Runtime.getRuntime();
        StringBuilder line = new StringBuilder(PREFIX)
                .append(jvm.totalMemory() - jvm.freeMemory())
                .append(SEPARATOR)
                .append(jvm.maxMemory())
                .append(SEPARATOR)
                .append(requests);
        for (MemoryAccount account : memory.accounts()) {
            line.append(SEPARATOR)
                    .append(String.join(
                            SEPARATOR,
                            account.name(),
                            account.area().name().toLowerCase(Locale.ROOT),
                            String.valueOf(account.usedBytes()),
                            String.valueOf(account.maxBytes())));
        }
        return line.toString();
    }

    /** @param line begins with {@link #PREFIX} */
    public void update(String line) {
        List<String> fields = List.of(line.substring(PREFIX.length()).split(SEPARATOR, -1));
        Labels service = Labels.of("service", name());
        GaugeSnapshot.Builder used = GaugeSnapshot.builder().name("anvil_memory_account_used_bytes");
        GaugeSnapshot.Builder limit = GaugeSnapshot.builder().name("anvil_memory_account_limit_bytes");
        for (int i = HEAP_AND_REQUESTS; i + ACCOUNT_FIELDS <= fields.size(); i += ACCOUNT_FIELDS) {
            Labels account = service.merge(Labels.of("account", fields.get(i), "area", fields.get(i + 1)));
            used.dataPoint(gauge(account, fields.get(i + 2)));
            limit.dataPoint(gauge(account, fields.get(i + 3)));
        }
        PrometheusRegistry registry = new PrometheusRegistry();
        for (MetricSnapshot metric : List.of(
                GaugeSnapshot.builder()
                        .name("anvil_console_heap_used_bytes")
                        .help(KnownMetric.CONSOLE_HEAP_USED_BYTES.help())
                        .dataPoint(gauge(service, fields.get(0)))
                        .build(),
                GaugeSnapshot.builder()
                        .name("anvil_console_heap_limit_bytes")
                        .help(KnownMetric.CONSOLE_HEAP_LIMIT_BYTES.help())
                        .dataPoint(gauge(service, fields.get(1)))
                        .build(),
                CounterSnapshot.builder()
                        .name("anvil_console_requests")
                        .help(KnownMetric.CONSOLE_REQUESTS_TOTAL.help())
                        .dataPoint(CounterSnapshot.CounterDataPointSnapshot.builder()
                                .labels(service)
                                .value(Double.parseDouble(fields.get(2)))
                                .build())
                        .build(),
                used.build(),
                limit.build())) {
            registry.register(() -> metric);
        }
        latest = Optional.of(registry);
    }

    private static GaugeSnapshot.GaugeDataPointSnapshot gauge(Labels labels, String value) {
        return GaugeSnapshot.GaugeDataPointSnapshot.builder()
                .labels(labels)
                .value(Double.parseDouble(value))
                .build();
    }

    /** Called when the process has ended, whose last values would otherwise remain. */
    public void clear() {
        latest = Optional.empty();
    }

    @Override
    public String name() {
        return "console";
    }

    @Override
    public Optional<PrometheusRegistry> metrics() {
        return latest;
    }
}
