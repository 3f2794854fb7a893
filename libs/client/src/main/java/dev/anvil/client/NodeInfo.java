package dev.anvil.client;

import dev.anvil.model.DriveList;
import dev.anvil.model.redundancy.CatalogueMembers;
import dev.anvil.model.redundancy.RedundancyReport;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A process of the cluster with all of its services and drives. Its state is that of its worst service.
 *
 * @param name chosen by an operator, or that of the machine, so that several nodes may have it; empty if unknown
 * @param address the address for clients, or else that of the drives, or else any other
 * @param since when the state began
 */
public record NodeInfo(
        String nodeId,
        String name,
        String state,
        List<String> roles,
        String address,
        String zone,
        Instant since,
        long capacityBytes,
        long usedBytes,
        List<Drive> drives) {
    /** From the best to the worst. */
    private static final List<String> STATES =
            List.of("up", "draining", "joining", "suspect", "down", "lost", "decommissioned");
    /** The service with the first of these roles determines the address of the node. */
    private static final List<String> ROLES = List.of("gateway", "storage", "metadata", "membership", "gc-worker");

    /** The length comes first, so that drive-2 is before drive-10. */
    private static final Comparator<Drive> BY_FOLDER =
            Comparator.comparingInt((Drive drive) -> drive.folder().length()).thenComparing(Drive::folder);

    /**
     * A drive of a node. The drives of a node that is not up have the state of the node.
     *
     * @param folder the path on the machine of the node; empty if unknown, like the device
     * @param problem why the drive is not writable, as its node reports it
     * @param freeBytes this drive's part of the free space of its disk, without the reserve
     * @param disk equal for drives on the same disk
     */
    public record Drive(
            String driveId,
            String folder,
            String device,
            String disk,
            String state,
            String problem,
            long capacityBytes,
            long usedBytes,
            long freeBytes) {
        private static final String UNREACHABLE = "unreachable";
        private static final Set<String> READABLE = Set.of("up", "suspect", "read-only", "draining");

        static Drive of(dev.anvil.admin.v1.Drive drive, boolean unreachable, boolean draining) {
            String usable = draining ? "draining" : drive.getWritable() ? "up" : "read-only";
            return new Drive(
                    drive.getDriveId(),
                    drive.getFolder(),
                    drive.getDevice(),
                    drive.getDiskId() == 0 ? drive.getDriveId() : Long.toHexString(drive.getDiskId()),
                    !drive.getReadable() ? "down" : unreachable ? UNREACHABLE : usable,
                    drive.getProblem(),
                    drive.getCapacityBytes(),
                    drive.getUsedBytes(),
                    drive.getWritable() ? drive.getUsableBytes() : 0);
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
            return state.equals("up") || state.equals("suspect");
        }

        public boolean isBeingReplaced() {
            return problem.equals(DriveList.BEING_REPLACED);
        }

        /** Returns whether the node is removed or lost. */
        public boolean isGone() {
            return state.equals("lost") || state.equals("decommissioned");
        }

        /** Returns whether the node runs, but no other node can connect to its drives. */
        public boolean isUnreachable() {
            return state.equals(UNREACHABLE);
        }

        Drive withNodeState(String nodeState) {
            // A running node does not hide that its drive has failed.
            boolean keepsState = nodeState.equals("up") || (state.equals("down") && READABLE.contains(nodeState));
            return keepsState
                    ? this
                    : new Drive(driveId, folder, device, disk, nodeState, problem, capacityBytes, usedBytes, freeBytes);
        }
    }

    static List<NodeInfo> of(List<RegisteredService> services) {
        Map<String, List<RegisteredService>> byNode = new TreeMap<>();
        services.forEach(service -> byNode.computeIfAbsent(service.nodeId(), _ -> new java.util.ArrayList<>())
                .add(service));
        return byNode.entrySet().stream()
                .map(entry -> of(entry.getKey(), entry.getValue()))
                .sorted(Comparator.comparing(NodeInfo::address))
                .toList();
    }

    private static NodeInfo of(String nodeId, List<RegisteredService> services) {
        List<RegisteredService> ordered = services.stream()
                .sorted(Comparator.comparingInt((RegisteredService service) -> rank(ROLES, service.role())))
                .toList();
        String state = ordered.stream()
                .map(RegisteredService::state)
                .max(Comparator.comparingInt(candidate -> rank(STATES, candidate)))
                .orElse("down");
        List<Drive> drives = ordered.stream()
                .flatMap(service -> service.drives().stream().map(drive -> drive.withNodeState(service.state())))
                .sorted(BY_FOLDER)
                .toList();
        return new NodeInfo(
                nodeId,
                ordered.getFirst().name(),
                state,
                ordered.stream().map(RegisteredService::role).distinct().toList(),
                ordered.getFirst().address(),
                ordered.getFirst().zone(),
                ordered.stream()
                        .filter(service -> service.state().equals(state))
                        .map(RegisteredService::since)
                        .min(Comparator.naturalOrder())
                        .orElse(Instant.EPOCH),
                drives.stream().mapToLong(Drive::capacityBytes).sum(),
                drives.stream().mapToLong(Drive::usedBytes).sum(),
                drives);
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
        return state.equals("decommissioned");
    }

    /** Returns why the node must not be switched off even without shards, if it runs the included PostgreSQL. */
    public Optional<String> catalogueWarning(RedundancyReport redundancy) {
        if (CatalogueMembers.of(redundancy.catalogue()).addresses().contains(address)) {
            return Optional.of("This node has the catalogue or a copy of it. A drain passes that to other nodes with"
                    + " drives and the role metadata, if there are any. Do not stop it before that.");
        }
        return redundancy.catalogue().stream()
                .filter(server -> server.address().isEmpty())
                .filter(server -> !server.isExternal() && server.host().equals(name) && roles.contains("metadata"))
                .findFirst()
                .map(server -> "The catalogue is in " + server.place() + ", and a drain does not move it. No object can"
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
    public static Map<String, Long> counts(Collection<NodeInfo> nodes) {
        Map<String, Long> counts = new LinkedHashMap<>();
        for (String state : STATES) {
            long count =
                    nodes.stream().filter(node -> node.state().equals(state)).count();
            if (count > 0) {
                counts.put(state, count);
            }
        }
        return counts;
    }
}
