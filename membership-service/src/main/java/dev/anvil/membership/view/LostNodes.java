package dev.anvil.membership.view;

import dev.anvil.model.DriveId;
import dev.anvil.runtime.membership.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Nodes with drives that did not return. Operators must know which data is missing, and workers must know which nodes
 * were removed, until no object has a shard on their drives.
 *
 * <p>Peers exchange this list, and the entry with the later announcement counts. The time of the loss cannot decide,
 * because a peer that was stopped or rolled back notices it last. A node without remaining drives is kept as a hidden
 * entry for a while, so that an older entry of another peer does not bring it back.
 */
final class LostNodes {
    /** Limits the size of the gossip messages. */
    static final int MAX_NODES = 256;

    /** Longer than peers are usually disconnected from each other. */
    private static final Duration HIDDEN_ENTRY_RETENTION = Duration.ofDays(7);

    private static final Comparator<NodeEntry> OLDEST_FIRST = Comparator.<NodeEntry>comparingLong(
                    entry -> entry.announcement().revision())
            .thenComparing(NodeEntry::since);

    private final Map<String, NodeEntry> nodes = new TreeMap<>();

    List<NodeEntry> all() {
        return List.copyOf(nodes.values());
    }

    boolean hasDrives() {
        return nodes.values().stream()
                .anyMatch(lost -> !lost.announcement().drives().isEmpty());
    }

    /** Returns whether the node is listed with this announcement or a later one. */
    boolean contains(Announcement announcement) {
        NodeEntry known = nodes.get(announcement.node().toString());
        return known != null && known.announcement().revision() >= announcement.revision();
    }

    boolean isNew(NodeEntry lost) {
        NodeEntry known = nodes.get(lost.announcement().node().toString());
        return known == null ? nodes.size() < MAX_NODES : OLDEST_FIRST.compare(lost, known) > 0;
    }

    /** Returns whether the entry was new. */
    boolean add(NodeEntry lost) {
        boolean isNewer = isNew(lost);
        if (isNewer) {
            nodes.put(lost.announcement().node().toString(), lost);
        }
        return isNewer;
    }

    /** Records that no object has a shard on these drives. Returns whether any of them was listed. */
    boolean forgetDrives(Set<DriveId> drives, Instant now) {
        boolean changed = false;
        for (Map.Entry<String, NodeEntry> entry : nodes.entrySet()) {
            Announcement last = entry.getValue().announcement();
            Announcement remaining = last.without(drives);
            if (remaining != last) {
                entry.setValue(new NodeEntry(remaining.after(last, now), NodeState.LOST, now));
                changed = true;
            }
        }
        return changed;
    }

    /** Removes nodes that have returned, and hidden entries that are old enough. */
    void removeObsolete(Set<String> present, Instant now) {
        nodes.keySet().removeAll(present);
        nodes.values()
                .removeIf(lost -> lost.announcement().drives().isEmpty()
                        && lost.since().plus(HIDDEN_ENTRY_RETENTION).isBefore(now));
    }
}
