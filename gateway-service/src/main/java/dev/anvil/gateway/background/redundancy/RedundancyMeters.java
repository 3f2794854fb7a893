package dev.anvil.gateway.background.redundancy;

import dev.anvil.model.redundancy.CatalogueServer;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.runtime.background.BackgroundTask;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/**
 * Publishes the report. It is fetched in the background, so that a catalogue that hangs does not delay a scrape. While
 * it is unknown the values are NaN, because both the previous value and 0 would be claims.
 */
@Component
final class RedundancyMeters {
    private static final Duration INTERVAL = Duration.ofSeconds(15);
    private static final Duration INTERVAL_WHILE_UNKNOWN = Duration.ofSeconds(3);

    private final RedundancyReporter reporter;
    private final InstantSource clock;
    private final MultiGauge primary;
    private volatile Optional<RedundancyReport> known = Optional.empty();

    RedundancyMeters(RedundancyReporter reporter, InstantSource clock, MeterRegistry registry) {
        this.reporter = reporter;
        this.clock = clock;
        this.primary = MultiGauge.builder("anvil.catalogue.primary").register(registry);
        register(registry);
    }

    @Bean
    BackgroundTask redundancyMetersUpdate() {
        return new BackgroundTask("redundancy-metrics", this::update);
    }

    /** Returns the delay until the next update. */
    Duration update() {
        try {
            known = Optional.of(reporter.report()).filter(RedundancyReport::isKnown);
        } catch (RuntimeException e) {
            known = Optional.empty();
            throw e;
        } finally {
            primary.register(known.stream()
                    .flatMap(report -> report.catalogue().stream())
                    .map(server -> MultiGauge.Row.of(Tags.of("host", server.host()), 1))
                    .toList());
        }
        return known.isPresent() ? INTERVAL : INTERVAL_WHILE_UNKNOWN;
    }

    private void register(MeterRegistry registry) {
        Stream.of(
                        Gauge.builder("anvil.redundancy.known", () -> known.isPresent() ? 1 : 0),
                        survives("store", "disk", RedundancyReport::disks),
                        survives("store", "node", RedundancyReport::nodes),
                        survives("store", "zone", RedundancyReport::zones),
                        survives("objects", "disk", report -> report.objects().disks()),
                        survives("objects", "node", report -> report.objects().nodes()),
                        survives("objects", "zone", report -> report.objects().zones()),
                        gauge(
                                "anvil.redundancy.degraded.objects",
                                report -> report.objects().degraded()),
                        gauge(
                                "anvil.redundancy.degraded.bytes",
                                report -> report.objects().degradedBytes()),
                        gauge(
                                "anvil.redundancy.unreadable.objects",
                                report -> report.objects().unreadable()),
                        gauge(
                                "anvil.repair.remaining.objects",
                                report -> report.repair().remaining()),
                        gauge(
                                "anvil.repair.remaining.seconds",
                                report -> report.repair().remainingSeconds()),
                        gauge(
                                "anvil.catalogue.size.bytes",
                                report -> ofServers(report, CatalogueServer::sizeBytes)
                                        .sum()),
                        gauge(
                                "anvil.catalogue.standbys",
                                report -> ofServers(report, CatalogueServer::synchronousStandbys)
                                        .min()
                                        .orElse(0)),
                        gauge(
                                "anvil.catalogue.standbys.missing",
                                report -> ofServers(report, CatalogueServer::missingStandbys)
                                        .sum()),
                        gauge("anvil.catalogue.lag.bytes", RedundancyMeters::lag),
                        gauge(
                                "anvil.catalogue.clock.difference.seconds",
                                report -> ofServers(report, CatalogueServer::clockDifferenceSeconds)
                                        .max()
                                        .orElse(0)),
                        gauge("anvil.backup.age.seconds", this::backupAge),
                        gauge("anvil.backup.failing", report -> report.backup().needsAttention() ? 1 : 0))
                .forEach(gauge -> gauge.register(registry));
    }

    private Gauge.Builder<?> survives(String part, String domain, ToDoubleFunction<RedundancyReport> value) {
        return gauge("anvil.redundancy.survives", value).tags("part", part, "domain", domain);
    }

    private Gauge.Builder<?> gauge(String name, ToDoubleFunction<RedundancyReport> value) {
        return Gauge.builder(name, () -> known.map(value::applyAsDouble).orElse(Double.NaN));
    }

    private static LongStream ofServers(RedundancyReport report, ToLongFunction<CatalogueServer> value) {
        return report.catalogue().stream().mapToLong(value);
    }

    private static double lag(RedundancyReport report) {
        return report.catalogue().stream()
                .flatMap(server -> server.standbys().stream())
                .flatMap(standby -> Optional.ofNullable(standby.lagBytes()).stream())
                .mapToDouble(Long::doubleValue)
                .max()
                .orElse(Double.NaN);
    }

    private double backupAge(RedundancyReport report) {
        Instant time = report.backup().time();
        return time == null
                ? Double.NaN
                : Duration.between(time, clock.instant()).toSeconds();
    }
}
