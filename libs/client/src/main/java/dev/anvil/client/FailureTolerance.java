package dev.anvil.client;

import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.placement.DriveState;
import dev.anvil.placement.FailureToleranceEstimator;
import dev.anvil.placement.PlacementDrive;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * How many further failures objects survive now. Objects that wait for a repair or for rebalancing may survive fewer.
 *
 * @param scheme the erasure coding scheme, for example {@code 4+2}
 * @param spareShards how many more shards an object may lose; negative if objects may be unreadable
 * @param disks the number of disks that may be lost with all drives on them
 * @param nodes the number of nodes that may be lost with all of their drives
 * @param missingDrives the number of drives that cannot be read
 * @param storageNodes the number of nodes with drives
 */
public record FailureTolerance(
        RedundancyScheme scheme, int spareShards, int disks, int nodes, int missingDrives, int storageNodes) {
    /** Returns empty if the nodes have no drives. Drives that are removed or unreachable do not count. */
    public static Optional<FailureTolerance> of(Collection<NodeInfo> nodes) {
        List<PlacementDrive> drives = new ArrayList<>();
        Map<DriveId, String> disks = new HashMap<>();
        Map<NodeId, Integer> missing = new HashMap<>();
        int writable = 0;
        int lost = 0;
        for (NodeInfo node : nodes) {
            NodeId nodeId = new NodeId(UUID.nameUUIDFromBytes(node.nodeId().getBytes(StandardCharsets.UTF_8)));
            for (NodeInfo.Drive drive : node.drives()) {
                DriveId id = DriveId.parse(drive.driveId());
                if (counts(drive) && disks.putIfAbsent(id, drive.disk()) == null) {
                    drives.add(new PlacementDrive(
                            id, nodeId, node.zone(), Math.max(1, drive.capacityBytes()), DriveState.UP));
                    missing.merge(nodeId, drive.isReadable() ? 0 : 1, Integer::sum);
                    writable += drive.isWritable() ? 1 : 0;
                    lost += drive.isGone() ? 1 : 0;
                }
            }
        }
        if (drives.isEmpty()) {
            return Optional.empty();
        }
        RedundancyScheme scheme = RedundancyScheme.forDrives(Math.max(1, drives.size() - lost));
        FailureToleranceEstimator sample = new FailureToleranceEstimator(drives, scheme);
        int perNode = sample.maxShardsPerNode();
        int missingShards = missing.values().stream()
                .mapToInt(count -> Math.min(count, perNode))
                .sum();
        int spare = Math.min(scheme.parity() - missingShards, spareShardsOfNewObjects(scheme, writable));
        return Optional.of(new FailureTolerance(
                scheme,
                spare,
                sample.toleratedFailures(drive -> disks.getOrDefault(drive.id(), ""), spare),
                sample.toleratedFailures(PlacementDrive::node, spare),
                missing.values().stream().mapToInt(Integer::intValue).sum(),
                missing.size()));
    }

    /** A lost node stays in the view only while objects have shards on it, so its drives count as missing. */
    private static boolean counts(NodeInfo.Drive drive) {
        return !drive.state().equals("decommissioned") && !drive.isUnreachable();
    }

    /** While drives are full or drained, objects are written with fewer shards, or not at all. */
    private static int spareShardsOfNewObjects(RedundancyScheme scheme, int writableDrives) {
        RedundancyScheme written = scheme.forAvailableDrives(writableDrives);
        return writableDrives < written.writeQuorum()
                ? scheme.parity()
                : Math.min(writableDrives, written.shards()) - written.data();
    }

    /** Returns whether objects survive fewer disks than drives, because drives share a disk. */
    public boolean isLimitedBySharedDisks() {
        return disks < spareShards;
    }

    /** Returns at most how many bytes of objects fit into this space, which must also hold their parity. */
    public long objectBytesIn(long freeBytes) {
        return freeBytes / scheme.shards() * scheme.data();
    }

    /** Returns the result as a short sentence without a period, which commands and the console show. */
    public String summary() {
        if (spareShards < 0) {
            return "Some data may be unreadable";
        }
        if (disks == 0) {
            return missingDrives > 0 && spareShards == 0
                    ? "One more failure loses data"
                    : "Does not survive the loss of a disk";
        }
        return "Survives the loss of " + count(disks, missingDrives > 0 ? "more disk" : "disk")
                + (nodes > 0 ? " or " + count(nodes, "node") : "");
    }

    /** Returns what limits the result, as sentences; empty if only the scheme does. */
    public String limits() {
        List<String> limits = new ArrayList<>();
        if (missingDrives > 0) {
            limits.add(count(missingDrives, "drive") + (missingDrives == 1 ? " is" : " are") + " missing.");
        }
        if (isLimitedBySharedDisks()) {
            limits.add("Drives share a disk: mount a disk for each.");
        } else if (scheme.parity() == 0) {
            limits.add("There is only one drive: add drives.");
        } else if (missingDrives == 0 && spareShards < scheme.parity()) {
            limits.add("New data gets fewer shards, because drives are full or drained.");
        } else if (missingDrives == 0 && storageNodes > 1 && nodes == 0) {
            limits.add("The loss of a node loses data: add nodes.");
        }
        return String.join(" ", limits);
    }

    /** Returns the scheme, the summary and the limits in one line. */
    public String text() {
        return (scheme + ". " + summary() + ". " + limits()).strip();
    }

    private static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
