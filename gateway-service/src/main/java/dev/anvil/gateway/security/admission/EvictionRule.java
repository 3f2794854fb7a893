package dev.anvil.gateway.security.admission;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the transfer that is ended when a request finds no permit or no spare capacity. {@link AbortThreshold}
 * defines when a transfer has stalled.
 *
 * <p>A search looks at a limited number of transfers, and the next one continues where it has stopped, like the hand of
 * the <a href="https://en.wikipedia.org/wiki/Page_replacement_algorithm#Clock">clock algorithm</a>. Not thread-safe.
 */
final class EvictionRule {
    static final int MAX_SEARCHED = 128;

    private static final Comparator<Ticket> SLOWEST_FIRST =
            Comparator.comparing(ticket -> ticket.transfer, SlowTransferDetector.SLOWEST_FIRST);

    private static final Comparator<Ticket> LARGEST_ADDRESS_FIRST = Comparator.comparingLong(
                    (Ticket ticket) -> -ticket.share.parkedByAddress.bytesOf(ticket.address))
            .thenComparing(SLOWEST_FIRST);

    /** An address keeps this many parked transfers, and this fraction of what its client holds, unless they stall. */
    private static final int PROTECTED_TRANSFERS = 16;

    private static final int PROTECTED_DIVISOR = 16;

    private final SequencedSet<Ticket> unverified = new LinkedHashSet<>();
    private final SequencedSet<Ticket> anonymous = new LinkedHashSet<>();
    private final SequencedSet<Ticket> signed = new LinkedHashSet<>();
    private final SequencedSet<Ticket> parked = new LinkedHashSet<>();

    /** Makes a running or parked transfer a candidate. It must be removed before its state changes. */
    void add(Ticket ticket) {
        candidatesLike(ticket).add(ticket);
    }

    void remove(Ticket ticket) {
        candidatesLike(ticket).remove(ticket);
    }

    private SequencedSet<Ticket> candidatesLike(Ticket ticket) {
        if (ticket.parked) {
            return parked;
        }
        return switch (ticket.share.client.kind()) {
            case UNVERIFIED -> unverified;
            case ANONYMOUS -> anonymous;
            case SIGNED, PRESIGNED -> signed;
        };
    }

    /**
     * Returns a stalled transfer that has permits. Unverified transfers are ended first, then anonymous ones, and those
     * of users only for a user.
     *
     * @param atOwnLimit whether the waiting client would gain nothing from the permits of others
     */
    @Nullable
    Ticket forPermit(Share waiting, boolean atOwnLimit) {
        ClientIdentity.Kind kind = waiting.client.kind();
        Ticket victim = null;
        if (!atOwnLimit || kind == ClientIdentity.Kind.UNVERIFIED) {
            victim = slowest(unverified, AbortThreshold.UNVERIFIED);
        }
        if (victim == null && (!atOwnLimit || kind == ClientIdentity.Kind.ANONYMOUS)) {
            victim = slowest(anonymous, AbortThreshold.ANONYMOUS);
        }
        return victim == null && waiting.isOfUser() ? slowest(signed, AbortThreshold.SIGNED) : victim;
    }

    /**
     * Returns a stalled transfer that is parked. A client can end its own transfers, and a user also those of a client
     * that holds more. The address that holds most loses first.
     */
    @Nullable
    Ticket forSpareCapacity(Share needy) {
        return search(
                parked,
                ticket -> (ticket.share == needy || (needy.isOfUser() && ticket.share.parkedBytes > needy.parkedBytes))
                        && ticket.transfer.isBelow(AbortThreshold.PARKED),
                LARGEST_ADDRESS_FIRST);
    }

    /**
     * Returns the slowest parked transfer of the address that dominates the client of this request, even if it has not
     * stalled. Otherwise one sender could keep all spare capacity of a public link by reading just fast enough. An
     * address dominates if it holds most, and more than twice as much as the address of the request.
     */
    static @Nullable Ticket ofDominantAddress(Ticket needy) {
        ParkedByAddress addresses = needy.share.parkedByAddress;
        SequencedSet<Ticket> largest = addresses.ofLargest();
        if (largest.size() <= PROTECTED_TRANSFERS) {
            return null;
        }
        long protectedBytes =
                Math.max(2 * addresses.bytesOf(needy.address), needy.share.parkedBytes / PROTECTED_DIVISOR);
        return addresses.bytesOf(largest.getFirst().address) > protectedBytes
                ? search(largest, _ -> true, SLOWEST_FIRST)
                : null;
    }

    private static @Nullable Ticket slowest(SequencedSet<Ticket> candidates, AbortThreshold threshold) {
        return search(candidates, ticket -> ticket.transfer.isBelow(threshold), SLOWEST_FIRST);
    }

    private static @Nullable Ticket search(
            SequencedSet<Ticket> candidates, Predicate<Ticket> mayEnd, Comparator<Ticket> order) {
        Ticket victim = null;
        for (int left = Math.min(candidates.size(), MAX_SEARCHED); left > 0; left--) {
            Ticket ticket = candidates.getFirst();
            candidates.addLast(ticket);
            if (!ticket.transfer.isEvicted()
                    && mayEnd.test(ticket)
                    && (victim == null || order.compare(ticket, victim) < 0)) {
                victim = ticket;
            }
        }
        return victim;
    }
}
