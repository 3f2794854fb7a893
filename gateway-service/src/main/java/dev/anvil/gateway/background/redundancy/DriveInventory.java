package dev.anvil.gateway.background.redundancy;

import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.catalogue.redundancy.DriveTopology.Member;
import dev.anvil.catalogue.redundancy.RemainingDrives;
import dev.anvil.model.NodeId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The facts about the drives that explain a counted result. Drives of decommissioned nodes are left out.
 *
 * @param missing the number of drives that cannot be read
 * @param loading how many of those are loading
 * @param nearlyFull the number of drives that have only their headroom left
 * @param disks the number of disks with drives that can be read
 * @param writableNodes the number of nodes that take new shards
 * @param unlinked the running nodes that lack a direct link to another one
 * @param failedFolders the folders in which no node has a drive that works
 * @param zones the zone of each node, by its address
 */
record DriveInventory(
        int total,
        int missing,
        int loading,
        int nearlyFull,
        int disks,
        int nodes,
        int writableNodes,
        List<NodeView> unlinked,
        RedundancyScheme scheme,
        Set<String> failedFolders,
        Map<String, String> zones) {
    static DriveInventory of(ClusterView view) {
        int listed = 0;
        int loading = 0;
        int nearlyFull = 0;
        Map<NodeId, Integer> drivesPerNode = new HashMap<>();
        Map<String, Boolean> failed = new HashMap<>();
        for (NodeView node : view.nodes(NodeRole.STORAGE)) {
            for (DriveView drive : node.drives()) {
                // A drive that was moved may be listed for its former node, too.
                if (node.state() != NodeState.DECOMMISSIONED
                        && node.equals(view.nodesByDrive().get(drive.id()))) {
                    listed++;
                    if (drive.details().loading() && node.state().mayAnswer()) {
                        loading++;
                    }
                    if (drive.readable() && drive.bytesAboveHeadroom() <= 0) {
                        nearlyFull++;
                    }
                    drivesPerNode.merge(node.id(), 1, Integer::sum);
                    failed.merge(drive.details().folder(), !drive.isPresent(), Boolean::logicalAnd);
                }
            }
        }
        failed.entrySet().removeIf(folder -> folder.getKey().isEmpty() || !folder.getValue());
        int total = listed + view.lostSince().size();
        List<Member> readable = DriveTopology.of(view).readable();
        return new DriveInventory(
                total,
                total - readable.size(),
                loading,
                nearlyFull,
                (int) readable.stream().map(Member::disk).distinct().count(),
                drivesPerNode.size(),
                (int) readable.stream()
                        .filter(Member::writable)
                        .map(Member::node)
                        .distinct()
                        .count(),
                view.nodes(NodeRole.STORAGE).stream()
                        .filter(node -> node.missingLinks() > 0 && node.state().mayAnswer())
                        .toList(),
                view.draining().isEmpty()
                        ? RedundancyScheme.forDrives(Math.max(1, listed)).forNodes(drivesPerNode.values())
                        : new RemainingDrives(view).scheme(),
                failed.keySet(),
                zones(view));
    }

    /** If a new node has the address of a former one, the healthier of the two counts. */
    private static Map<String, String> zones(ClusterView view) {
        return view.nodes(NodeRole.STORAGE).stream()
                .sorted(Comparator.comparing(NodeView::state))
                .collect(Collectors.toMap(
                        node -> node.address().toString(), NodeView::zone, (healthier, _) -> healthier));
    }

    boolean areInDifferentZones(List<String> addresses) {
        return addresses.stream()
                        .filter(zones::containsKey)
                        .map(zones::get)
                        .distinct()
                        .count()
                == addresses.size();
    }

    /** Returns whether the drives that have room are too few for the parity of the scheme. */
    boolean lackRoomForParity() {
        return RedundancyScheme.forDrives(Math.max(1, total - nearlyFull)).parity() < scheme.parity();
    }

    /** Returns whether a node has only one link left, so that the failure of its other end would isolate it. */
    boolean dependOnOneLink() {
        return unlinked.stream().anyMatch(node -> node.missingLinks() >= nodes - 2);
    }

    boolean areOnlyLoading() {
        return loading > 0 && loading == missing;
    }

    boolean areOnOneDisk() {
        return disks == 1 && missing == 0;
    }

    boolean shareDisks() {
        return disks < total - missing;
    }

    boolean isOnFailedDrive(String path) {
        return failedFolders.stream().anyMatch(folder -> path.startsWith(folder + "/"));
    }
}
