package dev.anvil.metadata.history;

import dev.anvil.metadata.blob.PostRestoreDeletionHalt;
import dev.anvil.metadata.blob.ShardDeletionSafetySettings;
import dev.anvil.metadata.bucket.HistorySettings;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.model.BucketId;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Deletes history: when its retention ends, or earlier, the oldest first, when space is needed. */
@Component
@ConditionalOnRegionalDatabase
public final class HistoryExpiry {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryExpiry.class);
    private static final int ROWS_PER_STEP = 1_000;
    private static final int BUCKETS_PER_PAGE = 1_000;

    /** Steps begin small where only a part of the history has to go, because a few objects may be large. */
    private static final int FIRST_STEP = 1;

    private static final Duration DROP_TIME = Duration.ofSeconds(3);
    private static final Duration ROUND_TIME = Duration.ofSeconds(1);
    private static final UUID START = new UUID(0, 0);

    /** The size of the blobs that are unused now, and whether no history remains that could be deleted. */
    public record Dropped(long bytes, boolean exhausted) {}

    /**
     * @param oldest when the oldest row left that no snapshot is known to need
     * @param before rows that left until then have expired; null if all have
     */
    private record BucketWithHistory(
            UUID id, @Nullable Instant oldest, @Nullable Instant before, boolean due) {}

    private record Step(int rows, long freedBytes) {}

    private final RegionalDatabase database;
    private final PostRestoreDeletionHalt deletionHalt;
    private final Duration defaultRetention;
    private final Duration reclaimDelay;
    private UUID lastBucket = START;
    private Instant lastAddition = Instant.EPOCH;

    public HistoryExpiry(RegionalDatabase database, HistorySettings settings, ShardDeletionSafetySettings shardAges) {
        this.database = database;
        this.deletionHalt = new PostRestoreDeletionHalt(database);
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
            more |= bucket.due()
                    && step(bucket.id(), bucket.before(), ROWS_PER_STEP).rows() > 0;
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

    /** Deletes the oldest history of one bucket while the condition holds, for some seconds at most. */
    void dropWhile(BucketId bucket, BooleanSupplier condition) {
        LoopDeadline limit = LoopDeadline.of(DROP_TIME);
        int rows = FIRST_STEP;
        while (!limit.isReached()
                && condition.getAsBoolean()
                && step(bucket.value(), null, rows).rows() > 0) {
            rows = Math.min(2 * rows, ROWS_PER_STEP);
        }
    }

    /**
     * Deletes the oldest history of all buckets until blobs of this size are unused, for some seconds at most. Deletes
     * nothing while the deletion of shards is halted, because no space would become free.
     */
    public Dropped dropOldest(long bytes) {
        if (deletionHalt.state().isHalted()) {
            return new Dropped(0, true);
        }
        return dropOldest(bytes, Long.MAX_VALUE);
    }

    /**
     * Deletes as many of the oldest rows as clients have added since the last call, so that deletions do not fill a
     * database that is nearly full. Deleting more would give no space back to the file system.
     */
    void makeRoomForDeletions() {
        record Added(long rows, @Nullable Instant until) {}
        Added added = database.statement(jdbc -> jdbc.sql(
                        "select sum(removed), max(changed) as until from usage_delta where changed > ?::timestamptz")
                .param(SqlValues.timestamp(lastAddition))
                .query((row, _) -> new Added(row.getLong(1), SqlValues.instantOrNull(row, "until")))
                .single());
        lastAddition = Objects.requireNonNullElse(added.until(), lastAddition);
        if (added.rows() > 0) {
            LOG.warn("The database is nearly full, so the oldest history is deleted early: {} rows", added.rows());
            var _ = dropOldest(Long.MAX_VALUE, added.rows());
        }
    }

    private Dropped dropOldest(long bytes, long maxRows) {
        long remainingRows = maxRows;
        LoopDeadline limit = LoopDeadline.of(DROP_TIME);
        long freed = 0;
        int rows = FIRST_STEP;
        while (freed < bytes && remainingRows > 0 && !limit.isReached()) {
            List<BucketWithHistory> oldest = oldestBuckets();
            if (oldest.isEmpty()) {
                return new Dropped(freed, true);
            }
            // The older half of the buckets lose what is older than the history of the others.
            int count = (oldest.size() + 1) / 2;
            Instant horizon = count < oldest.size() ? oldest.get(count).oldest() : null;
            for (int i = 0; i < count && freed < bytes && !limit.isReached(); i++) {
                Step step = step(oldest.get(i).id(), horizon, (int) Math.min(rows, remainingRows));
                freed += step.freedBytes();
                remainingRows -= step.rows();
            }
            rows = Math.min(2 * rows, ROWS_PER_STEP);
        }
        return new Dropped(freed, false);
    }

    /** Returns up to a page of buckets, that with the oldest history first. */
    private List<BucketWithHistory> oldestBuckets() {
        List<BucketWithHistory> oldest = List.of();
        List<BucketWithHistory> page = List.of();
        do {
            page = bucketsAfter(page.isEmpty() ? START : page.getLast().id());
            oldest = Stream.concat(oldest.stream(), page.stream())
                    .filter(bucket -> bucket.oldest() != null)
                    .sorted(Comparator.comparing(bucket -> Objects.requireNonNull(bucket.oldest())))
                    .limit(BUCKETS_PER_PAGE)
                    .toList();
        } while (page.size() == BUCKETS_PER_PAGE);
        return oldest;
    }

    private List<BucketWithHistory> bucketsAfter(UUID after) {
        return database.statement(jdbc -> jdbc.sql("select * from buckets_with_history(?, ?, ?::interval)")
                .params(after, BUCKETS_PER_PAGE, SqlValues.interval(defaultRetention))
                .query((row, _) -> new BucketWithHistory(
                        row.getObject("bucket_id", UUID.class),
                        SqlValues.instantOrNull(row, "oldest"),
                        SqlValues.instantOrNull(row, "before"),
                        row.getBoolean("due")))
                .list());
    }

    private Step step(UUID bucket, @Nullable Instant before, int rows) {
        return database.statement(jdbc -> jdbc.sql("select * from expire_history(?, ?::timestamptz, ?, ?::interval)")
                .param(bucket)
                .param(SqlValues.timestamp(before))
                .params(rows, SqlValues.interval(reclaimDelay))
                .query((row, _) -> new Step(row.getInt("examined"), row.getLong("freed_bytes")))
                .single());
    }
}
