package dev.anvil.gateway.security.admission;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/** What all requests of one client hold, from all addresses. Only the ledgers change the numbers. */
final class Share {
    /** A user may hold this many times the spare capacity that remains, which is eight ninths of the total. */
    private static final int USER_FACTOR = 8;

    /** Anonymous requests may hold three quarters of the spare capacity. */
    private static final int ANONYMOUS_FACTOR = 3;

    final ClientIdentity client;
    final ConnectionLedger.Count connections = new ConnectionLedger.Count();
    final ParkedByAddress parkedByAddress = new ParkedByAddress();

    /** Transfers read these two numbers without the lock of the {@link Admission}. */
    final AtomicInteger parkedTransfers = new AtomicInteger();

    final AtomicLong parkedUploadBytes = new AtomicLong();

    /** Only the {@link Admission} blocks on this lock. */
    final ReentrantLock turnToResume = new ReentrantLock(true);

    int openTickets;
    int permits;
    int queuedWithData;
    int queuedResponses;
    long queuedBytes;
    long parkedBytes;

    Share(ClientIdentity client) {
        this.client = client;
    }

    boolean isOfUser() {
        return client.user() != null;
    }

    /** Returns whether the client may hold this amount of a resource of which {@code spare} remains. */
    boolean mayHold(long amount, long spare) {
        return amount <= (client.kind() == ClientIdentity.Kind.ANONYMOUS ? ANONYMOUS_FACTOR : USER_FACTOR) * spare;
    }
}
