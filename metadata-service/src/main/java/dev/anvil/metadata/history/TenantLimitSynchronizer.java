package dev.anvil.metadata.history;

import dev.anvil.metadata.database.CommitWatch;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.usage.OwnedBucketRows;
import dev.anvil.metadata.usage.OwnedBucketRows.Restrictions;
import dev.anvil.model.BucketId;
import dev.anvil.model.RetentionLimits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Copies the limits of tenants to their buckets in the regional database, whose functions apply them. It also ends the
 * history of deleted buckets that cannot be brought back, for example because their tenant was deleted.
 */
@GlobalComponent
@ConditionalOnRegionalDatabase
final class TenantLimitSynchronizer {
    private static final int PAGE_SIZE = 1_000;
    private static final Restrictions NO_HISTORY = new Restrictions(new RetentionLimits(Duration.ZERO, null), false);

    private record Stored(BucketId id, boolean closed, Restrictions restrictions) {}

    private final RegionalDatabase database;
    private final OwnedBucketRows owned;
    private final CommitWatch commits = new CommitWatch();

    TenantLimitSynchronizer(RegionalDatabase database, OwnedBucketRows owned) {
        this.database = database;
        this.owned = owned;
    }

    void synchronize() {
        commits.runIfChanged(List.of(owned.snapshot(), database.statement(CommitWatch::snapshot)), this::compareAll);
    }

    private void compareAll() {
        for (List<Stored> page = after(new UUID(0, 0));
                !page.isEmpty();
                page = after(page.getLast().id().value())) {
            Map<BucketId, Restrictions> current =
                    owned.restrictions(page.stream().map(Stored::id).toList());
            for (Stored bucket : page) {
                // An open bucket without an owner is being created, or is missing in a restored global database.
                Restrictions wanted =
                        current.getOrDefault(bucket.id(), bucket.closed() ? NO_HISTORY : bucket.restrictions());
                if (!wanted.equals(bucket.restrictions())) {
                    store(bucket, wanted);
                }
            }
        }
    }

    private List<Stored> after(UUID bucket) {
        return database.list(
                (row, _) -> new Stored(
                        new BucketId(row.getObject("bucket_id", UUID.class)),
                        row.getBoolean("closed"),
                        new Restrictions(
                                RetentionLimits.ofSeconds(
                                        row.getObject("history", Long.class), row.getObject("lock", Long.class)),
                                row.getBoolean("metadata_over_quota"))),
                """
                select bucket_id, closed, metadata_over_quota, extract(epoch from max_history)::bigint as history,
                    extract(epoch from max_lock)::bigint as lock
                from bucket where bucket_id > ? and not discarded and (closed and max_history = '0') is not true
                order by bucket_id limit ?""",
                bucket,
                PAGE_SIZE);
    }

    private void store(Stored bucket, Restrictions wanted) {
        database.update(
                """
                update bucket set max_history = ?::bigint * interval '1 second',
                    max_lock = ?::bigint * interval '1 second', metadata_over_quota = ?
                where bucket_id = ? and closed = ?""",
                wanted.retention().historySeconds(),
                wanted.retention().lockSeconds(),
                wanted.metadataOverQuota(),
                bucket.id().value(),
                bucket.closed());
    }
}
