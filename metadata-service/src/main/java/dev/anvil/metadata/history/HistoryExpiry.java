package dev.anvil.metadata.history;

import dev.anvil.metadata.blob.ShardAgeSettings;
import dev.anvil.metadata.bucket.HistorySettings;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.model.BucketId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Deletes the history of buckets when its retention ends. {@link HistoryEviction} deletes it earlier. */
@Component
@ConditionalOnRegionalDatabase
public final class HistoryExpiry {
    static final int ROWS_PER_STEP = 1_000;
    private static final int BUCKETS_PER_PAGE = 1_000;

    /** Steps begin small where only a part of the history has to go, because a few objects may be large. */
    static final int FIRST_STEP = 1;

    static final Duration DROP_TIME = Duration.ofSeconds(3);
    private static final Duration ROUND_TIME = Duration.ofSeconds(1);
    private static final UUID START = new UUID(0, 0);

    /** Rows that left until {@code before} have expired; all of them if it is null. */
    private record BucketWithHistory(UUID id, @Nullable Instant before, boolean due) {}

    /** Why history is deleted. */
    enum Cause {
        AGE,
        QUOTA,
        SPACE
    }

    /** The examined rows with their sizes, and the size of the blobs that are unused now. */
    record Step(int rows, long bytes, long metadataBytes, long freedBytes) {}

    private final RegionalDatabase database;
    private final Duration defaultRetention;
    private final Duration reclaimDelay;
    private UUID lastBucket = START;

    public HistoryExpiry(RegionalDatabase database, HistorySettings settings, ShardAgeSettings shardAges) {
        this.database = database;
        this.defaultRetention = settings.retention();
        this.reclaimDelay = shardAges.reclaimDelay();
    }

    /**
     * Executes a step for each of the next buckets in which history has expired. Returns whether more may be due. Only
     * one thread calls it.
     */
    public boolean expire() {
        LoopDeadline limit = LoopDeadline.of(ROUND_TIME);
        List<BucketWithHistory> page = bucketsAfter(lastBucket);
        boolean more = false;
        for (BucketWithHistory bucket : page) {
            // Before the step, so that a bucket that fails does not stop the others.
            lastBucket = bucket.id();
            if (bucket.due()) {
                more |= reviewNextHolds(bucket.id());
                more |= step(bucket.id(), bucket.before(), ROWS_PER_STEP, Long.MAX_VALUE, Cause.AGE)
                                .rows()
                        > 0;
            }
            if (limit.isReached()) {
                return true;
            }
        }
        if (page.size() < BUCKETS_PER_PAGE) {
            lastBucket = START;
        }
        return more;
    }

    /** Deletes the rows of deleted branches and of changes with conflicts. Returns false if there are none. */
    public boolean deleteDiscardedRows() {
        return database.statement(jdbc -> jdbc.sql("select delete_discarded_rows(?, ?::interval)")
                .params(ROWS_PER_STEP, SqlValues.interval(reclaimDelay))
                .query(Boolean.class)
                .single());
    }

    /** Returns whether a restore, an undeletion or an undo is still reading the history of the bucket. */
    boolean isBeingRestored(BucketId bucket) {
        return database.value(Boolean.class, """
                select exists (
                    select from bucket_change where source_id = ?
                        and state = 'PREPARING' and kind in ('RESTORE', 'UNDELETE', 'UNDO'))""", bucket.value());
    }

    /**
     * Deletes the oldest history and events of one bucket while the condition holds, for some seconds at most. Returns
     * the size of the blobs that are unused now.
     */
    long dropWhile(BucketId bucket, BooleanSupplier condition) {
        LoopDeadline limit = LoopDeadline.of(DROP_TIME);
        long freed = 0;
        long examined = 0;
        int rows = FIRST_STEP;
        while (rows > 0 && !limit.isReached() && condition.getAsBoolean()) {
            // The bytes double like the rows, because large objects may follow many small ones.
            Step step = dropOldest(bucket.value(), rows, 1 + examined);
            examined += step.bytes();
            freed += step.freedBytes();
            rows = step.rows() == 0 ? 0 : Math.min(2 * rows, ROWS_PER_STEP);
        }
        return freed;
    }

    /** The history and the change feed end at about the same time, so that neither displaces the other. */
    private Step dropOldest(UUID bucket, int rows, long bytes) {
        int events = database.value(Integer.class, """
                select shorten_feed(
                    ?, (select min(until) from object_history where bucket_id = ? and held_at = '-infinity'), ?)""", bucket, bucket, rows);
        return events > 0 ? new Step(events, 0, 0, 0) : step(bucket, null, rows, bytes, Cause.QUOTA);
    }

    /**
     * Updates the usage after a snapshot or a branch of the bucket was deleted, or a branch of its past was created.
     * The background does what remains after a second.
     */
    public void reviewHolds(BucketId bucket) {
        LoopDeadline limit = LoopDeadline.of(ROUND_TIME);
        boolean more;
        do {
            more = reviewNextHolds(bucket.value());
        } while (more && !limit.isReached());
    }

    private boolean reviewNextHolds(UUID bucket) {
        return database.value(
                Boolean.class,
                "select review_holds(?, ?, ?::interval)",
                bucket,
                ROWS_PER_STEP,
                SqlValues.interval(reclaimDelay));
    }

    private List<BucketWithHistory> bucketsAfter(UUID after) {
        return database.statement(jdbc -> jdbc.sql("select * from buckets_with_history(?, ?, ?::interval)")
                .params(after, BUCKETS_PER_PAGE, SqlValues.interval(defaultRetention))
                .query((row, _) -> new BucketWithHistory(
                        row.getObject("bucket_id", UUID.class),
                        SqlValues.instantOrNull(row, "before"),
                        row.getBoolean("due")))
                .list());
    }

    Duration reclaimDelay() {
        return reclaimDelay;
    }

    Step step(UUID bucket, @Nullable Instant before, int rows, long bytes, Cause cause) {
        return database.statement(
                jdbc -> jdbc.sql("select * from expire_history(?, ?::timestamptz, ?, ?::interval, ?, ?)")
                        .param(bucket)
                        .param(SqlValues.timestamp(before))
                        .params(rows, SqlValues.interval(reclaimDelay), cause.name(), bytes)
                        .query((row, _) -> new Step(
                                row.getInt("examined"),
                                row.getLong("bytes"),
                                row.getLong("metadata_bytes"),
                                row.getLong("freed_bytes")))
                        .single());
    }
}
