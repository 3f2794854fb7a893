package dev.anvil.membership.view;

import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The periodic announcement of a node.
 *
 * @param processNodeId a node id that all services of one process share; empty for a service that runs alone
 * @param name the name of the node for operators, which is not unique; empty if it has none
 * @param unreachable no other peer reaches the address; the peer that the node is registered with adds this
 * @param missingLinks how many of its neighbours that peer hears only through others
 * @param revision orders the lists of drives of a node: the Unix milliseconds at which that peer last saw a change
 * @param taskProblems describes the background tasks of its process that hang or keep failing; usually empty
 * @param starting whether this storage node waits for the gateways to confirm its start
 */
public record Announcement(
        NodeId node,
        NodeRole role,
        String address,
        String zone,
        List<DriveView> drives,
        String processNodeId,
        String name,
        boolean unreachable,
        int missingLinks,
        long revision,
        String taskProblems,
        boolean starting) {
    /** A longer list is a mistake or an attack. */
    public static final int MAX_DRIVES = 1_000;

    private static final int MAX_TEXT_LENGTH = 255;
    private static final int MAX_PROBLEMS_LENGTH = 1_000;

    public Announcement {
        drives = List.copyOf(drives);
        taskProblems = taskProblems.substring(0, Math.min(taskProblems.length(), MAX_PROBLEMS_LENGTH));
        if (address.length() > MAX_TEXT_LENGTH
                || zone.length() > MAX_TEXT_LENGTH
                || processNodeId.length() > MAX_TEXT_LENGTH
                || name.length() > MAX_TEXT_LENGTH) {
            throw new IllegalArgumentException(
                    "address, zone, process id and name of a node have at most " + MAX_TEXT_LENGTH + " characters");
        }
        if (drives.size() > MAX_DRIVES) {
            throw new IllegalArgumentException(
                    "a node has at most " + MAX_DRIVES + " drives, not " + drives.size() + "; start a second node");
        }
        Set<DriveId> seen = new HashSet<>();
        for (DriveView drive : drives) {
            if (!seen.add(drive.id())) {
                throw new IllegalArgumentException("node " + node + " announces drive " + drive.id() + " twice");
            }
        }
    }

    public Announcement(
            NodeId node,
            NodeRole role,
            String address,
            String zone,
            List<DriveView> drives,
            String processNodeId,
            String name) {
        this(node, role, address, zone, drives, processNodeId, name, false, 0, 0, "", false);
    }

    Announcement withReachability(boolean nowUnreachable, int nowMissingLinks) {
        return nowUnreachable == unreachable && nowMissingLinks == missingLinks
                ? this
                : new Announcement(
                        node,
                        role,
                        address,
                        zone,
                        drives,
                        processNodeId,
                        name,
                        nowUnreachable,
                        nowMissingLinks,
                        revision,
                        taskProblems,
                        starting);
    }

    /** Returns whether this is the node with the given id, or a service of the process with that id. */
    public boolean belongsTo(NodeId id) {
        return node.equals(id) || processNodeId.equals(id.toString());
    }

    /** Returns the announcement without some drives, or itself if it contains none of them. */
    Announcement without(Set<DriveId> removed) {
        if (drives.stream().noneMatch(drive -> removed.contains(drive.id()))) {
            return this;
        }
        return withDrives(
                drives.stream().filter(drive -> !removed.contains(drive.id())).toList());
    }

    Announcement withDrives(List<DriveView> others) {
        return new Announcement(
                node,
                role,
                address,
                zone,
                others,
                processNodeId,
                name,
                unreachable,
                missingLinks,
                revision,
                taskProblems,
                starting);
    }

    Announcement withRevision(long other) {
        return new Announcement(
                node,
                role,
                address,
                zone,
                drives,
                processNodeId,
                name,
                unreachable,
                missingLinks,
                other,
                taskProblems,
                starting);
    }

    /** Returns this announcement with a higher revision than the previous one, unless nothing has changed. */
    Announcement after(Announcement previous, Instant now) {
        return withRevision(previous.revision).equals(previous)
                ? previous
                : withRevision(Math.max(previous.revision + 1, now.toEpochMilli()));
    }

    boolean differsOnlyInUse(Announcement other) {
        if (!node.equals(other.node)
                || role != other.role
                || !address.equals(other.address)
                || !zone.equals(other.zone)
                || !processNodeId.equals(other.processNodeId)
                || !name.equals(other.name)
                || unreachable != other.unreachable
                || missingLinks != other.missingLinks
                || !taskProblems.equals(other.taskProblems)
                || starting != other.starting
                || drives.size() != other.drives.size()) {
            return false;
        }
        for (int i = 0; i < drives.size(); i++) {
            if (!drives.get(i).differsOnlyInUse(other.drives.get(i))) {
                return false;
            }
        }
        return true;
    }
}
