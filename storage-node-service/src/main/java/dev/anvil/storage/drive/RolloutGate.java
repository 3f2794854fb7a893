package dev.anvil.storage.drive;

import dev.anvil.model.NodeId;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * Tells an orchestrator when it may stop the next node after it has started this one. It is part of the health group
 * {@code rollout}. The node serves its shards all the time, because services find it through membership.
 *
 * <p>While the gate is closed, the node announces that it is starting, and the gateways call it:
 *
 * <ol>
 *   <li>Every gateway confirms that it has connected to the drives. Until then, it may still use a former address.
 *   <li>After that, no new object misses this node. The oldest gateway then reports whether stored objects lack shards,
 *       because they were written during the restart, or because this node has lost its disks.
 * </ol>
 *
 * <p>Once open, the gate stays open until the process ends.
 */
public final class RolloutGate implements HealthIndicator {
    /** What a closed gate costs. */
    enum Mode {
        /** Nothing, so the node waits as long as necessary. */
        STORAGE_ONLY,
        /**
         * The gateway of this process gets no clients. Only one node therefore waits for repairs, and only while all
         * others run.
         */
        WITH_GATEWAY,
        /** The node is not part of a cluster, and the gate is always open. */
        ALONE
    }

    private static final Logger LOG = LoggerFactory.getLogger(RolloutGate.class);
    private static final Comparator<NodeId> OLDEST_FIRST = Comparator.comparing(NodeId::toString);

    private final NodeId self;
    private final Mode mode;
    private final Supplier<ClusterView> views;
    private final Set<NodeId> confirmed = new HashSet<>();
    private String obstacle = "A gateway is checking the objects.";
    private volatile boolean open;

    RolloutGate(NodeId self, Mode mode, Supplier<ClusterView> views) {
        this.self = self;
        this.mode = mode;
        this.views = views;
        this.open = mode == Mode.ALONE;
    }

    public boolean isOpen() {
        return open;
    }

    /** Records that a gateway reaches this node. Returns whether that gateway should now check the objects. */
    public synchronized boolean confirmReach(NodeId gateway) {
        List<NodeId> running = gateways().stream().map(NodeView::id).toList();
        confirmed.add(gateway);
        confirmed.retainAll(running);
        return !open
                && confirmed.containsAll(running)
                && running.stream().min(OLDEST_FIRST).filter(gateway::equals).isPresent();
    }

    /** @param reason why no other node may stop yet; empty if the objects do not prevent that */
    public synchronized void reportObstacle(String reason) {
        obstacle = reason;
        if (!open && (reason.isEmpty() || (mode == Mode.WITH_GATEWAY && !othersServeClients()))) {
            open = true;
            LOG.info("All gateways reach this node{}", reason.isEmpty() ? ", and no object waits for a repair" : "");
        }
    }

    /** Of several nodes that start together, the oldest one waits. */
    private boolean othersServeClients() {
        ClusterView view = views.get();
        List<NodeView> others = view.nodes(NodeRole.STORAGE).stream()
                .filter(node -> !node.id().equals(self) && node.state() != NodeState.DECOMMISSIONED)
                .toList();
        return !others.isEmpty()
                && view.lostSince().isEmpty()
                && others.stream()
                        .allMatch(node -> node.state().mayAnswer()
                                && !(node.starting() && OLDEST_FIRST.compare(node.id(), self) < 0));
    }

    private List<NodeView> gateways() {
        return views.get().nodes(NodeRole.GATEWAY).stream()
                .filter(gateway -> gateway.state() == NodeState.UP || gateway.state() == NodeState.DRAINING)
                .toList();
    }

    /** The other health groups ignore the status UNKNOWN. */
    @Override
    public synchronized Health health() {
        return open
                ? Health.up().build()
                : Health.unknown().withDetail("waiting", reason()).build();
    }

    private String reason() {
        List<NodeView> gateways = gateways();
        List<String> missing = gateways.stream()
                .filter(gateway -> !confirmed.contains(gateway.id()))
                .map(gateway -> gateway.address().toString())
                .toList();
        if (gateways.isEmpty()) {
            return "No gateway is running.";
        }
        return missing.isEmpty()
                ? obstacle
                : "These gateways have not reached this node yet: " + String.join(", ", missing) + ".";
    }
}
