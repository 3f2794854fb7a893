package dev.anvil.gateway.admin;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.admin.v1.CountNodeShardsResponse;
import dev.anvil.admin.v1.Drive;
import dev.anvil.admin.v1.DriveShards;
import dev.anvil.admin.v1.GetDrainPreviewResponse;
import dev.anvil.admin.v1.GetViewRequest;
import dev.anvil.admin.v1.Node;
import dev.anvil.admin.v1.NodeState;
import dev.anvil.admin.v1.SetNodeStateRequest;
import dev.anvil.blob.BlobIoSettings;
import dev.anvil.gateway.protocol.grpc.ApiCaller;
import dev.anvil.metadata.v1.CountShardsRequest;
import dev.anvil.metadata.v1.MeasureBlobsRequest;
import dev.anvil.metadata.v1.MeasureBlobsResponse;
import dev.anvil.metadata.v1.NoteChangeRequest;
import dev.anvil.metadata.v1.NoteChangeResponse;
import dev.anvil.model.DriveId;
import dev.anvil.model.redundancy.CatalogueMembers;
import dev.anvil.model.redundancy.CatalogueServer;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.failure.ServiceFailure.Kind;
import dev.anvil.runtime.membership.peer.MembershipProtoConverter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Drains and removes nodes and single drives, unless the cluster still needs them. */
final class DrainAdministration {
    private static final String LAST_DRIVE =
            "Its node has no other drive in service. Add one first, or drain the node.";

    private final AdminBackendClients backends;
    private final ScanLimiter scans = new ScanLimiter();
    private final LockedDataGuard lockedData;
    private final Supplier<RedundancyReport> redundancy;

    DrainAdministration(
            AdminBackendClients backends, LockedDataGuard lockedData, Supplier<RedundancyReport> redundancy) {
        this.redundancy = redundancy;
        this.backends = backends;
        this.lockedData = lockedData;
    }

    CountNodeShardsResponse countShards(String node) {
        return scans.run(ApiCaller.current().adminRole(), () -> shardsOf(node));
    }

    private CountNodeShardsResponse shardsOf(String node) {
        List<String> drives = drivesOf(node);
        List<Long> counts = backends.shardCounts()
                .countShards(
                        CountShardsRequest.newBuilder().addAllDriveIds(drives).build())
                .getCountsList();
        CountNodeShardsResponse.Builder response = CountNodeShardsResponse.newBuilder();
        for (int i = 0; i < drives.size(); i++) {
            response.addDrives(
                    DriveShards.newBuilder().setDriveId(drives.get(i)).setShards(counts.get(i)));
        }
        return response.build();
    }

    /** Returns the drives of a node, or the one drive that has this id. */
    private List<String> drivesOf(String subject) {
        return ownerOf(subject, view()).isPresent()
                ? List.of(subject)
                : services(subject).stream()
                        .flatMap(service -> service.getDrivesList().stream())
                        .map(Drive::getDriveId)
                        .distinct()
                        .toList();
    }

    private static Optional<Node> ownerOf(String driveId, ClusterView view) {
        return view.getNodesList().stream()
                .filter(node -> node.getDrivesList().stream()
                        .anyMatch(drive -> drive.getDriveId().equals(driveId)))
                .findFirst();
    }

    private ClusterView view() {
        return backends.membership().getView(GetViewRequest.getDefaultInstance());
    }

    GetDrainPreviewResponse preview(String subject) {
        return scans.run(
                ApiCaller.current().adminRole(),
                () -> preview(subject, redundancy.get().catalogue().stream().anyMatch(CatalogueServer::hasFailover)));
    }

    private GetDrainPreviewResponse preview(String subject, boolean hasFailover) {
        ClusterView view = view();
        if (isLastDrive(subject, view)) {
            return GetDrainPreviewResponse.newBuilder().setObstacle(LAST_DRIVE).build();
        }
        Set<DriveId> drives = drivesOf(subject).stream().map(DriveId::parse).collect(Collectors.toSet());
        return new DrainForecast(MembershipProtoConverter.view(view), drives, this::measure).response(hasFailover);
    }

    private MeasureBlobsResponse measure(Set<DriveId> drives) {
        return backends.shardCounts()
                .measureBlobs(MeasureBlobsRequest.newBuilder()
                        .addAllDriveIds(drives.stream().map(DriveId::toString).toList())
                        .setSmallBytes(BlobIoSettings.DEFAULT.smallBytes())
                        .build());
    }

    /** A node whose drives are all drained counts as drained itself, and gives up its part in the catalogue. */
    private static boolean isLastDrive(String driveId, ClusterView view) {
        return ownerOf(driveId, view)
                .filter(node -> node.getDrivesList().stream()
                        .map(Drive::getDriveId)
                        .allMatch(id -> id.equals(driveId)
                                || view.getDrainingDrivesList().contains(id)))
                .isPresent();
    }

    /** Finds all services of a node by its own id, that of one of its services, or its name. */
    private List<Node> services(String node) {
        List<Node> all = view().getNodesList();
        List<Node> withId = all.stream()
                .filter(service -> service.getNodeId().equals(node)
                        || service.getProcessNodeId().equals(node))
                .toList();
        List<Node> services = withId.isEmpty()
                ? all.stream().filter(service -> service.getName().equals(node)).toList()
                : withId;
        if (services.stream().map(DrainAdministration::nodeId).distinct().count() > 1) {
            throw new ServiceFailure(
                    Kind.INVALID,
                    "AMBIGUOUS_NAME",
                    "several nodes have the name '" + node + "': give the id from `anvil admin nodes list`");
        }
        if (services.isEmpty()) {
            throw new ServiceFailure(
                    Kind.NOT_FOUND,
                    "NO_SUCH_NODE",
                    "unknown node '" + node + "': list the nodes with `anvil admin nodes list`");
        }
        return services;
    }

    private static String nodeId(Node service) {
        return service.getProcessNodeId().isEmpty() ? service.getNodeId() : service.getProcessNodeId();
    }

    ClusterView setState(SetNodeStateRequest request) {
        boolean shrinks = request.getState() == NodeState.NODE_STATE_DRAINING
                || (request.getState() == NodeState.NODE_STATE_DECOMMISSIONED && !request.getAcceptLoss());
        if (!shrinks) {
            return changeState(request);
        }
        // Changes that are harmless alone must not pass their checks at the same time.
        synchronized (this) {
            protectLockedData(request);
            return changeState(request);
        }
    }

    /** The removal of an empty drive is checked too, because it narrows the scheme that running drains write. */
    private void protectLockedData(SetNodeStateRequest request) {
        String subject = request.getNodeId();
        if (!lockedData.lacksConfirmation(request.getLossConfirmation(), subject)) {
            return;
        }
        if (preview(subject, false).getNeedsConsent()) {
            String command = ownerOf(subject, view()).isPresent() ? "drives remove " : "nodes drain ";
            lockedData.requireConfirmation(request.getLossConfirmation(), subject, "anvil admin " + command + subject);
        }
    }

    private ClusterView changeState(SetNodeStateRequest named) {
        if (named.getState() == NodeState.NODE_STATE_DRAINING) {
            String obstacle = preview(named.getNodeId(), false).getObstacle();
            if (!obstacle.isEmpty()) {
                throw new ServiceFailure(
                        Kind.PRECONDITION, "CANNOT_DRAIN", named.getNodeId() + " cannot be drained. " + obstacle);
            }
        }
        return ownerOf(named.getNodeId(), view())
                .map(owner -> setDriveState(named, owner))
                .orElseGet(() -> setNodeState(named));
    }

    private ClusterView setDriveState(SetNodeStateRequest request, Node owner) {
        String id = request.getNodeId();
        if (request.getState() == NodeState.NODE_STATE_DECOMMISSIONED) {
            if (isLastDrive(id, view())) {
                throw new ServiceFailure(Kind.PRECONDITION, "LAST_DRIVE", "drive " + id + " stays. " + LAST_DRIVE);
            }
            if (request.getAcceptLoss()) {
                requireAcceptableLoss(request, "anvil admin drives remove " + id + " --accept-loss");
            } else if (shardsOf(id).getDrives(0).getShards() > 0) {
                throw new ServiceFailure(
                        Kind.PRECONDITION,
                        "NOT_EMPTY",
                        "objects have shards on drive " + id + ": drain it first, or accept the loss");
            }
        }
        String folder = owner.getDrivesList().stream()
                .filter(drive -> drive.getDriveId().equals(id))
                .map(Drive::getFolder)
                .collect(Collectors.joining());
        recordChange("drive.state", request, owner.getName().isEmpty() ? folder : folder + " of " + owner.getName());
        return backends.membership().setNodeState(request);
    }

    private ClusterView setNodeState(SetNodeStateRequest named) {
        List<Node> services = services(named.getNodeId());
        SetNodeStateRequest request = services.getFirst().getName().equals(named.getNodeId())
                ? named.toBuilder().setNodeId(nodeId(services.getFirst())).build()
                : named;
        boolean removal = request.getState() == NodeState.NODE_STATE_DECOMMISSIONED;
        if (removal && request.getAcceptLoss()) {
            requireAcceptableLoss(named, "anvil admin nodes decommission " + request.getNodeId() + " --accept-loss");
        } else if (removal) {
            long shards = shardsOf(request.getNodeId()).getDrivesList().stream()
                    .mapToLong(DriveShards::getShards)
                    .sum();
            if (shards > 0) {
                throw new ServiceFailure(
                        Kind.PRECONDITION,
                        "NOT_EMPTY",
                        "objects have " + shards + " shards on the drives of node " + request.getNodeId()
                                + ": drain the node first and wait until it has no shards, or accept the loss; the shards are then reconstructed"
                                + " from the other drives");
            }
        }
        if (removal) {
            requireDispensable(services, request);
        }
        recordChange("node.state", request, services.getFirst().getName());
        return backends.membership().setNodeState(request);
    }

    /**
     * A further failure may have happened since Anvil advised giving up these drives. An incomplete count is no
     * obstacle, because adding the replacement starts one, and the repair should not have to wait for it.
     */
    private void requireAcceptableLoss(SetNodeStateRequest request, String command) {
        lockedData.requireConfirmation(request.getLossConfirmation(), request.getNodeId(), command);
        if (!request.getEvenIfUnreadable() && redundancy.get().state() == RedundancyReport.State.UNREADABLE) {
            throw new ServiceFailure(
                    Kind.PRECONDITION,
                    "OBJECTS_UNREADABLE",
                    "some objects are unreadable, and may need the drives that you are giving up. Bring back as many"
                            + " nodes and drives as you can. Giving up drives does not make these objects readable."
                            + " Only if these drives are gone for good, and you accept the loss of the objects, run `"
                            + command + " --even-if-unreadable`");
        }
    }

    private void requireDispensable(List<Node> services, SetNodeStateRequest request) {
        RedundancyReport report = redundancy.get();
        if (report.catalogue().isEmpty() && report.scheme() != null) {
            throw new ServiceFailure(
                    Kind.UNAVAILABLE,
                    "MEMBERS_UNKNOWN",
                    "the catalogue does not say whether it needs this node: try again");
        }
        CatalogueMembers members = CatalogueMembers.of(report.catalogue());
        Set<String> staying = view().getNodesList().stream()
                .filter(other -> !nodeId(other).equals(nodeId(services.getFirst())))
                .filter(other -> other.getState() == NodeState.NODE_STATE_UP
                        || other.getState() == NodeState.NODE_STATE_DRAINING)
                .filter(other -> other.getDrivesCount() > 0)
                .map(Node::getGrpcAddress)
                .collect(Collectors.toSet());
        for (Node service : services) {
            members.obstacleToRemoval(service.getGrpcAddress(), staying, request.getAcceptLoss())
                    .ifPresent(obstacle -> {
                        throw new ServiceFailure(
                                Kind.PRECONDITION,
                                "CATALOGUE_MEMBER",
                                "node " + request.getNodeId() + " stays, because " + obstacle);
                    });
        }
    }

    /**
     * Called before the change, because the audit log is in another service: an entry without a change is better than a
     * change without an entry.
     */
    private void recordChange(String action, SetNodeStateRequest request, String name) {
        NoteChangeResponse _ = backends.audit()
                .noteChange(NoteChangeRequest.newBuilder()
                        .setAction(action)
                        .setSubject(name.isEmpty() ? request.getNodeId() : name + " (" + request.getNodeId() + ")")
                        .setDetail(request.getState().name().replace("NODE_STATE_", "")
                                + (request.getAcceptLoss() ? ", loss accepted" : "")
                                + (request.getEvenIfUnreadable() ? ", even if objects are unreadable" : ""))
                        .build());
    }
}
