package dev.anvil.gateway.admin;

import dev.anvil.admin.v1.AddDriveRequest;
import dev.anvil.admin.v1.AddDriveResponse;
import dev.anvil.admin.v1.Drive;
import dev.anvil.admin.v1.GetViewRequest;
import dev.anvil.admin.v1.Node;
import dev.anvil.admin.v1.NodeState;
import dev.anvil.admin.v1.ReleaseDriveRequest;
import dev.anvil.admin.v1.ReleaseDriveResponse;
import dev.anvil.metadata.v1.NoteChangeRequest;
import dev.anvil.metadata.v1.NoteChangeResponse;
import dev.anvil.model.DriveList;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.storage.v1.CloseDriveRequest;
import dev.anvil.storage.v1.DriveStatus;
import dev.anvil.storage.v1.OpenDriveRequest;
import dev.anvil.storage.v1.ShardServiceGrpc.ShardServiceBlockingStub;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Passes changes of drives on to their storage nodes, which check the folders. */
final class DriveAdministration {
    private static final Duration DEADLINE = Duration.ofSeconds(25);
    private static final Pattern PATH = Pattern.compile("/\\P{Cntrl}{1,299}");

    private final AdminBackendClients backends;
    private final StorageNodeClients storageNodes;
    private final LockedDataGuard lockedData;
    private final Supplier<RedundancyReport> redundancy;

    DriveAdministration(
            AdminBackendClients backends,
            StorageNodeClients storageNodes,
            LockedDataGuard lockedData,
            Supplier<RedundancyReport> redundancy) {
        this.backends = backends;
        this.storageNodes = storageNodes;
        this.lockedData = lockedData;
        this.redundancy = redundancy;
    }

    AddDriveResponse add(AddDriveRequest request) {
        String path = request.getPath();
        if (!PATH.matcher(path).matches()
                || request.getEarlierPathsCount() > DriveList.MAX_DRIVES
                || !request.getEarlierPathsList().stream().allMatch(PATH.asMatchPredicate())) {
            throw ServiceFailure.invalid(
                    "give the absolute path of the disk on the machine of its node, such as /mnt/d7");
        }
        Node node = nodesWithDrives().stream()
                .filter(any -> any.getNodeId().equals(request.getNodeId())
                        || (!request.getNodeId().isEmpty()
                                && any.getProcessNodeId().equals(request.getNodeId())))
                .findFirst()
                .orElseThrow(() -> new ServiceFailure(
                        ServiceFailure.Kind.NOT_FOUND,
                        "NO_SUCH_NODE",
                        "no node with drives has this id: see `anvil admin nodes list`"));
        OpenDriveRequest open = OpenDriveRequest.newBuilder()
                .setPath(path)
                .addAllEarlierPaths(request.getEarlierPathsList())
                .setAnyFolder(lockedData.accepts(request.getConfirmation(), path))
                .build();
        if (request.getDryRun()) {
            return AddDriveResponse.newBuilder()
                    .setPreview(clientOf(node).previewDrive(open))
                    .build();
        }
        return AddDriveResponse.newBuilder()
                .setDriveId(change(node, "drive.add", path, client -> client.openDrive(open))
                        .getDriveId())
                .build();
    }

    ReleaseDriveResponse release(ReleaseDriveRequest request) {
        List<Node> nodes = nodesWithDrives();
        for (Node node : nodes) {
            for (Drive drive : node.getDrivesList()) {
                if (drive.getDriveId().equals(request.getDriveId())) {
                    requireDispensable(drive, nodes);
                    if (drive.getReadable()) {
                        lockedData.requireConfirmation(
                                request.getLossConfirmation(),
                                drive.getDriveId(),
                                "anvil admin drives replace " + drive.getDriveId());
                    }
                    CloseDriveRequest close = CloseDriveRequest.newBuilder()
                            .setDriveId(drive.getDriveId())
                            .build();
                    if (!request.getDryRun()) {
                        DriveStatus _ =
                                change(node, "drive.release", drive.getFolder(), client -> client.closeDrive(close));
                    }
                    return ReleaseDriveResponse.getDefaultInstance();
                }
            }
        }
        throw new ServiceFailure(
                ServiceFailure.Kind.NOT_FOUND, "NO_SUCH_DRIVE", "no drive has this id: see `anvil admin drives list`");
    }

    /** The count of the objects lags behind failures, so a working drive is released only while all others work. */
    private void requireDispensable(Drive drive, List<Node> nodes) {
        RedundancyReport report = redundancy.get();
        boolean allWork = nodes.stream()
                .allMatch(node -> answers(node) && node.getDrivesList().stream().allMatch(Drive::getReadable));
        if (!report.isKnown()
                || !report.isReadable()
                || (drive.getReadable() && (!allWork || report.objects().disks() < 1))) {
            throw new ServiceFailure(
                    ServiceFailure.Kind.PRECONDITION,
                    "DRIVE_NEEDED",
                    "objects may depend on " + drive.getFolder()
                            + " (see `anvil status`): restore the redundancy first, or mount"
                            + " the new disk elsewhere and run `anvil admin drives replace DRIVE NEW_PATH`");
        }
    }

    private List<Node> nodesWithDrives() {
        return backends.membership().getView(GetViewRequest.getDefaultInstance()).getNodesList().stream()
                .filter(node -> node.getDrivesCount() > 0 && node.getState() != NodeState.NODE_STATE_DECOMMISSIONED)
                .toList();
    }

    private static boolean answers(Node node) {
        return Set.of(NodeState.NODE_STATE_UP, NodeState.NODE_STATE_DRAINING, NodeState.NODE_STATE_SUSPECT)
                .contains(node.getState());
    }

    /** The audit log comes first: an entry without a change is better than a change without an entry. */
    private DriveStatus change(
            Node node, String action, String path, Function<ShardServiceBlockingStub, DriveStatus> call) {
        ShardServiceBlockingStub client = clientOf(node);
        NoteChangeResponse _ = backends.audit()
                .noteChange(NoteChangeRequest.newBuilder()
                        .setAction(action)
                        .setSubject(path + " of " + nameOf(node))
                        .build());
        return call.apply(client);
    }

    private static String nameOf(Node node) {
        return node.getName().isEmpty() ? node.getGrpcAddress() : node.getName();
    }

    private ShardServiceBlockingStub clientOf(Node node) {
        String name = nameOf(node);
        if (!answers(node)) {
            throw new ServiceFailure(
                    ServiceFailure.Kind.PRECONDITION, "NODE_AWAY", "node " + name + " does not answer: start it first");
        }
        return storageNodes
                .clientAt(HostPort.parse("the address of " + name, node.getGrpcAddress()))
                .withDeadlineAfter(DEADLINE.toSeconds(), TimeUnit.SECONDS);
    }
}
