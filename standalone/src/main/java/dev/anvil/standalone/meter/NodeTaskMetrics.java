package dev.anvil.standalone.meter;

import dev.anvil.runtime.background.BackgroundTaskMeters;
import dev.anvil.runtime.background.BackgroundTaskRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Optional;

/** The metrics of the background tasks that belong to the node and not to one of its services. */
public final class NodeTaskMetrics implements MetricSource {
    /** Stands where other tasks have the name of their service. */
    public static final String SERVICE = "node";

    @Override
    public String name() {
        return SERVICE;
    }

    /** The tasks come and go, so each scrape registers those that exist. */
    @Override
    public Optional<PrometheusRegistry> metrics() {
        PrometheusMeterRegistry meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        meters.config().meterFilter(new ServiceLabelMeterFilter(SERVICE));
        BackgroundTaskRegistry.outsideOfServices()
                .forEach((name, task) -> BackgroundTaskMeters.register(name, task, meters));
        return Optional.of(meters.getPrometheusRegistry());
    }
}
