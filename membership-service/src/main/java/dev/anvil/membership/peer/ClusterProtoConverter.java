package dev.anvil.membership.peer;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.admin.v1.Node;
import dev.anvil.membership.view.Announcement;
import dev.anvil.membership.view.MembershipView;
import dev.anvil.membership.view.NodeEntry;
import dev.anvil.membership.view.NodeIntent;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.RegionName;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.peer.MembershipProtoConverter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Converts between protobuf messages and domain types. */
public final class ClusterProtoConverter {
    private ClusterProtoConverter() {}

    public static Announcement announcement(dev.anvil.membership.v1.Announcement message) {
        if (message.getGrpcAddress().isEmpty()) {
            throw ServiceFailure.invalid("node " + message.getNodeId() + " announces no address");
        }
        return new Announcement(
                NodeId.parse(message.getNodeId()),
                role(message.getRole()),
                message.getGrpcAddress(),
                message.getZone(),
                message.getDrivesList().stream()
                        .map(MembershipProtoConverter::drive)
                        .toList(),
                message.getProcessNodeId(),
                message.getName(),
                false,
                0,
                0,
                message.getTaskProblems(),
                message.getStarting());
    }

    public static ClusterView view(
            MembershipView view, RegionName region, String clusterAddress, List<String> warnings) {
        return ClusterView.newBuilder()
                .setVersion(view.version())
                .setRegion(region.value())
                .setClusterAddress(clusterAddress)
                .addAllWarnings(warnings)
                .addAllGivenUpDrives(
                        view.givenUp().stream().map(DriveId::toString).sorted().toList())
                .addAllDrainingDrives(
                        view.draining().stream().map(DriveId::toString).sorted().toList())
                .putAllMaintenanceUntilMillis(view.maintenanceUntil().entrySet().stream()
                        .collect(Collectors.toMap(
                                drive -> drive.getKey().toString(),
                                drive -> drive.getValue().toEpochMilli())))
                .setSettling(view.settling())
                .addAllNodes(
                        view.entries().stream().map(ClusterProtoConverter::node).toList())
                .build();
    }

    /** Returns the message for a service that has the previous view. */
    public static ClusterView changes(
            MembershipView previous, MembershipView view, Function<MembershipView, ClusterView> toMessage) {
        Map<NodeId, NodeEntry> removed = new HashMap<>();
        List<NodeEntry> changed = new ArrayList<>();
        if (view.version() != previous.version()) {
            previous.entries().forEach(entry -> removed.put(entry.announcement().node(), entry));
            for (NodeEntry entry : view.entries()) {
                if (!entry.equals(removed.remove(entry.announcement().node()))) {
                    changed.add(entry);
                }
            }
        }
        return toMessage
                .apply(new MembershipView(
                        view.version(),
                        changed,
                        view.settling(),
                        view.givenUp(),
                        view.draining(),
                        view.maintenanceUntil()))
                .toBuilder()
                .setChangesOnly(true)
                .addAllRemovedNodeIds(
                        removed.keySet().stream().map(NodeId::toString).toList())
                .build();
    }

    static Node node(NodeEntry entry) {
        Announcement announcement = entry.announcement();
        return Node.newBuilder()
                .setNodeId(announcement.node().toString())
                .setRole(MembershipProtoConverter.role(announcement.role()))
                .setGrpcAddress(announcement.address())
                .setZone(announcement.zone())
                .setState(state(entry.state()))
                .setSinceMillis(entry.since().toEpochMilli())
                .addAllDrives(announcement.drives().stream()
                        .map(MembershipProtoConverter::drive)
                        .toList())
                .setProcessNodeId(announcement.processNodeId())
                .setName(announcement.name())
                .setUnreachable(announcement.unreachable())
                .setMissingLinks(announcement.missingLinks())
                .setRevision(announcement.revision())
                .setTaskProblems(announcement.taskProblems())
                .setStarting(announcement.starting())
                .build();
    }

    static dev.anvil.membership.v1.Intent intent(NodeIntent intent) {
        var message = dev.anvil.membership.v1.Intent.newBuilder();
        intent.maintenanceUntil().map(Instant::toEpochMilli).ifPresent(message::setMaintenanceUntilMillis);
        return message.setNodeId(intent.node().toString())
                .setState(
                        switch (intent.requestedState()) {
                            case SERVE -> dev.anvil.admin.v1.NodeState.NODE_STATE_UP;
                            case DRAIN -> dev.anvil.admin.v1.NodeState.NODE_STATE_DRAINING;
                            case DECOMMISSION -> dev.anvil.admin.v1.NodeState.NODE_STATE_DECOMMISSIONED;
                        })
                .setAtMillis(intent.at().toEpochMilli())
                .addAllDriveIds(intent.drives().stream().map(DriveId::toString).toList())
                .build();
    }

    static NodeIntent intent(dev.anvil.membership.v1.Intent intent) {
        return new NodeIntent(
                NodeId.parse(intent.getNodeId()),
                requestedState(intent.getState()),
                Instant.ofEpochMilli(intent.getAtMillis()),
                intent.getDriveIdsList().stream().map(DriveId::parse).collect(Collectors.toSet()),
                intent.hasMaintenanceUntilMillis()
                        ? Optional.of(Instant.ofEpochMilli(intent.getMaintenanceUntilMillis()))
                        : Optional.empty());
    }

    /** Converts an operator's request. */
    public static NodeIntent.RequestedState requestedState(dev.anvil.admin.v1.NodeState state) {
        return switch (state) {
            case NODE_STATE_UP -> NodeIntent.RequestedState.SERVE;
            case NODE_STATE_DRAINING -> NodeIntent.RequestedState.DRAIN;
            case NODE_STATE_DECOMMISSIONED -> NodeIntent.RequestedState.DECOMMISSION;
            case NODE_STATE_UNSPECIFIED,
                    NODE_STATE_JOINING,
                    NODE_STATE_SUSPECT,
                    NODE_STATE_DOWN,
                    NODE_STATE_LOST,
                    UNRECOGNIZED ->
                throw ServiceFailure.invalid(
                        "the state of a node can be set to up, draining or decommissioned, not " + state);
        };
    }

    /** @throws IllegalArgumentException if the message contains values that no service could have announced */
    static NodeEntry nodeEntry(Node node) {
        return new NodeEntry(
                new Announcement(
                        NodeId.parse(node.getNodeId()),
                        role(node.getRole()),
                        node.getGrpcAddress(),
                        node.getZone(),
                        node.getDrivesList().stream()
                                .map(MembershipProtoConverter::drive)
                                .toList(),
                        node.getProcessNodeId(),
                        node.getName(),
                        node.getUnreachable(),
                        node.getMissingLinks(),
                        node.getRevision(),
                        node.getTaskProblems(),
                        node.getStarting()),
                MembershipProtoConverter.state(node.getState())
                        .orElseThrow(() -> new IllegalArgumentException("unknown state of a node")),
                Instant.ofEpochMilli(node.getSinceMillis()));
    }

    private static NodeRole role(dev.anvil.admin.v1.Role role) {
        return MembershipProtoConverter.role(role)
                .orElseThrow(() -> ServiceFailure.invalid("a node must announce a role"));
    }

    private static dev.anvil.admin.v1.NodeState state(NodeState state) {
        return switch (state) {
            case JOINING -> dev.anvil.admin.v1.NodeState.NODE_STATE_JOINING;
            case UP -> dev.anvil.admin.v1.NodeState.NODE_STATE_UP;
            case SUSPECT -> dev.anvil.admin.v1.NodeState.NODE_STATE_SUSPECT;
            case DOWN -> dev.anvil.admin.v1.NodeState.NODE_STATE_DOWN;
            case DRAINING -> dev.anvil.admin.v1.NodeState.NODE_STATE_DRAINING;
            case LOST -> dev.anvil.admin.v1.NodeState.NODE_STATE_LOST;
            case DECOMMISSIONED -> dev.anvil.admin.v1.NodeState.NODE_STATE_DECOMMISSIONED;
        };
    }
}
