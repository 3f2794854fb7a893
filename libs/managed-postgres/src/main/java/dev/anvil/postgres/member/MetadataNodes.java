package dev.anvil.postgres.member;

import dev.anvil.failover.Roster;
import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The nodes that run a metadata service. Thread-safe. */
public final class MetadataNodes {
    /**
     * Each metadata service takes up to 36 of the 400 connections of PostgreSQL. The rest is for commands, and for
     * nodes that were not counted.
     */
    public static final int MAX = 8;

    private static final Duration MAX_START = Duration.ofMinutes(10);

    /** The times at which nodes were admitted. They appear in the view only after their start. */
    private final Map<String, Long> admitted = new HashMap<>();

    /** Returns the addresses of the running metadata services. A service outside of a network announces none. */
    public static List<HostPort> in(ClusterView view) {
        return view.nodes(NodeRole.METADATA).stream()
                .filter(node -> node.state() == NodeState.UP || node.state() == NodeState.DRAINING)
                .map(NodeView::address)
                .filter(address -> !address.host().equals(EmbeddedPostgres.LOCALHOST))
                .distinct()
                .sorted(Comparator.comparing(HostPort::toString))
                .toList();
    }

    /** A node at the address of a member is always admitted, because it replaces that member. */
    synchronized boolean admit(String applicant, Roster roster, ClusterView view) {
        admitted.values().removeIf(nanos -> System.nanoTime() - nanos > MAX_START.toNanos());
        Set<String> known = new HashSet<>(admitted.keySet());
        roster.listed().forEach(member -> known.add(member.address()));
        in(view).forEach(address -> known.add(address.toString()));
        if (applicant.isEmpty() || (known.size() >= MAX && !known.contains(applicant))) {
            return false;
        }
        admitted.put(applicant, System.nanoTime());
        return true;
    }
}
