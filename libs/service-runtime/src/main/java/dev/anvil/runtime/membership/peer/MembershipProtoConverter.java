package dev.anvil.runtime.membership.peer;

import com.google.protobuf.ByteString;
import dev.anvil.admin.v1.Drive;
import dev.anvil.admin.v1.Node;
import dev.anvil.admin.v1.Role;
import dev.anvil.membership.v1.Announcement;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.background.BackgroundTaskRegistry;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeAnnouncement;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.message.UuidBytes;
import dev.anvil.runtime.setting.HostPort;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Converts between protobuf messages and domain types. Unknown values of newer peers are omitted. */
public final class MembershipProtoConverter {
    private MembershipProtoConverter() {}

    static Announcement announcement(NodeAnnouncement self, String processNodeId, String nodeName) {
        return Announcement.newBuilder()
                .setNodeId(self.id().toString())
                .setRole(role(self.role()))
                .setGrpcAddress(self.address().toString())
                .setZone(self.zone())
                .setProcessNodeId(processNodeId)
                .setName(nodeName)
                .setTaskProblems(BackgroundTaskRegistry.problems())
                .setStarting(self.starting())
                .addAllDrives(self.drives().stream()
                        .map(MembershipProtoConverter::drive)
                        .toList())
                .build();
    }

    public static ClusterView view(dev.anvil.admin.v1.ClusterView view) {
        return ClusterView.of(
                        view.getVersion(),
                        view.getSettling(),
                        view.getNodesList().stream()
                                .flatMap(node -> node(node).stream())
                                .toList(),
                        view.getGivenUpDrivesList().stream().map(DriveId::parse).collect(Collectors.toSet()),
                        lostSince(view.getNodesList()))
                .withLostNodes(lostNodes(view.getNodesList()))
                .withMaintenance(view.getMaintenanceUntilMillisMap().keySet().stream()
                        .map(DriveId::parse)
                        .collect(Collectors.toSet()))
                .withDraining(view.getDrainingDrivesList().stream()
                        .map(DriveId::parse)
                        .collect(Collectors.toSet()));
    }

    private static Map<DriveId, Instant> lostSince(List<Node> nodes) {
        Map<DriveId, Instant> lostSince = new HashMap<>();
        for (Node node : nodes) {
            if (node.getState() == dev.anvil.admin.v1.NodeState.NODE_STATE_LOST) {
                Instant since = Instant.ofEpochMilli(node.getSinceMillis());
                node.getDrivesList().forEach(drive -> lostSince.put(DriveId.parse(drive.getDriveId()), since));
            }
        }
        return lostSince;
    }

    private static Map<DriveId, NodeId> lostNodes(List<Node> nodes) {
        Map<DriveId, NodeId> lost = new HashMap<>();
        for (Node node : nodes) {
            if (node.getState() == dev.anvil.admin.v1.NodeState.NODE_STATE_LOST) {
                node.getDrivesList()
                        .forEach(drive -> lost.put(DriveId.parse(drive.getDriveId()), NodeId.parse(node.getNodeId())));
            }
        }
        return lost;
    }

    private static Optional<NodeView> node(Node node) {
        Optional<NodeRole> role = role(node.getRole());
        if (role.isEmpty() || node.getGrpcAddress().isEmpty()) {
            return Optional.empty();
        }
        List<DriveView> drives = node.getDrivesList().stream()
                .map(MembershipProtoConverter::drive)
                .toList();
        // Services cannot use lost nodes, and only need to know their drives.
        return state(node.getState())
                .filter(state -> state != NodeState.LOST)
                .map(state -> new NodeView(
                        NodeId.parse(node.getNodeId()),
                        role.get(),
                        HostPort.parse("grpc_address", node.getGrpcAddress()),
                        node.getZone(),
                        state,
                        Instant.ofEpochMilli(node.getSinceMillis()),
                        drives,
                        node.getUnreachable(),
                        node.getMissingLinks(),
                        node.getStarting()));
    }

    public static Drive drive(DriveView drive) {
        return Drive.newBuilder()
                .setDriveId(drive.id().toString())
                .setCapacityBytes(drive.capacityBytes())
                .setUsedBytes(drive.usedBytes())
                .setWritable(drive.writable())
                .setReadable(drive.readable())
                .setDiskId(drive.diskId())
                .setUsableBytes(drive.space().usableBytes())
                .setIndexBytes(drive.space().indexBytes())
                .setPreparedBytes(drive.space().preparedBytes())
                .setDeadBytes(drive.space().deadBytes())
                .setFolder(drive.details().folder())
                .setDevice(drive.details().device())
                .setProblem(drive.details().problem())
                .setLoading(drive.details().loading())
                .setLatencyMicros(drive.latencyMicros())
                .setSlow(drive.slow())
                .setRotating(drive.rotating())
                .setCatalogueId(drive.details().catalogue().map(UuidBytes::of).orElse(ByteString.EMPTY))
                .setReplacedDriveId(
                        drive.details().replaced().map(DriveId::toString).orElse(""))
                .build();
    }

    public static DriveView drive(Drive drive) {
        return new DriveView(
                DriveId.parse(drive.getDriveId()),
                drive.getCapacityBytes(),
                drive.getUsedBytes(),
                drive.getWritable(),
                drive.getReadable(),
                drive.getDiskId(),
                new DriveView.Space(
                        drive.getUsableBytes(), drive.getDeadBytes(), drive.getIndexBytes(), drive.getPreparedBytes()),
                new DriveView.Details(
                        drive.getFolder(),
                        drive.getDevice(),
                        drive.getProblem(),
                        Optional.of(drive.getReplacedDriveId())
                                .filter(id -> !id.isEmpty())
                                .map(DriveId::parse),
                        drive.getLoading(),
                        Optional.of(drive.getCatalogueId())
                                .filter(id -> !id.isEmpty())
                                .map(UuidBytes::toUuid)),
                drive.getLatencyMicros(),
                drive.getSlow(),
                drive.getRotating());
    }

    public static Role role(NodeRole role) {
        return switch (role) {
            case GATEWAY -> Role.ROLE_GATEWAY;
            case METADATA -> Role.ROLE_METADATA;
            case STORAGE -> Role.ROLE_STORAGE;
            case MEMBERSHIP -> Role.ROLE_MEMBERSHIP;
            case GC_WORKER -> Role.ROLE_GC_WORKER;
        };
    }

    public static Optional<NodeRole> role(Role role) {
        return switch (role) {
            case ROLE_GATEWAY -> Optional.of(NodeRole.GATEWAY);
            case ROLE_METADATA -> Optional.of(NodeRole.METADATA);
            case ROLE_STORAGE -> Optional.of(NodeRole.STORAGE);
            case ROLE_MEMBERSHIP -> Optional.of(NodeRole.MEMBERSHIP);
            case ROLE_GC_WORKER -> Optional.of(NodeRole.GC_WORKER);
            case ROLE_UNSPECIFIED, UNRECOGNIZED -> Optional.empty();
        };
    }

    public static Optional<NodeState> state(dev.anvil.admin.v1.NodeState state) {
        return switch (state) {
            case NODE_STATE_JOINING -> Optional.of(NodeState.JOINING);
            case NODE_STATE_UP -> Optional.of(NodeState.UP);
            case NODE_STATE_SUSPECT -> Optional.of(NodeState.SUSPECT);
            case NODE_STATE_DOWN -> Optional.of(NodeState.DOWN);
            case NODE_STATE_DRAINING -> Optional.of(NodeState.DRAINING);
            case NODE_STATE_DECOMMISSIONED -> Optional.of(NodeState.DECOMMISSIONED);
            case NODE_STATE_LOST -> Optional.of(NodeState.LOST);
            case NODE_STATE_UNSPECIFIED, UNRECOGNIZED -> Optional.empty();
        };
    }
}
