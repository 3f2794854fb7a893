package dev.anvil.catalogue.redundancy;

import dev.anvil.model.DriveId;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The drives that can be read, with their failure domains, and the drives that are lost. All others are absent and may
 * return.
 *
 * @param readable ordered by id
 * @param lost the drives whose shards are to be reconstructed elsewhere
 */
public record DriveTopology(List<Member> readable, Set<DriveId> lost) {
    /**
     * A readable drive. Its domains are numbered in the order of their first drives, so that a topology stays equal
     * when disks get other ids after a reboot.
     */
    public record Member(DriveId id, int disk, int node, int zone, boolean writable) {}

    public DriveTopology {
        readable = List.copyOf(readable);
        Set<DriveId> stillLost = new HashSet<>(lost);
        readable.forEach(drive -> stillLost.remove(drive.id()));
        lost = Set.copyOf(stillLost);
    }

    /**
     * A suspect node may have failed, so its drives do not count. If no other storage node is running, however, it is
     * more likely that the observer was too busy to receive heartbeats.
     */
    public static DriveTopology of(ClusterView view) {
        boolean trustsSuspects = view.nodes(NodeRole.STORAGE).stream()
                .noneMatch(node -> node.state() == NodeState.UP || node.state() == NodeState.DRAINING);
        Map<DriveView, NodeView> drives =
                new TreeMap<>(Comparator.comparing(drive -> drive.id().value()));
        for (NodeView node : view.nodes(NodeRole.STORAGE)) {
            boolean answers = node.state() == NodeState.SUSPECT
                    ? trustsSuspects
                    : node.state().mayAnswer();
            if (answers && !node.unreachable()) {
                node.drives().stream()
                        .filter(drive -> drive.readable()
                                && node.equals(view.nodesByDrive().get(drive.id())))
                        .forEach(drive -> drives.put(drive, node));
            }
        }
        Map<Object, Integer> disks = new HashMap<>();
        Map<Object, Integer> nodes = new HashMap<>();
        Map<Object, Integer> zones = new HashMap<>();
        List<Member> readable = new ArrayList<>();
        drives.forEach((drive, node) -> readable.add(new Member(
                drive.id(),
                number(disks, drive.diskId() == DriveView.UNKNOWN_DISK ? drive.id() : drive.diskId()),
                number(nodes, node.id()),
                number(zones, node.zone()),
                drive.writable() && node.state() == NodeState.UP)));
        return new DriveTopology(readable, Set.of());
    }

    private static int number(Map<Object, Integer> numbers, Object domain) {
        return numbers.computeIfAbsent(domain, _ -> numbers.size());
    }

    public DriveTopology withLost(Set<DriveId> drives) {
        return new DriveTopology(readable, drives);
    }

    public Map<DriveId, Member> byId() {
        Map<DriveId, Member> byId = new HashMap<>();
        readable.forEach(drive -> byId.put(drive.id(), drive));
        return byId;
    }
}
