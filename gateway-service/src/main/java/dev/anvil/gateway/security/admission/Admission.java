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
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Stream;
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
 * <p>A transfer whose client is behind is <em>parked</em>: it exchanges its place for the bytes that it still holds.
 * Queued and parked requests of a user may hold a multiple of the room that remains, as in the <a
 * href="https://doi.org/10.1109/90.664262">dynamic thresholds</a> of network switches.
 *
 * <p>If a request finds no place or no room, stalled transfers are ended for it, so that clients that send a byte now
 * and then cannot block others. {@link AbortThreshold} defines which ones.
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

    /** The requests of a user may hold this many times the room that remains. */
    private static final int USER_FACTOR = 8;

    private static final int ANONYMOUS_FACTOR = 3;

    private static final int FEW_CLIENTS = 16;

    /** How long a transfer keeps its place while its client takes or sends a unit, with many and few places free. */
    private static final Duration PATIENCE = Duration.ofMillis(250);

    private static final Duration BUSY_PATIENCE = Duration.ofMillis(20);

    /** Each keeps a shard open on its drives, which accept sixteen times as many from all gateways together. */
    private static final int MAX_PARKED_UPLOADS = 4_096;

    /** The default of Linux. */
    public static final long MAX_SOCKET_BYTES = 4 << 20;

    private static final Duration STUCK_AFTER = Duration.ofSeconds(5);
    private static final long NOT_FULL = 0;

    private static final Comparator<Waiter> FAIR_ORDER = Comparator.comparing((Waiter waiter) -> waiter.place.isQuery())
            .thenComparingInt(waiter -> waiter.place.line.held)
            .thenComparingLong(waiter -> waiter.arrival);

    private final ClientMemory memory;
    private final int maxConnections;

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
    private final AtomicLong parkedUploadBytes = new AtomicLong();
    private final AtomicInteger parkedTransfers = new AtomicInteger();
    private final AtomicInteger clientsWithParked = new AtomicInteger();
    /** For each {@link ConnectionCost#port}. */
    private final int[] parkedWeight = new int[2];

    private long queuedBytes;
    private int waiting;
    private int queries;
    private long arrivals;
    /** When the first request started to wait since a place was last released. */
    private long fullSinceNanos = NOT_FULL;

    public Admission(ClientMemory memory, int maxConnections, Duration timeout, MinRate minRate) {
        this(memory, maxConnections, timeout, minRate, QueryLimits.DEFAULT);
    }

    Admission(ClientMemory memory, int maxConnections, Duration timeout, MinRate minRate, QueryLimits queryLimits) {
        this.queryLimits = queryLimits;
        this.memory = memory;
        this.maxConnections = maxConnections;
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
        private final Set<Place> parked = new HashSet<>();
        private final Semaphore readPermits = new Semaphore(ReadPermit.PER_USER, true);
        /** Lets one parked transfer at a time into the line. */
        private final ReentrantLock turnstile = new ReentrantLock(true);

        private final AtomicLong parkedUploadBytes = new AtomicLong();
        private final AtomicInteger parkedTransfers = new AtomicInteger();
        private final int[] parkedWeight = new int[2];
        private int held;
        private long queuedBytes;
        private int queuedWeight;
        private long parkedBytes;
        /** Keeps a flood of refused requests from searching all parked transfers each time. */
        private long nextSearchNanos = System.nanoTime();

        Client(@Nullable UserId user) {
            this.user = user;
        }
    }

    /** What a request keeps in memory while it waits, which limits how many of a client may wait. */
    private enum Kept {
        /** Its memory is limited elsewhere. */
        NOTHING,
        CONNECTION,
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
        /** The buffers of a parked transfer. */
        private long heldBytes;

        private boolean upload;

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

        /** Releases the permit with which the request was read, and tells its connection where to get the next. */
        public void replace(ReadPermit permit) {
            permit.admitted(client.user, client.readPermits);
        }

        /** Returns how long the transfer should wait for its client before it is parked. */
        public long patienceNanos() {
            return (memory.placesInUse() < share(4) ? PATIENCE : BUSY_PATIENCE).toNanos();
        }

        /** Returns whether slow uploads hold so much that a new one should use small buffers. */
        public boolean isCrowdedByUploads() {
            return isInCrowd(client.parkedUploadBytes.get(), parkedUploadBytes.get(), memory.totalBytes() / 5);
        }

        /** Returns whether full socket buffers of all parked transfers would exceed the memory for clients. */
        public boolean isCrowded() {
            return isInCrowd(client.parkedTransfers.get(), parked(), memory.totalBytes() / MAX_SOCKET_BYTES);
        }

        /** A client that holds little does not suffer from the crowd of another, unless there are many like it. */
        private boolean isInCrowd(long own, long all, long threshold) {
            return all > threshold && (own > threshold / FEW_CLIENTS || clientsWithParked.get() > FEW_CLIENTS);
        }

        /** Returns whether a download may keep more than it must, which saves reading it again. */
        public boolean hasAmpleRoom() {
            return memory.freeBytes() > memory.totalBytes() * 2 / 3;
        }

        /** Refuses a long transfer at its start if it could not be parked, so that it need not be aborted later. */
        public void requireRoom() {
            lock.lock();
            try {
                if (!hasRoom(0, 1) && !makeRoom(1) && !client.parked.isEmpty()) {
                    throw new S3ErrorException(S3ErrorCode.SLOW_DOWN);
                }
            } finally {
                lock.unlock();
            }
        }

        /**
         * Exchanges the place for these bytes. The limits are wider than those of {@link #requireRoom}.
         *
         * @return false if there is no room, and the request still has its place
         */
        public boolean park(long bytes) {
            lock.lock();
            try {
                if (!hasRoom(bytes, 2) || bytes > memory.freeBytes()) {
                    // Short downloads do not ask for room, so stalled ones could otherwise keep it for a day.
                    var _ = makeRoom(2);
                    return false;
                }
                heldBytes = bytes;
                upload = !transfer.isResponding();
                client.parked.add(this);
                countParked(1);
                release();
                return true;
            } finally {
                lock.unlock();
            }
        }

        /** Parked transfers share the memory, and a third of the connections of each port. */
        private boolean hasRoom(long bytes, int tolerance) {
            // Queued requests leave within seconds.
            long roomBytes = memory.roomBytes() + queuedBytes - bytes;
            return isFair(client, client.parkedBytes / tolerance, roomBytes) && portHasRoom(tolerance);
        }

        private boolean portHasRoom(int tolerance) {
            int port = transfer.cost().port();
            return isFair(client, client.parkedWeight[port] / tolerance, maxConnections / 3 - parkedWeight[port]);
        }

        /** A transfer on the other port would free only memory. */
        private boolean makeRoom(int tolerance) {
            boolean anyPort = portHasRoom(tolerance);
            return evictParked(
                    client,
                    other -> anyPort
                            || other.transfer.cost().port() == transfer.cost().port());
        }

        /**
         * Waits for a place after {@link #park}. A transfer that has begun is never refused. The transfers of a crowd
         * continue one by one, so that new requests wait behind few of them, both for a place and for a processor.
         */
        @SuppressWarnings("ThreadPriorityCheck") // A virtual thread that yields goes behind those that are ready.
        public void resume() {
            transfer.forgivePause();
            client.turnstile.lock();
            Thread.yield();
            lock.lock();
            try {
                take(this, Kept.NOTHING);
                unpark();
            } finally {
                lock.unlock();
                client.turnstile.unlock();
            }
        }

        private void unpark() {
            if (client.parked.remove(this)) {
                countParked(-1);
            }
        }

        private void countParked(int sign) {
            long bytes = sign * (heldBytes + transfer.cost().bytes());
            memory.charge(sign * heldBytes);
            client.parkedBytes += bytes;
            parkedUploadBytes.addAndGet(upload ? bytes : 0);
            client.parkedUploadBytes.addAndGet(upload ? bytes : 0);
            int weight = Math.max(
                    transfer.cost().weight(), upload ? Math.ceilDiv(maxConnections / 3, MAX_PARKED_UPLOADS) : 0);
            parkedWeight[transfer.cost().port()] += sign * weight;
            client.parkedWeight[transfer.cost().port()] += sign * weight;
            parkedTransfers.addAndGet(sign);
            if (client.parkedTransfers.getAndAdd(sign) == 0 || client.parked.isEmpty()) {
                clientsWithParked.addAndGet(sign);
            }
        }

        private void release() {
            if (client.places.remove(this)) {
                client.held -= count;
                memory.setPlacesInUse(memory.placesInUse() - count);
                if (isQuery()) {
                    line.held--;
                    queries--;
                }
                fullSinceNanos = NOT_FULL;
                admitWaiting();
            }
        }

        @Override
        public void close() {
            lock.lock();
            try {
                unpark();
                release();
                removeUnusedClients(this);
            } finally {
                lock.unlock();
            }
        }
    }

    public SlowTransferDetector transfer(SlowTransferDetector.Connection connection) {
        return transfer(connection, ConnectionCost.NONE);
    }

    public SlowTransferDetector transfer(SlowTransferDetector.Connection connection, ConnectionCost cost) {
        return new SlowTransferDetector(minRate, connection, cost, System::nanoTime);
    }

    public Place enter(UserId user, SlowTransferDetector transfer) {
        return enter(user, transfer, 1, transfer.cost().bytes() > 0 ? Kept.CONNECTION : Kept.NOTHING);
    }

    public Place enter(UserId user, SlowTransferDetector transfer, int count) {
        return enter(user, transfer, count, count > 1 ? Kept.REQUEST_DATA : Kept.NOTHING);
    }

    private Place enter(UserId user, SlowTransferDetector transfer, int count, Kept kept) {
        lock.lock();
        try {
            return take(users.computeIfAbsent(user, Client::new), transfer, Math.min(count, limit()), kept);
        } finally {
            lock.unlock();
        }
    }

    /** For a watcher, which {@link WatcherLimits} counts. All watchers of a bucket can wake up at once. */
    public Place reenter(UserId user, SlowTransferDetector transfer) {
        return enter(user, transfer, 1, Kept.NOTHING);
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
        int count = Math.clamp(limit() - reserved() - 1L, 0, queryLimits.places());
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
        return enterWithoutUser(anonymous, transfer, Kept.CONNECTION);
    }

    public Place enterAnonymouslyWithData(SlowTransferDetector transfer) {
        return enterWithoutUser(anonymous, transfer, Kept.REQUEST_DATA);
    }

    /** For requests whose body must be read, or whose identity provider must answer, before they have any right. */
    public Place enterUnverified(SlowTransferDetector transfer) {
        return enterWithoutUser(unverified, transfer, Kept.REQUEST_DATA);
    }

    private Place enterWithoutUser(Client client, SlowTransferDetector transfer, Kept kept) {
        lock.lock();
        try {
            return take(client, transfer, 1, kept);
        } finally {
            lock.unlock();
        }
    }

    private Place take(Client client, SlowTransferDetector transfer, int count, Kept kept) {
        return take(new Place(client, client, count, transfer), kept);
    }

    private Place take(Place place, Kept kept) {
        Client client = place.line;
        // The number of places may have grown, and waiting requests come first.
        admitWaiting();
        if (mayEnter(place)) {
            admit(place);
            return place;
        }
        if (!mayWait(client, kept)) {
            removeUnusedClients(place);
            throw new S3ErrorException(S3ErrorCode.SLOW_DOWN);
        }
        Waiter waiter = new Waiter(place, kept, lock.newCondition(), ++arrivals);
        if (kept == Kept.PART_OF_RESPONSE) {
            client.waiters.addFirst(waiter);
        } else if (client.parked.contains(place) && !client.waiters.isEmpty()) {
            // Transfers that continue alternate with new requests, so that neither kind starves.
            Waiter first = client.waiters.removeFirst();
            client.waiters.addFirst(waiter);
            client.waiters.addFirst(first);
        } else {
            client.waiters.addLast(waiter);
        }
        queued.add(client);
        countQueued(waiter, 1);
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

    private void countQueued(Waiter waiter, int sign) {
        waiting += sign;
        if (waiter.kept == Kept.CONNECTION) {
            ConnectionCost cost = waiter.place.transfer.cost();
            queuedBytes += sign * cost.bytes();
            waiter.place.client.queuedBytes += sign * cost.bytes();
            waiter.place.client.queuedWeight += sign * cost.weight();
        }
    }

    private boolean isFair(Client client, long held, long room) {
        return held <= (client == anonymous ? ANONYMOUS_FACTOR : USER_FACTOR) * room;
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
            case CONNECTION ->
                client.queuedBytes == 0
                        || (isFair(client, client.queuedBytes, memory.roomBytes())
                                && (client != anonymous || client.queuedWeight < maxConnections / 4));
            case REQUEST_DATA -> countWaiters(client, kept) < limit();
            // These requests hold places. If all of them could wait, they would wait for each other.
            case PART_OF_RESPONSE -> countWaiters(client, kept) < share(16);
        };
    }

    private static long countWaiters(Client client, Kept kept) {
        return client.waiters.stream().filter(waiter -> waiter.kept == kept).count();
    }

    private void await(Waiter waiter) throws InterruptedException {
        boolean query = waiter.place.isQuery();
        boolean resumes = waiter.place.client.parked.contains(waiter.place);
        int evicted = 0;
        for (int i = 0; (i < EVICTION_CHECKS || resumes) && !waiter.cancelled; i++) {
            admitWaiting();
            if (!waiter.admitted && !query) {
                if (fullSinceNanos == NOT_FULL && free() <= 0) {
                    fullSinceNanos = System.nanoTime() | 1;
                }
                // In a long queue, the others search often enough.
                boolean searches = i > 0 || waiting <= limit();
                if (searches && (evicted < MAX_EVICTIONS || resumes) && evictSlowest(waiter.place.client)) {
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
                    && free() >= place.count + reserved();
        }
        // One free place is enough for a request that needs several, so that none stays unused while it waits for more.
        Client client = place.client;
        int unavailable = client.held < limit() / 4 ? 0 : reserved();
        return free() > unavailable && client.held < limitOf(client);
    }

    /** Unverified requests get what anonymous ones leave of their half, but enough to sign in at any time. */
    private int limitOf(Client client) {
        if (client == unverified) {
            return Math.clamp(share(2) - (long) anonymous.held, share(16), share(4));
        }
        return client == anonymous ? share(2) : limit();
    }

    private int share(int divisor) {
        return Math.max(1, limit() / divisor);
    }

    /** Returns the number of places for users with few of them. */
    private int reserved() {
        return limit() / 8;
    }

    private int free() {
        return limit() - placesInUse();
    }

    private void admit(Place place) {
        memory.setPlacesInUse(memory.placesInUse() + place.count);
        place.client.held += place.count;
        place.client.places.add(place);
        if (place.isQuery()) {
            place.line.held++;
            queries++;
        }
    }

    private void admitWaiting() {
        while (!queued.isEmpty() && free() > 0) {
            Waiter waiter = null;
            for (Client client : queued) {
                Waiter first = client.waiters.element();
                if (mayEnter(first.place) && (waiter == null || FAIR_ORDER.compare(first, waiter) < 0)) {
                    waiter = first;
                }
            }
            if (waiter == null) {
                return;
            }
            leaveQueue(waiter);
            admit(waiter.place);
            waiter.admitted = true;
            waiter.changed.signal();
        }
    }

    private void leaveQueue(Waiter waiter) {
        Client client = waiter.place.line;
        if (client.waiters.remove(waiter)) {
            countQueued(waiter, -1);
        }
        if (client.waiters.isEmpty()) {
            queued.remove(client);
        }
    }

    private void removeUnusedClients(Place place) {
        Client client = place.client;
        if (client.user != null && client.places.isEmpty() && client.parked.isEmpty() && client.waiters.isEmpty()) {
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
            slowest = slowest(unverified.places.stream(), AbortThreshold.UNVERIFIED);
        }
        if (slowest.isEmpty() && (!atOwnLimit || waitingClient == anonymous)) {
            slowest = slowest(anonymous.places.stream(), AbortThreshold.ANONYMOUS);
        }
        if (slowest.isEmpty() && waitingClient.user != null) {
            slowest = users.values().stream()
                    .flatMap(client -> slowest(client.places.stream(), AbortThreshold.SIGNED).stream())
                    .min(SlowTransferDetector.SLOWEST_FIRST);
        }
        slowest.ifPresent(SlowTransferDetector::evict);
        return slowest.isPresent();
    }

    /**
     * Ends the parked transfer that has paused for longest, if there is one. A crowd cannot end the transfers of a user
     * that holds less, and anonymous requests end no signed ones.
     */
    private boolean evictParked(Client newcomer, Predicate<Place> helps) {
        if (System.nanoTime() - newcomer.nextSearchNanos < 0) {
            return false;
        }
        Optional<SlowTransferDetector> slowest = Stream.concat(Stream.of(anonymous), users.values().stream())
                .filter(client ->
                        client == newcomer || (newcomer.user != null && client.parkedBytes > newcomer.parkedBytes))
                .flatMap(client -> slowest(client.parked.stream().filter(helps), AbortThreshold.PARKED).stream())
                .min(SlowTransferDetector.SLOWEST_FIRST);
        slowest.ifPresentOrElse(
                SlowTransferDetector::evict,
                () -> newcomer.nextSearchNanos = System.nanoTime() + timeout.toNanos() / EVICTION_CHECKS);
        return slowest.isPresent();
    }

    private static Optional<SlowTransferDetector> slowest(Stream<Place> places, AbortThreshold threshold) {
        return places.map(place -> place.transfer)
                .filter(transfer -> !transfer.isEvicted() && transfer.isBelow(threshold))
                .min(SlowTransferDetector.SLOWEST_FIRST);
    }

    /** Describes why no request is served: all places have been taken for some seconds. */
    public Optional<String> problem() {
        lock.lock();
        try {
            long seconds =
                    fullSinceNanos == NOT_FULL ? 0 : TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - fullSinceNanos);
            return seconds < STUCK_AFTER.toSeconds() || free() > 0
                    ? Optional.empty()
                    : Optional.of("all " + limit() + " places for requests are in use, and none was released for "
                            + seconds + " seconds");
        } finally {
            lock.unlock();
        }
    }

    public int limit() {
        return memory.places();
    }

    public int parked() {
        return parkedTransfers.get();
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
        return memory.placesInUse();
    }
}
