package dev.anvil.gateway.admin;

import dev.anvil.model.DriveId;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.storage.v1.ShardServiceGrpc;
import dev.anvil.storage.v1.ShardServiceGrpc.ShardServiceBlockingStub;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** Clients of the storage nodes, with which administrators inspect the contents of drives. */
final class StorageNodeClients implements AutoCloseable {
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private final Supplier<ClusterView> view;
    private final Function<HostPort, ManagedChannel> openChannel;

    /** One channel per storage node. */
    private final Map<HostPort, ManagedChannel> channels = new ConcurrentHashMap<>();

    StorageNodeClients(Supplier<ClusterView> view, Function<HostPort, ManagedChannel> openChannel) {
        this.view = view;
        this.openChannel = openChannel;
    }

    /** Returns a client of the node that has the drive. */
    ShardServiceBlockingStub clientFor(DriveId drive) {
        HostPort address = view.get()
                .nodeOf(drive)
                .filter(node -> node.state().mayAnswer())
                .map(NodeView::address)
                .orElseThrow(() -> new ServiceFailure(
                        ServiceFailure.Kind.UNAVAILABLE,
                        "DRIVE_AWAY",
                        "drive " + drive + " belongs to no reachable node"));
        return clientAt(address);
    }

    ShardServiceBlockingStub clientAt(HostPort address) {
        return ShardServiceGrpc.newBlockingStub(channels.computeIfAbsent(address, openChannel))
                .withDeadlineAfter(DEADLINE.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
        channels.clear();
    }
}
