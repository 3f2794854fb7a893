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
        this.primary = MultiGauge.builder("anvil.catalogue.primary")
                .description("Is 1 for the host that has the primary")
                .register(registry);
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
                        Gauge.builder("anvil.redundancy.known", () -> known.isPresent() ? 1 : 0)
                                .description("Whether the redundancy could be determined"),
                        survives("store", "disk", RedundancyReport::disks),
                        survives("store", "node", RedundancyReport::nodes),
                        survives("store", "zone", RedundancyReport::zones),
                        survives("objects", "disk", report -> report.objects().disks()),
                        survives("objects", "node", report -> report.objects().nodes()),
                        survives("objects", "zone", report -> report.objects().zones()),
                        gauge(
                                "anvil.redundancy.degraded.objects",
                                "Objects that lack a shard",
                                report -> report.objects().degraded()),
                        gauge(
                                "anvil.redundancy.degraded.bytes",
                                "The size of the objects that lack a shard",
                                report -> report.objects().degradedBytes()),
                        gauge(
                                "anvil.redundancy.unreadable.objects",
                                "Objects with too few shards",
                                report -> report.objects().unreadable()),
                        gauge(
                                "anvil.repair.remaining.objects",
                                "Objects that the running repair has left",
                                report -> report.repair().remaining()),
                        gauge(
                                "anvil.repair.remaining.seconds",
                                "The expected time until the repair ends",
                                report -> report.repair().remainingSeconds()),
                        gauge(
                                "anvil.catalogue.size.bytes",
                                "The size of the databases",
                                report -> ofServers(report, CatalogueServer::sizeBytes)
                                        .sum()),
                        gauge(
                                "anvil.catalogue.standbys",
                                "Synchronous standbys of the server with the fewest",
                                report -> ofServers(report, CatalogueServer::synchronousStandbys)
                                        .min()
                                        .orElse(0)),
                        gauge(
                                "anvil.catalogue.standbys.missing",
                                "Synchronous standbys that the servers lack",
                                report -> ofServers(report, CatalogueServer::missingStandbys)
                                        .sum()),
                        gauge(
                                "anvil.catalogue.lag.bytes",
                                "The log that the slowest standby has not applied",
                                RedundancyMeters::lag),
                        gauge(
                                "anvil.catalogue.clock.difference.seconds",
                                "The largest difference between the clocks of the primary and of a member",
                                report -> ofServers(report, CatalogueServer::clockDifferenceSeconds)
                                        .max()
                                        .orElse(0)),
                        gauge("anvil.backup.age.seconds", "The age of the last backup", this::backupAge),
                        gauge(
                                "anvil.backup.failing",
                                "Whether the last backup has failed or the next is overdue",
                                report -> report.backup().needsAttention() ? 1 : 0))
                .forEach(gauge -> gauge.register(registry));
    }

    private Gauge.Builder<?> survives(String part, String domain, ToDoubleFunction<RedundancyReport> value) {
        return gauge("anvil.redundancy.survives", "How many disks, nodes or zones may fail now", value)
                .tags("part", part, "domain", domain);
    }

    private Gauge.Builder<?> gauge(String name, String description, ToDoubleFunction<RedundancyReport> value) {
        return Gauge.builder(name, () -> known.map(value::applyAsDouble).orElse(Double.NaN))
                .description(description);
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
