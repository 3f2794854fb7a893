package dev.anvil.metadata.history;

import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.api.v1.BucketChange;
import dev.anvil.api.v1.Difference;
import dev.anvil.api.v1.Differences;
import dev.anvil.catalogue.attribute.Retention;
import dev.anvil.catalogue.peer.PostgresTextValidator;
import dev.anvil.metadata.Page;
import dev.anvil.metadata.blob.ShardAgeSettings;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.database.MessageColumns;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.metadata.object.ProtectionJsonCodec;
import dev.anvil.model.BucketId;
import dev.anvil.model.PointInTime;
import dev.anvil.model.Quota;
import dev.anvil.runtime.failure.RefusalReason;
import java.nio.charset.StandardCharsets;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Executes changes: restores, undeletions, undos, merges and extracted archives, whose objects become visible at once.
 * A change is a series of short transactions (R__changes.sql) that any process can continue: first the caller that
 * started it, in {@link #await}, then the background, in {@link #continueRunning}.
 */
@Component
@ConditionalOnRegionalDatabase
public final class ChangeExecutor {
    private static final int KEYS_PER_STEP = 1_000;
    private static final int MAX_DIFFERENCES = 1_000;
    private static final int MAX_CONTINUED = 20;

    /** Writers of the bucket wait for one step at most. */
    private static final Duration STEP = Duration.ofMillis(50);

    private static final Duration POLL = Duration.ofMillis(10);
    private static final Duration WAIT_FOR_OTHER_CHANGE = Duration.ofSeconds(3);
    private static final Duration PREVIEW_TIME = Duration.ofMillis(700);

    private final RegionalDatabase database;
    private final Duration reclaimDelay;
    private final Optional<HistoryQuotaEnforcer> quotas;

    /** Callers of this process take turns, so that many of them occupy only a few connections to the database. */
    private final Semaphore steps = new Semaphore(2, true);

    private final Semaphore previews = new Semaphore(2, true);
    private final Semaphore summaries = new Semaphore(2, true);

    public ChangeExecutor(RegionalDatabase database, ShardAgeSettings settings, Optional<HistoryQuotaEnforcer> quotas) {
        this.quotas = quotas;
        this.database = database;
        this.reclaimDelay = settings.reclaimDelay();
    }

    /** Starts a change for which no quota has to be checked. */
    public UUID start(ChangeRequest request, @Nullable Retention retention) {
        return start(request, retention, Quota.NONE);
    }

    /**
     * Starts a change and returns its id. A bucket has one change at a time, so this helps another one to end. The
     * repair by an administrator displaces the changes of writers ({@code reserve_bucket}).
     *
     * @param retention that of the versions that the change creates
     * @param limit the change is refused if it would raise the usage of the bucket beyond it
     */
    public UUID start(ChangeRequest request, @Nullable Retention retention, Quota limit) {
        LoopDeadline wait = LoopDeadline.of(WAIT_FOR_OTHER_CHANGE);
        do {
            Optional<UUID> started = inTurn(
                    steps,
                    jdbc -> jdbc.sql("select begin_change(" + ChangeRequest.SQL
                                    + ", ?::smallint, ?::timestamptz, ?::bigint, ?::bigint)")
                            .params(request.parameters())
                            .param(retention == null ? null : ProtectionJsonCodec.number(retention.mode()))
                            .param(retention == null ? null : SqlValues.timestamp(retention.until()))
                            .param(limit.bytes())
                            .param(limit.objects())
                            .query(UUID.class)
                            .optional());
            if (started.isPresent()) {
                return started.get();
            }
            advanceOrPause(database.list(
                    (row, _) -> row.getObject(1, UUID.class),
                    "select change_id from bucket_change where bucket_id = ? and state in ('PREPARING', 'APPLYING')",
                    request.target().value()));
        } while (!wait.isReached());
        throw RefusalReason.CONFLICT.failure(
                "another restore or merge of the bucket is running or waiting: try again later");
    }

    /**
     * Works on a change until it has ended or the time is over, and returns its state. Throws if it was refused or
     * cancelled.
     */
    public BucketChange await(BucketId bucket, UUID id, Duration time) {
        LoopDeadline limit = LoopDeadline.of(time);
        BucketChange change = get(bucket, id);
        while (isRunning(change) && !limit.isReached()) {
            advanceOrPause(List.of(id));
            change = get(bucket, id);
        }
        return change;
    }

    static boolean isRunning(BucketChange change) {
        return change.getState() == BucketChange.State.PREPARING || change.getState() == BucketChange.State.APPLYING;
    }

    /** Executes a step of some running changes. Returns false if there is none. */
    boolean continueRunning() {
        List<UUID> running = database.list(
                (row, _) -> row.getObject(1, UUID.class),
                "select change_id from bucket_change where state in ('PREPARING', 'APPLYING')"
                        + " order by random() limit ?",
                MAX_CONTINUED);
        if (running.isEmpty()) {
            return false;
        }
        advanceOrPause(running);
        return true;
    }

    private void advanceOrPause(List<UUID> changes) {
        boolean advanced = false;
        for (UUID change : changes) {
            advanced |= advance(change, KEYS_PER_STEP, STEP);
        }
        if (!advanced) {
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    /** Executes one step. Returns false if the change has ended, pauses, or has to wait for other steps. */
    boolean advance(UUID change, int keys, Duration time) {
        if (!awaitTurn(steps, STEP.multipliedBy(4))) {
            return false;
        }
        try {
            boolean mayPublish =
                    quotas.map(enforcer -> applyQuota(change, keys, enforcer)).orElse(true);
            return database.value(
                    Boolean.class,
                    "select advance_change(?, ?, ?::interval, ?::interval, ?)",
                    change,
                    keys,
                    SqlValues.interval(time),
                    SqlValues.interval(reclaimDelay),
                    mayPublish);
        } finally {
            steps.release();
        }
    }

    /**
     * Returns whether the change may be published. A change reserves its space when all rows are staged, and its limit
     * is computed again after that. So of two simultaneous changes of a tenant, at least one sees the other.
     */
    private boolean applyQuota(UUID change, int keys, HistoryQuotaEnforcer enforcer) {
        record Limited(BucketId bucket, boolean staged) {}
        List<Limited> found = database.list(
                (row, _) -> new Limited(new BucketId(row.getObject(1, UUID.class)), row.getBoolean(2)), """
                select bucket_id, phase = 'PUBLISHING' from bucket_change
                where change_id = ? and state = 'PREPARING' and num_nonnulls(most_bytes, most_objects) > 0""", change);
        if (found.isEmpty()) {
            return true;
        } else if (!found.getFirst().staged()) {
            // The rows of refused changes count for no quota, so they must be deleted as fast as new ones are staged.
            database.call("select delete_discarded_rows(?, ?::interval)", keys, SqlValues.interval(reclaimDelay));
            return false;
        }
        Quota limit = enforcer.limitOf(found.getFirst().bucket());
        database.update(
                "update bucket_change set most_bytes = ?::bigint, most_objects = ?::bigint where change_id = ?",
                limit.bytes(),
                limit.objects(),
                change);
        return true;
    }

    /** Ends a change that is still prepared. Throws if it is visible already. */
    public void cancel(BucketId bucket, UUID id) {
        database.call("select cancel_change(?, ?)", bucket.value(), id);
    }

    private BucketChange get(BucketId bucket, UUID id) {
        return database.statement(jdbc -> jdbc.sql("select * from bucket_change where change_id = ? and bucket_id = ?")
                        .params(id, bucket.value())
                        .query(ChangeExecutor::acceptedChange)
                        .optional())
                .orElseThrow(() -> RefusalReason.NOT_FOUND.failure("the bucket has no change with the id " + id));
    }

    /** A change is refused if it would exceed a quota, or violate the encryption settings. */
    private static BucketChange acceptedChange(ResultSet row, int index) throws SQLException {
        BucketChange change = change(row, index);
        String refusal = row.getString("refusal");
        if (change.getState() == BucketChange.State.CANCELLED) {
            throw RefusalReason.INVALID_BUCKET_STATE.failure("the change was cancelled, and nothing was changed");
        }
        if (refusal != null && !isRunning(change)) {
            throw RefusalReason.named(row.getString("refusal_reason")).failure(refusal);
        }
        return change;
    }

    /**
     * Returns the last changes of a bucket, the newest first. It leaves out the refused ones, and the conflicts, which
     * can have megabytes.
     */
    public List<BucketChange> list(BucketId bucket) {
        return database.list(ChangeExecutor::change, """
                select listed.*
                from last_changes(?) c,
                    jsonb_populate_record(c, '{"conflicts": [], "skipped_keys": []}') listed
                where listed.refusal is null order by listed.cut desc""", bucket.value());
    }

    private static BucketChange change(ResultSet row, int index) throws SQLException {
        BucketChange.Kind kind = BucketChange.Kind.valueOf(row.getString("kind"));
        Array conflicts = row.getArray(kind == BucketChange.Kind.UNDO ? "skipped_keys" : "conflicts");
        BucketChange.Builder change = BucketChange.newBuilder()
                .setChangeId(row.getString("change_id"))
                .setKind(kind)
                .setState(BucketChange.State.valueOf(row.getString("state")))
                .setPrefix(row.getString("prefix"))
                .setStarted(MessageColumns.timestamp(row, "cut"))
                .setAdded(row.getLong("added"))
                .setReplaced(row.getLong("replaced"))
                .setDeleted(row.getLong("deleted"))
                .setBytes(row.getLong("bytes"))
                .addAllConflicts(List.of((String[]) conflicts.getArray()))
                .setSkipped(row.getLong("skipped"));
        MessageColumns.author(row).ifPresent(change::setAuthor);
        Instant published = SqlValues.instantOrNull(row, "published");
        if (published != null) {
            change.setUndoAt(PointInTime.Time.justBefore(published).toString())
                    .setPublishedAt(new PointInTime.Time(published).toString());
        }
        return change.build();
    }

    /** Returns a page of the differences that the change would make now. The token of the first one is empty. */
    public Differences preview(ChangeRequest request, String pageToken) {
        LoopDeadline limit = LoopDeadline.of(PREVIEW_TIME);
        List<Difference> found = new ArrayList<>();
        long bytes = 0;
        String next = read(pageToken, ChangeExecutor::firstKey);
        do {
            PreviewStep step = previewStep(request, next);
            for (Difference difference : step.differences()) {
                if (found.size() == MAX_DIFFERENCES || bytes >= Page.MAX_BYTES) {
                    return page(found, difference.getKey());
                }
                found.add(difference);
                bytes += difference.getKey().getBytes(StandardCharsets.UTF_8).length;
            }
            next = step.next();
        } while (next != null && found.size() < MAX_DIFFERENCES && !limit.isReached());
        return page(found, next);
    }

    /** The token of a page is its least key. */
    private static Differences page(List<Difference> differences, @Nullable String nextKey) {
        Differences.Builder page = Differences.newBuilder().addAllDifferences(differences);
        if (nextKey != null) {
            page.setNextPageToken(Base64.getUrlEncoder().encodeToString(nextKey.getBytes(StandardCharsets.UTF_8)));
        }
        return page.build();
    }

    private static String firstKey(String pageToken) {
        return PostgresTextValidator.of(
                "the page token", new String(Base64.getUrlDecoder().decode(pageToken), StandardCharsets.UTF_8));
    }

    /** @param next the least key of the next step, or null at the end */
    private record PreviewStep(
            List<Difference> differences, @Nullable String next) {}

    private PreviewStep previewStep(ChangeRequest request, String from) {
        return inTurn(
                previews,
                jdbc -> jdbc.sql("select * from preview_differences(" + ChangeRequest.SQL + ", ?, ?)")
                        .params(request.parameters())
                        .params(from, KEYS_PER_STEP)
                        .query(rows -> {
                            List<Difference> found = new ArrayList<>();
                            while (rows.next() && rows.getString("kind") != null) {
                                found.add(difference(rows));
                            }
                            return new PreviewStep(found, rows.getString("key"));
                        }));
    }

    private static Difference difference(ResultSet row) throws SQLException {
        Difference.Builder difference = Difference.newBuilder()
                .setKey(row.getString("key"))
                .setKind(Difference.Kind.valueOf(row.getString("kind")))
                .setSize(row.getLong("size"))
                .setConflict(row.getBoolean("conflict"))
                .setEncryptionRefused(row.getBoolean("encryption_refused"))
                .setGrantsRemoved(row.getBoolean("grants_removed"));
        MessageColumns.author(row).ifPresent(difference::setAuthor);
        MessageColumns.optionalTimestamp(row, "edited").ifPresent(difference::setEdited);
        return difference.build();
    }

    /** Executes a costly query on one of a few connections. Folder pages need it, so it waits for no preview. */
    public <T> T inTurn(Supplier<T> query) {
        return inTurn(summaries, query);
    }

    private <T> T inTurn(Semaphore turns, Function<JdbcClient, T> statement) {
        return inTurn(turns, () -> database.statement(statement));
    }

    private static <T> T inTurn(Semaphore turns, Supplier<T> work) {
        if (!awaitTurn(turns, WAIT_FOR_OTHER_CHANGE)) {
            throw RefusalReason.CONFLICT.failure("too many restores, merges and comparisons are running: try again");
        }
        try {
            return work.get();
        } finally {
            turns.release();
        }
    }

    private static boolean awaitTurn(Semaphore turns, Duration time) {
        try {
            return turns.tryAcquire(time.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
