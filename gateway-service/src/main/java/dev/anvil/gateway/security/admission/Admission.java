package dev.anvil.gateway.security.admission;

import dev.anvil.gateway.security.admission.Demand.Holding;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import io.grpc.Context;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Admission control for all S3 and gRPC requests: it limits their memory, and shares it fairly between clients.
 *
 * <h2>The problem</h2>
 *
 * <p>A running request may need 3 MiB, so a gateway can run only some hundred at once. A plain semaphore would enforce
 * that, but one client could take all its permits, and a slow download would keep its permit for hours.
 *
 * <h2>The states of a request</h2>
 *
 * <pre>
 * enter --&gt; queued --&gt; running --&gt; closed
 *           |    ^        |
 *    timeout|    |resume  |park
 *           v    |        v
 *     SlowDown   +----- parked
 * </pre>
 *
 * <ul>
 *   <li>A <b>running</b> request has a <em>permit</em> for 3 MiB, or several for a large response or a query.
 *   <li>A <b>queued</b> request waits for a permit. It fails with {@code SlowDown} after the <em>timeout</em>, or at
 *       once if the queue of its client is full. A request that finds a free permit skips this state.
 *   <li>A <b>parked</b> transfer waits for its slow client. It has exchanged its permit for the bytes that it really
 *       holds. To continue, it queues again, and then has no timeout.
 * </ul>
 *
 * <h2>The rules</h2>
 *
 * <ol>
 *   <li>A <em>client</em> is a user, all presigned requests of a user, all anonymous requests, or all unverified
 *       requests ({@link ClientIdentity}).
 *   <li>A released permit goes to the waiting client that has the fewest. A user can take nearly all permits, but the
 *       last ones are reserved for clients with few, which would otherwise wait until a large upload ends.
 *   <li>Queued and parked requests use the <em>spare capacity</em>, which is the memory and the connections that are
 *       left. A client may hold a multiple of the spare capacity that remains, as with the
 *       <a href="https://doi.org/10.1109/90.664262">dynamic thresholds</a> of network switches. A single client can
 *       thus use most of it, and still leaves some to the next.
 *   <li>If a request finds no permit or no spare capacity, a stalled transfer is <em>evicted</em>: its connection is
 *       aborted.
 *   <li>Within a client, the addresses take turns in the queue. If the client has used up its share of the queue or of
 *       the spare capacity, the address that holds most makes way for the others. Only then can a transfer be evicted
 *       that has not stalled. An address that is alone can use the whole share of its client.
 *   <li>Queries of S3 Select wait behind all other requests, until all their permits are free. They also compete for
 *       processors, so only a few run at once, and the tenant with the fewest comes first.
 * </ol>
 *
 * <p>The section "Requests" of {@code docs/operations/security.md} has the limits that clients notice.
 *
 * <h2>Where to change what</h2>
 *
 * <ul>
 *   <li>{@link MemoryLedger} and {@link ConnectionLedger} decide how much a client may hold.
 *   <li>{@link FairQueue} decides which request is next.
 *   <li>{@link EvictionRule} decides which transfer is ended.
 *   <li>{@link AdmissionScheduler} applies these decisions to the state of each request.
 *   <li>This class adds the lock, and makes threads wait. No step under the lock looks at all requests.
 * </ul>
 *
 * <p>{@code AdmissionSimulationTest} runs the scheduler with random clients, and checks the rules after every step.
 */
public final class Admission {
    /**
     * The size of a response that one permit covers. The other half of the permit is for the data from which the
     * response is built.
     */
    public static final int RESPONSE_BYTES_PER_PERMIT = 1536 << 10;

    /** The largest send buffer of a socket, by the default of Linux. */
    public static final long MAX_SOCKET_BYTES = 4 << 20;

    /**
     * How long a transfer may wait with its permit while its client takes or sends one unit. The shorter time applies
     * when a quarter of the permits is in use.
     */
    private static final Duration PARK_AFTER = Duration.ofMillis(250);

    private static final Duration PARK_AFTER_WHEN_BUSY = Duration.ofMillis(20);

    private static final Duration STUCK_AFTER = Duration.ofSeconds(5);

    private final ClientMemory memory;
    private final Duration timeout;
    private final MinRate minRate;
    private final LongSupplier clock;
    private final AdmissionScheduler scheduler;
    private final MemoryLedger ledger;
    private final ReentrantLock lock = new ReentrantLock();

    /** Limits the concurrent queries of S3 Select to half of the processors. */
    public Admission(ClientMemory memory, int maxConnections, Duration timeout, MinRate minRate, LongSupplier clock) {
        this(
                memory,
                maxConnections,
                timeout,
                minRate,
                clock,
                Math.max(1, Runtime.getRuntime().availableProcessors() / 2));
    }

    Admission(
            ClientMemory memory,
            int maxConnections,
            Duration timeout,
            MinRate minRate,
            LongSupplier clock,
            int maxQueries) {
        this.memory = memory;
        this.timeout = timeout;
        this.minRate = minRate;
        this.clock = clock;
        this.scheduler = new AdmissionScheduler(memory, maxConnections, maxQueries, clock);
        this.ledger = scheduler.ledger();
    }

    public SlowTransferDetector transfer(SlowTransferDetector.Connection connection) {
        return transfer(connection, ConnectionCost.NONE);
    }

    public SlowTransferDetector transfer(SlowTransferDetector.Connection connection, ConnectionCost cost) {
        return new SlowTransferDetector(minRate, connection, cost, clock);
    }

    /** Waits for the permits of a request, and throws {@code SlowDown} if it gets none. */
    public Permit enter(ClientIdentity client, Demand demand, SlowTransferDetector transfer) {
        lock.lock();
        try {
            Ticket ticket = ledger.open(client, demand, transfer);
            try {
                acquire(ticket, demand.holding());
            } catch (RuntimeException e) {
                scheduler.close(ticket);
                throw e;
            }
            return new Permit(ticket);
        } finally {
            lock.unlock();
        }
    }

    /** The caller holds the lock. */
    private void acquire(Ticket ticket, Holding holding) {
        scheduler.request(ticket, holding);
        if (ticket.queued) {
            awaitDecision(ticket);
        }
        if (!ticket.granted) {
            throw new S3ErrorException(S3ErrorCode.SLOW_DOWN);
        }
    }

    private void awaitDecision(Ticket ticket) {
        Condition dequeued = lock.newCondition();
        ticket.onDequeued = dequeued::signal;
        // A cancelled gRPC call belongs to no memory account any more, so it must not continue to wait.
        Context.CancellationListener cancellation = _ -> runLocked(() -> scheduler.refuse(ticket));
        Context.current().addListener(cancellation, Runnable::run);
        try {
            while (ticket.queued) {
                scheduler.check(ticket);
                long leftNanos = timeout.toNanos() / AdmissionScheduler.INTERVALS;
                while (ticket.queued && leftNanos > 0) {
                    leftNanos = dequeued.awaitNanos(leftNanos);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new S3ErrorException(S3ErrorCode.SERVICE_UNAVAILABLE);
        } finally {
            Context.current().removeListener(cancellation);
            scheduler.refuse(ticket);
        }
    }

    /** The permits of a request, which {@link #close} releases. Only the thread of the request calls its methods. */
    public final class Permit implements AutoCloseable {
        private final Ticket ticket;

        private Permit(Ticket ticket) {
            this.ticket = ticket;
        }

        /** Takes further permits if a response of this size needs them, and throws {@code SlowDown} if it gets none. */
        public void reserveForResponse(long bytes) {
            while (bytes > (long) ticket.permits * RESPONSE_BYTES_PER_PERMIT) {
                runLocked(() -> {
                    if (!ticket.running) {
                        throw new IllegalStateException("a response is created after the end of its request");
                    }
                    acquire(ticket, Holding.PART_OF_RESPONSE);
                });
            }
        }

        /** Returns how long the transfer should wait for its client before it is parked. */
        public long parkAfterNanos() {
            return (permitsInUse() < Math.max(1, limit() / 4) ? PARK_AFTER : PARK_AFTER_WHEN_BUSY).toNanos();
        }

        /** Returns whether slow uploads hold so much that a new one should use small buffers. */
        public boolean isUnderUploadPressure() {
            return ledger.isUnderUploadPressure(ticket.share);
        }

        /** Returns whether full socket buffers of all parked transfers would exceed the memory for clients. */
        public boolean isUnderMemoryPressure() {
            return ledger.isUnderMemoryPressure(ticket.share);
        }

        /** Returns whether a parked download may keep the whole rest of its unit, and so need not read it again. */
        public boolean hasAmpleMemory() {
            return memory.freeBytes() > memory.totalBytes() * 2 / 3;
        }

        /** Refuses a long transfer at its start if it could not be parked, so that it need not be aborted later. */
        public void requireSpareCapacity() {
            if (!callLocked(() -> scheduler.mayBegin(ticket))) {
                throw new S3ErrorException(S3ErrorCode.SLOW_DOWN);
            }
        }

        /**
         * Parks the transfer: releases its permits, and charges the bytes that it keeps instead. The limits are wider
         * than those of {@link #requireSpareCapacity}.
         *
         * @return false if there is no spare capacity, and the request still has its permits
         */
        public boolean park(long bytes) {
            return callLocked(() -> scheduler.park(ticket, bytes));
        }

        /**
         * Waits for a permit after {@link #park}. A transfer that has begun is never refused. The transfers of a client
         * continue one by one, so that new requests wait behind few of them, both for a permit and for a processor.
         */
        @SuppressWarnings("ThreadPriorityCheck") // A virtual thread that yields goes behind those that are ready.
        public void resume() {
            ticket.transfer.forgivePause();
            ticket.share.turnToResume.lock();
            try {
                Thread.yield();
                runLocked(() -> {
                    if (!ticket.parked) {
                        throw new IllegalStateException("a transfer that is not parked cannot be resumed");
                    }
                    acquire(ticket, Holding.NOTHING);
                });
            } finally {
                ticket.share.turnToResume.unlock();
            }
        }

        @Override
        public void close() {
            runLocked(() -> scheduler.close(ticket));
        }
    }

    /** Describes why no request is served: all permits have been taken for some seconds. */
    public Optional<String> problem() {
        Duration stuck = callLocked(scheduler::stuckFor);
        return stuck.compareTo(STUCK_AFTER) < 0
                ? Optional.empty()
                : Optional.of("all " + limit() + " permits for requests are in use, and none was released for "
                        + stuck.toSeconds() + " seconds");
    }

    public int limit() {
        return memory.permits();
    }

    public int parked() {
        return ledger.parked();
    }

    public int waiting() {
        return callLocked(scheduler::queued);
    }

    public int permitsInUse() {
        return memory.permitsInUse();
    }

    private void runLocked(Runnable step) {
        lock.lock();
        try {
            step.run();
        } finally {
            lock.unlock();
        }
    }

    private <T> T callLocked(Supplier<T> step) {
        lock.lock();
        try {
            return step.get();
        } finally {
            lock.unlock();
        }
    }
}
