package dev.anvil.metadata.history;

import dev.anvil.api.v1.MassDeletion;
import dev.anvil.metadata.bucket.BucketStore;
import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.usage.OwnedBucketRows;
import dev.anvil.metadata.v1.ListMassDeletionsResponse.Deletion;
import dev.anvil.model.BucketId;
import dev.anvil.model.TenantId;
import java.util.HashMap;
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

    /** More buckets than one tenant can have. */
    private static final int MAX_CANDIDATES = 30_000;

    private final BucketHistoryStore histories;
    private final BucketStore buckets;
    private final OwnedBucketRows owned;

    MassDeletionFinder(BucketHistoryStore histories, BucketStore buckets, OwnedBucketRows owned) {
        this.histories = histories;
        this.buckets = buckets;
        this.owned = owned;
    }

    public List<Deletion> find() {
        Map<BucketId, MassDeletion> deletions = histories.massDeletions(bucketsToReport());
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

    /** Tenants take turns, so that one cannot displace the reports of the others with its own. */
    private List<BucketId> bucketsToReport() {
        List<BucketId> latest = histories.withMassDeletion(MAX_CANDIDATES);
        if (latest.size() <= MAX_BUCKETS) {
            return latest;
        }
        Map<BucketId, TenantId> owners = owned.owners(latest);
        Map<TenantId, Integer> counts = new HashMap<>();
        return latest.stream()
                .filter(owners::containsKey)
                .map(bucket -> Map.entry(bucket, counts.merge(owners.get(bucket), 1, Integer::sum)))
                .sorted(Map.Entry.comparingByValue())
                .limit(MAX_BUCKETS)
                .map(Map.Entry::getKey)
                .toList();
    }
}
