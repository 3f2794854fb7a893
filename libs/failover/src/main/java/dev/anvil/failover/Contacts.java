package dev.anvil.failover;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/** The last status of each other node. Times are milliseconds on the clock of this node. Not thread-safe. */
final class Contacts {
    /** So long ago that every timeout has passed. */
    static final long NEVER = Long.MIN_VALUE / 2;

    private static final long FORGET_MILLIS = 2 * MemberSelection.REPLACE_MILLIS;

    /**
     * @param answeredAt when a call of this node last succeeded, which a call in the other direction does not show
     * @param healthyAt when the node last reported no failure
     */
    private record Contact(MemberStatus status, long heardAt, long answeredAt, long healthyAt) {}

    private final Map<String, Contact> byId = new TreeMap<>();
    private final LongSupplier clock;

    Contacts(LongSupplier clock) {
        this.clock = clock;
    }

    void add(MemberStatus status, boolean isAnswer) {
        long now = clock.getAsLong();
        Contact last = byId.get(status.sender().id());
        if (last == null) {
            last = new Contact(status, now, NEVER, NEVER);
            // A node with a new id has given up the one that it had.
            byId.values()
                    .removeIf(other -> now - other.heardAt() > FORGET_MILLIS
                            || other.status()
                                    .sender()
                                    .address()
                                    .equals(status.sender().address()));
        }
        byId.put(
                status.sender().id(),
                new Contact(
                        status,
                        now,
                        isAnswer ? now : last.answeredAt(),
                        status.failure().isEmpty() ? now : last.healthyAt()));
    }

    /** Returns the status of a node if it is at most as old as a lease. */
    Optional<MemberStatus> recent(String id) {
        return Optional.ofNullable(byId.get(id)).filter(this::isRecent).map(Contact::status);
    }

    /** A node can return with another address or name. */
    CatalogueMember asAnnounced(CatalogueMember member) {
        return recent(member.id()).map(MemberStatus::sender).orElse(member);
    }

    List<MemberStatus> recent() {
        return byId.values().stream()
                .filter(this::isRecent)
                .map(Contact::status)
                .toList();
    }

    private boolean isRecent(Contact contact) {
        return clock.getAsLong() - contact.heardAt() < Failover.LEASE_MILLIS;
    }

    boolean wasCopying(String id) {
        Contact contact = byId.get(id);
        return contact != null && contact.status().phase() == ServerPhase.COPYING;
    }

    long sinceHeard(String id) {
        return since(id, Contact::heardAt);
    }

    long sinceAnswer(String id) {
        return since(id, Contact::answeredAt);
    }

    long sinceHealthy(String id) {
        return since(id, Contact::healthyAt);
    }

    private long since(String id, ToLongFunction<Contact> time) {
        Contact contact = byId.get(id);
        return clock.getAsLong() - (contact == null ? NEVER : time.applyAsLong(contact));
    }
}
