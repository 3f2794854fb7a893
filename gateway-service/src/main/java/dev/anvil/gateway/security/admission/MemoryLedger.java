package dev.anvil.gateway.security.admission;

import dev.anvil.model.TenantId;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Records the permits and the bytes that each client holds, and decides whether it may hold more. The ledger knows no
 * order of requests. It is not thread-safe, except for the methods that say so.
 */
final class MemoryLedger {
    /** If more clients than this have parked transfers, memory pressure affects each one, however little it holds. */
    private static final int FEW_CLIENTS = 16;

    private final ClientMemory memory;
    private final ConnectionLedger connections;
    private final int maxQueries;

    private final Share anonymous = new Share(ClientIdentity.ANONYMOUS);
    private final Share unverified = new Share(ClientIdentity.UNVERIFIED);
    /** Contains only users with open tickets. */
    private final Map<ClientIdentity, Share> users = new HashMap<>();

    private final Map<TenantId, Integer> queriesByTenant = new HashMap<>();
    private final AtomicLong parkedUploadBytes = new AtomicLong();
    private final AtomicInteger parkedTransfers = new AtomicInteger();
    private final AtomicInteger clientsWithParked = new AtomicInteger();
    private long queuedBytes;
    private int queries;

    MemoryLedger(ClientMemory memory, ConnectionLedger connections, int maxQueries) {
        this.memory = memory;
        this.connections = connections;
        this.maxQueries = maxQueries;
    }

    Ticket open(ClientIdentity client, Demand demand, SlowTransferDetector transfer) {
        Share share = switch (client.kind()) {
            case ANONYMOUS -> anonymous;
            case UNVERIFIED -> unverified;
            case SIGNED, PRESIGNED -> users.computeIfAbsent(client.withoutAddress(), Share::new);
        };
        share.openTickets++;
        // A query never gets the reserved permits, nor the one that its request holds already.
        int available = demand.queryTenant() == null ? limit() : limit() - reserved() - 1;
        return new Ticket(
                share, client.address(), transfer, Math.clamp(available, 0, demand.permits()), demand.queryTenant());
    }

    void close(Ticket ticket) {
        ticket.closed = true;
        if (--ticket.share.openTickets == 0) {
            users.remove(ticket.share.client);
        }
    }

    boolean isEmpty() {
        return users.isEmpty() && queriesByTenant.isEmpty() && queuedBytes == 0 && clientsWithParked.get() == 0;
    }

    int limit() {
        return memory.permits();
    }

    int free() {
        return limit() - memory.permitsInUse();
    }

    /** Returns the permits that only clients with less than a quarter of all permits may take. */
    private int reserved() {
        return limit() / 8;
    }

    private int fraction(int divisor) {
        return Math.max(1, limit() / divisor);
    }

    boolean mayRun(Ticket ticket) {
        if (ticket.isQuery()) {
            return queries < maxQueries
                    && queriesOfTenant(ticket) < Math.max(1, maxQueries / 2)
                    && free() >= ticket.permits + reserved();
        }
        // One free permit is enough for a request that needs several, so that none is unused while it waits for more.
        int unavailable = ticket.share.permits < limit() / 4 ? 0 : reserved();
        return free() > unavailable && !isAtOwnLimit(ticket.share);
    }

    /**
     * Returns whether the client has all permits that its kind may have. Anonymous requests may have half of all
     * permits. Unverified requests get the unused part of that half, up to a quarter of all permits. They always get a
     * sixteenth, so that users can sign in at any time.
     */
    boolean isAtOwnLimit(Share share) {
        int own = switch (share.client.kind()) {
            case UNVERIFIED -> Math.clamp(fraction(2) - (long) anonymous.permits, fraction(16), fraction(4));
            case ANONYMOUS -> fraction(2);
            case SIGNED, PRESIGNED -> limit();
        };
        return share.permits >= own;
    }

    int queriesOfTenant(Ticket query) {
        return queriesByTenant.getOrDefault(query.queryTenant, 0);
    }

    /** A request that is running already gets one further permit. */
    void grant(Ticket ticket) {
        if (ticket.running) {
            ticket.permits++;
            countPermits(ticket.share, 1);
        } else {
            countRunning(ticket, 1);
        }
    }

    void release(Ticket ticket) {
        countRunning(ticket, -1);
    }

    private void countRunning(Ticket ticket, int sign) {
        ticket.running = sign > 0;
        countPermits(ticket.share, sign * ticket.permits);
        if (ticket.queryTenant != null) {
            queries += sign;
            queriesByTenant.merge(ticket.queryTenant, sign, Integer::sum);
            queriesByTenant.remove(ticket.queryTenant, 0);
        }
    }

    private void countPermits(Share share, int permits) {
        share.permits += permits;
        memory.setPermitsInUse(memory.permitsInUse() + permits);
    }

    boolean mayQueue(Ticket ticket) {
        Share share = ticket.share;
        return switch (ticket.holding) {
            case NOTHING -> true;
            case CONNECTION ->
                ticket.transfer.cost().bytes() == 0
                        || share.queuedBytes == 0
                        || (share.mayHold(share.queuedBytes, memory.spareBytes()) && connections.mayQueue(share));
            case REQUEST_DATA -> share.queuedWithData < limit();
            // Requests that need a further permit keep their others while they wait. Without a limit on their number,
            // they could deadlock.
            case PART_OF_RESPONSE -> share.queuedResponses < fraction(16);
        };
    }

    /** @param sign 1 when the request joins the queue, and -1 when it leaves */
    void countQueued(Ticket ticket, int sign) {
        ticket.queued = sign > 0;
        switch (ticket.holding) {
            case NOTHING -> {}
            case CONNECTION -> {
                long bytes = sign * ticket.transfer.cost().bytes();
                queuedBytes += bytes;
                ticket.share.queuedBytes += bytes;
                connections.countQueued(ticket, sign);
            }
            case REQUEST_DATA -> ticket.share.queuedWithData += sign;
            case PART_OF_RESPONSE -> ticket.share.queuedResponses += sign;
        }
    }

    /** @param tolerance how many times its usual part of the spare capacity the client may hold */
    boolean hasSpareCapacity(Ticket ticket, long bytes, int tolerance) {
        // Queued requests leave within seconds, so their memory counts as spare.
        long spareBytes = memory.spareBytes() + queuedBytes - bytes;
        return ticket.share.mayHold(ticket.share.parkedBytes / tolerance, spareBytes)
                && connections.mayPark(ticket, tolerance);
    }

    /**
     * Returns whether parking these bytes leaves two thirds of the headroom. Without headroom, the new requests of all
     * clients would be refused.
     */
    boolean isFree(long bytes) {
        return bytes <= memory.freeBytes() - memory.headroomBytes() * 2 / 3;
    }

    /** @param sign 1 when the transfer is parked, and -1 when it continues or ends */
    void countParked(Ticket ticket, int sign) {
        Share share = ticket.share;
        long bytes = sign * ticket.parkedBytes();
        ticket.parked = sign > 0;
        memory.charge(sign * ticket.bufferBytes);
        connections.countParked(ticket, sign);
        share.parkedBytes += bytes;
        share.parkedByAddress.count(ticket, sign);
        if (ticket.upload) {
            parkedUploadBytes.addAndGet(bytes);
            share.parkedUploadBytes.addAndGet(bytes);
        }
        parkedTransfers.addAndGet(sign);
        int before = share.parkedTransfers.getAndAdd(sign);
        if (before == 0 || before + sign == 0) {
            clientsWithParked.addAndGet(sign);
        }
    }

    /** Thread-safe. */
    int parked() {
        return parkedTransfers.get();
    }

    /** Thread-safe. */
    boolean isUnderUploadPressure(Share share) {
        return isUnderPressure(share.parkedUploadBytes.get(), parkedUploadBytes.get(), memory.totalBytes() / 5);
    }

    /** Thread-safe. */
    boolean isUnderMemoryPressure(Share share) {
        return isUnderPressure(share.parkedTransfers.get(), parked(), memory.totalBytes() / Admission.MAX_SOCKET_BYTES);
    }

    /** The slow transfers of one client put no pressure on a client that holds little, unless many have some. */
    private boolean isUnderPressure(long own, long all, long threshold) {
        return all > threshold && (own > threshold / FEW_CLIENTS || clientsWithParked.get() > FEW_CLIENTS);
    }
}
