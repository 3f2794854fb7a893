package dev.anvil.gateway.peer;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callOnce;
import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callWithRetries;

import com.google.protobuf.ByteString;
import dev.anvil.admin.v1.ClusterView;
import dev.anvil.admin.v1.CountTasksRequest;
import dev.anvil.admin.v1.CountTasksResponse;
import dev.anvil.admin.v1.EventTargetStatus;
import dev.anvil.admin.v1.GetRebalancingRequest;
import dev.anvil.admin.v1.GetSweepStateRequest;
import dev.anvil.admin.v1.GetTrafficRequest;
import dev.anvil.admin.v1.GetViewRequest;
import dev.anvil.admin.v1.ListEventTargetsRequest;
import dev.anvil.admin.v1.SpaceDescription;
import dev.anvil.gateway.backend.cluster.GatewayAnnouncementSource;
import dev.anvil.gateway.backend.cluster.SpaceReporter;
import dev.anvil.gateway.background.alert.FindingJsonCodec;
import dev.anvil.gateway.background.finding.StoreFacts;
import dev.anvil.metadata.v1.AlertCatalogueGrpc;
import dev.anvil.metadata.v1.BlobCatalogueGrpc;
import dev.anvil.metadata.v1.ListMassDeletionsRequest;
import dev.anvil.metadata.v1.ListMassDeletionsResponse.Deletion;
import dev.anvil.metadata.v1.ListSharedFindingsRequest;
import dev.anvil.metadata.v1.RebalancingCatalogueGrpc;
import dev.anvil.metadata.v1.RecentTrafficGrpc;
import dev.anvil.metadata.v1.ShareFindingsRequest;
import dev.anvil.metadata.v1.SubscriptionCatalogueGrpc;
import dev.anvil.metadata.v1.TaskQueueGrpc;
import dev.anvil.model.finding.Finding;
import dev.anvil.runtime.message.UuidBytes;
import dev.anvil.status.DrainDelays;
import dev.anvil.status.TrafficStatistics;
import io.grpc.Channel;
import java.time.Instant;
import java.util.List;
import org.springframework.stereotype.Component;

/** Asks the services behind the administration API, without a caller. */
@Component
final class GrpcStoreFacts implements StoreFacts {
    private final Channel metadata;
    private final AlertCatalogueGrpc.AlertCatalogueBlockingStub alerts;
    private final RegisteredMembership membership;
    private final ByteString gateway;
    private final SpaceReporter space;

    GrpcStoreFacts(
            Channel metadata,
            RegisteredMembership membership,
            GatewayAnnouncementSource announcements,
            SpaceReporter space) {
        this.metadata = metadata;
        this.space = space;
        this.alerts = AlertCatalogueGrpc.newBlockingStub(metadata);
        this.membership = membership;
        this.gateway = UuidBytes.of(announcements.nodeId().value());
    }

    @Override
    public ClusterView cluster() {
        return callWithRetries(() -> membership.client().getView(GetViewRequest.getDefaultInstance()));
    }

    @Override
    public SpaceDescription space() {
        return space.get();
    }

    @Override
    public CountTasksResponse tasks() {
        return callWithRetries(
                () -> TaskQueueGrpc.newBlockingStub(metadata).countTasks(CountTasksRequest.getDefaultInstance()));
    }

    @Override
    public DrainDelays drainDelays() {
        return callWithRetries(() -> DrainDelays.of(RebalancingCatalogueGrpc.newBlockingStub(metadata)
                .getRebalancing(GetRebalancingRequest.getDefaultInstance())));
    }

    @Override
    public boolean isDeletionHalted() {
        return callWithRetries(() -> BlobCatalogueGrpc.newBlockingStub(metadata)
                        .getSweepState(GetSweepStateRequest.getDefaultInstance()))
                .getHalted();
    }

    @Override
    public List<TrafficStatistics> traffic(Instant after) {
        GetTrafficRequest request = GetTrafficRequest.newBuilder()
                .setAfterMillis(after.toEpochMilli())
                .build();
        return callWithRetries(() -> RecentTrafficGrpc.newBlockingStub(metadata).getTraffic(request))
                .getSamplesList()
                .stream()
                .map(TrafficStatistics::of)
                .toList();
    }

    @Override
    public List<Deletion> massDeletions() {
        return callOnce(() -> alerts.listMassDeletions(ListMassDeletionsRequest.getDefaultInstance()))
                .getDeletionsList();
    }

    @Override
    public List<EventTargetStatus> eventTargets() {
        ListEventTargetsRequest request = ListEventTargetsRequest.getDefaultInstance();
        var subscriptions = SubscriptionCatalogueGrpc.newBlockingStub(metadata);
        return callOnce(() -> subscriptions.listEventTargets(request)).getTargetsList();
    }

    @Override
    public List<Finding> sharedFindings() {
        ListSharedFindingsRequest request =
                ListSharedFindingsRequest.newBuilder().setGatewayId(gateway).build();
        return callOnce(() -> alerts.listSharedFindings(request)).getDocumentsList().stream()
                .flatMap(document -> FindingJsonCodec.findings(document).stream())
                .toList();
    }

    @Override
    public void share(List<Finding> findings) {
        ShareFindingsRequest request = ShareFindingsRequest.newBuilder()
                .setGatewayId(gateway)
                .setDocument(FindingJsonCodec.write(findings))
                .build();
        var _ = callOnce(() -> alerts.shareFindings(request));
    }
}
