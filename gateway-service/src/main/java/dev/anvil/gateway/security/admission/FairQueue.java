package dev.anvil.gateway.security.admission;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Orders the requests that wait for permits. Each owner, such as a client, has its own queue. The next request comes
 * from the owner that holds least (<a href="https://en.wikipedia.org/wiki/Max-min_fairness">max-min fairness</a>), and
 * among equals it is the one that has waited for longest. Not thread-safe.
 */
final class FairQueue {
    /** One decision compares at most this many owners or addresses, beginning with the least recently served. */
    private static final int MAX_COMPARED = 128;

    private final Function<Ticket, ?> ownerOf;
    private final ToIntFunction<Ticket> heldByOwner;
    private final SequencedMap<Object, OwnerQueue> owners = new LinkedHashMap<>();
    private long arrivals;
    private int size;

    FairQueue(Function<Ticket, ?> ownerOf, ToIntFunction<Ticket> heldByOwner) {
        this.ownerOf = ownerOf;
        this.heldByOwner = heldByOwner;
    }

    int size() {
        return size;
    }

    void add(Ticket ticket) {
        ticket.arrival = ++arrivals;
        owners.computeIfAbsent(ownerOf.apply(ticket), _ -> new OwnerQueue()).add(ticket);
        size++;
    }

    void remove(Ticket ticket) {
        owners.computeIfPresent(ownerOf.apply(ticket), (_, queue) -> {
            queue.remove(ticket);
            return queue.isEmpty() ? null : queue;
        });
        size--;
    }

    /** Removes and returns the next request among those that may run, or null if there is none. */
    @Nullable
    Ticket poll(Predicate<Ticket> mayRun) {
        Ticket next = null;
        OwnerQueue served = null;
        var queues = owners.values().iterator();
        for (int i = 0; i < MAX_COMPARED && queues.hasNext(); i++) {
            OwnerQueue queue = queues.next();
            Ticket first = queue.first();
            if (mayRun.test(first) && (next == null || comesBefore(first, next))) {
                next = first;
                served = queue;
            }
        }
        if (next != null && served != null) {
            served.endTurn(next);
            owners.putLast(ownerOf.apply(next), served);
            remove(next);
        }
        return next;
    }

    /**
     * Returns the newest request of the address that has most in the queue of this ticket's owner. Returns null unless
     * that request holds the same kind of memory, and its address would still have as many as that of the ticket.
     */
    @Nullable
    Ticket displacedBy(Ticket ticket) {
        OwnerQueue queue = owners.get(ownerOf.apply(ticket));
        if (queue == null) {
            return null;
        }
        SequencedSet<Ticket> own = queue.fresh.get(ticket.address);
        int most = own == null ? 1 : own.size() + 1;
        Ticket displaced = null;
        var addresses = queue.fresh.values().iterator();
        for (int i = 0; i < MAX_COMPARED && addresses.hasNext(); i++) {
            SequencedSet<Ticket> requests = addresses.next();
            if (requests.size() > most && requests.getLast().holding == ticket.holding) {
                most = requests.size();
                displaced = requests.getLast();
            }
        }
        return displaced;
    }

    private boolean comesBefore(Ticket ticket, Ticket other) {
        int order = Integer.compare(heldByOwner.applyAsInt(ticket), heldByOwner.applyAsInt(other));
        return order < 0 || (order == 0 && ticket.arrival < other.arrival);
    }

    /**
     * Running requests that need a further permit come first, because they hold permits while they wait. Parked
     * transfers that continue alternate with new requests, so that neither kind starves. Among the new requests, the
     * addresses take turns.
     */
    private static final class OwnerQueue {
        private final SequencedSet<Ticket> running = new LinkedHashSet<>();
        private final SequencedSet<Ticket> parked = new LinkedHashSet<>();
        private final SequencedMap<String, SequencedSet<Ticket>> fresh = new LinkedHashMap<>();
        private boolean turnOfParked;

        void add(Ticket ticket) {
            if (ticket.parked && parked.isEmpty()) {
                turnOfParked = fresh.isEmpty();
            }
            setOf(ticket).add(ticket);
        }

        void remove(Ticket ticket) {
            SequencedSet<Ticket> set = setOf(ticket);
            set.remove(ticket);
            if (set.isEmpty() && !ticket.running && !ticket.parked) {
                fresh.remove(ticket.address);
            }
        }

        private SequencedSet<Ticket> setOf(Ticket ticket) {
            if (ticket.running) {
                return running;
            }
            return ticket.parked ? parked : fresh.computeIfAbsent(ticket.address, _ -> new LinkedHashSet<>());
        }

        Ticket first() {
            if (!running.isEmpty()) {
                return running.getFirst();
            }
            return !parked.isEmpty() && (turnOfParked || fresh.isEmpty())
                    ? parked.getFirst()
                    : fresh.sequencedValues().getFirst().getFirst();
        }

        void endTurn(Ticket served) {
            if (served.parked) {
                turnOfParked = false;
            } else if (!served.running) {
                turnOfParked = true;
                fresh.putLast(served.address, setOf(served));
            }
        }

        boolean isEmpty() {
            return running.isEmpty() && parked.isEmpty() && fresh.isEmpty();
        }
    }
}
