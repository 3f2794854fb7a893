package dev.anvil.metadata.feed;

import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.model.BucketId;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets readers wait for events without a connection. One statement looks at all their buckets, and none runs while no
 * reader waits. Writers do not use {@code NOTIFY}, because its global lock would serialize their commits.
 */
final class FeedPoller {
    private static final Logger LOG = LoggerFactory.getLogger(FeedPoller.class);
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(100);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

    /** With thousands of buckets, the pause grows with the time of the statement. */
    private static final int PAUSE_PER_POLL_TIME = 10;

    private record Reader(BucketId bucket, long position, BooleanSupplier isWanted, CountDownLatch woken) {}

    private final RegionalDatabase database;
    private final Set<Reader> readers = new HashSet<>();
    private boolean polling;

    FeedPoller(RegionalDatabase database) {
        this.database = database;
    }

    /** Returns when the bucket may have events after the position, or when they are no longer wanted. */
    void await(BucketId bucket, long position, Duration wait, BooleanSupplier isWanted) {
        Reader reader = new Reader(bucket, position, isWanted, new CountDownLatch(1));
        add(reader);
        try {
            boolean _ = reader.woken().await(wait.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while waiting for events");
        } finally {
            remove(reader);
        }
    }

    private synchronized void add(Reader reader) {
        readers.add(reader);
        if (!polling) {
            Thread.ofVirtual().name("feed-poller").start(this::pollWhileReadersWait);
            polling = true;
        }
    }

    private synchronized void remove(Reader reader) {
        readers.remove(reader);
    }

    /** The polling thread must end if the result is empty. */
    private synchronized List<Reader> waitingReaders() {
        polling = !readers.isEmpty();
        return List.copyOf(readers);
    }

    private void pollWhileReadersWait() {
        long pollNanos = 0;
        while (true) {
            LockSupport.parkNanos(
                    Math.clamp(PAUSE_PER_POLL_TIME * pollNanos, SHORTEST_PAUSE.toNanos(), LONGEST_PAUSE.toNanos()));
            List<Reader> waiting = waitingReaders();
            if (waiting.isEmpty()) {
                return;
            }
            long start = System.nanoTime();
            waiting.stream().filter(reader -> !reader.isWanted().getAsBoolean()).forEach(FeedPoller::wake);
            withEvents(waiting).forEach(FeedPoller::wake);
            pollNanos = System.nanoTime() - start;
        }
    }

    private static void wake(Reader reader) {
        reader.woken().countDown();
    }

    private List<Reader> withEvents(List<Reader> waiting) {
        try {
            return database.list(
                    (row, _) -> waiting.get(row.getInt(1) - 1),
                    """
                    select reader_index from unnest(?::uuid[], ?::bigint[]) with ordinality as reader (bucket, reached, reader_index)
                    where has_events_after(bucket, reached)""",
                    waiting.stream().map(reader -> reader.bucket().value()).toArray(UUID[]::new),
                    waiting.stream().map(Reader::position).toArray(Long[]::new));
        } catch (RuntimeException e) {
            // Each reader now reads its feed, and reports the failure if it lasts.
            LOG.debug("The change feeds cannot be polled", e);
            return waiting;
        }
    }
}
