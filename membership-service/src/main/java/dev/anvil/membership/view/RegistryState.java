package dev.anvil.membership.view;

import dev.anvil.membership.view.AnnouncementRefusedException.Reason;
import dev.anvil.model.DriveId;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of the cluster as a state machine, whose behaviour depends only on the calls and the times passed to it.
 * <pre>
 *   announced                → UP
 *   stream broke             → SUSPECT at once: the sockets of a crashed process close before its silence is noticed
 *   silent for suspectAfter  → SUSPECT
 *   silent for downAfter     → DOWN
 *   silent for pruneAfter    → forgotten; with drives: LOST, until no object has shards on them
 *   stream closed            → forgotten at once, since the node shut down; with drives: DOWN at once, since they still
 *                              count, so that the restart of a node does not reduce the redundancy of new objects
 *   absent after a restart   → with drives: LOST, since no peer may have seen it fail
 *   replaced by a new node   → left out of the view, see {@link ReplacedDrives}
 * </pre>
 *
 * <p>A registration is the stream on which a node announces itself. If a node opens another stream from the same
 * address, because it lost the first one unnoticed, the new registration continues the old one, and messages on the old
 * one are refused. From a different address it must wait until the first registration is suspect: two running nodes
 * with the same identity are the result of a copied data directory, and accepting both would let each of them lose the
 * other's shards.
 */
final class RegistryState {
    /** Limits the memory. Far above the intended number of nodes. */
    static final int MAX_PEERS = 10_000;

    /** Limits the size of the gossip messages. */
    static final int MAX_INTENTS = 1_000;

    /** How long after the start of this peer the nodes that it knew before may stay absent. */
    private static final Duration RETURN_WITHIN = Duration.ofSeconds(30);

    /** How long the view says which drives a new node has replaced. Workers record that in the catalogue. */
    private static final Duration REPLACEMENT_RETENTION = Duration.ofDays(1);

    private static final int SERVICES_PER_USAGE_INTERVAL = 200;

    private final SilentNodeTimeouts timeouts;
    private Instant startedAt;
    private final Map<String, Entry> entries = new TreeMap<>();
    private final Map<String, NodeIntent> intents = new TreeMap<>();
    private final LostNodes lost = new LostNodes();
    private List<NodeIntent> maintenance = List.of();
    private List<NodeEntry> expected = List.of();
    private List<NodeEntry> remoteNodes = List.of();
    private Set<String> unreachableAddresses = Set.of();
    private int missingLinks;
    private boolean joining;
    private long version;
    private boolean settling;
    private boolean usageChanged;
    private Instant publishedAt;

    RegistryState(SilentNodeTimeouts timeouts, Instant startedAt) {
        this.timeouts = timeouts;
        this.startedAt = startedAt;
        // The current time as start value ensures that versions increase over restarts.
        this.version = startedAt.toEpochMilli();
        this.settling = !timeouts.settleFor().isZero();
        this.publishedAt = startedAt;
    }

    /** @throws AnnouncementRefusedException if another running node has this id or one of these drives */
    void announce(RegistrationId registration, Announcement announcement, Instant now) {
        String key = announcement.node().toString();
        Entry before = entries.get(key);
        if (before != null && registration.isOlderThan(before.registration)) {
            throw new AnnouncementRefusedException(
                    Reason.SUPERSEDED, "node " + announcement.node() + " has a newer registration stream");
        }
        if (before != null && before.state == NodeState.UP && announcement.differsOnlyInUse(before.announcement)) {
            // Only changes can conflict, since repetitions were checked when they were new. This keeps heartbeats
            // cheap.
            usageChanged |= !announcement.equals(before.announcement);
            entries.put(key, new Entry(registration, announcement, NodeState.UP, before.since, now));
            return;
        }
        requireCapacity(before);
        requireUnclaimed(announcement, now);
        removeDrivesOfLostNodes(announcement);
        Instant since = before != null && before.state == NodeState.UP ? before.since : now;
        entries.put(key, new Entry(registration, announcement, NodeState.UP, since, now));
        incrementVersion(now);
    }

    /** The node closed its stream because it shuts down. */
    void leave(RegistrationId registration, Instant now) {
        Entry leaving = entries.values().stream()
                .filter(entry -> entry.registration.equals(registration))
                .findFirst()
                .orElse(null);
        if (leaving == null) {
            return;
        }
        if (leaving.announcement.drives().isEmpty()) {
            entries.values().remove(leaving);
        } else {
            changeState(leaving, NodeState.DOWN, now);
        }
        incrementVersion(now);
    }

    /**
     * Updates the nodes that are registered with other peers. A node that this peer has lost and another one has
     * was moved there. A node that another peer had first and this one has too is a copy, and its next announcement
     * is refused.
     */
    void updateRemoteNodes(List<NodeEntry> nodes, boolean isJoining, Instant now) {
        if (nodes.equals(remoteNodes) && isJoining == joining) {
            return;
        }
        boolean onlyUsageChanged = isJoining == joining && NodeEntry.differOnlyInUse(nodes, remoteNodes);
        List<NodeEntry> before = remoteNodes;
        remoteNodes = List.copyOf(nodes);
        joining = isJoining;
        Map<String, NodeEntry> live = new TreeMap<>();
        remoteNodes.stream()
                .filter(other -> other.state() == NodeState.UP)
                .forEach(other -> live.put(other.announcement().node().toString(), other));
        entries.entrySet().removeIf(entry -> {
            NodeEntry other = live.get(entry.getKey());
            return other != null
                    && (entry.getValue().state != NodeState.UP || registeredEarlier(other, entry.getValue()));
        });
        if (onlyUsageChanged) {
            usageChanged = true;
        } else {
            recordLostNodes(before.stream().map(NodeEntry::announcement).toList(), now);
            incrementVersion(now);
        }
    }

    /** Records the nodes that have disappeared and whose drives were not given up. */
    private void recordLostNodes(List<Announcement> before, Instant now) {
        Set<String> present = present();
        before.stream()
                .filter(announcement -> !announcement.drives().isEmpty()
                        && !present.contains(announcement.node().toString())
                        && !isGivenUp(announcement))
                .forEach(announcement -> lost.add(new NodeEntry(announcement, NodeState.LOST, now)));
    }

    void expect(List<NodeEntry> nodes) {
        expected = List.copyOf(nodes);
    }

    /** Returns the nodes with drives that are not lost. Their state and time are placeholders. */
    List<NodeEntry> expectedAfterRestart() {
        Map<String, NodeEntry> byNode = new TreeMap<>();
        Stream.of(expected, remoteNodes, localNodes())
                .flatMap(List::stream)
                .map(NodeEntry::announcement)
                .filter(announcement -> !announcement.drives().isEmpty() && !isGivenUp(announcement))
                .forEach(announcement -> byNode.put(
                        announcement.node().toString(), new NodeEntry(announcement, NodeState.LOST, Instant.EPOCH)));
        return List.copyOf(byNode.values());
    }

    /** Returns whether the wait for the expected nodes has ended now. */
    private boolean stopExpecting(Instant now) {
        if (expected.isEmpty() || now.isBefore(startedAt.plus(RETURN_WITHIN))) {
            return false;
        }
        recordLostNodes(
                expected.stream()
                        .map(NodeEntry::announcement)
                        .filter(announcement -> !lost.contains(announcement))
                        .toList(),
                now);
        expected = List.of();
        return true;
    }

    private boolean isGivenUp(Announcement announcement) {
        return intents.values().stream()
                .anyMatch(intent -> intent.requestedState() == NodeIntent.RequestedState.DECOMMISSION
                        && intent.appliesTo(announcement));
    }

    private Set<String> present() {
        Set<String> present = new HashSet<>(entries.keySet());
        remoteNodes.forEach(other -> present.add(other.announcement().node().toString()));
        return present;
    }

    /** Returns the lost nodes, to be sent to other peers. */
    List<NodeEntry> lost() {
        return lost.all();
    }

    void addLost(List<NodeEntry> nodes, Instant now) {
        // Nearly every heartbeat repeats what is known.
        if (nodes.stream().noneMatch(lost::isNew)) {
            return;
        }
        Set<String> present = present();
        boolean changed = false;
        for (NodeEntry node : nodes) {
            changed |= !present.contains(node.announcement().node().toString()) && lost.add(node);
        }
        if (changed) {
            incrementVersion(now);
        }
    }

    /** Records that no object has a shard on these drives, and removes them from the lost nodes. */
    void forgetDrives(Set<DriveId> drives, Instant now) {
        if (lost.forgetDrives(drives, now)) {
            incrementVersion(now);
        }
    }

    private static boolean registeredEarlier(NodeEntry other, Entry ours) {
        return !other.announcement().address().equals(ours.announcement.address())
                && other.since().isBefore(ours.since);
    }

    /** Returns the nodes that are registered with this peer. */
    List<NodeEntry> localNodes() {
        return entries.values().stream()
                .map(entry -> new NodeEntry(withReachability(entry.announcement), entry.state, entry.since))
                .toList();
    }

    private Announcement withReachability(Announcement announcement) {
        return announcement.withReachability(
                announcement.role() == NodeRole.STORAGE && unreachableAddresses.contains(announcement.address()),
                missingLinks);
    }

    void updateMissingLinks(int count, Instant now) {
        if (count != missingLinks) {
            missingLinks = count;
            incrementVersion(now);
        }
    }

    /** Records which addresses of the nodes that are registered with this peer no other peer reaches. */
    void updateUnreachableAddresses(Set<String> addresses, Instant now) {
        if (!addresses.equals(unreachableAddresses)) {
            unreachableAddresses = Set.copyOf(addresses);
            incrementVersion(now);
        }
    }

    /** The stream broke, because of a crash or a network failure. */
    void disconnected(RegistrationId registration, Instant now) {
        entries.values().stream()
                .filter(entry -> entry.registration.equals(registration) && entry.state == NodeState.UP)
                .findFirst()
                .ifPresent(entry -> {
                    changeState(entry, NodeState.SUSPECT, now);
                    incrementVersion(now);
                });
    }

    /** Lets the settling time begin now. Time in which nodes could not connect says nothing about them. */
    void postponeSettling(Instant now) {
        startedAt = now;
    }

    /** Excludes a time in which no node could announce itself from the silence of those that were up. */
    void excludePause(Duration pause) {
        entries.values().stream()
                .filter(entry -> entry.state == NodeState.UP)
                .forEach(entry -> entry.announcedAt = entry.announcedAt.plus(pause));
    }

    /** Advances the time. Must be called a few times per {@code suspectAfter}. */
    void tick(Instant now) {
        lost.removeObsolete(present(), now);
        forgetReplacedDrives(now);
        limitTimesTo(now);
        updateMaintenance(now);
        boolean changed = removeSilentNodes(now);
        changed |= stopExpecting(now);
        for (Entry entry : entries.values()) {
            NodeState next = nextState(entry, now);
            if (next != entry.state) {
                changeState(entry, next, now);
                changed = true;
            }
        }
        boolean settled = settling && !now.isBefore(startedAt.plus(timeouts.settleFor()));
        if (settled) {
            settling = false;
        }
        boolean usageIsDue = usageChanged && !now.isBefore(publishedAt.plus(usageInterval()));
        if (changed || settled || usageIsDue) {
            incrementVersion(now);
        }
    }

    /** Workers do not see these drives in the view, and so never report that they are unused. */
    private void forgetReplacedDrives(Instant now) {
        if (lost.hasDrives()) {
            forgetDrives(new ReplacedDrives(allNodes()).replacedBefore(now.minus(REPLACEMENT_RETENTION)), now);
        }
    }

    /**
     * Returns whether {@link #tick} has no usage to publish and no state to change until the given time, even if no
     * node announces itself any more.
     */
    boolean isStableUntil(Instant time) {
        return !settling
                && maintenance.isEmpty()
                && (!usageChanged || time.isBefore(publishedAt.plus(usageInterval())))
                && !entries.isEmpty()
                && entries.values().stream().allMatch(entry -> isLive(entry, time));
    }

    /** The work for a view grows with the cluster, so a large one gets new usage less often. */
    private Duration usageInterval() {
        int factor = (entries.size() + remoteNodes.size()) / SERVICES_PER_USAGE_INTERVAL;
        return factor > 1 ? timeouts.useEvery().multipliedBy(factor) : timeouts.useEvery();
    }

    /** After the clock was set back, all periods that are measured count from now. */
    private void limitTimesTo(Instant now) {
        startedAt = startedAt.isAfter(now) ? now : startedAt;
        publishedAt = publishedAt.isAfter(now) ? now : publishedAt;
        for (Entry entry : entries.values()) {
            entry.announcedAt = entry.announcedAt.isAfter(now) ? now : entry.announcedAt;
        }
    }

    private boolean removeSilentNodes(Instant now) {
        List<Announcement> silent = entries.values().stream()
                .filter(entry -> entry.silence(now).compareTo(timeouts.pruneAfter()) >= 0)
                .map(entry -> entry.announcement)
                .toList();
        silent.forEach(announcement -> entries.remove(announcement.node().toString()));
        recordLostNodes(silent, now);
        return !silent.isEmpty();
    }

    /** Accepts an operator's request if it is newer than the last one for the node. */
    void addIntent(NodeIntent intent, Instant now) {
        String key = intent.key();
        NodeIntent known = intents.get(key);
        boolean isNewer =
                known == null ? intents.size() < MAX_INTENTS : intent.at().isAfter(known.at());
        if (isNewer && !intent.isObsolete(now)) {
            intents.put(key, intent);
            updateMaintenance(now);
            incrementVersion(now);
        }
    }

    private void updateMaintenance(Instant now) {
        intents.values().removeIf(intent -> intent.isObsolete(now));
        List<NodeIntent> running = intents.values().stream()
                .filter(intent ->
                        intent.maintenanceUntil().filter(now::isBefore).isPresent())
                .toList();
        if (!running.equals(maintenance)) {
            maintenance = running;
            incrementVersion(now);
        }
    }

    private Map<DriveId, Instant> drivesInMaintenance(List<NodeEntry> nodes) {
        Map<DriveId, Instant> until = new HashMap<>();
        for (NodeIntent intent : maintenance) {
            nodes.stream()
                    .map(NodeEntry::announcement)
                    .filter(intent::appliesTo)
                    .flatMap(node -> node.drives().stream())
                    .forEach(drive ->
                            until.put(drive.id(), intent.maintenanceUntil().orElseThrow()));
        }
        return until;
    }

    List<NodeIntent> intents() {
        return List.copyOf(intents.values());
    }

    /** Adds the drives that are drained to the set. */
    private NodeEntry applyIntents(NodeEntry entry, Set<DriveId> draining) {
        if (intents.isEmpty()) {
            return entry;
        }
        NodeEntry result =
                new NodeEntry(applyDriveIntents(entry.announcement(), draining), entry.state(), entry.since());
        for (NodeIntent intent : intents.values()) {
            if (intent.appliesTo(entry.announcement())) {
                result = intent.applyTo(result);
                if (intent.requestedState() == NodeIntent.RequestedState.DRAIN) {
                    result.announcement().drives().forEach(drive -> draining.add(drive.id()));
                }
            }
        }
        return result;
    }

    private Announcement applyDriveIntents(Announcement announcement, Set<DriveId> draining) {
        List<DriveView> drives = new ArrayList<>();
        for (DriveView drive : announcement.drives()) {
            NodeIntent intent = intents.get(drive.id().toString());
            switch (intent == null ? NodeIntent.RequestedState.SERVE : intent.requestedState()) {
                case SERVE -> drives.add(drive);
                case DRAIN -> {
                    drives.add(drive.asReadOnly());
                    draining.add(drive.id());
                }
                case DECOMMISSION -> {}
            }
        }
        return announcement.withDrives(drives);
    }

    private List<NodeEntry> allNodes() {
        TreeMap<String, NodeEntry> byNode = new TreeMap<>();
        for (NodeEntry entry : localNodes()) {
            boolean showJoining = joining && entry.state() == NodeState.UP;
            byNode.put(
                    entry.announcement().node().toString(),
                    showJoining ? new NodeEntry(entry.announcement(), NodeState.JOINING, entry.since()) : entry);
        }
        for (NodeEntry other : remoteNodes) {
            byNode.merge(other.announcement().node().toString(), other, NodeEntry::healthier);
        }
        for (NodeEntry lostNode : lost.all()) {
            byNode.putIfAbsent(lostNode.announcement().node().toString(), lostNode);
        }
        return DuplicateDriveResolver.withUniqueDrives(List.copyOf(byNode.values()));
    }

    MembershipView view() {
        Set<DriveId> draining = new HashSet<>();
        List<NodeEntry> nodes = new ReplacedDrives(allNodes())
                .applied().stream()
                        .filter(RegistryState::isListed)
                        .map(entry -> applyIntents(entry, draining))
                        .filter(RegistryState::isListed)
                        .toList();
        Set<DriveId> givenUp = intents.values().stream()
                .flatMap(intent -> intent.drives().stream())
                .collect(Collectors.toSet());
        return new MembershipView(version, nodes, settling, givenUp, draining, drivesInMaintenance(nodes));
    }

    /** A lost node is omitted if all of its drives are served by other nodes, hold no shards, or were removed. */
    private static boolean isListed(NodeEntry entry) {
        return entry.state() != NodeState.LOST || !entry.announcement().drives().isEmpty();
    }

    long version() {
        return version;
    }

    private NodeState nextState(Entry entry, Instant now) {
        Duration silence = entry.silence(now);
        if (silence.compareTo(timeouts.downAfter()) >= 0) {
            return NodeState.DOWN;
        }
        // After its stream broke, a node stays suspect until it announces itself again.
        boolean suspect = silence.compareTo(timeouts.suspectAfter()) >= 0 && entry.state == NodeState.UP;
        return suspect ? NodeState.SUSPECT : entry.state;
    }

    private void requireCapacity(@Nullable Entry before) {
        if (before == null && entries.size() >= MAX_PEERS) {
            throw new AnnouncementRefusedException(
                    Reason.FULL,
                    "the list of nodes is full with " + MAX_PEERS
                            + " nodes: check for a process that registers repeatedly");
        }
    }

    private void requireUnclaimed(Announcement announcement, Instant now) {
        Entry existing = entries.get(announcement.node().toString());
        if (existing != null
                && isLive(existing, now)
                && !existing.announcement.address().equals(announcement.address())) {
            throw claimedTwice(announcement, existing.announcement);
        }
        requireUnclaimedByRemoteNodes(announcement);
        if (announcement.drives().isEmpty()) {
            return;
        }
        Set<DriveId> drives = served(announcement);
        for (Entry other : entries.values()) {
            if (other != existing && isLive(other, now)) {
                requireUnshared(other.announcement, announcement, drives);
            }
        }
    }

    /** A service that moves from another peer to this one keeps its address. */
    private void requireUnclaimedByRemoteNodes(Announcement announcement) {
        Set<DriveId> drives = served(announcement);
        for (NodeEntry other : remoteNodes) {
            Announcement known = other.announcement();
            if (other.state() != NodeState.UP) {
                continue;
            }
            if (!known.node().equals(announcement.node())) {
                requireUnshared(known, announcement, drives);
            } else if (!known.address().equals(announcement.address())) {
                throw claimedTwice(announcement, known);
            }
        }
    }

    private static AnnouncementRefusedException claimedTwice(Announcement announcement, Announcement known) {
        return new AnnouncementRefusedException(
                Reason.CLAIMED_TWICE,
                "node " + announcement.node() + " is running at " + known.address() + " and cannot also be at "
                        + announcement.address()
                        + ": one of them runs on a copy of the other's data folder; stop the copy");
    }

    /** Checks the current time, because {@link #tick} may not have updated the state yet. */
    private boolean isLive(Entry entry, Instant now) {
        return entry.state == NodeState.UP && entry.silence(now).compareTo(timeouts.suspectAfter()) < 0;
    }

    /**
     * Returns the drives that are present. A node does not claim a drive that is missing or broken, because the disk
     * may have been moved to another node.
     */
    private static Set<DriveId> served(Announcement announcement) {
        return announcement.drives().stream()
                .filter(DriveView::isPresent)
                .map(DriveView::id)
                .collect(Collectors.toSet());
    }

    private static void requireUnshared(Announcement known, Announcement announcement, Set<DriveId> drives) {
        for (DriveView drive : known.drives()) {
            if (drive.isPresent() && drives.contains(drive.id())) {
                throw new AnnouncementRefusedException(
                        Reason.CLAIMED_TWICE,
                        "drive " + drive.id() + " is in use by the running node " + known.node() + " at "
                                + known.address() + " and cannot also be on node " + announcement.node() + " at "
                                + announcement.address() + ": it was copied or is mounted twice; detach one");
            }
        }
    }

    /** A drive that was moved belongs to the node that announces it, so no view contains a drive twice. */
    private void removeDrivesOfLostNodes(Announcement announcement) {
        if (announcement.drives().isEmpty()) {
            return;
        }
        Set<DriveId> moved = served(announcement);
        entries.replaceAll(
                (_, entry) -> entry.announcement.node().equals(announcement.node()) ? entry : entry.without(moved));
    }

    private void incrementVersion(Instant now) {
        // The version is at least the current time, so that views of different peers can be compared.
        version = Math.max(version + 1, now.toEpochMilli());
        usageChanged = false;
        publishedAt = now;
    }

    private static void changeState(Entry entry, NodeState state, Instant now) {
        entry.state = state;
        entry.since = now;
    }

    private static final class Entry {
        final RegistrationId registration;
        final Announcement announcement;
        Instant announcedAt;
        NodeState state;
        Instant since;

        Entry(
                RegistrationId registration,
                Announcement announcement,
                NodeState state,
                Instant since,
                Instant announcedAt) {
            this.registration = registration;
            this.announcement = announcement;
            this.state = state;
            this.since = since;
            this.announcedAt = announcedAt;
        }

        Entry without(Set<DriveId> moved) {
            Announcement rest = announcement.without(moved);
            return rest == announcement ? this : new Entry(registration, rest, state, since, announcedAt);
        }

        Duration silence(Instant now) {
            return Duration.between(announcedAt, now);
        }
    }
}
