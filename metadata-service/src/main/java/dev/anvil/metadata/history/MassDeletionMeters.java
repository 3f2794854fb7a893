package dev.anvil.metadata.history;

import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.v1.ListMassDeletionsResponse.Deletion;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import org.springframework.stereotype.Component;

/** A gauge for each bucket with a mass deletion. Its labels contain what an alert needs for the command to undo it. */
@Component
@ConditionalOnGlobalDatabase
@ConditionalOnRegionalDatabase
final class MassDeletionMeters {
    private final MassDeletionFinder deletions;
    private final MultiGauge objects;

    MassDeletionMeters(MassDeletionFinder deletions, MeterRegistry registry) {
        this.deletions = deletions;
        this.objects = MultiGauge.builder("anvil.bucket.mass.deletion.objects").register(registry);
    }

    void update() {
        objects.register(deletions.find().stream().map(MassDeletionMeters::row).toList(), true);
    }

    private static MultiGauge.Row<Number> row(Deletion deletion) {
        return MultiGauge.Row.of(
                Tags.of(
                        "tenant",
                        deletion.getTenant(),
                        "bucket",
                        deletion.getBucket(),
                        "undo_at",
                        deletion.getUndoAt(),
                        "author",
                        deletion.getAuthor()),
                deletion.getObjects());
    }
}
