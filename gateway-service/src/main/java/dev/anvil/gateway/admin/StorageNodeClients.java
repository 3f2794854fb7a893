package dev.anvil.gateway.admin;

import dev.anvil.runtime.setting.HostPort;
import dev.anvil.storage.v1.ShardServiceGrpc;
import dev.anvil.storage.v1.ShardServiceGrpc.ShardServiceBlockingStub;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Clients of the storage nodes, with which administrators inspect and change drives. */
final class StorageNodeClients implements AutoCloseable {
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private final Function<HostPort, ManagedChannel> openChannel;

    /** One channel per storage node. */
    private final Map<HostPort, ManagedChannel> channels = new ConcurrentHashMap<>();

    StorageNodeClients(Function<HostPort, ManagedChannel> openChannel) {
        this.openChannel = openChannel;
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
