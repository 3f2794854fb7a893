package dev.anvil.metadata.metrics;

import dev.anvil.metadata.database.CommitWatch;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.usage.BucketUsage;
import dev.anvil.metadata.usage.ReportedUsageRows;
import dev.anvil.runtime.background.BackgroundTask;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.function.Function;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;

/** Gauges of the usage of tenants and buckets, from the last update. */
@GlobalComponent
@EnableConfigurationProperties(UsageMetricsSettings.class)
final class UsageMeters {
    /**
     * Only the tenants with the highest usage have a gauge; hundreds of thousands would overload monitoring systems.
     */
    static final int MAX_TENANTS = 500;

    static final int MAX_BUCKETS = 100;

    private final ReportedUsageRows usage;
    private final MultiGauge tenantBytes;
    private final MultiGauge tenantObjects;
    private final MultiGauge bucketBytes;
    private final MultiGauge bucketObjects;
    private final MultiGauge historyBytes;

    UsageMeters(ReportedUsageRows usage, MeterRegistry registry) {
        this.usage = usage;
        this.tenantBytes =
                MultiGauge.builder("anvil.tenant.usage").baseUnit("bytes").register(registry);
        this.tenantObjects = MultiGauge.builder("anvil.tenant.objects").register(registry);
        this.bucketBytes =
                MultiGauge.builder("anvil.bucket.usage").baseUnit("bytes").register(registry);
        this.historyBytes =
                MultiGauge.builder("anvil.tenant.history").baseUnit("bytes").register(registry);
        this.bucketObjects = MultiGauge.builder("anvil.bucket.objects").register(registry);
    }

    void update() {
        List<ReportedUsageRows.TenantUsageRow> tenants = usage.largestTenants(MAX_TENANTS);
        historyBytes.register(
                tenants.stream()
                        .map(tenant -> Row.of(
                                Tags.of("tenant", tenant.name()), tenant.usage().historyBytes()))
                        .toList(),
                true);
        register(
                tenantBytes,
                tenantObjects,
                tenants,
                tenant -> Tags.of("tenant", tenant.name()),
                ReportedUsageRows.TenantUsageRow::usage);
        register(
                bucketBytes,
                bucketObjects,
                usage.largestBuckets(MAX_BUCKETS),
                bucket -> Tags.of("tenant", bucket.tenant(), "bucket", bucket.name()),
                ReportedUsageRows.BucketUsageRow::usage);
    }

    private static <T> void register(
            MultiGauge bytes,
            MultiGauge objects,
            List<T> owners,
            Function<T, Tags> tags,
            Function<T, BucketUsage> usageOf) {
        bytes.register(
                owners.stream()
                        .map(owner ->
                                Row.of(tags.apply(owner), usageOf.apply(owner).bytes()))
                        .toList(),
                true);
        objects.register(
                owners.stream()
                        .map(owner ->
                                Row.of(tags.apply(owner), usageOf.apply(owner).objects()))
                        .toList(),
                true);
    }

    @Bean
    BackgroundTask usageMeterUpdates(UsageMetricsSettings settings) {
        CommitWatch commits = new CommitWatch();
        return BackgroundTask.every(
                settings.pause(), "usage-meters", () -> commits.runIfChanged(List.of(usage.snapshot()), this::update));
    }
}
