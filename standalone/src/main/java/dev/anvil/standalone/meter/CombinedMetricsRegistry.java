package dev.anvil.standalone.meter;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.registry.PrometheusScrapeRequest;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.DataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Prometheus registry of one service, which includes the metrics of the other services in every scrape. The
 * services are determined for each scrape, because they start after this one and stop before it.
 */
public final class CombinedMetricsRegistry extends PrometheusRegistry {
    private static final Logger LOG = LoggerFactory.getLogger(CombinedMetricsRegistry.class);

    private final Iterable<? extends MetricSource> siblings;
    private final Set<String> reportedConflicts = ConcurrentHashMap.newKeySet();

    /** @param siblings a live view, which may contain the owner of this registry as well */
    public CombinedMetricsRegistry(Iterable<? extends MetricSource> siblings) {
        this.siblings = siblings;
    }

    @Override
    public MetricSnapshots scrape(@Nullable PrometheusScrapeRequest request) {
        return merge(super.scrape(request), sibling -> sibling.scrape(request));
    }

    /** All other scrape methods call one of these two. */
    @Override
    public MetricSnapshots scrape(@Nullable Predicate<String> included, @Nullable PrometheusScrapeRequest request) {
        return included == null
                ? scrape(request)
                : merge(super.scrape(included, request), sibling -> sibling.scrape(included, request));
    }

    private MetricSnapshots merge(MetricSnapshots own, Function<PrometheusRegistry, MetricSnapshots> scrape) {
        MergedMetrics merged = new MergedMetrics();
        merged.add(own);
        for (MetricSource sibling : siblings) {
            try {
                sibling.metrics()
                        .filter(registry -> registry != this)
                        .map(scrape)
                        .ifPresent(merged::add);
            } catch (RuntimeException e) {
                // The service may be stopping. Missing metrics of one service are better than none at all.
                LOG.warn("Metrics of a service are missing from a scrape: {}: {}", sibling.name(), e.toString());
            }
        }
        merged.conflicts().stream()
                .filter(reportedConflicts::add)
                .forEach(name -> LOG.warn(
                        "Services use the same metric name with different types or labels; only one is exported: {}",
                        name));
        return merged.snapshots();
    }

    /**
     * Merges snapshots of several registries: metrics with the same name become one metric with all data points.
     * Prometheus allows one type per name and one data point per set of labels, so the first one counts.
     */
    private static final class MergedMetrics {
        private final Map<String, MetricSnapshot> byName = new LinkedHashMap<>();
        private final Set<String> conflicts = new TreeSet<>();

        void add(MetricSnapshots snapshots) {
            for (MetricSnapshot snapshot : snapshots) {
                byName.merge(snapshot.getMetadata().getPrometheusName(), snapshot, this::merge);
            }
        }

        MetricSnapshots snapshots() {
            return new MetricSnapshots(byName.values());
        }

        /** Returns the names of metrics that have different types in different registries. */
        Set<String> conflicts() {
            return conflicts;
        }

        private MetricSnapshot merge(MetricSnapshot first, MetricSnapshot second) {
            MetricMetadata metadata = first.getMetadata();
            if (first instanceof CounterSnapshot a && second instanceof CounterSnapshot b) {
                return new CounterSnapshot(metadata, points(a.getDataPoints(), b.getDataPoints()));
            }
            if (first instanceof GaugeSnapshot a && second instanceof GaugeSnapshot b) {
                return new GaugeSnapshot(metadata, points(a.getDataPoints(), b.getDataPoints()));
            }
            if (first instanceof SummarySnapshot a && second instanceof SummarySnapshot b) {
                return new SummarySnapshot(metadata, points(a.getDataPoints(), b.getDataPoints()));
            }
            if (first instanceof HistogramSnapshot a
                    && second instanceof HistogramSnapshot b
                    && a.isGaugeHistogram() == b.isGaugeHistogram()) {
                return new HistogramSnapshot(
                        a.isGaugeHistogram(), metadata, points(a.getDataPoints(), b.getDataPoints()));
            }
            conflicts.add(metadata.getPrometheusName());
            return first;
        }

        private static <P extends DataPointSnapshot> Collection<P> points(List<P> known, List<P> more) {
            Map<Labels, P> byLabels = new LinkedHashMap<>();
            known.forEach(point -> byLabels.put(point.getLabels(), point));
            more.forEach(point -> byLabels.putIfAbsent(point.getLabels(), point));
            return byLabels.values();
        }
    }
}
