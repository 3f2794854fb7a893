package dev.anvil.gateway.security.admission;

import dev.anvil.gateway.security.admission.Demand.Holding;
import dev.anvil.model.TenantId;
import org.jspecify.annotations.Nullable;

/** The state of one request in the {@link AdmissionScheduler}. The page on {@link Admission} describes the states. */
final class Ticket {
    final Share share;
    final String address;
    final SlowTransferDetector transfer;
    final @Nullable TenantId queryTenant;

    /** The permits that the request has while it is running, and otherwise the permits that it needs. */
    int permits;

    boolean running;
    boolean parked;
    boolean queued;
    boolean closed;

    /** The buffers of a parked transfer. */
    long bufferBytes;

    boolean upload;

    /** This field and the following ones describe the latest wait in the queue. */
    Holding holding = Holding.NOTHING;

    long arrival;
    int checks;
    int evictions;
    boolean granted;
    Runnable onDequeued = () -> {};

    Ticket(Share share, String address, SlowTransferDetector transfer, int permits, @Nullable TenantId queryTenant) {
        this.share = share;
        this.address = address;
        this.transfer = transfer;
        this.permits = permits;
        this.queryTenant = queryTenant;
    }

    boolean isQuery() {
        return queryTenant != null;
    }

    /** Returns the memory of the transfer while it is parked. */
    long parkedBytes() {
        return bufferBytes + transfer.cost().bytes();
    }
}
