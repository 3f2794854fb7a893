package dev.anvil.gateway.protocol.feed;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callOnce;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.anvil.api.v1.Event;
import dev.anvil.api.v1.EventPage;
import dev.anvil.catalogue.feed.FeedCursor;
import dev.anvil.catalogue.feed.Feeds;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.gateway.security.admission.WatcherLimits;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.metadata.v1.FeedCatalogueGrpc;
import dev.anvil.metadata.v1.FeedCatalogueGrpc.FeedCatalogueBlockingStub;
import dev.anvil.metadata.v1.ReadFeedRequest;
import dev.anvil.model.BucketId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import io.grpc.Channel;
import io.grpc.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.stereotype.Component;

/**
 * Keeps one long poll to the catalogue for each bucket that has watchers, however many they are.
 *
 * <p>A page wakes only the watchers whose prefix it concerns. The others sleep on while their cursor moves with that of
 * the poll. Pages are cached for some seconds, so that the woken watchers do not ask the catalogue either.
 */
@Component
final class SharedPolls implements ApplicationListener<ContextClosedEvent> {
    /** Small, because the polls of many buckets can return at the same time. */
    private static final int PAGE_EVENTS = 100;

    /** An event with its versions and its author, but without the characters of its key. */
    private static final int EVENT_BYTES = 1 << 10;

    private static final Duration PAGE_LIFETIME = Duration.ofSeconds(10);

    /** Lets the events of a busy bucket collect in pages. */
    private static final Duration PAUSE = Duration.ofMillis(100);

    private record Start(BucketId bucket, String cursor) {}

    private final FeedCatalogueBlockingStub catalogue;
    private final WatcherLimits limits;
    private final Cache<Start, EventPage> pages;
    private final Map<BucketId, Poll> polls = new ConcurrentHashMap<>();

    /** Empty pages, for the cursors at which a read has just caught up with its feed. */
    private final Cache<Start, EventPage> caughtUp = Caffeine.newBuilder()
            .maximumSize(1_000)
            .expireAfterWrite(Duration.ofSeconds(1))
            .build();

    private volatile boolean stopping;

    SharedPolls(Channel metadata, WatcherLimits limits, MemoryBudget memory) {
        this.catalogue = FeedCatalogueGrpc.newBlockingStub(metadata);
        this.limits = limits;
        this.pages = memory.openShare("feed-pages", MemoryArea.HEAP, 1)
                .cache((_, page) -> bytesOf(page), options -> options.expireAfterWrite(PAGE_LIFETIME));
    }

    private static int bytesOf(EventPage page) {
        return page.getEventsList().stream()
                .mapToInt(event -> EVENT_BYTES + 2 * event.getKey().length())
                .sum();
    }

    /** Like {@link #readUncached} without a wait, but the result may lack the very latest events. */
    EventPage read(BucketId bucket, String cursor, String prefix, int limit) {
        Poll poll = polls.get(bucket);
        EventPage end = poll == null ? null : poll.end;
        if (end != null && end.getCursor().equals(cursor)) {
            return end;
        }
        EventPage page = pages.getIfPresent(new Start(bucket, cursor));
        if (page == null) {
            return readFromCatalogue(bucket, cursor, prefix, limit);
        }
        List<Event> events = new ArrayList<>();
        while (true) {
            for (Event event : page.getEventsList()) {
                if (event.getKey().startsWith(prefix)) {
                    if (events.size() == limit) {
                        return page.toBuilder()
                                .clearEvents()
                                .addAllEvents(events)
                                .setCursor(events.getLast().getCursor())
                                .setMore(true)
                                .build();
                    }
                    events.add(event);
                }
            }
            EventPage next = pages.getIfPresent(new Start(bucket, page.getCursor()));
            if (next == null) {
                return page.toBuilder().clearEvents().addAllEvents(events).build();
            }
            page = next;
        }
    }

    /**
     * A busy bucket always has new events, so its readers would never wait, and each would query the catalogue without
     * a pause. A reader that has caught up therefore gets an empty page once, which makes it join the poll.
     */
    private EventPage readFromCatalogue(BucketId bucket, String cursor, String prefix, int limit) {
        EventPage empty = caughtUp.asMap().remove(new Start(bucket, cursor));
        if (empty != null) {
            return empty;
        }
        EventPage page = readUncached(bucket, cursor, prefix, limit, Duration.ZERO);
        if (!page.getMore() && !page.getEventsList().isEmpty()) {
            caughtUp.put(new Start(bucket, page.getCursor()), emptyPageAfter(page));
        }
        return page;
    }

    /** Returns the events after the cursor whose keys have the prefix. Waits if the bucket has no later event. */
    EventPage readUncached(BucketId bucket, String cursor, String prefix, int limit, Duration wait) {
        ReadFeedRequest request = ReadFeedRequest.newBuilder()
                .setBucketId(IdBytesConverter.of(bucket))
                .setCursor(cursor)
                .setPrefix(prefix)
                .setLimit(limit)
                .setWaitMillis(Math.toIntExact(wait.toMillis()))
                .build();
        return callOnce(catalogue, wait, feeds -> feeds.readFeed(request));
    }

    private static EventPage emptyPageAfter(EventPage page) {
        return page.toBuilder().clearEvents().clearMore().build();
    }

    /**
     * Waits until an event with the prefix may follow, the time is over, or the gRPC call is cancelled.
     *
     * @param empty a page without events that {@link #read} has just returned
     * @return a page without events, whose cursor has passed only events with other prefixes
     */
    EventPage await(Caller.User user, BucketId bucket, EventPage empty, String prefix, Duration timeout) {
        Waiter waiter = new Waiter(prefix, empty);
        Poll poll = polls.compute(bucket, (_, running) -> {
            Poll joined = running == null ? new Poll(bucket, empty, limits.reservePoll(user)) : running;
            joined.add(waiter);
            return joined;
        });
        poll.startOnce();
        Context.CancellationListener cancellation = _ -> waiter.woken.countDown();
        Context.current().addListener(cancellation, Runnable::run);
        try {
            if (!stopping) {
                var _ = waiter.woken.await((waiter.late ? PAUSE : timeout).toNanos(), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ServiceFailure.unavailable("the wait for events was interrupted", e);
        } finally {
            Context.current().removeListener(cancellation);
            poll.remove(waiter);
        }
        if (stopping) {
            throw new S3ErrorException(S3ErrorCode.SLOW_DOWN, "This gateway is stopping. Please try again.");
        }
        if (waiter.failure != null) {
            throw waiter.failure;
        }
        return waiter.reached;
    }

    boolean isStopping() {
        return stopping;
    }

    /** The servers would otherwise wait for the watchers before they stop. */
    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        stopping = true;
        polls.values().forEach(poll -> poll.wakeAll(null));
    }

    /** Its poll guards the fields until the waiter is removed. */
    private static final class Waiter {
        private final String prefix;
        private final CountDownLatch woken = new CountDownLatch(1);
        private EventPage reached;
        private @Nullable RuntimeException failure;

        /** The poll has passed its cursor, so it must read again. */
        private boolean late;

        Waiter(String prefix, EventPage reached) {
            this.prefix = prefix;
            this.reached = reached;
        }

        boolean isBefore(EventPage page) {
            return FeedCursor.positionOf(reached.getCursor()) < FeedCursor.positionOf(page.getCursor());
        }
    }

    private final class Poll {
        private final BucketId bucket;
        private final WatcherLimits.Reservation memory;
        private final Set<Waiter> waiters = new HashSet<>();
        private final AtomicBoolean started = new AtomicBoolean();

        /** An empty page with the cursor from which the poll reads. No waiter is before it. */
        private volatile EventPage end;

        Poll(BucketId bucket, EventPage end, WatcherLimits.Reservation memory) {
            this.bucket = bucket;
            this.end = end;
            this.memory = memory;
        }

        synchronized void add(Waiter waiter) {
            waiter.late = waiter.isBefore(end);
            if (!waiter.late) {
                waiters.add(waiter);
            }
        }

        synchronized void remove(Waiter waiter) {
            waiters.remove(waiter);
        }

        synchronized boolean hasWaiters() {
            return !waiters.isEmpty();
        }

        void startOnce() {
            if (started.compareAndSet(false, true)) {
                Thread.ofVirtual().name("feed-poll").start(this::run);
            }
        }

        private void run() {
            RuntimeException failure = null;
            try {
                while (polls.computeIfPresent(bucket, (_, poll) -> hasWaiters() ? poll : null) != null) {
                    if (!advance(readUncached(bucket, end.getCursor(), "", PAGE_EVENTS, Feeds.MAX_WAIT))) {
                        LockSupport.parkNanos(PAUSE.toNanos());
                    }
                }
            } catch (RuntimeException e) {
                // After a restore, these pages could lead a watcher with an expired cursor into the next poll.
                pages.asMap().keySet().removeIf(start -> start.bucket().equals(bucket));
                caughtUp.invalidateAll();
                // A waiter may have a later cursor, so each finds out by itself whether its own has expired.
                failure = e instanceof ServiceFailure refusal && refusal.is(RefusalReason.CURSOR_EXPIRED) ? null : e;
            } finally {
                polls.remove(bucket, this);
                memory.close();
                wakeAll(failure);
            }
        }

        /** Returns whether further events exist already. */
        private synchronized boolean advance(EventPage page) {
            NavigableSet<String> keys = new TreeSet<>();
            page.getEventsList().forEach(event -> keys.add(event.getKey()));
            if (!keys.isEmpty()) {
                pages.put(new Start(bucket, end.getCursor()), page);
            }
            end = emptyPageAfter(page);
            for (Iterator<Waiter> all = waiters.iterator(); all.hasNext(); ) {
                Waiter waiter = all.next();
                if (waiter.isBefore(page)) {
                    String key = keys.ceiling(waiter.prefix);
                    if (key != null && key.startsWith(waiter.prefix)) {
                        all.remove();
                        waiter.woken.countDown();
                    } else {
                        waiter.reached = end;
                    }
                }
            }
            return page.getMore();
        }

        synchronized void wakeAll(@Nullable RuntimeException failure) {
            for (Waiter waiter : waiters) {
                waiter.failure = failure;
                waiter.woken.countDown();
            }
            waiters.clear();
        }
    }
}
