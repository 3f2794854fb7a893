package dev.anvil.gateway.background.alert;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callOnce;

import dev.anvil.metadata.v1.AlertCatalogueGrpc;
import dev.anvil.metadata.v1.AlertCatalogueGrpc.AlertCatalogueBlockingStub;
import dev.anvil.metadata.v1.LeaseReceiverRequest;
import dev.anvil.metadata.v1.LeaseReceiverResponse;
import dev.anvil.model.NodeId;
import dev.anvil.model.finding.Finding;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.message.UuidBytes;
import io.grpc.Channel;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Chooses one gateway for each receiver, and keeps what the receiver was told. */
public final class AlertLeases {
    /** The open problems that a receiver knows, and the time of its last message. */
    public record Told(List<Finding> problems, Instant time) {
        public static final Told NOTHING = new Told(List.of(), Instant.EPOCH);
    }

    private final AlertCatalogueBlockingStub stub;
    private final Supplier<ClusterView> cluster;
    private final NodeId gateway;

    AlertLeases(Channel metadata, Supplier<ClusterView> cluster, NodeId gateway) {
        this.stub = AlertCatalogueGrpc.newBlockingStub(metadata);
        this.cluster = cluster;
        this.gateway = gateway;
    }

    /**
     * Takes or renews the lease, and returns what is stored. Returns empty if another gateway has the lease.
     *
     * @param update stored only if this gateway had the previous lease
     */
    Optional<Told> lease(String receiver, Optional<Told> update) {
        LeaseReceiverRequest request = LeaseReceiverRequest.newBuilder()
                .setGatewayId(UuidBytes.of(gateway.value()))
                .setReceiver(receiver)
                .setDocument(update.map(FindingJsonCodec::write).orElse(""))
                .build();
        LeaseReceiverResponse response = callOnce(() -> stub.leaseReceiver(request));
        return response.hasDocument() ? Optional.of(FindingJsonCodec.told(response.getDocument())) : Optional.empty();
    }

    /** Larger clusters have no standbys on their drives, and only one of their gateways should collect findings. */
    boolean mayLapse() {
        return cluster.get().up(NodeRole.GATEWAY).count() <= 2;
    }

    /**
     * Returns whether this gateway reports an outage of the catalogue, during which there are no leases. The oldest
     * gateway does, because one that has started during the outage cannot read the stored receivers.
     */
    boolean reportsOutages() {
        return cluster.get()
                .up(NodeRole.GATEWAY)
                .noneMatch(other -> other.id().toString().compareTo(gateway.toString()) < 0);
    }
}
