package dev.anvil.metadata.feed;

import dev.anvil.api.v1.Event;
import dev.anvil.api.v1.EventPage;
import dev.anvil.catalogue.feed.FeedCursor;
import dev.anvil.catalogue.feed.Feeds;
import dev.anvil.metadata.database.MessageColumns;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.metadata.secret.DigestCipher;
import dev.anvil.model.BucketId;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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

/** Reads the change feeds. {@code R__feeds.sql} has the rules, and the contract describes the calls. */
@RegionalComponent
public final class FeedStore {
    static final int EVENTS_PER_STEP = 5_000;
    static final int MAX_STEPS = 200;

    /** Readers of a bucket wait for each other in the database, and must leave most connections to other calls. */
    private static final int MAX_CONNECTIONS = 4;

    /** Buckets share these queues by their hash. Each gets half of the connections, so no bucket delays all others. */
    private static final int QUEUES = 256;

    private static final Duration CONNECTION_TIMEOUT = Duration.ofSeconds(5);

    private final DigestCipher digests;
    private final RegionalDatabase database;
    private final FeedPoller poller;
    private final Semaphore connections = new Semaphore(MAX_CONNECTIONS, true);
    private final List<Semaphore> queues = Stream.generate(() -> new Semaphore(MAX_CONNECTIONS / 2, true))
            .limit(QUEUES)
            .toList();

    public FeedStore(RegionalDatabase database, DigestCipher digests) {
        this.digests = digests;
        this.database = database;
        this.poller = new FeedPoller(database);
    }

    public EventPage open(BucketId bucket, @Nullable Instant since) {
        return start(bucket, since, true).orElseThrow();
    }

    public Optional<EventPage> find(BucketId bucket, @Nullable Instant since) {
        return start(bucket, since, false);
    }

    private Optional<EventPage> start(BucketId bucket, @Nullable Instant since, boolean switchOn) {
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
                        .query((row, _) -> emptyPage(row).build())
                        .optional());
    }

    public EventPage read(BucketId bucket, FeedCursor cursor, String prefix, int limit, Duration wait) {
        return read(bucket, cursor, prefix, limit, wait, () -> true);
    }

    /**
     * A reader that may wait leaves new events until the next poll, so that those of a busy bucket are numbered in few
     * large transactions.
     */
    public EventPage read(
            BucketId bucket, FeedCursor cursor, String prefix, int limit, Duration wait, BooleanSupplier isWanted) {
        boolean _ = noteReader(bucket, false);
        EventPage page = page(bucket, cursor.position(), cursor.stamp(), prefix, limit, false);
        if (wait.isPositive() && page.getCursor().equals(cursor.toString())) {
            poller.await(bucket, cursor.position(), wait, isWanted);
        } else if (wait.isPositive() || !page.getMore() || page.getEventsCount() == limit) {
            return page;
        }
        int _ = numberEvents(bucket);
        return page(bucket, cursor.position(), cursor.stamp(), prefix, limit, false);
    }

    public EventPage readBackwards(BucketId bucket, FeedCursor cursor, String prefix, int limit) {
        boolean _ = noteReader(bucket, false);
        return page(bucket, cursor.position(), cursor.stamp(), prefix, limit, true);
    }

    /**
     * Reads from a position that is stored in the same database, and so needs no stamp. Continues with the oldest event
     * if the next one has expired. The bucket may be deleted.
     */
    public EventPage readAfter(BucketId bucket, long position, int limit) {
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

    private EventPage page(
            BucketId bucket, long position, @Nullable Long stamp, String prefix, int limit, boolean backwards) {
        return statement(
                bucket,
                jdbc -> jdbc.sql("""
                        select feed_position, stamp, more, complete_since, (event).*
                        from read_feed(?, ?, ?::bigint, ?, ?, ?)""")
                        .params(bucket.value(), position)
                        .param(stamp)
                        .params(prefix, Math.clamp(limit, 1, Feeds.MAX_EVENTS), backwards)
                        .query((ResultSetExtractor<EventPage>) this::pageOf));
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

    private EventPage pageOf(ResultSet rows) throws SQLException {
        List<Event> events = new ArrayList<>();
        while (rows.next() && rows.getString("type") != null) {
            events.add(event(rows));
        }
        return emptyPage(rows)
                .addAllEvents(events)
                .setMore(rows.getBoolean("more"))
                .build();
    }

    private static EventPage.Builder emptyPage(ResultSet row) throws SQLException {
        return EventPage.newBuilder()
                .setCursor(cursor(row).toString())
                .setCompleteSince(MessageColumns.timestamp(row, "complete_since"));
    }

    /** Reads the columns {@code feed_position} and {@code stamp}. */
    public static FeedCursor cursor(ResultSet row) throws SQLException {
        return new FeedCursor(row.getLong("feed_position"), row.getLong("stamp"));
    }

    /** Reads the columns of a {@link #cursor} and the attributes of an {@code object_event}. */
    public Event event(ResultSet row) throws SQLException {
        Event.Builder event = Event.newBuilder()
                .setCursor(cursor(row).toString())
                .setType(Event.Type.valueOf(row.getString("type")))
                .setCause(Event.Cause.valueOf(row.getString("cause")))
                .setKey(row.getString("key"))
                .setVersion(version(row, "version_id", "size", "etag"))
                .setTime(MessageColumns.timestamp(row, "occurred"));
        if (row.getString("current_etag") != null) {
            event.setCurrent(version(row, "current_version_id", "current_size", "current_etag"));
        }
        MessageColumns.author(row).ifPresent(event::setAuthor);
        return event.build();
    }

    private Event.Version version(ResultSet row, String id, String size, String etag) throws SQLException {
        return Event.Version.newBuilder()
                .setId(MessageColumns.versionId(row, id))
                .setSize(row.getLong(size))
                .setEtag(digests.decryptTag(row.getString(etag)))
                .build();
    }
}
