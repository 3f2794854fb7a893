package dev.anvil.metadata.history;

import dev.anvil.metadata.bucket.BucketStore;
import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.model.Author;
import dev.anvil.model.BucketId;
import dev.anvil.model.PointInTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Finds the latest mass deletions that can still be undone, with the names of their buckets. */
@Component
@ConditionalOnGlobalDatabase
@ConditionalOnRegionalDatabase
public final class MassDeletionFinder {
    private static final int MAX_BUCKETS = 100;

    private final BucketHistoryStore histories;
    private final BucketStore buckets;

    /** Has the arguments of its undo. The author is an id. Either it or {@code undoUntil} is empty. */
    public record Deletion(
            String tenant, String bucket, String undoAt, String undoUntil, long objects, String author) {}

    MassDeletionFinder(BucketHistoryStore histories, BucketStore buckets) {
        this.histories = histories;
        this.buckets = buckets;
    }

    public List<Deletion> find() {
        Map<BucketId, BucketHistoryStore.MassDeletion> deletions = histories.massDeletions(MAX_BUCKETS).stream()
                .collect(Collectors.toMap(BucketHistoryStore.MassDeletion::bucket, deletion -> deletion));
        return buckets.find(deletions.keySet()).stream()
                .map(bucket -> {
                    BucketHistoryStore.MassDeletion deletion = Objects.requireNonNull(deletions.get(bucket.id()));
                    String undoAt =
                            PointInTime.Time.justBefore(deletion.started()).toString();
                    String author = Objects.requireNonNullElse(Author.idOf(deletion.author()), "");
                    return new Deletion(
                            bucket.tenantName(),
                            bucket.name().value(),
                            undoAt,
                            deletion.undoUntil(),
                            deletion.objects(),
                            author);
                })
                .toList();
    }
}
