package dev.anvil.membership.view;

import dev.anvil.model.DriveId;
import dev.anvil.model.TimeOrderedUuid;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeState;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Recognizes the drives that a new node has replaced. A pod or machine that has lost all its disks starts with a new
 * node id, and cannot know what it had before. Without this class, the repair would wait for the former drives.
 *
 * <p>A drive is replaced if its node is down, and a node of the same name has a drive in the same folder. That node
 * must have been created after the last news of the former one, because two machines can have the same name.
 *
 * <p>The result depends only on the list of nodes, so all peers agree, and a former node that returns is listed again.
 */
final class ReplacedDrives {
    private record Location(String nodeName, String folder) {}

    private record Replacement(DriveId successor, Instant since) {}

    private final List<NodeEntry> nodes;
    private final Map<DriveId, Replacement> byFormerDrive = new HashMap<>();

    /** For each successor, the last of the drives that it has replaced. */
    private final Map<DriveId, DriveId> predecessors = new HashMap<>();

    ReplacedDrives(List<NodeEntry> nodes) {
        this.nodes = nodes;
        List<Announcement> absent = nodes.stream()
                .filter(node -> node.state() == NodeState.DOWN || node.state() == NodeState.LOST)
                .map(NodeEntry::announcement)
                .filter(node -> !node.name().isEmpty() && !node.drives().isEmpty())
                .sorted(Comparator.comparingLong(Announcement::revision))
                .toList();
        if (!absent.isEmpty()) {
            Map<Location, Replacement> newest = newestDrives();
            absent.forEach(former -> findSuccessors(former, newest));
        }
    }

    private Map<Location, Replacement> newestDrives() {
        Map<Location, Replacement> newest = new HashMap<>();
        for (NodeEntry entry : nodes) {
            Announcement node = entry.announcement();
            if (TimeOrderedUuid.isVersion7(node.node().value())) {
                Instant created = TimeOrderedUuid.creationTime(node.node().value());
                node.drives()
                        .forEach(drive -> newest.merge(
                                locationOf(node, drive),
                                new Replacement(drive.id(), created),
                                (first, second) -> first.since().isAfter(second.since()) ? first : second));
            }
        }
        return newest;
    }

    private void findSuccessors(Announcement former, Map<Location, Replacement> newest) {
        for (DriveView drive : former.drives()) {
            Replacement replacement = newest.get(locationOf(former, drive));
            if (replacement != null
                    && !replacement.successor().equals(drive.id())
                    && replacement.since().toEpochMilli() > former.revision()) {
                byFormerDrive.put(drive.id(), replacement);
                predecessors.put(replacement.successor(), drive.id());
            }
        }
    }

    private static Location locationOf(Announcement node, DriveView drive) {
        return new Location(node.name(), drive.details().folder());
    }

    Set<DriveId> replacedBefore(Instant time) {
        return byFormerDrive.entrySet().stream()
                .filter(drive -> drive.getValue().since().isBefore(time))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /**
     * Returns the nodes as if each had replaced its disks by itself: the former drives are left out, and their
     * successors name them. A former node without other drives is left out too.
     */
    List<NodeEntry> applied() {
        if (byFormerDrive.isEmpty()) {
            return nodes;
        }
        return nodes.stream()
                .filter(entry -> !isReplacedCompletely(entry.announcement()))
                .map(entry -> new NodeEntry(applyTo(entry.announcement()), entry.state(), entry.since()))
                .toList();
    }

    private boolean isReplacedCompletely(Announcement node) {
        return !node.drives().isEmpty()
                && node.drives().stream().map(DriveView::id).allMatch(byFormerDrive::containsKey);
    }

    private Announcement applyTo(Announcement node) {
        return node.withDrives(node.drives().stream()
                .filter(drive -> !byFormerDrive.containsKey(drive.id()))
                .map(drive -> {
                    DriveId predecessor = predecessors.get(drive.id());
                    return predecessor == null || drive.details().replaced().isPresent()
                            ? drive
                            : drive.replacing(predecessor);
                })
                .toList());
    }
}
