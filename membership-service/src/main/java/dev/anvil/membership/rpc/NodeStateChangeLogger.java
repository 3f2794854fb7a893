package dev.anvil.membership.rpc;

import dev.anvil.membership.view.Announcement;
import dev.anvil.membership.view.MembershipView;
import dev.anvil.membership.view.NodeEntry;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs each state change of a node once. A node is a process with all its services, and its state is the worst of
 * theirs, as in {@code anvil admin nodes list}. Nodes with the same change in one interval share a line, so that a
 * network failure in a cluster of hundreds does not flood the log.
 */
final class NodeStateChangeLogger {
    private static final Logger LOG = LoggerFactory.getLogger(NodeStateChangeLogger.class);

    /**
     * The roles in the order in which their address is used to name a node: the gateway first, then the storage node.
     */
    private static final List<NodeRole> ADDRESS_PRIORITY =
            List.of(NodeRole.GATEWAY, NodeRole.STORAGE, NodeRole.METADATA, NodeRole.MEMBERSHIP, NodeRole.GC_WORKER);

    private record Node(String address, NodeState state) {}

    private record StateTransition(
            @Nullable NodeState before, @Nullable NodeState now) {}

    private final Duration suspectAfter;
    private final Duration pruneAfter;
    private Map<String, Node> known = Map.of();

    NodeStateChangeLogger(Duration suspectAfter, Duration pruneAfter) {
        this.suspectAfter = suspectAfter;
        this.pruneAfter = pruneAfter;
    }

    void logChanges(MembershipView view) {
        Map<String, Node> current = nodes(view);
        Map<StateTransition, List<String>> changes = new LinkedHashMap<>();
        TreeSet<String> names = new TreeSet<>(known.keySet());
        names.addAll(current.keySet());
        for (String name : names) {
            Node before = known.get(name);
            Node now = current.get(name);
            StateTransition change =
                    new StateTransition(before == null ? null : before.state(), now == null ? null : now.state());
            if (change.before() != change.now()) {
                Node latest = now == null ? Objects.requireNonNull(before) : now;
                changes.computeIfAbsent(change, _ -> new ArrayList<>()).add(latest.address() + " (" + name + ")");
            }
        }
        known = current;
        changes.forEach((change, nodes) -> LOG.atLevel(level(change))
                .log(
                        "{} {}: {} -> {}, {}",
                        nodes.size() == 1 ? "Node" : nodes.size() + " nodes",
                        String.join(", ", nodes),
                        nameOf(change.before()),
                        nameOf(change.now()),
                        reason(change)));
    }

    private static Map<String, Node> nodes(MembershipView view) {
        Map<String, List<NodeEntry>> services = new TreeMap<>();
        for (NodeEntry entry : view.entries()) {
            Announcement announcement = entry.announcement();
            String name = announcement.processNodeId().isEmpty()
                    ? announcement.node().toString()
                    : announcement.processNodeId();
            services.computeIfAbsent(name, _ -> new ArrayList<>()).add(entry);
        }
        Map<String, Node> nodes = new TreeMap<>();
        services.forEach((name, entries) -> {
            entries.sort(Comparator.comparingInt(
                    entry -> ADDRESS_PRIORITY.indexOf(entry.announcement().role())));
            NodeState worst = entries.stream()
                    .map(NodeEntry::state)
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            nodes.put(name, new Node(entries.getFirst().announcement().address(), worst));
        });
        return nodes;
    }

    private static String nameOf(@Nullable NodeState state) {
        return state == null ? "unknown" : state.name().toLowerCase(Locale.ROOT);
    }

    private static Level level(StateTransition change) {
        boolean isWarning = change.now() == NodeState.SUSPECT
                || change.now() == NodeState.LOST
                || (change.now() == NodeState.DOWN && change.before() == NodeState.SUSPECT);
        return isWarning ? Level.WARN : Level.INFO;
    }

    private String reason(StateTransition change) {
        return switch (change.now()) {
            case null ->
                change.before() == NodeState.DOWN || change.before() == NodeState.SUSPECT
                        ? "removed: it did not return and has no drives"
                        : "removed: it was stopped and has no drives";
            case UP -> change.before() == null ? "joined" : "reachable again";
            case JOINING -> "starting, and not connected to the other peers yet";
            case SUSPECT ->
                "no heartbeat for " + suspectAfter.toSeconds() + " s, or connection lost: requests wait less for it";
            case DOWN ->
                change.before() == NodeState.SUSPECT
                        ? "still no heartbeat: its drives count as unreachable"
                        : "stopped: its drives count as unreachable until it returns";
            case LOST ->
                "no heartbeat for " + pruneAfter.toSeconds()
                        + " s: objects may still have shards on its drives; start it again, or see `anvil admin nodes`";
            case DRAINING -> "draining, as requested by an administrator";
            case DECOMMISSIONED -> "decommissioned, as requested by an administrator";
        };
    }
}
