package dev.anvil.membership.gossip;

import dev.anvil.membership.view.NodeEntry;
import dev.anvil.runtime.membership.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * The state of all other members as seen by one member. It follows <a
 * href="https://www.cs.cornell.edu/projects/Quicksilver/public_pdfs/SWIM.pdf">SWIM</a>, except that heartbeats are sent
 * to all members.
 * <pre>
 *   first heartbeat                        → JOINING or UP, as the heartbeat says
 *   silent for half of suspectAfter       → pinged directly, then through others; a response counts as a sign of life
 *   silent for suspectAfter               → SUSPECT, which is published
 *   learns that it is suspected itself    → publishes a higher incarnation at once
 *   higher incarnation of a SUSPECT, DOWN → UP
 *   SUSPECT for downAfter - suspectAfter, or another member reports DOWN for a suspect → DOWN
 *   publishes LEAVING                     → DOWN at once
 *   silent for pruneAfter                 → forgotten
 * </pre>
 *
 * <p>A heartbeat counts only if its (incarnation, sequence) is higher than that of the last one. Another process with
 * the same key is accepted only if the known one is silent or has the same address; otherwise both would be accepted
 * alternately.
 */
public final class FailureDetector {
    /** Limits the memory. Far above the number of members for which gossip to all members is suitable. */
    public static final int MAX_PEERS = 1_000;

    private static final int MAX_HELPERS = 3;

    /** Changes within this time are published together. */
    private static final Duration MIN_HEARTBEAT_INTERVAL = Duration.ofMillis(100);

    private final MemberId self;
    private final long instance;
    private final GossipTimings timings;
    private final RandomGenerator random;
    private final Map<MemberId, TrackedPeer> peers = new TreeMap<>();
    private SelfReportedStatus status;
    private long incarnation;
    private long sequence;
    private long joins;
    private long leaves;
    private boolean urgent = true;
    private Instant publishedAt;
    private Instant tickedAt;
    private Instant pingedAt;

    /** @param joining whether this member has to find configured members first */
    public FailureDetector(MemberId self, boolean joining, GossipTimings timings, Instant now, RandomGenerator random) {
        this.self = self;
        this.status = joining ? SelfReportedStatus.JOINING : SelfReportedStatus.UP;
        this.timings = timings;
        this.random = random;
        this.instance = random.nextLong();
        // The current time as start value ensures that incarnations increase over restarts.
        this.incarnation = now.toEpochMilli();
        this.publishedAt = now.minus(timings.gossipEvery());
        this.tickedAt = now;
        this.pingedAt = now;
    }

    /** Processes a heartbeat, or returns the reason why it was dropped. */
    public Optional<MessageDropReason> receive(MemberHeartbeat heartbeat, Instant now) {
        Optional<MessageDropReason> dropReason = validate(heartbeat, now);
        if (dropReason.isPresent()) {
            return dropReason;
        }
        TrackedPeer peer = peers.get(heartbeat.peer());
        if (peer == null) {
            if (heartbeat.status() == SelfReportedStatus.LEAVING) {
                return Optional.empty();
            }
            peers.put(heartbeat.peer(), new TrackedPeer(heartbeat, now));
            joins++;
            urgent = true;
        } else {
            boolean wasDown = peer.isDown();
            peer.receive(heartbeat, now);
            countJoinsAndLeaves(wasDown, peer.isDown());
        }
        heartbeat.failureReports().forEach(report -> processReport(report, now));
        return Optional.empty();
    }

    private Optional<MessageDropReason> validate(MemberHeartbeat heartbeat, Instant now) {
        Duration age = Duration.between(heartbeat.createdAt(), now);
        if (age.compareTo(timings.tolerance()) > 0) {
            return Optional.of(MessageDropReason.STALE);
        }
        if (age.negated().compareTo(timings.tolerance()) > 0) {
            return Optional.of(MessageDropReason.FUTURE);
        }
        if (heartbeat.peer().equals(self)) {
            return Optional.of(
                    heartbeat.instance() == instance ? MessageDropReason.REPLAYED : MessageDropReason.CLAIMED_TWICE);
        }
        TrackedPeer known = peers.get(heartbeat.peer());
        if (known == null) {
            return peers.size() >= MAX_PEERS ? Optional.of(MessageDropReason.FULL) : Optional.empty();
        }
        return validate(heartbeat, known, now);
    }

    private Optional<MessageDropReason> validate(MemberHeartbeat heartbeat, TrackedPeer known, Instant now) {
        MemberHeartbeat last = known.lastHeartbeat();
        boolean otherInstance = heartbeat.instance() != last.instance();
        boolean otherAddresses = !heartbeat.addresses().equals(last.addresses());
        if (otherInstance && otherAddresses && known.isLive(now, timings)) {
            return Optional.of(MessageDropReason.CLAIMED_TWICE);
        }
        if (heartbeat.incarnation() < last.incarnation()) {
            return Optional.of(MessageDropReason.ROLLED_BACK);
        }
        if (heartbeat.incarnation() == last.incarnation() && heartbeat.sequence() <= last.sequence()) {
            return Optional.of(MessageDropReason.REPLAYED);
        }
        return Optional.empty();
    }

    private void processReport(FailureReport report, Instant now) {
        if (report.peer().equals(self)) {
            if (report.incarnation() >= incarnation && status != SelfReportedStatus.LEAVING) {
                incarnation = report.incarnation() + 1;
                urgent = true;
            }
            return;
        }
        TrackedPeer peer = peers.get(report.peer());
        if (peer != null
                && report.down()
                && peer.state() == NodeState.SUSPECT
                && report.incarnation() >= peer.lastHeartbeat().incarnation()) {
            peer.markUnhealthy(NodeState.DOWN, now);
            countJoinsAndLeaves(false, true);
        }
    }

    /** Records the response of a member to a ping, either direct or through a helper. */
    public void recordPingResponse(MemberId member, Instant now) {
        TrackedPeer peer = peers.get(member);
        if (peer != null) {
            peer.recordPingResponse(now);
        }
    }

    /** Advances the state by time. Must be called several times per {@code gossipEvery}. */
    public List<FailureDetectorAction> tick(Instant now) {
        excludePause(now);
        List<FailureDetectorAction> actions = new ArrayList<>();
        peers.values().removeIf(peer -> peer.heartbeatAge(now).compareTo(timings.pruneAfter()) >= 0);
        for (TrackedPeer peer : peers.values()) {
            peer.pruneMissingServices(now, timings.pruneAfter());
            checkPeer(peer, now, actions);
        }
        pingHealthyPeer(now, actions);
        if (status == SelfReportedStatus.JOINING && !peers.isEmpty()) {
            completeJoin();
        }
        Duration sinceLastHeartbeat = Duration.between(publishedAt, now);
        if (sinceLastHeartbeat.compareTo(urgent ? MIN_HEARTBEAT_INTERVAL : timings.gossipEvery()) >= 0) {
            actions.add(new FailureDetectorAction.PublishHeartbeat());
        }
        return actions;
    }

    /**
     * If this process did not run for a while, because the machine was suspended or overloaded, the silence of others
     * in that time does not count. If the clock was set back, recorded times must not stay in the future, because this
     * member would send nothing until then.
     */
    private void excludePause(Instant now) {
        Duration gap = Duration.between(tickedAt, now);
        tickedAt = now;
        if (gap.isNegative()) {
            publishedAt = earlier(publishedAt, now);
            pingedAt = earlier(pingedAt, now);
            peers.values().forEach(peer -> peer.limitTimesTo(now));
        } else if (gap.compareTo(timings.gossipEvery()) > 0) {
            peers.values().forEach(peer -> peer.excludePause(gap));
        }
    }

    static Instant earlier(Instant first, Instant second) {
        return first.isBefore(second) ? first : second;
    }

    private void checkPeer(TrackedPeer peer, Instant now, List<FailureDetectorAction> actions) {
        Duration silence = peer.silence(now, timings);
        if (peer.isDown()) {
            return;
        }
        if (peer.state() == NodeState.SUSPECT) {
            if (peer.timeInState(now).compareTo(timings.grace()) >= 0) {
                peer.markUnhealthy(NodeState.DOWN, now);
                countJoinsAndLeaves(false, true);
                urgent = true;
            }
        } else if (silence.compareTo(timings.suspectAfter()) >= 0) {
            peer.markUnhealthy(NodeState.SUSPECT, now);
            urgent = true;
        } else if (silence.multipliedBy(2).compareTo(timings.suspectAfter()) >= 0
                && peer.isPingDue(now, timings.gossipEvery().dividedBy(2))) {
            actions.add(new FailureDetectorAction.Ping(peer.lastHeartbeat().peer()));
            List<MemberId> helpers = helpersFor(peer);
            if (!helpers.isEmpty()) {
                actions.add(new FailureDetectorAction.PingThrough(
                        peer.lastHeartbeat().peer(), helpers));
            }
        }
    }

    /** Pings healthy members from time to time to measure the round-trip time. */
    private void pingHealthyPeer(Instant now, List<FailureDetectorAction> actions) {
        if (Duration.between(pingedAt, now).compareTo(timings.gossipEvery()) < 0) {
            return;
        }
        pingedAt = now;
        List<MemberId> healthy = healthyPeers();
        if (!healthy.isEmpty()) {
            actions.add(new FailureDetectorAction.Ping(healthy.get(random.nextInt(healthy.size()))));
        }
    }

    private List<MemberId> helpersFor(TrackedPeer peer) {
        List<MemberId> healthy = new ArrayList<>(healthyPeers());
        healthy.remove(peer.lastHeartbeat().peer());
        List<MemberId> helpers = new ArrayList<>();
        while (helpers.size() < MAX_HELPERS && !healthy.isEmpty()) {
            helpers.add(healthy.remove(random.nextInt(healthy.size())));
        }
        return helpers;
    }

    private List<MemberId> healthyPeers() {
        return peers.values().stream()
                .filter(peer -> !peer.isUnhealthy())
                .map(peer -> peer.lastHeartbeat().peer())
                .toList();
    }

    /** Creates the next heartbeat. */
    public MemberHeartbeat nextHeartbeat(
            List<String> addresses, String publicAddress, List<NodeEntry> services, Instant now) {
        publishedAt = now;
        urgent = false;
        sequence++;
        return new MemberHeartbeat(
                self,
                addresses.stream().limit(MemberHeartbeat.MAX_ADDRESSES).toList(),
                publicAddress,
                now,
                instance,
                incarnation,
                sequence,
                status,
                services.stream().limit(MemberHeartbeat.MAX_SERVICES).toList(),
                failureReports(),
                List.of(),
                List.of());
    }

    /** Suspects come first, because they can still refute the report. */
    private List<FailureReport> failureReports() {
        List<FailureReport> all = new ArrayList<>();
        for (boolean down : new boolean[] {false, true}) {
            peers.values().stream()
                    .filter(peer -> peer.isUnhealthy() && peer.isDown() == down)
                    .limit(MemberHeartbeat.MAX_FAILURE_REPORTS - all.size())
                    .forEach(peer -> all.add(peer.failureReport()));
        }
        return all;
    }

    /** Requests that the next heartbeat is published soon. */
    public void publishSoon() {
        urgent = true;
    }

    /** Stops waiting for configured members that do not answer; this member may be the whole cluster. */
    public void completeJoin() {
        if (status == SelfReportedStatus.JOINING) {
            status = SelfReportedStatus.UP;
            urgent = true;
        }
    }

    /** Makes the next heartbeat the last one. */
    public void leave() {
        status = SelfReportedStatus.LEAVING;
    }

    public boolean isJoining() {
        return status == SelfReportedStatus.JOINING;
    }

    /** Whether no other member is known or expected. */
    public boolean isAlone() {
        return peers.isEmpty() && !isJoining();
    }

    /** Returns the services of the other members, with the state that this member assumes. */
    public List<NodeEntry> members() {
        return peers.values().stream().flatMap(peer -> peer.services().stream()).toList();
    }

    /** Returns the known members and their announced addresses. */
    public Map<MemberId, List<String>> addresses() {
        Map<MemberId, List<String>> addresses = new TreeMap<>();
        peers.forEach(
                (member, peer) -> addresses.put(member, peer.lastHeartbeat().addresses()));
        return addresses;
    }

    public Map<MemberId, NodeState> states() {
        Map<MemberId, NodeState> states = new TreeMap<>();
        peers.forEach((member, peer) -> states.put(member, peer.state()));
        return states;
    }

    /** Returns the longest silence among healthy members. */
    public Duration longestSilence(Instant now) {
        return peers.values().stream()
                .filter(peer -> !peer.isUnhealthy())
                .map(peer -> peer.heartbeatAge(now))
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }

    /** Returns the number of members that appeared or came back since the start. */
    public long joins() {
        return joins;
    }

    /** Returns the number of members that went down since the start. */
    public long leaves() {
        return leaves;
    }

    private void countJoinsAndLeaves(boolean wasDown, boolean isDown) {
        joins += wasDown && !isDown ? 1 : 0;
        leaves += !wasDown && isDown ? 1 : 0;
    }
}
