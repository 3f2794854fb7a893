package dev.anvil.metadata.history;

import dev.anvil.metadata.blob.ShardAgeSettings;
import dev.anvil.metadata.bucket.HistorySettings;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.metadata.database.VersionUuidConverter;
import dev.anvil.model.Author;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.PointInTime;
import dev.anvil.model.VersionId;
import dev.anvil.model.WipeSchedule;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** The extent and the settings of the history of each bucket, and the removal of objects from it. */
@Component
@ConditionalOnRegionalDatabase
public final class BucketHistoryStore {
    private static final int ROWS_PER_PURGE = 200;
    private static final int MAX_REPORTED_BRANCHES = 100;
    private static final int MAX_REPORTED_PERIODS = 20;
    private static final int MAX_BURSTS = 200;
    private static final int MAX_EDITS = 100;

    private static final String REMOVED_OBJECTS = """
            (select sum(objects) from removal_count r
            where r.bucket_id = b.bucket_id and r.minute >= date_trunc('minute', b.mass_deletion)) as removed,
            mass_deletion_author(b) as author, mass_deletion_end(b) as ended""";

    /**
     * The extent of the history of a bucket.
     *
     * @param earliest the earliest time whose state is known
     * @param now the clock of the catalogue
     */
    public record History(
            Duration retention,
            boolean defaultRetention,
            Instant earliest,
            Instant now,
            @Nullable MassDeletion massDeletion) {}

    /** Clients have deleted or overwritten unusually many objects since this time, which is still in the history. */
    public record MassDeletion(
            BucketId bucket,
            Instant started,
            @Nullable Instant ended,
            long objects,
            @Nullable Author author) {
        /** Returns the end of an undo for all authors. It is empty for one author, whose later edits are undone too. */
        public String undoUntil() {
            return author != null || ended == null ? "" : new PointInTime.Time(ended).toString();
        }
    }

    /** The edits of one author without a pause of more than a minute. */
    public record Burst(@Nullable Author author, Instant started, Instant ended, long written, long deleted) {}

    /** What one request did to one key. */
    public record Edit(Kind kind, Instant time, @Nullable Author author, VersionId version, long size) {
        /** Named as in the SQL and in the contract. */
        public enum Kind {
            WRITTEN,
            UPDATED,
            DELETED,
            UNDELETED
        }
    }

    /** The times in this period are refused, because the clock of the catalogue was wrong. */
    public record UnreliablePeriod(Instant start, Instant end) {}

    private final RegionalDatabase database;
    private final Duration defaultRetention;
    private final Duration reclaimDelay;

    public BucketHistoryStore(RegionalDatabase database, HistorySettings settings, ShardAgeSettings shardAges) {
        this.database = database;
        this.defaultRetention = settings.retention();
        this.reclaimDelay = shardAges.reclaimDelay();
    }

    public History describe(BucketId bucket) {
        return database.statement(jdbc -> jdbc.sql("""
                                select b.*, extract(epoch from history_retention)::bigint as seconds, now(), %s,
                                    extract(epoch from max_history)::bigint as max_seconds
                                from bucket b where bucket_id = ? and not closed""".formatted(REMOVED_OBJECTS))
                        .param(bucket.value())
                        .query(this::history)
                        .optional())
                .orElseThrow(RefusalReason.NO_SUCH_BUCKET::failure);
    }

    private History history(ResultSet row, int index) throws SQLException {
        Long seconds = row.getObject("seconds", Long.class);
        Instant earliest = SqlValues.instant(row, "history_from");
        Instant deletion = SqlValues.instantOrNull(row, "mass_deletion");
        Duration retention = seconds == null ? defaultRetention : Duration.ofSeconds(seconds);
        Long limit = row.getObject("max_seconds", Long.class);
        return new History(
                limit != null && limit < retention.toSeconds() ? Duration.ofSeconds(limit) : retention,
                seconds == null,
                earliest,
                SqlValues.instant(row, "now"),
                deletion != null && deletion.isAfter(earliest) ? massDeletion(row, index) : null);
    }

    /** Returns the last unreliable periods within the history, the newest first. */
    public List<UnreliablePeriod> unreliablePeriods(BucketId bucket) {
        return database.list(
                (row, _) -> new UnreliablePeriod(SqlValues.instant(row, "lower"), SqlValues.instant(row, "upper")),
                """
                select lower(times), upper(times) from bucket, unnest(unreliable_times_of(bucket_id)) as times
                where bucket_id = ? and upper(times) >= history_from order by times desc limit ?""",
                bucket.value(),
                MAX_REPORTED_PERIODS);
    }

    /** Returns the last bursts within the history, the newest first. */
    public List<Burst> bursts(BucketId bucket) {
        return database.list(
                (row, _) -> new Burst(
                        Author.parse(row.getString("author")),
                        SqlValues.instant(row, "started"),
                        SqlValues.instant(row, "ended"),
                        row.getLong("written"),
                        row.getLong("deleted")),
                "select * from list_bursts(?, ?)",
                bucket.value(),
                MAX_BURSTS);
    }

    /** Returns the last edits of a key, the newest first. */
    public List<Edit> edits(BucketId bucket, ObjectKey key) {
        return database.list(
                (row, _) -> new Edit(
                        Edit.Kind.valueOf(row.getString("kind")),
                        SqlValues.instant(row, "at"),
                        Author.parse(row.getString("author")),
                        VersionUuidConverter.ofUuid(row.getObject("version_id", UUID.class)),
                        row.getLong("size")),
                "select * from list_edits(?, ?, ?)",
                bucket.value(),
                key.value(),
                MAX_EDITS);
    }

    /** Records the unreliable periods of all buckets, which can be recognized only until the clock has caught up. */
    void checkClock() {
        database.call("select check_clock()");
    }

    /** Returns the latest mass deletions of all buckets that can still be undone. */
    List<MassDeletion> massDeletions(int limit) {
        return database.statement(jdbc -> jdbc.sql("""
                        select bucket_id, mass_deletion, %s from bucket b
                        where mass_deletion is not null and mass_deletion > history_from and not closed
                        order by mass_deletion desc limit ?""".formatted(REMOVED_OBJECTS))
                .param(limit)
                .query(BucketHistoryStore::massDeletion)
                .list());
    }

    private static MassDeletion massDeletion(ResultSet row, int index) throws SQLException {
        return new MassDeletion(
                new BucketId(row.getObject("bucket_id", UUID.class)),
                SqlValues.instant(row, "mass_deletion"),
                SqlValues.instantOrNull(row, "ended"),
                row.getLong("removed"),
                Author.parse(row.getString("author")));
    }

    public static void requireValidRetention(@Nullable Duration retention) {
        if (retention != null && (retention.isNegative() || retention.compareTo(HistorySettings.MAX_RETENTION) > 0)) {
            throw ServiceFailure.invalid("the retention of the history must be between 0 and 10 years");
        }
    }

    /** Sets how long the bucket keeps its history. Null is the default of the installation. */
    public void setRetention(BucketId bucket, @Nullable Duration retention) {
        int _ = database.statement(
                jdbc -> jdbc.sql("update bucket set history_retention = ?::interval where bucket_id = ? and not closed")
                        .param(SqlValues.interval(retention))
                        .param(bucket.value())
                        .update());
    }

    /** Returns the first branches, at any depth, that have or had an object of their own with this key. */
    public List<BucketId> branchesWithKey(BucketId bucket, ObjectKey key) {
        return database.list(
                (row, _) -> new BucketId(row.getObject(1, UUID.class)),
                "select * from branches_with_key(?, ?, ?)",
                bucket.value(),
                key.value(),
                MAX_REPORTED_BRANCHES);
    }

    /** Returns by when content that is purged now has left the drives; empty while no shards may be deleted. */
    public Optional<Instant> wipeDeadline() {
        return database.statement(jdbc -> jdbc.sql("select now() from catalogue where halted_at is null")
                .query((row, _) ->
                        SqlValues.instant(row, "now").plus(reclaimDelay).plus(WipeSchedule.DEADLINE))
                .optional());
    }

    /** Deletes all current and earlier versions of a key for good, and returns their number. */
    public long purge(BucketId bucket, ObjectKey key, @Nullable Author author) {
        record Purged(int objects, boolean more) {}
        long objects = 0;
        Purged purged;
        do {
            purged = database.statement(jdbc -> jdbc.sql("select * from purge_object(?, ?, ?, ?, ?::interval)")
                    .params(bucket.value(), key.value())
                    .param(Author.idOf(author))
                    .params(ROWS_PER_PURGE, SqlValues.interval(reclaimDelay))
                    .query((row, _) -> new Purged(row.getInt("objects"), row.getBoolean("more")))
                    .single());
            objects += purged.objects();
        } while (purged.more());
        return objects;
    }
}
