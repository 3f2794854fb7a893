package dev.anvil.gateway.security.admission;

import dev.anvil.model.TenantId;
import dev.anvil.model.UserId;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import io.grpc.Context;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Limits the memory of all S3 and gRPC requests and their responses: a request acquires places for the memory that it
 * may use. If none is free, it waits briefly and is then refused as retryable.
 *
 * <p>A released place goes to the waiting user that has the fewest places (<a
 * href="https://en.wikipedia.org/wiki/Max-min_fairness">max-min fairness</a>), among equals to the one
 * that has waited for longest. A user can use nearly all places while no other user waits; the last ones are reserved
 * for users with few places, which would otherwise wait until a large upload ends. Anonymous requests count as one
 * user, which can use at most half of the places. Unverified requests, whose body has yet to show their right, count as
 * another one, so that they never take the places of visitors of a public bucket.
 *
 * <p>While a request waits, slow transfers are ended for it, so that clients that send a byte now and then cannot block
 * others. {@link AbortThreshold} defines which ones.
 *
 * <p>Queries of S3 Select wait in the same queue, behind all requests. They also compete for processors, so they take
 * turns by tenant: the one with the fewest running queries comes first.
 */
public final class Admission {
    /** The number of places for a gRPC upload, which also buffers 1 MiB and a chunk of up to 4 MiB. */
    public static final int GRPC_UPLOAD = 3;

    /** The size of a response that one place covers. The other half of the place is for the data behind it. */
    public static final int RESPONSE_BYTES_PER_PLACE = 1536 << 10;

    /** How many times a waiting request checks for a slow transfer to end. */
    private static final int EVICTION_CHECKS = 20;

    /** The maximum number of transfers that are ended for one waiting request. */
    private static final int MAX_EVICTIONS = 4;

    private static final Duration STUCK_AFTER = Duration.ofSeconds(5);
    private static final long NOT_FULL = 0;

    private static final Comparator<Waiter> FAIR_ORDER = Comparator.comparing((Waiter waiter) -> waiter.place.isQuery())
            .thenComparingInt(waiter -> waiter.place.line.held)
            .thenComparingLong(waiter -> waiter.arrival);

    private final int capacity;
    /** The number of places for users with few of them. */
    private final int reserved;

    private final Duration timeout;
    private final MinRate minRate;
    private final QueryLimits queryLimits;

    private final ReentrantLock lock = new ReentrantLock();
    private final Client anonymous;
    private final Client unverified;
    /** Users with places or waiting requests. */
    private final Map<UserId, Client> users = new HashMap<>();

    /** Tenants with running or waiting queries. */
    private final Map<TenantId, Client> tenants = new HashMap<>();

    private final Set<Client> queued = new HashSet<>();
    private int free;
    private int waiting;
    private int queries;
    private long arrivals;
    /** When the first request started to wait since a place was last released. */
    private long fullSinceNanos = NOT_FULL;

    public Admission(int places, Duration timeout, MinRate minRate) {
        this(places, timeout, minRate, QueryLimits.DEFAULT);
    }

    Admission(int places, Duration timeout, MinRate minRate, QueryLimits queryLimits) {
        this.queryLimits = queryLimits;
        this.capacity = places;
        this.reserved = places / 8;
        this.free = places;
        this.timeout = timeout;
        this.minRate = minRate;
        this.anonymous = new Client(null);
        this.unverified = new Client(null);
    }

    /**
     * @param concurrent how many queries may run; a tenant can run half of them, but at least one
     * @param places the additional places for a query, whose memory depends on the content of the object
     */
    record QueryLimits(int concurrent, int places, Duration timeout) {
        /** Leaves half of the processors to other requests. */
        static final QueryLimits DEFAULT = new QueryLimits(
                Math.max(1, Runtime.getRuntime().availableProcessors() / 2), 16, Duration.ofSeconds(10));
    }

    /** A user, all anonymous or all unverified requests together, or a tenant, which holds queries, not places. */
    private static final class Client {
        private final @Nullable UserId user;
        private final Set<Place> places = new HashSet<>();
        private final Deque<Waiter> waiters = new ArrayDeque<>();
        private int held;

        Client(@Nullable UserId user) {
            this.user = user;
        }
    }

    /** What a request keeps in memory while it waits, which limits how many of a client may wait. */
    private enum Kept {
        NOTHING,
        REQUEST_DATA,
        PART_OF_RESPONSE
    }

    private static final class Waiter {
        private final Place place;
        private final Kept kept;
        private final Condition changed;
        private final long arrival;
        private boolean admitted;
        private boolean cancelled;

        Waiter(Place place, Kept kept, Condition changed, long arrival) {
            this.place = place;
            this.kept = kept;
            this.changed = changed;
            this.arrival = arrival;
        }
    }

    /** The places of a request, which {@link #close} releases. */
    public final class Place implements AutoCloseable {
        private final Client client;
        private final SlowTransferDetector transfer;
        /** The client in whose line the request waits: its tenant for a query, and otherwise the same one. */
        private final Client line;

        private int count;

        private Place(Client client, Client line, int count, SlowTransferDetector transfer) {
            this.client = client;
            this.line = line;
            this.count = count;
            this.transfer = transfer;
        }

        private boolean isQuery() {
            return line != client;
        }

        /**
         * Takes further places if a response of this size needs them, and throws {@code SlowDown} if there are none.
         * Only the thread of the request calls it.
         */
        public void reserveForResponse(long bytes) {
            while (bytes > (long) count * RESPONSE_BYTES_PER_PLACE) {
                lock.lock();
                try {
                    if (!client.places.contains(this)) {
                        throw new IllegalStateException("a response is created after the end of its request");
                    }
                    // This place takes over the new one.
                    client.places.remove(take(client, transfer, 1, Kept.PART_OF_RESPONSE));
                    count++;
                } finally {
                    lock.unlock();
                }
            }
        }

        @Override
        public void close() {
            lock.lock();
            try {
                if (client.places.remove(this)) {
                    client.held -= count;
                    free += count;
                    if (isQuery()) {
                        line.held--;
                        queries--;
                    }
                    fullSinceNanos = NOT_FULL;
                    admitWaiting();
                    removeUnusedClients(this);
                }
            } finally {
                lock.unlock();
            }
        }
    }

    public SlowTransferDetector transfer(SlowTransferDetector.Connection connection) {
        return new SlowTransferDetector(minRate, connection, System::nanoTime);
    }

    public Place enter(UserId user, SlowTransferDetector transfer) {
        return enter(user, transfer, 1, Kept.NOTHING);
    }

    public Place enter(UserId user, SlowTransferDetector transfer, int count) {
        return enter(user, transfer, count, count > 1 ? Kept.REQUEST_DATA : Kept.NOTHING);
    }

    private Place enter(UserId user, SlowTransferDetector transfer, int count, Kept kept) {
        lock.lock();
        try {
            return take(users.computeIfAbsent(user, Client::new), transfer, Math.min(count, capacity), kept);
        } finally {
            lock.unlock();
        }
    }

    /** For a request whose body or message is in memory already. */
    public Place enterWithData(UserId user, SlowTransferDetector transfer) {
        return enter(user, transfer, 1, Kept.REQUEST_DATA);
    }

    /**
     * For a query, whose request already has a place and needs many more. It waits until all of them are free, without
     * keeping other requests from taking them.
     */
    public Place enterQuery(UserId user, TenantId tenant) {
        int count = Math.clamp(capacity - reserved - 1L, 0, queryLimits.places());
        SlowTransferDetector transfer = transfer(SlowTransferDetector.Connection.NONE);
        lock.lock();
        try {
            Client line = tenants.computeIfAbsent(tenant, _ -> new Client(null));
            return take(new Place(users.computeIfAbsent(user, Client::new), line, count, transfer), Kept.NOTHING);
        } finally {
            lock.unlock();
        }
    }

    /** For unsigned requests that are authorized without waiting for their client. */
    public Place enterAnonymously(SlowTransferDetector transfer) {
        return enterWithoutUser(anonymous, transfer);
    }

    /** For requests whose body must be read, or whose identity provider must answer, before they have any right. */
    public Place enterUnverified(SlowTransferDetector transfer) {
        return enterWithoutUser(unverified, transfer);
    }

    private Place enterWithoutUser(Client client, SlowTransferDetector transfer) {
        lock.lock();
        try {
            return take(client, transfer, 1, Kept.REQUEST_DATA);
        } finally {
            lock.unlock();
        }
    }

    private Place take(Client client, SlowTransferDetector transfer, int count, Kept kept) {
        return take(new Place(client, client, count, transfer), kept);
    }

    private Place take(Place place, Kept kept) {
        Client client = place.line;
        // No waiting request may enter, because each is admitted as soon as it may.
        if (mayEnter(place)) {
            admit(place);
            return place;
        }
        if (!mayWait(client, kept)) {
            throw new S3ErrorException(S3ErrorCode.SLOW_DOWN);
        }
        Waiter waiter = new Waiter(place, kept, lock.newCondition(), ++arrivals);
        if (kept == Kept.PART_OF_RESPONSE) {
            client.waiters.addFirst(waiter);
        } else {
            client.waiters.addLast(waiter);
        }
        queued.add(client);
        waiting++;
        // A cancelled gRPC call belongs to no account any more, so it must not continue to wait.
        Context.CancellationListener cancellation = _ -> cancel(waiter);
        Context.current().addListener(cancellation, Runnable::run);
        try {
            await(waiter);
            return place;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new S3ErrorException(S3ErrorCode.SERVICE_UNAVAILABLE);
        } finally {
            Context.current().removeListener(cancellation);
            if (!waiter.admitted) {
                leaveQueue(waiter);
                removeUnusedClients(place);
            }
        }
    }

    private void cancel(Waiter waiter) {
        lock.lock();
        try {
            waiter.cancelled = true;
            waiter.changed.signal();
        } finally {
            lock.unlock();
        }
    }

    private boolean mayWait(Client client, Kept kept) {
        return switch (kept) {
            case NOTHING -> true;
            case REQUEST_DATA -> countWaiters(client, kept) < capacity;
            // These requests hold places. If all of them could wait, they would wait for each other.
            case PART_OF_RESPONSE -> countWaiters(client, kept) < share(16);
        };
    }

    private static long countWaiters(Client client, Kept kept) {
        return client.waiters.stream().filter(waiter -> waiter.kept == kept).count();
    }

    private void await(Waiter waiter) throws InterruptedException {
        boolean query = waiter.place.isQuery();
        int evicted = 0;
        for (int i = 0; i < EVICTION_CHECKS && !waiter.cancelled; i++) {
            if (!waiter.admitted && !query) {
                if (fullSinceNanos == NOT_FULL && free <= 0) {
                    fullSinceNanos = System.nanoTime() | 1;
                }
                if (evicted < MAX_EVICTIONS && evictSlowest(waiter.place.client)) {
                    evicted++;
                }
            }
            long left = (query ? queryLimits.timeout() : timeout).toNanos() / EVICTION_CHECKS;
            while (!waiter.admitted && !waiter.cancelled && left > 0) {
                left = waiter.changed.awaitNanos(left);
            }
            if (waiter.admitted) {
                return;
            }
        }
        throw new S3ErrorException(S3ErrorCode.SLOW_DOWN);
    }

    private boolean mayEnter(Place place) {
        if (place.isQuery()) {
            return queries < queryLimits.concurrent()
                    && place.line.held < Math.max(1, queryLimits.concurrent() / 2)
                    && free >= place.count + reserved;
        }
        // One free place is enough for a request that needs several, so that none stays unused while it waits for more.
        Client client = place.client;
        int unavailable = client.held < capacity / 4 ? 0 : reserved;
        return free > unavailable && client.held < limitOf(client);
    }

    /** Unverified requests get what anonymous ones leave of their half, but enough to sign in at any time. */
    private int limitOf(Client client) {
        if (client == unverified) {
            return Math.clamp(share(2) - (long) anonymous.held, share(16), share(4));
        }
        return client == anonymous ? share(2) : capacity;
    }

    private int share(int divisor) {
        return Math.max(1, capacity / divisor);
    }

    private void admit(Place place) {
        free -= place.count;
        place.client.held += place.count;
        place.client.places.add(place);
        if (place.isQuery()) {
            place.line.held++;
            queries++;
        }
    }

    private void admitWaiting() {
        while (free > 0 && !queued.isEmpty()) {
            Optional<Waiter> next = queued.stream()
                    .map(client -> client.waiters.element())
                    .filter(waiter -> mayEnter(waiter.place))
                    .min(FAIR_ORDER);
            if (next.isEmpty()) {
                return;
            }
            Waiter waiter = next.get();
            leaveQueue(waiter);
            admit(waiter.place);
            waiter.admitted = true;
            waiter.changed.signal();
        }
    }

    private void leaveQueue(Waiter waiter) {
        Client client = waiter.place.line;
        if (client.waiters.remove(waiter)) {
            waiting--;
        }
        if (client.waiters.isEmpty()) {
            queued.remove(client);
        }
    }

    private void removeUnusedClients(Place place) {
        Client client = place.client;
        if (client.user != null && client.places.isEmpty() && client.waiters.isEmpty()) {
            users.remove(client.user, client);
        }
        if (place.isQuery() && place.line.held == 0 && place.line.waiters.isEmpty()) {
            tenants.values().remove(place.line);
        }
    }

    /** Ends the slowest transfer if it is slow enough. Returns whether there was one. */
    private boolean evictSlowest(Client waitingClient) {
        // At its own limit, a client gains nothing from the places of others.
        boolean atOwnLimit = waitingClient.held >= limitOf(waitingClient);
        Optional<SlowTransferDetector> slowest = Optional.empty();
        if (!atOwnLimit || waitingClient == unverified) {
            slowest = slowest(unverified, AbortThreshold.UNVERIFIED);
        }
        if (slowest.isEmpty() && (!atOwnLimit || waitingClient == anonymous)) {
            slowest = slowest(anonymous, AbortThreshold.ANONYMOUS);
        }
        if (slowest.isEmpty() && waitingClient.user != null) {
            slowest = users.values().stream()
                    .flatMap(client -> slowest(client, thresholdFor(client, waitingClient)).stream())
                    .min(SlowTransferDetector.SLOWEST_FIRST);
        }
        slowest.ifPresent(SlowTransferDetector::evict);
        return slowest.isPresent();
    }

    private AbortThreshold thresholdFor(Client client, Client waitingClient) {
        return client != waitingClient && client.held > capacity / 2 && waitingClient.held < client.held
                ? AbortThreshold.OF_USER_WITH_MOST_PLACES
                : AbortThreshold.SIGNED;
    }

    private static Optional<SlowTransferDetector> slowest(Client client, AbortThreshold threshold) {
        return client.places.stream()
                .map(place -> place.transfer)
                .filter(transfer -> !transfer.isEvicted() && transfer.isBelow(threshold))
                .min(SlowTransferDetector.SLOWEST_FIRST);
    }

    /** Describes why no request is served: all places have been taken for some seconds. */
    public Optional<String> problem() {
        lock.lock();
        try {
            long seconds =
                    fullSinceNanos == NOT_FULL ? 0 : TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - fullSinceNanos);
            return seconds < STUCK_AFTER.toSeconds() || free > 0
                    ? Optional.empty()
                    : Optional.of("all " + capacity + " places for requests are in use, and none was released for "
                            + seconds + " seconds");
        } finally {
            lock.unlock();
        }
    }

    public int limit() {
        return capacity;
    }

    public int waiting() {
        lock.lock();
        try {
            return waiting;
        } finally {
            lock.unlock();
        }
    }

    public int placesInUse() {
        lock.lock();
        try {
            return capacity - free;
        } finally {
            lock.unlock();
        }
    }
}
