package dev.anvil.membership.view;

import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.NodeState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The request of an operator for a node, all services of a process, or one drive. The latest request counts, whichever
 * peer received it.
 *
 * @param node has the value of the drive's id if the request is for a drive
 * @param drives the drives that are declared lost together with the node, even after the node is forgotten
 * @param maintenanceUntil present in an announcement of maintenance, which replaces only other such announcements
 */
public record NodeIntent(
        NodeId node,
        RequestedState requestedState,
        Instant at,
        Set<DriveId> drives,
        Optional<Instant> maintenanceUntil) {
    public NodeIntent {
        drives = Set.copyOf(drives);
        if (requestedState != RequestedState.DECOMMISSION && !drives.isEmpty()) {
            throw new IllegalArgumentException("the loss of drives can be accepted only when a node is decommissioned");
        }
        if (drives.size() > Announcement.MAX_DRIVES) {
            throw new IllegalArgumentException("a node has at most " + Announcement.MAX_DRIVES + " drives");
        }
    }

    public NodeIntent(NodeId node, RequestedState requestedState, Instant at, Set<DriveId> drives) {
        this(node, requestedState, at, drives, Optional.empty());
    }

    public static NodeIntent maintenance(NodeId node, Instant at, Instant until) {
        return new NodeIntent(node, RequestedState.SERVE, at, Set.of(), Optional.of(until));
    }

    /** The requested state. */
    public enum RequestedState {
        /** Serve normally, which is the default. */
        SERVE,
        /** Serve reads only, while the drives are emptied. */
        DRAIN,
        /** Remove the node permanently, including its drives. */
        DECOMMISSION
    }

    /**
     * Dates this request after the one that it replaces, which may be from a peer whose clock is ahead. Files and
     * messages keep milliseconds.
     */
    public NodeIntent after(List<NodeIntent> known) {
        long millis = known.stream()
                .filter(other -> other.key().equals(key()))
                .mapToLong(other -> other.at.toEpochMilli() + 1)
                .reduce(at.toEpochMilli(), Math::max);
        return new NodeIntent(node, requestedState, Instant.ofEpochMilli(millis), drives, maintenanceUntil);
    }

    /** Of the requests with the same key, the latest counts. */
    String key() {
        return node + (maintenanceUntil.isPresent() ? " maintenance" : "");
    }

    /** An announcement is kept until all that it may have replaced have ended. */
    boolean isObsolete(Instant now) {
        return maintenanceUntil.isPresent() && now.isAfter(at.plus(ClusterView.MAX_MAINTENANCE));
    }

    boolean appliesTo(Announcement announcement) {
        return announcement.belongsTo(node);
    }

    NodeEntry applyTo(NodeEntry entry) {
        NodeState state = switch (requestedState) {
            case SERVE -> entry.state();
            case DRAIN -> NodeState.DRAINING;
            case DECOMMISSION -> NodeState.DECOMMISSIONED;
        };
        // A drained node that is down is reported as down.
        return state.isWorseThan(entry.state()) ? new NodeEntry(entry.announcement(), state, at) : entry;
    }
}
