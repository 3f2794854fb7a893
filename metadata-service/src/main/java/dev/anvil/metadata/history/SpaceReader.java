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

    /**
     * The usage counts a blob once for each reference. The extra references are subtracted from the history, whose
     * expiry does not free what an object shares. Copies among objects therefore make the history look smaller.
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
                from blob tablesample system (?::real) repeatable (0))
            select content, greatest(0, round(content - referenced * (1 - history))) as history, parity, deleted
            from usage, blobs""";

    private final RegionalDatabase database;
    private final Duration defaultRetention;

    SpaceReader(RegionalDatabase database, HistorySettings settings) {
        this.database = database;
        this.defaultRetention = settings.retention();
    }

    public SpaceDescription read() {
        long tableBytes = database.value(Long.class, "select pg_relation_size('blob')");
        SpaceDescription.Builder space = database.list(
                        (row, _) -> SpaceDescription.newBuilder()
                                .setObjectBytes(row.getLong("content") - row.getLong("history"))
                                .setHistoryBytes(row.getLong("history"))
                                .setParityBytes(row.getLong("parity"))
                                .setDeletedBytes(row.getLong("deleted")),
                        SHARES,
                        100.0 * SAMPLE_BYTES / Math.max(SAMPLE_BYTES, tableBytes))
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
