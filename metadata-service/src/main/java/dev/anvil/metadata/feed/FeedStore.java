package dev.anvil.metadata.feed;

import dev.anvil.catalogue.feed.FeedCatalogue;
import dev.anvil.catalogue.feed.FeedCursor;
import dev.anvil.catalogue.feed.FeedEvent;
import dev.anvil.catalogue.feed.FeedPage;
import dev.anvil.catalogue.feed.FeedStart;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.metadata.database.VersionUuidConverter;
import dev.anvil.model.Author;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.jdbc.core.ResultSetExtractor;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Reads the change feeds of the region. {@code R__feeds.sql} has the rules. */
@RegionalComponent
public final class FeedStore implements FeedCatalogue {
    static final int EVENTS_PER_STEP = 5_000;
    static final int MAX_STEPS = 200;

    /** Readers of a bucket wait for each other in the database, and must leave most connections to other calls. */
    private static final int MAX_CONNECTIONS = 4;

    /** Buckets share these queues by their hash. Each gets half of the connections, so no bucket delays all others. */
    private static final int QUEUES = 256;

    private static final Duration CONNECTION_TIMEOUT = Duration.ofSeconds(5);

    private final RegionalDatabase database;
    private final FeedPoller poller;
    private final Semaphore connections = new Semaphore(MAX_CONNECTIONS, true);
    private final List<Semaphore> queues = Stream.generate(() -> new Semaphore(MAX_CONNECTIONS / 2, true))
            .limit(QUEUES)
            .toList();

    public FeedStore(RegionalDatabase database) {
        this.database = database;
        this.poller = new FeedPoller(database);
    }

    @Override
    public FeedStart open(BucketId bucket, @Nullable Instant since) {
        return start(bucket, since, true).orElseThrow();
    }

    @Override
    public Optional<FeedStart> find(BucketId bucket, @Nullable Instant since) {
        return start(bucket, since, false);
    }

    private Optional<FeedStart> start(BucketId bucket, @Nullable Instant since, boolean switchOn) {
        if (!noteReader(bucket, switchOn)) {
            return Optional.empty();
        }
        numberAllEvents(bucket);
        return statement(
                bucket,
                jdbc -> jdbc.sql("""
                        select feed_position, stamp_at(bucket_id, feed_position) as stamp, complete_since
                        from feed f, position_at(f, ?::timestamptz) as feed_position where bucket_id = ?""")
                        .param(SqlValues.timestamp(since))
                        .param(bucket.value())
                        .query((row, _) -> new FeedStart(cursor(row), SqlValues.instant(row, "complete_since")))
                        .optional());
    }

    @Override
    public FeedPage read(BucketId bucket, FeedCursor cursor, String prefix, int limit, Duration wait) {
        return read(bucket, cursor, prefix, limit, wait, () -> true);
    }

    /**
     * A reader that may wait leaves new events until the next poll, so that those of a busy bucket are numbered in few
     * large transactions.
     */
    public FeedPage read(
            BucketId bucket, FeedCursor cursor, String prefix, int limit, Duration wait, BooleanSupplier isWanted) {
        boolean _ = noteReader(bucket, false);
        FeedPage page = page(bucket, cursor.position(), cursor.stamp(), prefix, limit, false);
        if (wait.isPositive() && page.cursor().equals(cursor)) {
            poller.await(bucket, cursor.position(), wait, isWanted);
        } else if (wait.isPositive() || !page.more() || page.events().size() == limit) {
            return page;
        }
        int _ = numberEvents(bucket);
        return page(bucket, cursor.position(), cursor.stamp(), prefix, limit, false);
    }

    @Override
    public FeedPage readBackwards(BucketId bucket, FeedCursor cursor, String prefix, int limit) {
        boolean _ = noteReader(bucket, false);
        return page(bucket, cursor.position(), cursor.stamp(), prefix, limit, true);
    }

    /**
     * Reads from a position that is stored in the same database, and so needs no stamp. Continues with the oldest event
     * if the next one has expired. The bucket may be deleted.
     */
    public FeedPage readAfter(BucketId bucket, long position, int limit) {
        int _ = numberEvents(bucket);
        return page(bucket, position, null, "", limit, false);
    }

    /** Gives positions to the events that are committed by now. */
    public void numberAllEvents(BucketId bucket) {
        for (int step = 0; step < MAX_STEPS; step++) {
            if (numberEvents(bucket) < EVENTS_PER_STEP) {
                return;
            }
        }
    }

    private int numberEvents(BucketId bucket) {
        return statement(
                bucket,
                jdbc -> jdbc.sql("select number_events(?, ?)")
                        .params(bucket.value(), EVENTS_PER_STEP)
                        .query(Integer.class)
                        .single());
    }

    /** Returns whether the feed is on. */
    private boolean noteReader(BucketId bucket, boolean switchOn) {
        return statement(
                bucket,
                jdbc -> jdbc.sql("select open_feed(?, ?)")
                        .params(bucket.value(), switchOn)
                        .query(Boolean.class)
                        .single());
    }

    private FeedPage page(
            BucketId bucket, long position, @Nullable Long stamp, String prefix, int limit, boolean backwards) {
        return statement(
                bucket,
                jdbc -> jdbc.sql("""
                        select feed_position, stamp, more, complete_since, (event).*
                        from read_feed(?, ?, ?::bigint, ?, ?, ?)""")
                        .params(bucket.value(), position)
                        .param(stamp)
                        .params(prefix, Math.clamp(limit, 1, MAX_EVENTS), backwards)
                        .query((ResultSetExtractor<FeedPage>) FeedStore::pageOf));
    }

    private <T> T statement(BucketId bucket, Function<JdbcClient, T> work) {
        Semaphore queue = queues.get(Math.floorMod(bucket.hashCode(), QUEUES));
        return withPermit(queue, () -> withPermit(connections, () -> database.statement(work)));
    }

    private static <T> T withPermit(Semaphore permits, Supplier<T> work) {
        try {
            if (!permits.tryAcquire(CONNECTION_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new CannotAcquireLockException("timed out waiting for other readers of change feeds");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while waiting for other readers of change feeds");
        }
        try {
            return work.get();
        } finally {
            permits.release();
        }
    }

    private static FeedPage pageOf(ResultSet rows) throws SQLException {
        List<FeedEvent> events = new ArrayList<>();
        while (rows.next() && rows.getString("type") != null) {
            events.add(event(rows));
        }
        return new FeedPage(events, cursor(rows), rows.getBoolean("more"), SqlValues.instant(rows, "complete_since"));
    }

    /** Reads the columns {@code feed_position} and {@code stamp}. */
    public static FeedCursor cursor(ResultSet row) throws SQLException {
        return new FeedCursor(row.getLong("feed_position"), row.getLong("stamp"));
    }

    /** Reads the columns of a {@link #cursor} and the attributes of an {@code object_event}. */
    public static FeedEvent event(ResultSet row) throws SQLException {
        return new FeedEvent(
                cursor(row),
                FeedEvent.Type.valueOf(row.getString("type")),
                FeedEvent.Cause.valueOf(row.getString("cause")),
                new ObjectKey(row.getString("key")),
                version(row, "version_id", "size", "etag"),
                row.getString("current_etag") == null
                        ? null
                        : version(row, "current_version_id", "current_size", "current_etag"),
                SqlValues.instant(row, "occurred"),
                Author.parse(row.getString("author")));
    }

    private static FeedEvent.Version version(ResultSet row, String id, String size, String etag) throws SQLException {
        return new FeedEvent.Version(
                VersionUuidConverter.ofUuid(row.getObject(id, UUID.class)), row.getLong(size), row.getString(etag));
    }
}
