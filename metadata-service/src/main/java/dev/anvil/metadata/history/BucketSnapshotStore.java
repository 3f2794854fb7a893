package dev.anvil.metadata.history;

import dev.anvil.api.v1.Snapshot;
import dev.anvil.api.v1.SnapshotSchedule;
import dev.anvil.metadata.bucket.HistorySettings;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.database.MessageColumns;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.metadata.feed.FeedStore;
import dev.anvil.model.BucketId;
import dev.anvil.model.HistoryLimits;
import dev.anvil.model.PointInTime;
import dev.anvil.runtime.failure.RequestArguments;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.message.ProtoTimestamps;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Snapshots and their schedules. A snapshot is a name for a time of a bucket. */
@Component
@ConditionalOnRegionalDatabase
public final class BucketSnapshotStore {
    private static final Logger LOG = LoggerFactory.getLogger(BucketSnapshotStore.class);

    /** Clients cannot use these names, so they cannot take the name of the next scheduled snapshot. */
    private static final String SCHEDULED_PREFIX = "auto-";

    private static final DateTimeFormatter DEFAULT_NAME =
            DateTimeFormatter.ofPattern("'manual-'uuuuMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** With {@code locked}, the snapshots are locked for as long as they are kept. */
    public record Schedule(Duration every, Duration keep, boolean locked) implements HistoryLimits.Schedule {
        public Schedule {
            HistoryLimits.requireValidSchedule(every, keep);
        }
    }

    private final RegionalDatabase database;
    private final FeedStore feeds;
    private final InstantSource clock;

    public BucketSnapshotStore(RegionalDatabase database, FeedStore feeds, InstantSource clock) {
        this.database = database;
        this.feeds = feeds;
        this.clock = clock;
    }

    public PointInTime.SnapshotName defaultName() {
        return new PointInTime.SnapshotName(DEFAULT_NAME.format(clock.instant()));
    }

    public Snapshot create(BucketId bucket, PointInTime.SnapshotName name, @Nullable Instant lockedUntil) {
        if (name.value().startsWith(SCHEDULED_PREFIX)) {
            throw ServiceFailure.invalid("names that begin with '" + SCHEDULED_PREFIX + "' are reserved for schedules");
        }
        return call("create_snapshot", bucket, name, lockedUntil);
    }

    /** Switches the change feed on, so that the following snapshots have cursors. */
    public void startFeed(BucketId bucket) {
        var _ = feeds.open(bucket, null);
    }

    public Snapshot lock(BucketId bucket, PointInTime.SnapshotName name, Instant until) {
        return call("lock_snapshot", bucket, name, until);
    }

    private Snapshot call(String function, BucketId bucket, PointInTime.SnapshotName name, @Nullable Instant lock) {
        Instant now = clock.instant();
        if (lock != null && (lock.isBefore(now) || lock.isAfter(now.plus(HistorySettings.MAX_RETENTION)))) {
            throw ServiceFailure.invalid("a lock must end within the next 10 years, not at " + lock);
        }
        String row = database.value(
                String.class,
                "select " + function + "(?, ?, ?::timestamptz)::text",
                bucket.value(),
                name.value(),
                SqlValues.timestamp(lock));
        return withCursors(bucket, "unnest(array[?::snapshot])", row).getFirst();
    }

    /** Returns all snapshots, the newest first. */
    public List<Snapshot> list(BucketId bucket) {
        return withCursors(bucket, "snapshot where bucket_id = ? order by at desc", bucket.value());
    }

    /** A position has a stamp once its event is numbered. Writers would have to wait if a snapshot did that itself. */
    private List<Snapshot> withCursors(BucketId bucket, String snapshots, Object parameter) {
        if (database.value(Boolean.class, """
                select exists (
                    select from feed join snapshot using (bucket_id) where bucket_id = ? and feed_position > head)""", bucket.value())) {
            feeds.numberAllEvents(bucket);
        }
        return database.list(
                BucketSnapshotStore::snapshot,
                "select *, stamp_at(bucket_id, feed_position) as stamp from " + snapshots,
                parameter);
    }

    public void delete(BucketId bucket, PointInTime.SnapshotName name) {
        database.call("select delete_snapshot(?, ?)", bucket.value(), name.value());
    }

    public List<SnapshotSchedule> schedules(BucketId bucket) {
        return database.statement(jdbc -> jdbc.sql("""
                        select extract(epoch from every)::bigint, extract(epoch from keep)::bigint, locked
                        from snapshot_schedule where bucket_id = ? order by every""")
                .param(bucket.value())
                .query((row, _) -> SnapshotSchedule.newBuilder()
                        .setEvery(ProtoTimestamps.seconds(row.getLong(1)))
                        .setKeep(ProtoTimestamps.seconds(row.getLong(2)))
                        .setLocked(row.getBoolean(3))
                        .build())
                .list());
    }

    /** Replaces the schedules. Existing snapshots keep their expiry and their locks. */
    public void setSchedules(BucketId bucket, List<Schedule> schedules) {
        var _ = RequestArguments.read(schedules, HistoryLimits::requireValidSchedules);
        // A schedule that stays keeps its next time, so that repeated calls create no further snapshots.
        int _ = database.statement(jdbc -> jdbc.sql("""
                        with removed as (
                            delete from snapshot_schedule
                            where bucket_id = :bucket and every <> all (:every::interval[]))
                        insert into snapshot_schedule (bucket_id, every, keep, locked)
                        select :bucket, * from unnest(:every::interval[], :keep::interval[], :locked::boolean[])
                        on conflict (bucket_id, every) do update set keep = excluded.keep, locked = excluded.locked""")
                .param("bucket", bucket.value())
                .param("every", intervals(schedules, Schedule::every))
                .param("keep", intervals(schedules, Schedule::keep))
                .param("locked", schedules.stream().map(Schedule::locked).toArray(Boolean[]::new))
                .update());
    }

    private static String[] intervals(List<Schedule> schedules, Function<Schedule, Duration> part) {
        return schedules.stream().map(part).map(SqlValues::interval).toArray(String[]::new);
    }

    /** Deletes expired snapshots, and creates one that is due. Returns false if none was due. */
    boolean followSchedules() {
        return database.statement(jdbc -> jdbc.sql("select * from follow_snapshot_schedules()")
                .query((row, _) -> {
                    String refusal = row.getString("refusal");
                    if (refusal != null) {
                        LOG.error("A schedule of snapshots is not followed: {}", refusal);
                    }
                    return row.getBoolean("was_due");
                })
                .single());
    }

    private static Snapshot snapshot(ResultSet row, int index) throws SQLException {
        Snapshot.Builder snapshot = Snapshot.newBuilder()
                .setName(row.getString("name"))
                .setCreated(MessageColumns.timestamp(row, "at"))
                .setCursor(
                        row.getObject("stamp") == null
                                ? ""
                                : FeedStore.cursor(row).toString());
        MessageColumns.optionalTimestamp(row, "locked_until").ifPresent(snapshot::setLockedUntil);
        MessageColumns.optionalTimestamp(row, "expires").ifPresent(snapshot::setExpires);
        return snapshot.build();
    }
}
