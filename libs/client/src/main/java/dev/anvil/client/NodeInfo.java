package dev.anvil.client;

import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

    /** A drive of a node. The drives of a node that is not up have the state of the node. */
    public record Drive(String driveId, String state, long capacityBytes, long usedBytes) {
        private static final String UNREACHABLE = "unreachable";

        static Drive of(dev.anvil.membership.v1.Drive drive, boolean unreachable) {
            String usable = drive.getWritable() ? "up" : "read-only";
            String state = !drive.getReadable() ? "down" : unreachable ? UNREACHABLE : usable;
            return new Drive(drive.getDriveId(), state, drive.getCapacityBytes(), drive.getUsedBytes());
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
            return nodeState.equals("up") ? this : new Drive(driveId, nodeState, capacityBytes, usedBytes);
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
