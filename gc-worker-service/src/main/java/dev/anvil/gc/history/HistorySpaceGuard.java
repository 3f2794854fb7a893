package dev.anvil.gc.history;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callOnce;

import dev.anvil.metadata.v1.DropOldestHistoryRequest;
import dev.anvil.metadata.v1.DropOldestHistoryResponse;
import dev.anvil.metadata.v1.HistoryCatalogueGrpc;
import dev.anvil.metadata.v1.HistoryCatalogueGrpc.HistoryCatalogueBlockingStub;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import io.grpc.Channel;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/**
 * Deletes the oldest history so that a share of the space remains free. The space is what Anvil uses plus what it could
 * still use, so files of other programs on the same file system do not make it appear scarce. Only the worker with the
 * lowest id does this.
 */
@Component
@EnableConfigurationProperties(HistorySpaceSettings.class)
final class HistorySpaceGuard implements BackgroundTask.Work {
    private static final Logger LOG = LoggerFactory.getLogger(HistorySpaceGuard.class);
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final Duration DROP_WAIT = Duration.ofSeconds(20);

    /** The drives of a blob with 4+2. */
    private static final int DRIVES_PER_BLOB = 6;

    /** The bytes on drives for one byte of an object with 4+2 and 8+4. */
    private static final double OVERHEAD = 1.5;

    /** For the tasks that delete shards, and for the next view. */
    private static final Duration REPORTING_DELAY = Duration.ofSeconds(10);

    /** Deleted history whose space the drives do not report as free yet. */
    private record Pending(Instant until, long bytes) {}

    private final Deque<Pending> pending = new ArrayDeque<>();
    private final HistoryCatalogueBlockingStub history;
    private final NodeId self;
    private final Supplier<ClusterView> views;
    private final Duration untilFree;
    private final InstantSource clock;

    HistorySpaceGuard(
            Channel metadata,
            NodeId self,
            Supplier<ClusterView> views,
            HistorySpaceSettings settings,
            InstantSource clock) {
        this.history = HistoryCatalogueGrpc.newBlockingStub(metadata);
        this.self = self;
        this.views = views;
        this.untilFree = settings.reclaimDelay().plus(REPORTING_DELAY);
        this.clock = clock;
    }

    @Override
    public Duration run() {
        Instant now = clock.instant();
        pending.removeIf(dropped -> dropped.until().isBefore(now));
        ClusterView view = views.get();
        if (view.settling() || !view.isFirstWorker(self)) {
            return PAUSE;
        }
        long bytes = (long) (missingBytes(view) / OVERHEAD)
                - pending.stream().mapToLong(Pending::bytes).sum();
        if (bytes <= 0) {
            return PAUSE;
        }
        DropOldestHistoryRequest request =
                DropOldestHistoryRequest.newBuilder().setBytes(bytes).build();
        DropOldestHistoryResponse dropped = callOnce(history, DROP_WAIT, stub -> stub.dropOldestHistory(request));
        if (dropped.getBytes() == 0) {
            return PAUSE;
        }
        pending.add(new Pending(clock.instant().plus(untilFree), dropped.getBytes()));
        LOG.warn(
                "The oldest history was deleted, because the drives have little free space: {} bytes",
                dropped.getBytes());
        return dropped.getExhausted() || dropped.getBytes() >= bytes ? PAUSE : Duration.ofMillis(1);
    }

    /**
     * A single full drive does not stop writes, and a single empty one is not sufficient for them. History is spread
     * over all drives, so each of them gains only its part of a deletion. Drives that are away for a while still count,
     * because deleted history does not return with them.
     */
    private static double missingBytes(ClusterView view) {
        List<Double> missing = view.nodes(NodeRole.STORAGE).stream()
                .filter(node ->
                        node.state() != NodeState.DRAINING && !node.state().isWorseThan(NodeState.DOWN))
                .flatMap(node -> node.drives().stream()
                        .filter(drive -> drive.readable() && !view.draining().contains(drive.id()))
                        .map(drive -> missingBytes(node, drive)))
                .sorted()
                .toList();
        if (missing.isEmpty()) {
            return 0;
        }
        int needed = Math.min(missing.size() / 2 + 1, DRIVES_PER_BLOB);
        return Math.max(
                missing.stream().mapToDouble(Double::doubleValue).sum(), missing.get(needed - 1) * missing.size());
    }

    /** A node that is away frees nothing, so the same bytes would be missing again after every deletion. */
    private static double missingBytes(NodeView node, DriveView drive) {
        long missing = -drive.freeBytesAbove(DriveView.SCARCE_SHARE);
        return (double) (node.state() == NodeState.UP ? missing : Math.min(0, missing));
    }

    @Bean
    BackgroundTask historySpaceTask() {
        return new BackgroundTask("history-space", this);
    }
}
