package dev.anvil.gateway.security.admission;

/** Counts the connections that parked and queued requests occupy. */
final class ConnectionLedger {
    /**
     * A parked upload keeps a shard open on each of its drives. Drives limit open shards, so one gateway may use only a
     * sixteenth of that limit.
     */
    private static final int MAX_PARKED_UPLOADS = 4_096;

    /** The connections of one client, or of all clients. */
    static final class Count {
        private int parked;
        private int queued;
    }

    private final int maxParked;
    private final int maxQueuedAnonymous;
    private final Count total = new Count();

    ConnectionLedger(int maxConnections) {
        this.maxParked = maxConnections / 3;
        this.maxQueuedAnonymous = maxConnections / 4;
    }

    boolean mayQueue(Share share) {
        return share.client.kind() != ClientIdentity.Kind.ANONYMOUS || share.connections.queued < maxQueuedAnonymous;
    }

    void countQueued(Ticket ticket, int sign) {
        ticket.share.connections.queued += sign * weight(ticket);
    }

    boolean mayPark(Ticket ticket, int tolerance) {
        return ticket.share.mayHold(ticket.share.connections.parked / tolerance, maxParked - total.parked);
    }

    void countParked(Ticket ticket, int sign) {
        int weight = Math.max(weight(ticket), ticket.upload ? Math.ceilDiv(maxParked, MAX_PARKED_UPLOADS) : 0);
        total.parked += sign * weight;
        ticket.share.connections.parked += sign * weight;
    }

    private static int weight(Ticket ticket) {
        return ticket.transfer.cost().connections();
    }
}
