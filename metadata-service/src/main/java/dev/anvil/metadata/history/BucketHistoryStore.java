package dev.anvil.metadata.history;

import dev.anvil.api.v1.Burst;
import dev.anvil.api.v1.Edit;
import dev.anvil.api.v1.History;
import dev.anvil.api.v1.MassDeletion;
import dev.anvil.api.v1.UnreliablePeriod;
import dev.anvil.metadata.blob.ShardAgeSettings;
import dev.anvil.metadata.bucket.HistorySettings;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.database.MessageColumns;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.model.Author;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.PointInTime;
import dev.anvil.model.WipeSchedule;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.message.ProtoTimestamps;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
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

    private static final String MASS_DELETION_COLUMNS = """
            can_undo_mass_deletion(b) as undoable,
            mass_deletion_author(b) as author, mass_deletion_end(b) as ended""";

    private final RegionalDatabase database;
    private final Duration defaultRetention;
    private final Duration reclaimDelay;

    public BucketHistoryStore(RegionalDatabase database, HistorySettings settings, ShardAgeSettings shardAges) {
        this.database = database;
        this.defaultRetention = settings.retention();
        this.reclaimDelay = shardAges.reclaimDelay();
    }

    /** Returns the retention and the extent of the history, and its last mass deletion. */
    public History describe(BucketId bucket) {
        return database.statement(jdbc -> jdbc.sql("""
                                select b.*, extract(epoch from history_retention)::bigint as seconds, now(), %s,
                                    extract(epoch from max_history)::bigint as max_seconds
                                from bucket b where bucket_id = ? and not closed""".formatted(MASS_DELETION_COLUMNS))
                        .param(bucket.value())
                        .query(this::history)
                        .optional())
                .orElseThrow(RefusalReason.NO_SUCH_BUCKET::failure);
    }

    private History history(ResultSet row, int index) throws SQLException {
        Long seconds = row.getObject("seconds", Long.class);
        Instant earliest = SqlValues.instant(row, "history_from");
        Instant deletion = SqlValues.instantOrNull(row, "mass_deletion");
        long retention = seconds == null ? defaultRetention.toSeconds() : seconds;
        Long limit = row.getObject("max_seconds", Long.class);
        History.Builder history = History.newBuilder()
                .setRetention(ProtoTimestamps.seconds(limit == null ? retention : Math.min(limit, retention)))
                .setDefaultRetention(seconds == null)
                .setEarliest(ProtoTimestamps.message(earliest))
                .setTruncated(row.getBoolean("history_truncated"))
                .setNow(MessageColumns.timestamp(row, "now"));
        if (deletion != null) {
            history.setMassDeletion(massDeletion(row));
        }
        return history.build();
    }

    /** Returns the last unreliable periods within the history, the newest first. */
    public List<UnreliablePeriod> unreliablePeriods(BucketId bucket) {
        return database.list(
                (row, _) -> UnreliablePeriod.newBuilder()
                        .setStart(MessageColumns.timestamp(row, "lower"))
                        .setEnd(MessageColumns.timestamp(row, "upper"))
                        .build(),
                """
                select lower(times), upper(times) from bucket, unnest(unreliable_times_of(bucket_id)) as times
                where bucket_id = ? and upper(times) >= history_from order by times desc limit ?""",
                bucket.value(),
                MAX_REPORTED_PERIODS);
    }

    /** Returns the last bursts within the history, the newest first. */
    public List<Burst> bursts(BucketId bucket) {
        return database.list(BucketHistoryStore::burst, "select * from bursts_of(?, ?)", bucket.value(), MAX_BURSTS);
    }

    private static Burst burst(ResultSet row, int index) throws SQLException {
        Burst.Builder burst = Burst.newBuilder()
                .setStarted(MessageColumns.timestamp(row, "started"))
                .setEnded(MessageColumns.timestamp(row, "ended"))
                .setWritten(row.getLong("written"))
                .setDeleted(row.getLong("deleted"))
                .setSince(justBefore(row, "started"))
                .setUntil(new PointInTime.Time(SqlValues.instant(row, "ended")).toString());
        if (row.getObject("first_removal") != null) {
            burst.setRemovalsSince(justBefore(row, "first_removal"));
        }
        MessageColumns.author(row).ifPresent(burst::setAuthor);
        return burst.build();
    }

    /** Returns the last edits of a key, the newest first. */
    public List<Edit> edits(BucketId bucket, ObjectKey key) {
        return database.list(
                BucketHistoryStore::edit, "select * from list_edits(?, ?, ?)", bucket.value(), key.value(), MAX_EDITS);
    }

    private static Edit edit(ResultSet row, int index) throws SQLException {
        Edit.Builder edit = Edit.newBuilder()
                .setKind(Edit.Kind.valueOf(row.getString("kind")))
                .setTime(MessageColumns.timestamp(row, "at"))
                .setVersionId(MessageColumns.versionId(row, "version_id"))
                .setSize(row.getLong("size"))
                .setUndoAt(justBefore(row, "at"));
        MessageColumns.author(row).ifPresent(edit::setAuthor);
        return edit.build();
    }

    private static String justBefore(ResultSet row, String column) throws SQLException {
        return PointInTime.Time.justBefore(SqlValues.instant(row, column)).toString();
    }

    /** Records the unreliable periods of all buckets, which can be recognized only until the clock has caught up. */
    void checkClock() {
        database.call("select check_clock()");
    }

    /** Returns the buckets with a mass deletion that is neither undone nor dismissed, the latest first. */
    List<BucketId> withMassDeletion(int limit) {
        return database.list((row, _) -> new BucketId(row.getObject(1, UUID.class)), """
                select bucket_id from bucket where mass_deletion is not null and not closed
                order by mass_deletion desc limit ?""", limit);
    }

    Map<BucketId, MassDeletion> massDeletions(List<BucketId> buckets) {
        List<Map.Entry<BucketId, MassDeletion>> rows = database.list(
                (row, _) -> Map.entry(new BucketId(row.getObject("bucket_id", UUID.class)), massDeletion(row)),
                """
                        select bucket_id, mass_deletion, mass_deletion_objects, %s from bucket b
                        where mass_deletion is not null and bucket_id = any (?)""".formatted(MASS_DELETION_COLUMNS),
                (Object) buckets.stream().map(BucketId::value).toArray(UUID[]::new));
        return rows.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static MassDeletion massDeletion(ResultSet row) throws SQLException {
        MassDeletion.Builder deletion = MassDeletion.newBuilder()
                .setStarted(MessageColumns.timestamp(row, "mass_deletion"))
                .setObjects(row.getLong("mass_deletion_objects"));
        if (!row.getBoolean("undoable")) {
            return deletion.build();
        }
        deletion.setUndoAt(justBefore(row, "mass_deletion"));
        MessageColumns.author(row).ifPresent(deletion::setAuthor);
        Instant ended = SqlValues.instantOrNull(row, "ended");
        // The undo for one author has no end, because that author's later edits are undone too.
        if (!deletion.hasAuthor() && ended != null) {
            deletion.setUndoUntil(new PointInTime.Time(ended).toString());
        }
        return deletion.build();
    }

    public void dismissMassDeletion(BucketId bucket) {
        database.call("select clear_mass_deletion(?, p_dismissed => true)", bucket.value());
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

    public long previewPurge(BucketId bucket, ObjectKey key) {
        return database.value(Long.class, "select preview_purge(?, ?)", bucket.value(), key.value());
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
