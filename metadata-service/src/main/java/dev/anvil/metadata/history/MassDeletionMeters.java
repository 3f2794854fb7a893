package dev.anvil.metadata.history;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.metadata.bucket.BucketStore;
import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.model.BucketId;
import dev.anvil.model.PointInTime;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** A gauge for each bucket with a mass deletion. Its labels contain what an alert needs for the command to undo it. */
@Component
@ConditionalOnGlobalDatabase
@ConditionalOnRegionalDatabase
final class MassDeletionMeters {
    private static final int MAX_BUCKETS = 100;

    private final BucketHistoryStore histories;
    private final BucketStore buckets;
    private final MultiGauge objects;

    MassDeletionMeters(BucketHistoryStore histories, BucketStore buckets, MeterRegistry registry) {
        this.histories = histories;
        this.buckets = buckets;
        this.objects = MultiGauge.builder("anvil.bucket.mass.deletion.objects")
                .description("Objects that clients deleted or overwrote in an unusually short time")
                .register(registry);
    }

    void update() {
        Map<BucketId, BucketHistoryStore.MassDeletion> deletions = histories.massDeletions(MAX_BUCKETS).stream()
                .collect(Collectors.toMap(BucketHistoryStore.MassDeletion::bucket, deletion -> deletion));
        objects.register(
                buckets.find(deletions.keySet()).stream()
                        .map(bucket -> row(bucket, Objects.requireNonNull(deletions.get(bucket.id()))))
                        .toList(),
                true);
    }

    private static MultiGauge.Row<Number> row(Bucket bucket, BucketHistoryStore.MassDeletion deletion) {
        String undoAt = PointInTime.Time.justBefore(deletion.started()).toString();
        return MultiGauge.Row.of(
                Tags.of("tenant", bucket.tenantName(), "bucket", bucket.name().value(), "undo_at", undoAt),
                deletion.objects());
    }
}
