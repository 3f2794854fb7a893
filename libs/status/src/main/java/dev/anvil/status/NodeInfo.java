package dev.anvil.status;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.admin.v1.Node;
import dev.anvil.model.DriveList;
import dev.anvil.model.redundancy.CatalogueMembers;
import dev.anvil.model.redundancy.RedundancyReport;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A process of the cluster with all of its services and drives. Its state is that of its worst service.
 *
 * @param name chosen by an operator, or that of the machine, so that several nodes may have it; empty if unknown
 * @param address the address for clients, or else that of the drives, or else any other
 * @param since when the state began
 * @param starting whether its drives have just started, and gateways or repairs have not caught up with that yet
 */
public record NodeInfo(
        String nodeId,
        String name,
        State state,
        List<String> roles,
        String address,
        String zone,
        Instant since,
        long capacityBytes,
        long usedBytes,
        List<Drive> drives,
        boolean starting) {
    /** The state of a node, from the best to the worst, and three further ones of drives. */
    public enum State {
        UP,
        DRAINING,
        JOINING,
        SUSPECT,
        DOWN,
        LOST,
        DECOMMISSIONED,
        /** A state of a later release. */
        UNKNOWN,
        READ_ONLY,
        LOADING,
        UNREACHABLE;

        public static State of(Node service) {
            return switch (service.getState()) {
                case NODE_STATE_UP -> UP;
                case NODE_STATE_DRAINING -> DRAINING;
                case NODE_STATE_JOINING -> JOINING;
                case NODE_STATE_SUSPECT -> SUSPECT;
                case NODE_STATE_DOWN -> DOWN;
                case NODE_STATE_LOST -> LOST;
                case NODE_STATE_DECOMMISSIONED -> DECOMMISSIONED;
                case NODE_STATE_UNSPECIFIED, UNRECOGNIZED -> UNKNOWN;
            };
        }

        @Override
        public String toString() {
            return EnumWords.of(this);
        }
    }
    /** The service with the first of these roles determines the address of the node. */
    public static final List<String> ROLES = List.of("gateway", "storage", "metadata", "membership", "gc-worker");

    /** The length comes first, so that drive-2 is before drive-10. */
    private static final Comparator<Drive> BY_FOLDER =
            Comparator.comparingInt((Drive drive) -> drive.folder().length()).thenComparing(Drive::folder);

    /**
     * A drive of a node. The drives of a node that is not up have the state of the node.
     *
     * @param folder the path on the machine of the node; empty if unknown, like the device
     * @param problem why the drive is not writable, its progress in loading, or its warnings
     * @param freeBytes this drive's part of the free space of its disk, without the reserve
     * @param disk equal for drives on the same disk
     */
    public record Drive(
            String driveId,
            String folder,
            String device,
            String disk,
            State state,
            String problem,
            long capacityBytes,
            long usedBytes,
            long freeBytes,
            boolean slow) {

        private static final Set<State> READABLE = Set.of(State.UP, State.SUSPECT, State.READ_ONLY, State.DRAINING);

        static Drive of(dev.anvil.admin.v1.Drive drive, boolean unreachable, boolean draining) {
            State usable = draining ? State.DRAINING : drive.getWritable() ? State.UP : State.READ_ONLY;
            State absent = drive.getLoading() ? State.LOADING : State.DOWN;
            return new Drive(
                    drive.getDriveId(),
                    drive.getFolder(),
                    drive.getDevice(),
                    drive.getDiskId() == 0 ? drive.getDriveId() : Long.toHexString(drive.getDiskId()),
                    !drive.getReadable() ? absent : unreachable ? State.UNREACHABLE : usable,
                    drive.getProblem().isEmpty() && drive.getSlow()
                            ? "the disk is much slower than its peers"
                            : drive.getProblem(),
                    drive.getCapacityBytes(),
                    drive.getUsedBytes(),
                    drive.getWritable() ? drive.getUsableBytes() : 0,
                    drive.getSlow());
        }

        /** Returns the folder, or else the id. */
        public String location() {
            return folder.isEmpty() ? driveId : folder;
        }

        /** Returns whether the shards on the drive can be read now. */
        public boolean isReadable() {
            return READABLE.contains(state);
        }

        /** Returns whether the drive takes new shards. Suspect nodes usually answer again within seconds. */
        public boolean isWritable() {
            return state == State.UP || state == State.SUSPECT;
        }

        public boolean isBeingReplaced() {
            return problem.equals(DriveList.BEING_REPLACED);
        }

        /** Returns whether the node is removed or lost. */
        public boolean isGone() {
            return state == State.LOST || state == State.DECOMMISSIONED;
        }

        /** Returns whether the node runs, but no other node can connect to its drives. */
        public boolean isUnreachable() {
            return state == State.UNREACHABLE;
        }

        Drive withNodeState(State nodeState) {
            // A running node does not hide that its drive has failed or is loading.
            boolean isAbsent = state == State.DOWN || state == State.LOADING;
            boolean keepsState = nodeState == State.UP || (isAbsent && READABLE.contains(nodeState));
            return keepsState
                    ? this
                    : new Drive(
                            driveId,
                            folder,
                            device,
                            disk,
                            nodeState,
                            problem,
                            capacityBytes,
                            usedBytes,
                            freeBytes,
                            slow);
        }
    }

    /** Combines the services of each process to a node. A service that runs alone is a node of its own. */
    public static List<NodeInfo> all(ClusterView view) {
        Map<String, List<Node>> byNode = view.getNodesList().stream()
                .collect(Collectors.groupingBy(NodeInfo::idOf, TreeMap::new, Collectors.toList()));
        return byNode.entrySet().stream()
                .map(entry -> of(entry.getKey(), entry.getValue(), view))
                .sorted(Comparator.comparing(NodeInfo::address))
                .toList();
    }

    /** Returns the id of the node to which a service belongs. */
    public static String idOf(Node service) {
        return service.getProcessNodeId().isEmpty() ? service.getNodeId() : service.getProcessNodeId();
    }

    /** Returns the nodes that are not decommissioned. */
    public static List<NodeInfo> active(ClusterView view) {
        return all(view).stream().filter(node -> !node.isDecommissioned()).toList();
    }

    /** Returns whether each service runs as its own process, so that advice about {@code anvil up} does not apply. */
    public static boolean areSeparateServices(List<NodeInfo> nodes) {
        return !nodes.isEmpty() && nodes.stream().allMatch(node -> node.roles().size() == 1);
    }

    /** Returns the drives of a service with their own states, whatever that of the service is. */
    public static List<Drive> drivesOf(Node service, ClusterView view) {
        return service.getDrivesList().stream()
                .map(drive -> Drive.of(
                        drive,
                        service.getUnreachable(),
                        view.getDrainingDrivesList().contains(drive.getDriveId())))
                .toList();
    }

    private static NodeInfo of(String nodeId, List<Node> services, ClusterView view) {
        List<Node> ordered = services.stream()
                .sorted(Comparator.comparingInt((Node service) -> rank(ROLES, EnumWords.of(service.getRole()))))
                .toList();
        State state =
                ordered.stream().map(State::of).max(Comparator.naturalOrder()).orElse(State.DOWN);
        List<Drive> drives = ordered.stream()
                .flatMap(service ->
                        drivesOf(service, view).stream().map(drive -> drive.withNodeState(State.of(service))))
                .sorted(BY_FOLDER)
                .toList();
        return new NodeInfo(
                nodeId,
                ordered.getFirst().getName(),
                state,
                ordered.stream()
                        .map(Node::getRole)
                        .map(EnumWords::of)
                        .distinct()
                        .toList(),
                ordered.getFirst().getGrpcAddress(),
                ordered.getFirst().getZone(),
                ordered.stream()
                        .filter(service -> State.of(service) == state)
                        .map(service -> Instant.ofEpochMilli(service.getSinceMillis()))
                        .min(Comparator.naturalOrder())
                        .orElse(Instant.EPOCH),
                drives.stream().mapToLong(Drive::capacityBytes).sum(),
                drives.stream().mapToLong(Drive::usedBytes).sum(),
                drives,
                ordered.stream().anyMatch(Node::getStarting));
    }

    /** Returns the name, or else the address. */
    public String label() {
        return name.isEmpty() ? address : name;
    }

    /** Returns the shortest end of the folder that no other drive of this node has, such as {@code drive-3}. */
    public String nameOf(Drive drive) {
        String location = drive.location();
        for (int slash = location.lastIndexOf('/'); slash > 0; slash = location.lastIndexOf('/', slash - 1)) {
            String end = location.substring(slash);
            if (drives.stream().filter(other -> other.location().endsWith(end)).count() == 1) {
                return end.substring(1);
            }
        }
        return location;
    }

    public boolean isDecommissioned() {
        return state == State.DECOMMISSIONED;
    }

    /** Returns why the node must not be switched off even without shards, if it runs the included PostgreSQL. */
    public Optional<String> catalogueWarning(RedundancyReport redundancy) {
        // A replacement may have taken over the address of a node that is gone.
        boolean isGone = state == State.DOWN || state == State.LOST || state == State.DECOMMISSIONED;
        if (!isGone && CatalogueMembers.of(redundancy.catalogue()).addresses().contains(address)) {
            return Optional.of("This node has the catalogue or a copy of it. A drain passes that to other nodes with"
                    + " drives and the role metadata, if there are any. Do not stop it before that.");
        }
        return redundancy.catalogue().stream()
                .filter(server -> server.address().isEmpty())
                .filter(server -> !server.isExternal() && server.host().equals(name) && roles.contains("metadata"))
                .findFirst()
                .map(server -> "The catalogue is in " + server.location()
                        + ", and a drain does not move it. No object can"
                        + " be read without it: run `anvil admin database move` there before you stop that node.");
    }

    public boolean hasUnreachableDrives() {
        return drives.stream().anyMatch(Drive::isUnreachable);
    }

    private static int rank(List<String> order, String value) {
        int index = order.indexOf(value);
        return index < 0 ? order.size() : index;
    }

    /** Returns the number of nodes by state, the best state first. */
    public static Map<State, Long> counts(Collection<NodeInfo> nodes) {
        return nodes.stream().collect(Collectors.groupingBy(NodeInfo::state, TreeMap::new, Collectors.counting()));
    }
}
