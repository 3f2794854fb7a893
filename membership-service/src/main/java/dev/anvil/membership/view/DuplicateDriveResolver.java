package dev.anvil.membership.view;

import static java.util.Objects.requireNonNull;

import dev.anvil.model.DriveId;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Ensures that no view contains a drive twice. A drive that was moved belongs to the node that is healthy and can read
 * it.
 */
final class DuplicateDriveResolver {
    private DuplicateDriveResolver() {}

    static List<NodeEntry> withUniqueDrives(List<NodeEntry> entries) {
        Map<DriveId, Claim> owners = new HashMap<>();
        int driveCount = 0;
        for (NodeEntry entry : entries) {
            for (DriveView drive : entry.announcement().drives()) {
                owners.merge(drive.id(), new Claim(entry, drive.isPresent()), Claim::preferred);
                driveCount++;
            }
        }
        if (owners.size() == driveCount) {
            return entries;
        }
        return entries.stream().map(entry -> without(entry, owners)).toList();
    }

    private record Claim(NodeEntry entry, boolean present) {
        private boolean isServed() {
            return present && entry.state() == NodeState.UP;
        }

        Claim preferred(Claim other) {
            if (isServed() != other.isServed()) {
                return isServed() ? this : other;
            }
            return entry.healthier(other.entry) == entry ? this : other;
        }
    }

    private static NodeEntry without(NodeEntry entry, Map<DriveId, Claim> owners) {
        Set<DriveId> ownedByOthers = entry.announcement().drives().stream()
                .map(DriveView::id)
                .filter(drive -> requireNonNull(owners.get(drive)).entry() != entry)
                .collect(Collectors.toSet());
        return new NodeEntry(entry.announcement().without(ownedByOthers), entry.state(), entry.since());
    }
}
