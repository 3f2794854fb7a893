package dev.anvil.gateway.security.admission;

import dev.anvil.gateway.security.admission.Demand.Holding;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Moves each {@link Ticket} between its states, as the ledger, the queues and the rule for eviction decide. It never
 * blocks and has no thread, so a simulation can replay it from a seed. Not thread-safe.
 */
final class AdmissionScheduler {
    /** The timeout of a queued request consists of this many intervals. */
    static final int INTERVALS = 20;

    /** The maximum number of transfers that are ended for one new request. */
    private static final int MAX_EVICTIONS = 4;

    /** A client may park running transfers until it holds twice the amount at which its new ones are refused. */
    private static final int TOLERANCE_AT_START = 1;

    private static final int TOLERANCE_LATER = 2;

    private final MemoryLedger ledger;
    private final FairQueue requests;
    private final FairQueue queries;
    private final EvictionRule eviction = new EvictionRule();
    private final Predicate<Ticket> mayRun;
    private final LongSupplier clock;

    /** When the first request found all permits in use, or null if a permit was released since. */
    private @Nullable Long fullSinceNanos;

    AdmissionScheduler(ClientMemory memory, int maxConnections, int maxQueries, LongSupplier clock) {
        this.ledger = new MemoryLedger(memory, new ConnectionLedger(maxConnections), maxQueries);
        this.requests = new FairQueue(ticket -> ticket.share, ticket -> ticket.share.permits);
        this.queries = new FairQueue(ticket -> ticket.queryTenant, ledger::queriesOfTenant);
        this.mayRun = ledger::mayRun;
        this.clock = clock;
    }

    MemoryLedger ledger() {
        return ledger;
    }

    int queued() {
        return requests.size() + queries.size();
    }

    /** Returns for how long all permits have been in use without a release, while requests were waiting. */
    Duration stuckFor() {
        return fullSinceNanos == null || ledger.free() > 0
                ? Duration.ZERO
                : Duration.ofNanos(clock.getAsLong() - fullSinceNanos);
    }

    /**
     * Asks for the permits of a new or parked request, or for one further permit of a running request. Afterwards the
     * ticket is granted or queued. If it is neither, its queue is full.
     */
    void request(Ticket ticket, Holding holding) {
        ticket.holding = holding;
        ticket.granted = false;
        ticket.checks = 0;
        ticket.evictions = 0;
        // The number of permits may have grown, and queued requests come first.
        grantQueued();
        if (ledger.mayRun(ticket)) {
            grant(ticket);
            // A transfer that was parked has released bytes, which can add permits.
            grantQueued();
        } else if (ledger.mayQueue(ticket) || displaceFor(ticket)) {
            queueOf(ticket).add(ticket);
            ledger.countQueued(ticket, 1);
        }
    }

    /**
     * Must be called for a queued ticket at the start of each interval. Refuses the request after the last interval,
     * unless it is a parked transfer. Until then, ends stalled transfers for it.
     */
    void check(Ticket ticket) {
        grantQueued();
        if (ticket.checks >= INTERVALS && !ticket.parked) {
            refuse(ticket);
        }
        boolean isFirstCheck = ticket.checks++ == 0;
        if (!ticket.queued || ticket.isQuery()) {
            return;
        }
        if (fullSinceNanos == null && ledger.free() <= 0) {
            fullSinceNanos = clock.getAsLong();
        }
        // A request that joins a long queue skips its first search for a stalled transfer, because the other queued
        // requests search often enough.
        boolean searches = !isFirstCheck || queued() <= ledger.limit();
        if (searches
                && (ticket.evictions < MAX_EVICTIONS || ticket.parked)
                && evict(eviction.forPermit(ticket.share, ledger.isAtOwnLimit(ticket.share)))) {
            ticket.evictions++;
        }
    }

    /** Takes the ticket out of its queue, if it is queued. */
    void refuse(Ticket ticket) {
        if (ticket.queued) {
            queueOf(ticket).remove(ticket);
            dequeued(ticket);
        }
    }

    /**
     * Returns whether a long transfer may begin. Without spare capacity, it may still begin if a stalled transfer is
     * evicted for it, if its client has no parked transfer, or if another address dominates its client. A transfer of
     * that address is evicted only later, when {@link #park} fails.
     */
    boolean mayBegin(Ticket ticket) {
        if (ledger.hasSpareCapacity(ticket, 0, TOLERANCE_AT_START)) {
            return true;
        }
        return evict(eviction.forSpareCapacity(ticket.share))
                || ticket.share.parkedTransfers.get() == 0
                || EvictionRule.ofDominantAddress(ticket) != null;
    }

    /** Exchanges the permits of a running transfer for these bytes, or returns false if there is no spare capacity. */
    boolean park(Ticket ticket, long bytes) {
        if (!ticket.running) {
            throw new IllegalStateException("a transfer without a permit cannot be parked");
        }
        if (!ledger.hasSpareCapacity(ticket, bytes, TOLERANCE_LATER) || !ledger.isFree(bytes)) {
            // Short downloads do not call mayBegin, so stalled ones could otherwise keep the memory for a day.
            Ticket stalled = eviction.forSpareCapacity(ticket.share);
            var _ = evict(stalled != null ? stalled : EvictionRule.ofDominantAddress(ticket));
            return false;
        }
        release(ticket);
        ticket.bufferBytes = bytes;
        ticket.upload = !ticket.transfer.isResponding();
        ledger.countParked(ticket, 1);
        eviction.add(ticket);
        grantQueued();
        return true;
    }

    /** Ends the request in any state. A second call does nothing. */
    void close(Ticket ticket) {
        if (!ticket.closed) {
            refuse(ticket);
            unpark(ticket);
            release(ticket);
            ledger.close(ticket);
            grantQueued();
        }
    }

    /** Makes room in a full queue at the expense of the address that has most requests in it. */
    private boolean displaceFor(Ticket ticket) {
        Ticket displaced = queueOf(ticket).displacedBy(ticket);
        if (displaced != null) {
            refuse(displaced);
        }
        return displaced != null;
    }

    /** The victim keeps what it holds until its own thread notices the abort and closes the ticket. */
    private static boolean evict(@Nullable Ticket victim) {
        if (victim != null) {
            victim.transfer.evict();
        }
        return victim != null;
    }

    private FairQueue queueOf(Ticket ticket) {
        return ticket.isQuery() ? queries : requests;
    }

    private void grantQueued() {
        while (queued() > 0 && ledger.free() > 0) {
            Ticket request = requests.poll(mayRun);
            Ticket next = request != null ? request : queries.poll(mayRun);
            if (next == null) {
                return;
            }
            grant(next);
            dequeued(next);
        }
    }

    private void dequeued(Ticket ticket) {
        ledger.countQueued(ticket, -1);
        ticket.onDequeued.run();
    }

    private void grant(Ticket ticket) {
        unpark(ticket);
        ledger.grant(ticket);
        eviction.add(ticket);
        ticket.granted = true;
    }

    private void release(Ticket ticket) {
        if (ticket.running) {
            eviction.remove(ticket);
            ledger.release(ticket);
            fullSinceNanos = null;
        }
    }

    private void unpark(Ticket ticket) {
        if (ticket.parked) {
            eviction.remove(ticket);
            ledger.countParked(ticket, -1);
        }
    }
}
