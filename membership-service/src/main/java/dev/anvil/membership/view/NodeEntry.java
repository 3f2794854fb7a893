package dev.anvil.membership.view;

import dev.anvil.runtime.membership.NodeState;
import java.time.Instant;
import java.util.List;

/** A node in a view: its last announcement, its state, and when the state began. */
public record NodeEntry(Announcement announcement, NodeState state, Instant since) {
    /** Returns whether the nodes differ only in the usage of their drives. */
    public boolean differsOnlyInUse(NodeEntry other) {
        return state == other.state && since.equals(other.since) && announcement.differsOnlyInUse(other.announcement);
    }

    /**
     * Returns the healthier of two nodes with the same id or drive; if both are healthy, the one that appeared last.
     */
    NodeEntry healthier(NodeEntry other) {
        if (state == other.state) {
            return other.since.isAfter(since) ? other : this;
        }
        return state.isWorseThan(other.state) ? other : this;
    }

    public static boolean differOnlyInUse(List<NodeEntry> first, List<NodeEntry> second) {
        if (first.size() != second.size()) {
            return false;
        }
        for (int i = 0; i < first.size(); i++) {
            if (!first.get(i).differsOnlyInUse(second.get(i))) {
                return false;
            }
        }
        return true;
    }
}
