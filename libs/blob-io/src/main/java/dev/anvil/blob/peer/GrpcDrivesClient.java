package dev.anvil.blob.peer;

import dev.anvil.blob.BlobIoSettings;
import dev.anvil.blob.BufferPool;
import dev.anvil.blob.Distance;
import dev.anvil.blob.DrivesClient;
import dev.anvil.blob.ShardDeletionReason;
import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardFailure;
import dev.anvil.blob.ShardRead;
import dev.anvil.blob.ShardUnitRange;
import dev.anvil.blob.ShardWriter;
import dev.anvil.blob.SilenceTimer;
import dev.anvil.model.CatalogueStamp;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.model.Urgency;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.storage.v1.ShardServiceGrpc.ShardServiceBlockingStub;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Keeps one connection per drive in use, at its current address according to the membership service. */
public final class GrpcDrivesClient implements DrivesClient, AutoCloseable {
    private final ServiceChannelFactory channels;
    private final DriveAddresses addresses;
    private final ShardSockets sockets;
    private final BufferPool buffers;
    private final Duration writeTimeout;
    private final Supplier<Optional<CatalogueStamp>> catalogue;
    private final Map<DriveId, DriveConnection> links = new ConcurrentHashMap<>();
    private final NodeProbes probes = new NodeProbes();
    private final Urgency urgency;

    /** Each urgency has its own connections, because a delayed write holds up the others of its stream. */
    private final Map<Urgency, GrpcDrivesClient> derived = new ConcurrentHashMap<>();

    /**
     * @param buffers the pool to which readers of these drives return their buffers
     * @param catalogue the catalogue that owns the shards; empty if it is not known yet, and then drives do not check
     * it
     */
    public GrpcDrivesClient(
            ServiceChannelFactory channels,
            DriveAddresses addresses,
            BlobIoSettings settings,
            BufferPool buffers,
            ShardSockets sockets,
            Supplier<Optional<CatalogueStamp>> catalogue) {
        this.channels = channels;
        this.addresses = addresses;
        this.sockets = sockets;
        this.buffers = buffers;
        this.catalogue = catalogue;
        this.writeTimeout = settings.writeTimeout();
        this.urgency = Urgency.CLIENT;
    }

    private GrpcDrivesClient(GrpcDrivesClient parent, Urgency urgency) {
        this.channels = parent.channels;
        this.addresses = parent.addresses;
        this.sockets = parent.sockets;
        this.buffers = parent.buffers;
        this.catalogue = parent.catalogue;
        this.writeTimeout = parent.writeTimeout;
        this.urgency = urgency;
    }

    @Override
    public DrivesClient at(Urgency wanted) {
        return wanted == urgency ? this : derived.computeIfAbsent(wanted, _ -> new GrpcDrivesClient(this, wanted));
    }

    @Override
    public boolean isSlow(DriveId drive) {
        return addresses.isSlow(drive);
    }

    @Override
    public boolean isRotating(DriveId drive) {
        return addresses.isRotating(drive);
    }

    @Override
    public Distance distanceTo(DriveId drive) {
        Optional<HostPort> address = addresses.addressOf(drive);
        // The connection remembers the slow search for a local address, and does not connect before its first call.
        if (address.isPresent() && link(drive, address.get()).isLocal()) {
            return Distance.OWN_NODE;
        }
        return addresses.isInOwnZone(drive) ? Distance.OWN_ZONE : Distance.OTHER_ZONE;
    }

    @Override
    public boolean isLikelyReachable(DriveId drive) {
        DriveConnection known = links.get(drive);
        boolean failing = known != null && (!known.isLikelyReachable() || (known.cannotConnect() && isSuspect(drive)));
        return !failing && addresses.isUp(drive);
    }

    @Override
    public boolean isSuspect(DriveId drive) {
        DriveConnection known = links.get(drive);
        return addresses.isSuspect(drive) || (known != null && probes.isSilent(known.address()));
    }

    @Override
    public CompletableFuture<?> probeNode(DriveId drive) {
        DriveConnection known = links.get(drive);
        if (known == null || channels.isLocal(known.address())) {
            return CompletableFuture.completedFuture(null);
        }
        return probes.probe(
                known.address(),
                () -> addresses.addressOf(drive).filter(known.address()::equals).isPresent() && known.isNodeSilent());
    }

    @Override
    public Object nodeOf(DriveId drive) {
        return addresses.addressOf(drive);
    }

    @Override
    public void resetFailures(DriveId drive) {
        DriveConnection known = links.get(drive);
        if (known != null) {
            known.resetFailures();
        }
    }

    /**
     * Connects to all drives of a node that has just started, so that the next request can use them.
     *
     * @return stubs for calls to the node, each with a short deadline; empty if a drive was not reached
     */
    public Optional<Supplier<ShardServiceBlockingStub>> connect(NodeView node) {
        List<DriveConnection> connections = node.drives().stream()
                .flatMap(drive -> addresses.addressOf(drive.id()).map(address -> link(drive.id(), address)).stream())
                .toList();
        return !connections.isEmpty() && connections.stream().allMatch(DriveConnection::reconnect)
                ? Optional.of(connections.getFirst()::node)
                : Optional.empty();
    }

    @Override
    public ShardWriter write(DriveId drive, ShardId shard, Duration timeout, SilenceTimer silenceTimer) {
        return link(drive).write(shard, timeout, writeTimeout, silenceTimer);
    }

    @Override
    public ShardRead read(ShardUnitRange range, ShardRead.Listener listener) {
        try {
            return link(range.shard().drive()).read(range, listener);
        } catch (ShardException e) {
            listener.onFailure(e);
            return FailedRead.INSTANCE;
        }
    }

    @Override
    public void delete(DriveId drive, List<ShardId> shards, ShardDeletionReason reason, Duration timeout) {
        link(drive).delete(shards, reason, timeout, addresses);
    }

    private DriveConnection link(DriveId drive) {
        HostPort address = addresses
                .addressOf(drive)
                .orElseThrow(() ->
                        new ShardException(ShardFailure.UNREACHABLE, "drive " + drive + " belongs to no known node"));
        return link(drive, address);
    }

    private DriveConnection link(DriveId drive, HostPort address) {
        DriveConnection known = links.get(drive);
        if (known != null && known.address().equals(address)) {
            return known;
        }
        // If a drive has moved to another node, its connection is replaced and the old one is closed.
        return links.compute(drive, (_, old) -> {
            if (old != null && old.address().equals(address)) {
                return old;
            }
            if (old != null) {
                old.close();
            }
            return new DriveConnection(drive, address, channels, urgency, sockets, buffers, catalogue);
        });
    }

    @Override
    public void close() {
        links.values().forEach(DriveConnection::close);
        links.clear();
        derived.values().forEach(GrpcDrivesClient::close);
    }

    /** A read that failed before it started. */
    private enum FailedRead implements ShardRead {
        INSTANCE;

        @Override
        public void request(int units) {}

        @Override
        public void cancel() {}
    }
}
