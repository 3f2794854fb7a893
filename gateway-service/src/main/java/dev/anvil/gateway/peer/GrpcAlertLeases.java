package dev.anvil.gateway.peer;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callOnce;

import dev.anvil.gateway.backend.cluster.GatewayAnnouncementSource;
import dev.anvil.gateway.background.alert.AlertLeases;
import dev.anvil.gateway.background.alert.FindingJsonCodec;
import dev.anvil.metadata.v1.AlertCatalogueGrpc;
import dev.anvil.metadata.v1.LeaseReceiverRequest;
import dev.anvil.metadata.v1.LeaseReceiverResponse;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.message.UuidBytes;
import io.grpc.Channel;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

@Component
final class GrpcAlertLeases implements AlertLeases {
    private final AlertCatalogueGrpc.AlertCatalogueBlockingStub stub;
    private final Supplier<ClusterView> cluster;
    private final NodeId gateway;

    GrpcAlertLeases(Channel metadata, Supplier<ClusterView> cluster, GatewayAnnouncementSource announcements) {
        this.stub = AlertCatalogueGrpc.newBlockingStub(metadata);
        this.cluster = cluster;
        this.gateway = announcements.nodeId();
    }

    @Override
    public Optional<Told> lease(String receiver, Optional<Told> update) {
        LeaseReceiverRequest request = LeaseReceiverRequest.newBuilder()
                .setGatewayId(UuidBytes.of(gateway.value()))
                .setReceiver(receiver)
                .setDocument(update.map(FindingJsonCodec::write).orElse(""))
                .build();
        LeaseReceiverResponse response = callOnce(() -> stub.leaseReceiver(request));
        return response.hasDocument() ? Optional.of(FindingJsonCodec.told(response.getDocument())) : Optional.empty();
    }

    /** The oldest gateway does, because one that has started during the outage cannot read the stored receivers. */
    @Override
    public boolean reportsOutages() {
        return cluster.get()
                .up(NodeRole.GATEWAY)
                .noneMatch(other -> other.id().toString().compareTo(gateway.toString()) < 0);
    }
}
