package dev.anvil.gateway.peer;

import dev.anvil.blob.peer.GrpcDrivesClient;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.storage.v1.ConfirmStartRequest;
import dev.anvil.storage.v1.ShardServiceGrpc.ShardServiceBlockingStub;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells each storage node that has just started when this gateway reaches it, and when no object waits for a repair.
 * Only then does the node let a rolling update continue. Its class {@code RolloutGate} describes the protocol.
 */
final class StartConfirmations implements BackgroundTask.Work {
    private static final Logger LOG = LoggerFactory.getLogger(StartConfirmations.class);
    private static final int CONCURRENT_NODES = 16;
    private static final Duration MIN_PAUSE = Duration.ofMillis(500);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(10);

    /** A rebuild can take hours, and the catalogue must not spend them on answering whether it has ended. */
    private static final int PAUSE_PER_CHECK = 10;

    /** A new view wakes the task. */
    private static final Duration IDLE_PAUSE = Duration.ofHours(1);

    private final NodeId self;
    private final Supplier<ClusterView> views;
    private final GrpcDrivesClient drives;
    private final Supplier<Optional<String>> obstacle;
    private volatile List<NodeId> starting = List.of();

    private record Reached(NodeView node, Supplier<ShardServiceBlockingStub> stubs) {}

    /** @param obstacle tells why no node may stop */
    StartConfirmations(
            NodeId self, Supplier<ClusterView> views, GrpcDrivesClient drives, Supplier<Optional<String>> obstacle) {
        this.self = self;
        this.views = views;
        this.drives = drives;
        this.obstacle = obstacle;
    }

    /** Returns whether the view has a starting node that the last run has not seen. */
    boolean hasNews(ClusterView view) {
        return startingNodes(view).stream().anyMatch(node -> !starting.contains(node.id()));
    }

    private static List<NodeView> startingNodes(ClusterView view) {
        return view.nodes(NodeRole.STORAGE).stream()
                .filter(node -> node.starting() && node.state() != NodeState.DOWN)
                .toList();
    }

    @Override
    public Duration run() {
        // A view that arrives from now on wakes the task again.
        starting = List.of();
        List<NodeView> nodes = startingNodes(views.get());
        starting = nodes.stream().map(NodeView::id).toList();
        List<Reached> asking = nodes.stream()
                .gather(Gatherers.mapConcurrent(CONCURRENT_NODES, this::confirmReach))
                .flatMap(Optional::stream)
                .toList();
        if (asking.isEmpty()) {
            return nodes.isEmpty() ? IDLE_PAUSE : MIN_PAUSE;
        }
        // The check must begin after the node has heard from all gateways.
        long began = System.nanoTime();
        String reason = obstacle.get().orElse("");
        Duration pause = Duration.ofNanos(System.nanoTime() - began).multipliedBy(PAUSE_PER_CHECK);
        asking.forEach(reached -> call(reached, request(reached.node()).setObstacle(reason)));
        return Collections.min(List.of(Collections.max(List.of(pause, MIN_PAUSE)), MAX_PAUSE));
    }

    /** Returns the node if it asks for the state of the objects. */
    private Optional<Reached> confirmReach(NodeView node) {
        return drives.connect(node)
                .map(stubs -> new Reached(node, stubs))
                .filter(reached -> call(reached, request(node)));
    }

    private ConfirmStartRequest.Builder request(NodeView node) {
        return ConfirmStartRequest.newBuilder()
                .setGatewayId(self.toString())
                .setNodeId(node.id().toString());
    }

    private static boolean call(Reached reached, ConfirmStartRequest.Builder request) {
        try {
            return reached.stubs().get().confirmStart(request.build()).getAsksForObstacle();
        } catch (StatusRuntimeException e) {
            // The node's health names this gateway, and the next run tries again.
            LOG.debug(
                    "Cannot confirm the start of a storage node: {}: {}",
                    reached.node().address(),
                    e.getStatus());
            return false;
        }
    }
}
