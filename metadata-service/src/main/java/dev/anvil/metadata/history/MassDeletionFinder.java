package dev.anvil.metadata.history;

import dev.anvil.api.v1.MassDeletion;
import dev.anvil.metadata.bucket.BucketStore;
import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.v1.ListMassDeletionsResponse.Deletion;
import dev.anvil.model.BucketId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.springframework.stereotype.Component;

/** Finds the latest mass deletions that are neither undone nor dismissed, with the names of their buckets. */
@Component
@ConditionalOnGlobalDatabase
@ConditionalOnRegionalDatabase
public final class MassDeletionFinder {
    private static final int MAX_BUCKETS = 100;

    private final BucketHistoryStore histories;
    private final BucketStore buckets;

    MassDeletionFinder(BucketHistoryStore histories, BucketStore buckets) {
        this.histories = histories;
        this.buckets = buckets;
    }

    public List<Deletion> find() {
        Map<BucketId, MassDeletion> deletions = histories.massDeletions(MAX_BUCKETS);
        return buckets.find(deletions.keySet()).stream()
                .map(bucket -> {
                    MassDeletion deletion = Objects.requireNonNull(deletions.get(bucket.id()));
                    return Deletion.newBuilder()
                            .setTenant(bucket.tenantName())
                            .setBucket(bucket.name().value())
                            .setUndoAt(deletion.getUndoAt())
                            .setUndoUntil(deletion.getUndoUntil())
                            .setObjects(deletion.getObjects())
                            .setAuthor(deletion.getAuthor().getId())
                            .build();
                })
                .toList();
    }
}
