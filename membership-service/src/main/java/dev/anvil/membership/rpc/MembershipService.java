package dev.anvil.membership.rpc;

import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.admin.v1.GetViewRequest;
import dev.anvil.admin.v1.SetMaintenanceRequest;
import dev.anvil.admin.v1.SetNodeStateRequest;
import dev.anvil.membership.peer.ClusterProtoConverter;
import dev.anvil.membership.v1.Announcement;
import dev.anvil.membership.v1.ForgetDrivesRequest;
import dev.anvil.membership.v1.MembershipServiceGrpc;
import dev.anvil.membership.view.MembershipView;
import dev.anvil.membership.view.NodeEntry;
import dev.anvil.membership.view.NodeIntent;
import dev.anvil.membership.view.NodeRegistry;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.failure.ServiceFailure.Kind;
import dev.anvil.runtime.membership.DriveView;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The gRPC service through which services register and watch the registry. */
final class MembershipService extends MembershipServiceGrpc.MembershipServiceImplBase {
    /** Each stream uses one waiting virtual thread. */
    static final int MAX_STREAMS = 10_000;

    private final NodeRegistry registry;
    private final Consumer<NodeIntent> requests;
    private final Function<MembershipView, ClusterView> toMessage;
    private final AnnouncementRefusals refusals;
    private final InstantSource clock;
    private final Set<RegistrationStreamHandler> streams = ConcurrentHashMap.newKeySet();
    private volatile boolean closing;

    MembershipService(
            NodeRegistry registry,
            Consumer<NodeIntent> requests,
            Function<MembershipView, ClusterView> toMessage,
            AnnouncementRefusals refusals,
            InstantSource clock) {
        this.registry = registry;
        this.requests = requests;
        this.toMessage = toMessage;
        this.refusals = refusals;
        this.clock = clock;
    }

    @Override
    public StreamObserver<Announcement> register(StreamObserver<ClusterView> responses) {
        if (closing) {
            throw new ServiceFailure(Kind.UNAVAILABLE, "CLOSING", "this peer is stopping: use another one");
        }
        if (streams.size() >= MAX_STREAMS) {
            throw new ServiceFailure(
                    Kind.EXHAUSTED,
                    "TOO_MANY_STREAMS",
                    "this peer already has " + MAX_STREAMS + " registered services");
        }
        RegistrationStreamHandler stream = new RegistrationStreamHandler(
                registry, toMessage, (ServerCallStreamObserver<ClusterView>) responses, refusals, streams::remove);
        streams.add(stream);
        stream.open();
        return stream;
    }

    @Override
    public void getView(GetViewRequest request, StreamObserver<ClusterView> responses) {
        responses.onNext(toMessage.apply(registry.view()));
        responses.onCompleted();
    }

    @Override
    public void setNodeState(SetNodeStateRequest request, StreamObserver<ClusterView> responses) {
        NodeId node = read(request.getNodeId(), NodeId::parse);
        boolean known = registry.view().entries().stream()
                .map(NodeEntry::announcement)
                .anyMatch(announcement -> announcement.belongsTo(node));
        Set<DriveId> drives = drivesOf(node);
        if (!known && request.getAcceptLoss()) {
            // Only the catalogue may remember this drive.
            drives = Set.of(new DriveId(node.value()));
        } else if (!known && drives.isEmpty()) {
            throw new ServiceFailure(
                    Kind.NOT_FOUND,
                    "NO_SUCH_NODE",
                    "unknown node " + node + ": list the nodes with `anvil admin nodes list`");
        }
        NodeIntent.RequestedState requestedState = ClusterProtoConverter.requestedState(request.getState());
        requests.accept(new NodeIntent(
                node,
                requestedState,
                clock.instant(),
                requestedState == NodeIntent.RequestedState.DECOMMISSION ? drives : Set.of()));
        responses.onNext(toMessage.apply(registry.view()));
        responses.onCompleted();
    }

    @Override
    public void setMaintenance(SetMaintenanceRequest request, StreamObserver<ClusterView> responses) {
        Instant now = Instant.ofEpochMilli(clock.millis());
        requests.accept(NodeIntent.maintenance(
                read(request.getNodeId(), NodeId::parse), now, now.plusSeconds(request.getSeconds())));
        responses.onNext(toMessage.apply(registry.view()));
        responses.onCompleted();
    }

    @Override
    public void forgetDrives(ForgetDrivesRequest request, StreamObserver<ClusterView> responses) {
        registry.forgetDrives(request.getDriveIdsList().stream()
                .map(id -> read(id, DriveId::parse))
                .collect(Collectors.toSet()));
        responses.onNext(toMessage.apply(registry.view()));
        responses.onCompleted();
    }

    /** Returns the drives of the node with this id, or the one drive that has it. */
    private Set<DriveId> drivesOf(NodeId node) {
        return registry.view().entries().stream()
                .map(NodeEntry::announcement)
                .flatMap(announcement -> announcement.drives().stream()
                        .filter(drive -> announcement.belongsTo(node)
                                || drive.id().value().equals(node.value())))
                .map(DriveView::id)
                .limit(dev.anvil.membership.view.Announcement.MAX_DRIVES)
                .collect(Collectors.toSet());
    }

    int streams() {
        return streams.size();
    }

    /** Ends all streams during shutdown, so that their services connect to another peer immediately. */
    void closeStreams() {
        closing = true;
        streams.forEach(RegistrationStreamHandler::closeForShutdown);
    }
}
