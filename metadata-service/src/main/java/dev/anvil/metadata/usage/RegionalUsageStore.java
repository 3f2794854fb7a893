package dev.anvil.metadata.usage;

import dev.anvil.metadata.database.CommitWatch;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.model.BucketId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.UUID;

/** Reads and aggregates usage. */
@RegionalComponent
public final class RegionalUsageStore {
    private static final int ROWS_PER_BATCH = 10_000;
    private static final int MAX_BATCHES = 100;

    private static final String CURRENT = "select " + BucketUsage.SUMS + " from usage_of(?, ?)";

    private final RegionalDatabase database;

    public RegionalUsageStore(RegionalDatabase database) {
        this.database = database;
    }

    String snapshot() {
        return database.statement(CommitWatch::snapshot);
    }

    /** Returns the exact current usage of several buckets together. */
    public BucketUsage of(List<BucketId> buckets) {
        return of(buckets, true);
    }

    /** Leaves out what running restores, undeletions and merges have reserved. */
    public BucketUsage withoutChanges(List<BucketId> buckets) {
        return of(buckets, false);
    }

    private BucketUsage of(List<BucketId> buckets, boolean withChanges) {
        UUID[] ids = buckets.stream().map(BucketId::value).toArray(UUID[]::new);
        return database.statement(jdbc -> jdbc.sql(CURRENT)
                .param(ids)
                .param(withChanges)
                .query((row, _) -> BucketUsage.of(row))
                .single());
    }

    /** Returns the usage of a page of the buckets that were aggregated at least once, ordered by id. */
    SequencedMap<UUID, BucketUsage> aggregated(UUID after, int limit) {
        SequencedMap<UUID, BucketUsage> page = new LinkedHashMap<>();
        database.statement(jdbc -> jdbc.sql("""
                        select * from usage_of(array(
                            select bucket_id from bucket_usage where bucket_id > ? order by bucket_id limit ?))
                        order by bucket_id""")
                .params(after, limit)
                .query((row, _) -> page.put(row.getObject("bucket_id", UUID.class), BucketUsage.of(row)))
                .list());
        return page;
    }

    /** Aggregates appended changes up to a limit. The rest remains for the next call. */
    public void aggregate() {
        for (int batch = 0; batch < MAX_BATCHES; batch++) {
            int aggregated = database.value(Integer.class, "select fold_usage(?)", ROWS_PER_BATCH);
            if (aggregated < ROWS_PER_BATCH) {
                return;
            }
        }
    }
}
