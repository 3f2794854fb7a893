package dev.anvil.gateway.admin;

import static dev.anvil.runtime.failure.RequestArguments.read;
import static dev.anvil.runtime.membership.ClusterView.MAX_MAINTENANCE;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.admin.v1.CountNodeShardsResponse;
import dev.anvil.admin.v1.DriveShards;
import dev.anvil.admin.v1.GetDrainPreviewRequest;
import dev.anvil.admin.v1.GetDrainPreviewResponse;
import dev.anvil.admin.v1.GetViewRequest;
import dev.anvil.admin.v1.ListLostDrivesResponse;
import dev.anvil.admin.v1.Node;
import dev.anvil.admin.v1.NodeState;
import dev.anvil.admin.v1.RemovalPreview;
import dev.anvil.admin.v1.SetMaintenanceRequest;
import dev.anvil.admin.v1.SetNodeStateRequest;
import dev.anvil.blob.BlobIoSettings;
import dev.anvil.catalogue.peer.CensusProtoConverter;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.gateway.protocol.grpc.ApiCaller;
import dev.anvil.metadata.v1.CountShardsRequest;
import dev.anvil.metadata.v1.GetCensusRequest;
import dev.anvil.metadata.v1.MeasureBlobsRequest;
import dev.anvil.metadata.v1.MeasureBlobsResponse;
import dev.anvil.metadata.v1.NoteChangeRequest;
import dev.anvil.metadata.v1.NoteChangeResponse;
import dev.anvil.model.DriveId;
import dev.anvil.model.HumanDurationFormat;
import dev.anvil.model.HumanReadableText;
import dev.anvil.model.redundancy.CatalogueMembers;
import dev.anvil.model.redundancy.CatalogueServer;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.failure.ServiceFailure.Kind;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.peer.MembershipProtoConverter;
import dev.anvil.status.NodeInfo;
import java.time.Duration;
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
        return scans.run(
                ApiCaller.current().adminRole(),
                () -> shardsOn(find(node, view()).drives()));
    }

    private CountNodeShardsResponse shardsOn(List<String> drives) {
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

    ListLostDrivesResponse lostDrives() {
        ClusterView view = view();
        GetCensusRequest request = GetCensusRequest.newBuilder()
                .setDrives(CensusProtoConverter.message(topology(view)))
                .build();
        return ListLostDrivesResponse.newBuilder()
                .addAllDriveIds(backends.census().getCensus(request).getNeededDrivesList().stream()
                        .filter(id -> DrainSubject.find(id, view).isEmpty()
                                && !view.getGivenUpDrivesList().contains(id))
                        .toList())
                .build();
    }

    private static DriveTopology topology(ClusterView view) {
        return DriveTopology.of(MembershipProtoConverter.view(view));
    }

    private DrainSubject find(String named, ClusterView view) {
        return DrainSubject.find(named, view).orElseGet(() -> {
            if (!lostDrives().getDriveIdsList().contains(named)) {
                throw new ServiceFailure(
                        Kind.NOT_FOUND,
                        "NO_SUCH_NODE",
                        "unknown node '" + named + "': list the nodes with `anvil admin nodes list`");
            }
            return DrainSubject.ofDrive(named, "");
        });
    }

    private ClusterView view() {
        return backends.membership().getView(GetViewRequest.getDefaultInstance());
    }

    GetDrainPreviewResponse preview(GetDrainPreviewRequest request) {
        return scans.run(ApiCaller.current().adminRole(), () -> {
            ClusterView view = view();
            DrainSubject subject = find(request.getNodeId(), view);
            if (request.hasReplacement()) {
                DriveView _ = read(request.getReplacement(), drive -> MembershipProtoConverter.drive(drive));
                view = subject.withReplacement(view, request.getReplacement());
            }
            boolean hasFailover = redundancy.get().catalogue().stream().anyMatch(CatalogueServer::hasFailover);
            GetDrainPreviewResponse.Builder preview = forecast(subject, view, hasFailover, true).toBuilder();
            if (preview.getObstacle().isEmpty()) {
                obstacleOfLocks(subject, request.getLossConfirmation(), request.getNodeId(), subject.drainCommand())
                        .ifPresent(preview::setObstacle);
            }
            return preview.build();
        });
    }

    private GetDrainPreviewResponse forecast(
            DrainSubject subject, ClusterView view, boolean hasFailover, boolean checksSpace) {
        if (subject.isDrive() && subject.owner(view).isEmpty()) {
            return GetDrainPreviewResponse.newBuilder()
                    .setObstacle("No node has this drive. If it is gone for good, run `" + subject.removalCommand(true)
                            + "`.")
                    .build();
        }
        if (subject.isLastDrive(view)) {
            return GetDrainPreviewResponse.newBuilder().setObstacle(LAST_DRIVE).build();
        }
        Set<DriveId> drives = CensusProtoConverter.drives(subject.drives());
        return new DrainForecast(
                        MembershipProtoConverter.view(view),
                        drives,
                        checksSpace ? this::measure : _ -> MeasureBlobsResponse.getDefaultInstance())
                .response(hasFailover);
    }

    private MeasureBlobsResponse measure(Set<DriveId> drives) {
        return backends.shardCounts()
                .measureBlobs(MeasureBlobsRequest.newBuilder()
                        .addAllDriveIds(drives.stream().map(DriveId::toString).toList())
                        .setSmallBytes(BlobIoSettings.DEFAULT.smallBytes())
                        .build());
    }

    /**
     * Even a drain that keeps the redundancy needs the secret. Gateways learn of each other's drains by gossip, so each
     * of several drains can look harmless while they are not together.
     */
    private Optional<String> obstacleOfLocks(DrainSubject subject, String confirmation, String named, String command) {
        return subject.drives().isEmpty() ? Optional.empty() : lockedData.obstacle(confirmation, named, command);
    }

    ClusterView setState(SetNodeStateRequest request) {
        if (request.getState() == NodeState.NODE_STATE_UP) {
            return changeState(request);
        }
        // The checks of a change must see the previous one.
        synchronized (this) {
            return changeState(request);
        }
    }

    private ClusterView changeState(SetNodeStateRequest request) {
        ClusterView view = view();
        DrainSubject subject = find(request.getNodeId(), view);
        String detail = request.getState().name().replace("NODE_STATE_", "");
        if (request.getState() == NodeState.NODE_STATE_DRAINING) {
            String obstacle = obstacleOfLocks(
                            subject, request.getLossConfirmation(), request.getNodeId(), subject.drainCommand())
                    .orElseGet(() -> forecast(subject, view, false, !(request.getReplaced() && subject.isDrive()))
                            .getObstacle());
            if (!obstacle.isEmpty()) {
                throw new ServiceFailure(
                        Kind.PRECONDITION, "CANNOT_DRAIN", request.getNodeId() + " cannot be drained. " + obstacle);
            }
        } else if (request.getState() == NodeState.NODE_STATE_DECOMMISSIONED) {
            RemovalPreview removal = removal(request, subject, view);
            if (!removal.getObstacle().isEmpty()) {
                throw new ServiceFailure(
                        Kind.PRECONDITION,
                        "CANNOT_REMOVE",
                        request.getNodeId() + " cannot be removed. " + removal.getObstacle());
            }
            detail += (request.getAcceptLoss() ? ", loss accepted" : "")
                    + (removal.getUnreadableObjects() > 0 ? ", even if objects are unreadable" : "");
        }
        recordChange(subject.isDrive() ? "drive.state" : "node.state", subject, detail);
        return backends.membership()
                .setNodeState(request.toBuilder().setNodeId(subject.id()).build());
    }

    ClusterView setMaintenance(SetMaintenanceRequest request) {
        Duration duration = Duration.ofSeconds(request.getSeconds());
        if (duration.isNegative() || duration.compareTo(MAX_MAINTENANCE) > 0) {
            throw ServiceFailure.invalid("maintenance lasts at most " + MAX_MAINTENANCE.toDays()
                    + " days: announce it again later, or drain the node");
        }
        DrainSubject node = find(request.getNodeId(), view());
        if (node.isDrive() || node.drives().isEmpty()) {
            throw ServiceFailure.invalid(
                    "'" + request.getNodeId() + "' is not a node with drives: see `anvil admin nodes list`");
        }
        recordChange("node.maintenance", node, duration.isZero() ? "ended" : HumanDurationFormat.format(duration));
        return backends.membership()
                .setMaintenance(request.toBuilder()
                        .setNodeId(DrainSubject.nodeId(node.services().getFirst()))
                        .build());
    }

    RemovalPreview previewRemoval(SetNodeStateRequest request) {
        return scans.run(ApiCaller.current().adminRole(), () -> {
            ClusterView view = view();
            return removal(request, find(request.getNodeId(), view), view);
        });
    }

    /** Decides for both the preview and the removal. */
    private RemovalPreview removal(SetNodeStateRequest request, DrainSubject subject, ClusterView view) {
        boolean acceptLoss = request.getAcceptLoss();
        RedundancyReport report = redundancy.get();
        return obstacleOfLocks(
                        subject, request.getLossConfirmation(), request.getNodeId(), subject.removalCommand(acceptLoss))
                .or(() -> subject.isLastDrive(view) ? Optional.of(LAST_DRIVE) : Optional.empty())
                .or(() -> acceptLoss ? obstacleOfWorkingDrives(subject, view) : obstacleOfShards(subject))
                .or(() -> subject.isDrive() ? Optional.empty() : obstacleOfCatalogue(subject, view, report, acceptLoss))
                .map(obstacle ->
                        RemovalPreview.newBuilder().setObstacle(obstacle).build())
                .orElseGet(() -> acceptLoss
                        ? loss(subject, report, request.getAcceptedUnreadableObjects())
                        : RemovalPreview.getDefaultInstance());
    }

    /** An empty disk in the place of a lost drive has its path, so it is easily named by mistake. */
    private static Optional<String> obstacleOfWorkingDrives(DrainSubject subject, ClusterView view) {
        if (NodeInfo.active(view).stream()
                .flatMap(node -> node.drives().stream())
                .anyMatch(drive -> drive.state() == NodeInfo.State.LOADING
                        && subject.drives().contains(drive.driveId()))) {
            return Optional.of("Its data is not lost, but still loading: `anvil status` shows the progress.");
        }
        if (topology(view).readable().stream()
                .noneMatch(drive -> subject.drives().contains(drive.id().toString()))) {
            return Optional.empty();
        }
        return Optional.of("It works, so its data can be moved without a loss: run `" + subject.drainCommand()
                + "`. If you mean a lost drive, take its id from `anvil admin drives list`.");
    }

    private Optional<String> obstacleOfShards(DrainSubject subject) {
        long shards = totalShards(subject);
        return shards == 0
                ? Optional.empty()
                : Optional.of("Objects have " + HumanReadableText.count(shards, "shard")
                        + " there: drain it first, and wait until it has none." + " If it is gone for good, run `"
                        + subject.removalCommand(true) + "`.");
    }

    private long totalShards(DrainSubject subject) {
        return shardsOn(subject.drives()).getDrivesList().stream()
                .mapToLong(DriveShards::getShards)
                .sum();
    }

    /** The drives do not work, so a complete count already describes the objects without them. */
    private RemovalPreview loss(DrainSubject subject, RedundancyReport before, long acceptedUnreadable) {
        boolean wasCounted = isCounted(before);
        long shards = wasCounted ? totalShards(subject) : 0;
        // Counting the shards can take minutes, in which another drive may fail.
        RedundancyReport report = wasCounted ? redundancy.get() : before;
        RemovalPreview.Builder preview = RemovalPreview.newBuilder();
        if (!isCounted(report)) {
            return preview.setCounting(report.isCounting())
                    .setObstacle("It is not known yet what would be lost. " + report.weakestPart())
                    .build();
        }
        if (shards == 0) {
            return preview.build();
        }
        long unreadable = report.objects().unreadable();
        preview.setUnreadableObjects(unreadable)
                .addLosses("This gives up " + HumanReadableText.count(shards, "shard") + " on " + subject.label()
                        + " for good.")
                .addLosses(
                        unreadable == 0
                                ? "Every object can be read without them."
                                        + " They are rebuilt when other drives can take them."
                                : HumanReadableText.count(unreadable, "object")
                                        + " cannot be read now, and may be lost with them."
                                        + " `anvil admin verify` lists the objects.")
                .addLosses("Redundancy without them: " + report.text());
        if (unreadable > acceptedUnreadable) {
            preview.setObstacle("It may be needed for " + HumanReadableText.count(unreadable, "unreadable object")
                    + ". Bring back as many nodes and drives as you can: giving them up makes no object readable."
                    + " To accept the loss of these objects, run `" + subject.removalCommand(true)
                    + " --even-if-unreadable`.");
        }
        return preview.build();
    }

    private static boolean isCounted(RedundancyReport report) {
        return report.isKnown() && !report.isCounting();
    }

    private static Optional<String> obstacleOfCatalogue(
            DrainSubject node, ClusterView view, RedundancyReport report, boolean acceptLoss) {
        if (report.catalogue().isEmpty() && report.scheme() != null) {
            throw new ServiceFailure(
                    Kind.UNAVAILABLE,
                    "MEMBERS_UNKNOWN",
                    "the catalogue does not say whether it needs this node: try again");
        }
        CatalogueMembers members = CatalogueMembers.of(report.catalogue());
        String id = DrainSubject.nodeId(node.services().getFirst());
        Set<String> staying = view.getNodesList().stream()
                .filter(other -> !DrainSubject.nodeId(other).equals(id))
                .filter(other -> other.getState() == NodeState.NODE_STATE_UP
                        || other.getState() == NodeState.NODE_STATE_DRAINING)
                .filter(other -> other.getDrivesCount() > 0)
                .map(Node::getGrpcAddress)
                .collect(Collectors.toSet());
        return node.services().stream()
                .flatMap(service -> members.obstacleToRemoval(service.getGrpcAddress(), staying, acceptLoss).stream())
                .findFirst()
                .map(obstacle -> "It stays, because " + obstacle + ".");
    }

    /**
     * Called before the change, because the audit log is in another service: an entry without a change is better than a
     * change without an entry.
     */
    private void recordChange(String action, DrainSubject subject, String detail) {
        NoteChangeResponse _ = backends.audit()
                .noteChange(NoteChangeRequest.newBuilder()
                        .setAction(action)
                        .setSubject(subject.label())
                        .setDetail(detail)
                        .build());
    }
}
