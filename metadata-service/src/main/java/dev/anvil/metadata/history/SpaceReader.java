package dev.anvil.metadata.history;

import dev.anvil.admin.v1.SpaceDescription;
import dev.anvil.admin.v1.SpaceDescription.ShortenedHistory;
import dev.anvil.metadata.blob.DeletionHalt;
import dev.anvil.metadata.bucket.HistorySettings;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlValues;
import java.time.Duration;

/** Tells what the shards on the drives are kept for, and where a lack of space has cost history. */
@RegionalComponent
public final class SpaceReader {
    /** The same pages are read every time, so they stay in memory. */
    private static final long SAMPLE_BYTES = 4 << 20;

    /** Smaller, because each of its rows needs a page of the blobs. */
    private static final long HISTORY_SAMPLE_BYTES = 256 << 10;

    /**
     * The space of the history is what its expiry would free. The usage counts a blob once for each reference, and no
     * index leads from a blob to its versions, so this takes the greater of two lower bounds. The first subtracts all
     * extra references from the history, and is exact unless objects are copies of each other. The second counts the
     * rows of the history that share their blob with no other row.
     */
    private static final String SHARES = """
            with usage (history) as (
                select coalesce(sum(history_bytes) / nullif(sum(bytes + pending_bytes + history_bytes), 0), 0)
                from (select bytes, pending_bytes, history_bytes from bucket_usage
                    union all select bytes, pending_bytes, history_bytes from usage_delta) as counted
            ), blobs as (
                select sum(length) filter (where state = blob_live()) as content,
                    sum(length::numeric * refs) as referenced,
                    sum(length * parity / data) filter (where state = blob_live()) as parity,
                    sum(length * case when retired_from is null then data + parity
                        else cardinality(drives_in(placement)) end / data) filter (where state = blob_dead()) as deleted
                from blob tablesample system (?::real) repeatable (0)
            ), sampled (unshared) as (
                select sum((version).size) filter (where b.refs = 1) / nullif(sum((version).size), 0)
                from object_history tablesample system (?::real) repeatable (0)
                cross join lateral (
                    select refs from blob where blob_id = coalesce((version).blob_id, (
                        select p.blob_id from version_part p
                        where p.bucket_id = (version).bucket_id and p.commit_id = (version).commit_id limit 1))
                    limit 1) as b)
            select content, parity, deleted, round(least(content,
                greatest(0, content - referenced * (1 - history), referenced * history * unshared))) as history
            from usage, blobs, sampled""";

    private final RegionalDatabase database;
    private final Duration defaultRetention;

    SpaceReader(RegionalDatabase database, HistorySettings settings) {
        this.database = database;
        this.defaultRetention = settings.retention();
    }

    public SpaceDescription read() {
        long tableBytes = database.value(Long.class, "select pg_relation_size('blob')");
        long historyBytes = database.value(Long.class, "select pg_relation_size('object_history')");
        SpaceDescription.Builder space = database.list(
                        (row, _) -> SpaceDescription.newBuilder()
                                .setObjectBytes(row.getLong("content") - row.getLong("history"))
                                .setHistoryBytes(row.getLong("history"))
                                .setParityBytes(row.getLong("parity"))
                                .setDeletedBytes(row.getLong("deleted")),
                        SHARES,
                        100.0 * SAMPLE_BYTES / Math.max(SAMPLE_BYTES, tableBytes),
                        100.0 * HISTORY_SAMPLE_BYTES / Math.max(HISTORY_SAMPLE_BYTES, historyBytes))
                .getFirst()
                .setEstimated(tableBytes > SAMPLE_BYTES)
                .setDeletionHalted(new DeletionHalt(database).state().getHalted())
                .setShortenedForSpace(shortened("shortened_for_space"))
                .setShortenedForQuota(shortened("shortened_for_quota"));
        // Only the included server has this setting. Others may refuse the function.
        if (database.value(Boolean.class, "select coalesce(current_setting('anvil.location', true), '') <> ''")) {
            space.setLogBytes(database.value(Long.class, "select coalesce(sum(size), 0)::bigint from pg_ls_waldir()"));
        }
        return space.build();
    }

    private ShortenedHistory shortened(String column) {
        return database.list(
                        (row, _) -> ShortenedHistory.newBuilder()
                                .setBuckets(row.getLong(1))
                                .setReachSeconds(Math.max(0, row.getLong(2)))
                                .build(),
                        """
                        select count(*), extract(epoch from now() - max(history_from))::bigint from bucket
                        where not discarded
                            and %s > now() - least(coalesce(history_retention, ?::interval), max_history)""".formatted(column),
                        SqlValues.interval(defaultRetention))
                .getFirst();
    }
}
