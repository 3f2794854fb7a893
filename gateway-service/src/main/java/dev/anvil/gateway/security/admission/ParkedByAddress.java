package dev.anvil.gateway.security.admission;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SequencedSet;
import java.util.TreeSet;

/** The parked transfers of one client, by the address of their sender. Not thread-safe. */
final class ParkedByAddress {
    private static final Comparator<Holder> SMALLEST_FIRST =
            Comparator.comparingLong((Holder holder) -> holder.bytes).thenComparing(holder -> holder.address);

    private static final class Holder {
        private final String address;
        private final SequencedSet<Ticket> transfers = new LinkedHashSet<>();
        private long bytes;

        Holder(String address) {
            this.address = address;
        }
    }

    private final Map<String, Holder> holders = new HashMap<>();
    private final NavigableSet<Holder> bySize = new TreeSet<>(SMALLEST_FIRST);

    /** @param sign 1 when the transfer is parked, and -1 when it continues or ends */
    void count(Ticket ticket, int sign) {
        Holder holder = holders.computeIfAbsent(ticket.address, Holder::new);
        bySize.remove(holder);
        holder.bytes += sign * ticket.parkedBytes();
        if (sign > 0) {
            holder.transfers.add(ticket);
        } else {
            holder.transfers.remove(ticket);
        }
        if (holder.transfers.isEmpty()) {
            holders.remove(ticket.address);
        } else {
            bySize.add(holder);
        }
    }

    long bytesOf(String address) {
        Holder holder = holders.get(address);
        return holder == null ? 0 : holder.bytes;
    }

    /** Returns the transfers of the address that holds most bytes. The caller may change their order. */
    SequencedSet<Ticket> ofLargest() {
        return bySize.isEmpty() ? new LinkedHashSet<>() : bySize.last().transfers;
    }
}
