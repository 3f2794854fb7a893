package dev.anvil.membership.gossip;

import dev.anvil.membership.view.NodeEntry;
import dev.anvil.runtime.membership.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of all other peers as seen by one peer. It follows <a
 * href="https://www.cs.cornell.edu/projects/Quicksilver/public_pdfs/SWIM.pdf">SWIM</a>, except that heartbeats are sent
 * to all peers.
 * <pre>
 *   first heartbeat                        → JOINING or UP, as the heartbeat says
 *   silent for half of suspectAfter       → pinged directly, then through others; a response counts as a sign of life
 *   silent for suspectAfter               → SUSPECT, which is published
 *   learns that it is suspected itself    → publishes a higher incarnation at once
 *   higher incarnation of a SUSPECT, DOWN → UP
 *   SUSPECT for downAfter - suspectAfter, or another peer reports DOWN for a suspect → DOWN
 *   publishes LEAVING                     → DOWN at once
 *   silent for pruneAfter                 → forgotten
 * </pre>
 *
 * <p>A heartbeat counts only if its (incarnation, sequence) is higher than that of the last one. Another process with
 * the same key is accepted only if the known one is silent or has the same address; otherwise both would be accepted
 * alternately.
 *
 * <p>In a large cluster heartbeats are too rare to reveal a failure. The peers form a ring in the order of their ids,
 * and each one pings the next three healthy ones. The others adopt the suspicions that these watchers publish. A peer
 * that starts fetches the heartbeats from another one. See docs/adr/0009-membership-by-gossip.md.
 */
public final class FailureDetector {
    /** Limits the memory. */
    public static final int MAX_PEERS = 1_000;

    private static final int MAX_HELPERS = 3;

    /** Up to this size, all peers are connected to each other and publish once per {@code gossipEvery}. */
    static final int MAX_SMALL_CLUSTER = 32;

    /** How many heartbeats all peers of a large cluster together publish per {@code gossipEvery}. */
    private static final int HEARTBEATS_PER_INTERVAL = 16;

    private static final int WATCHED_PEERS = 3;

    /** Connections across the ring, with which a message reaches all peers in a logarithmic number of hops. */
    private static final int DISTANT_NEIGHBOURS = 3;

    /** A peer that reports more failures was probably cut off itself. */
    private static final int MAX_CREDIBLE_REPORTS = 8;

    private static final int FETCH_BACKOFF = 4;

    private static final Duration ROUND_TRIP_INTERVAL = Duration.ofSeconds(15);

    private final PeerName self;
    private final long instance;
    private final GossipTimings timings;
    private final RandomGenerator random;
    private final NavigableMap<PeerName, TrackedPeer> peers = new TreeMap<>();
    private SelfReportedStatus status;
    private long incarnation;
    private long sequence;
    private long joins;
    private long leaves;
    private final HeartbeatSchedule schedule;
    private @Nullable PeerHeartbeat ownHeartbeat;
    private int intervalFactor = 1;
    private long revision;
    private long reviewedRevision;
    /** The peers that every tick checks. The others are checked only by {@link #review}. */
    private List<TrackedPeer> checked = List.of();

    /** Whether the failure of an unknown peer was reported since the last fetch. */
    private boolean missesPeer;

    private Duration fetchPause = Duration.ZERO;
    private Instant fetchedAt;
    private Instant reviewedAt;
    private Instant tickedAt;
    private Instant pingedAt;

    /** @param joining whether this process has to find configured peers first */
    public FailureDetector(PeerName self, boolean joining, GossipTimings timings, Instant now, RandomGenerator random) {
        this.self = self;
        this.status = joining ? SelfReportedStatus.JOINING : SelfReportedStatus.UP;
        this.timings = timings;
        this.random = random;
        this.instance = random.nextLong();
        // The current time as start value ensures that incarnations increase over restarts.
        this.incarnation = now.toEpochMilli();
        this.schedule = new HeartbeatSchedule(timings.gossipEvery(), now, random);
        this.fetchedAt = now;
        this.reviewedAt = now;
        this.tickedAt = now;
        this.pingedAt = now;
    }

    /** Processes a heartbeat, or returns the reason why it was dropped. */
    public Optional<MessageDropReason> receive(PeerHeartbeat heartbeat, Instant now) {
        Optional<MessageDropReason> dropReason = validate(heartbeat, now);
        if (dropReason.isPresent()) {
            return dropReason;
        }
        TrackedPeer sender = peers.get(heartbeat.peer());
        boolean wasHealthy = sender != null && !sender.isUnhealthy();
        boolean reportsFew = heartbeat.failureReports().size() <= MAX_CREDIBLE_REPORTS;
        accept(heartbeat, now);
        for (FailureReport report : heartbeat.failureReports()) {
            processReport(report, wasHealthy && (reportsFew || !report.down()), now);
        }
        return Optional.empty();
    }

    /** Processes an entry from {@link #peersAfter} of another peer. Its heartbeat may be minutes old. */
    public void receiveFetched(FetchedPeer peer, Instant now) {
        PeerHeartbeat heartbeat = peer.heartbeat();
        if (heartbeat.peer().equals(self) && heartbeat.instance() != instance) {
            // The clock may have been set back since the last start.
            refute(heartbeat.incarnation());
        } else if (validateSender(heartbeat, now).isEmpty()) {
            peer.silence().ifPresentOrElse(silence -> addFailed(heartbeat, silence, now), () -> accept(heartbeat, now));
        }
    }

    /** The silence is taken over, so that peers do not keep reminding each other of one that they should forget. */
    private void addFailed(PeerHeartbeat last, Duration silence, Instant now) {
        if (!peers.containsKey(last.peer()) && silence.plus(timings.downAfter()).compareTo(timings.pruneAfter()) < 0) {
            peers.put(last.peer(), TrackedPeer.failed(last, silence, timings, now));
            revision++;
        }
    }

    /** Returns the peers with a greater id, including this one, ordered by id. */
    public List<FetchedPeer> peersAfter(String id, Instant now) {
        return Stream.concat(
                        peers.values().stream().map(peer -> peer.describe(now)),
                        Stream.ofNullable(ownHeartbeat).map(own -> new FetchedPeer(own, Optional.empty())))
                .filter(name -> name.heartbeat().peer().value().compareTo(id) > 0)
                .sorted(Comparator.comparing(name -> name.heartbeat().peer()))
                .toList();
    }

    private void accept(PeerHeartbeat received, Instant now) {
        // These lists are the same for all peers, and the registry keeps them once.
        PeerHeartbeat heartbeat =
                received.intents().isEmpty() && received.lost().isEmpty()
                        ? received
                        : received.with(List.of(), List.of());
        TrackedPeer peer = peers.get(heartbeat.peer());
        if (peer != null) {
            NodeState before = peer.state();
            PeerHeartbeat last = peer.lastHeartbeat();
            peer.receive(heartbeat, now);
            countJoinsAndLeaves(before == NodeState.DOWN, peer.isDown());
            if (peer.state() != before
                    || heartbeat.status() != last.status()
                    || !heartbeat.addresses().equals(last.addresses())
                    || !NodeEntry.differOnlyInUse(heartbeat.services(), last.services())) {
                revision++;
            }
        } else if (heartbeat.status() != SelfReportedStatus.LEAVING) {
            peers.put(heartbeat.peer(), new TrackedPeer(heartbeat, now));
            joins++;
            revision++;
            publishSoonIfSmall();
        }
    }

    private Optional<MessageDropReason> validate(PeerHeartbeat heartbeat, Instant now) {
        Duration age = Duration.between(heartbeat.createdAt(), now);
        if (age.compareTo(timings.tolerance()) > 0) {
            return Optional.of(MessageDropReason.STALE);
        }
        if (age.negated().compareTo(timings.tolerance()) > 0) {
            return Optional.of(MessageDropReason.FUTURE);
        }
        return validateSender(heartbeat, now);
    }

    private Optional<MessageDropReason> validateSender(PeerHeartbeat heartbeat, Instant now) {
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

    private Optional<MessageDropReason> validate(PeerHeartbeat heartbeat, TrackedPeer known, Instant now) {
        PeerHeartbeat last = known.lastHeartbeat();
        boolean otherInstance = heartbeat.instance() != last.instance();
        boolean otherAddresses = !heartbeat.addresses().equals(last.addresses());
        if (otherInstance
                && otherAddresses
                && (publishesRarely(known) ? !known.isUnhealthy() : known.isLive(now, timings))) {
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

    private void processReport(FailureReport report, boolean credible, Instant now) {
        if (report.peer().equals(self)) {
            refute(report.incarnation());
            return;
        }
        TrackedPeer peer = peers.get(report.peer());
        missesPeer |= peer == null;
        if (peer == null || report.incarnation() < peer.lastHeartbeat().incarnation()) {
            return;
        }
        if (publishesRarely(peer)) {
            // Reports alone never shorten the time in which the peer can refute them.
            if (credible && !peer.isUnhealthy()) {
                peer.suspectByReport(now);
                revision++;
            }
        } else if (report.down() && peer.state() == NodeState.SUSPECT) {
            markDown(peer, now);
        }
    }

    private void refute(long reportedIncarnation) {
        if (reportedIncarnation >= incarnation && status != SelfReportedStatus.LEAVING) {
            incarnation = reportedIncarnation + 1;
            publishSoon();
        }
    }

    private void markDown(TrackedPeer peer, Instant now) {
        peer.markUnhealthy(NodeState.DOWN, now);
        countJoinsAndLeaves(false, true);
        revision++;
    }

    /** Peers may disagree about the size of the cluster for a moment, so the longer interval counts. */
    private int intervalFactorOf(TrackedPeer peer) {
        return Math.max(intervalFactor, peer.lastHeartbeat().intervalFactor());
    }

    private boolean publishesRarely(TrackedPeer peer) {
        return intervalFactorOf(peer) > 1;
    }

    /** Records the response of a peer to a ping, either direct or through a helper. */
    public void recordPingResponse(PeerName name, Instant now) {
        TrackedPeer peer = peers.get(name);
        if (peer != null) {
            peer.recordPingResponse(now);
            if (peer.isUnhealthy() && peer.isWatched()) {
                // The peer is back, and needs the report in order to refute it.
                publishSoon();
            }
        }
    }

    /** Advances the state by time. Must be called several times per {@code gossipEvery}. */
    public List<FailureDetectorAction> tick(Instant now) {
        excludePause(now);
        List<FailureDetectorAction> actions = new ArrayList<>();
        if (intervalFactor == 1
                || revision != reviewedRevision
                || !now.isBefore(reviewedAt.plus(timings.gossipEvery().multipliedBy(intervalFactor)))) {
            review(now);
        }
        boolean watchesPeers = false;
        for (TrackedPeer peer : checked) {
            checkPeer(peer, now, actions);
            watchesPeers |= publishesRarely(peer);
        }
        if (watchesPeers) {
            fetchIfDue(now, actions);
        } else {
            fetchPause = Duration.ZERO;
            pingHealthyPeer(now, actions);
            fetchIfPeerIsMissing(now, actions);
        }
        if (status == SelfReportedStatus.JOINING && !peers.isEmpty()) {
            completeJoin();
        }
        if (schedule.isDue(now)) {
            actions.add(new FailureDetectorAction.PublishHeartbeat());
        }
        return actions;
    }

    /** Does the work that grows with the cluster: forgets peers, and chooses those to watch and to check. */
    private void review(Instant now) {
        if (peers.values().removeIf(peer -> peer.heartbeatAge(now).compareTo(timings.pruneAfter()) >= 0)) {
            revision++;
        }
        int factor = chooseIntervalFactor();
        if ((factor == 1) != (intervalFactor == 1)) {
            revision++;
            publishSoon();
        }
        intervalFactor = factor;
        checked = new ArrayList<>();
        int healthy = 0;
        for (TrackedPeer peer : ring()) {
            if (peer.pruneMissingServices(now, timings.pruneAfter())) {
                revision++;
            }
            boolean watched = healthy < WATCHED_PEERS && publishesRarely(peer);
            if (watched != peer.isWatched()) {
                peer.setWatched(watched, now);
                revision++;
            }
            healthy += peer.isUnhealthy() ? 0 : 1;
            if (intervalFactor == 1 || peer.isWatched() || peer.state() == NodeState.SUSPECT || isOverdue(peer, now)) {
                checked.add(peer);
            }
        }
        reviewedRevision = revision;
        reviewedAt = now;
    }

    /** Returns the peers in the order of the ring, from the successor of this process to its predecessor. */
    private List<TrackedPeer> ring() {
        List<TrackedPeer> ring = new ArrayList<>(peers.size());
        peers.tailMap(self).forEach((_, peer) -> ring.add(peer));
        peers.headMap(self).forEach((_, peer) -> ring.add(peer));
        return ring;
    }

    private int chooseIntervalFactor() {
        int size = peers.size() + 1;
        if (size <= MAX_SMALL_CLUSTER) {
            return 1;
        }
        // A healthy peer must not be forgotten between two heartbeats.
        long limit = timings.pruneAfter().dividedBy(timings.downAfter());
        return (int) Math.min(Math.ceilDiv(size, HEARTBEATS_PER_INTERVAL), limit);
    }

    /** Detects a failure whose reports this process has missed, and a peer that answers pings but does not publish. */
    private boolean isOverdue(TrackedPeer peer, Instant now) {
        long limit = timings.suspectAfter().toMillis() * intervalFactorOf(peer)
                + timings.downAfter().toMillis();
        return !peer.isUnhealthy() && peer.heartbeatAge(now).toMillis() >= limit;
    }

    /** A peer that failed before this one started sends no heartbeat, but its drives count and must be removable. */
    private void fetchIfPeerIsMissing(Instant now, List<FailureDetectorAction> actions) {
        if (missesPeer && !now.isBefore(fetchedAt.plus(timings.gossipEvery()))) {
            missesPeer = false;
            fetchedAt = now;
            actions.add(new FailureDetectorAction.FetchPeers());
        }
    }

    /** A fetch may fail, or reach a peer that has just started too, so it is repeated after growing pauses. */
    private void fetchIfDue(Instant now, List<FailureDetectorAction> actions) {
        if (!now.isBefore(fetchedAt.plus(fetchPause))) {
            fetchedAt = now;
            Duration next = fetchPause.isZero() ? timings.gossipEvery() : fetchPause.multipliedBy(FETCH_BACKOFF);
            fetchPause = next.compareTo(timings.pruneAfter()) < 0 ? next : timings.pruneAfter();
            actions.add(new FailureDetectorAction.FetchPeers());
        }
    }

    /**
     * If this process did not run for a while, because the machine was suspended or overloaded, the silence of others
     * in that time does not count. If the clock was set back, recorded times must not stay in the future, because this
     * peer would send nothing until then.
     */
    private void excludePause(Instant now) {
        Duration gap = Duration.between(tickedAt, now);
        tickedAt = now;
        if (gap.isNegative()) {
            fetchedAt = earlier(fetchedAt, now);
            reviewedAt = earlier(reviewedAt, now);
            pingedAt = earlier(pingedAt, now);
            peers.values().forEach(peer -> peer.limitTimesTo(now));
        } else if (gap.compareTo(timings.gossipEvery()) > 0) {
            peers.values().forEach(peer -> peer.excludePause(gap, now));
        }
    }

    static Instant earlier(Instant first, Instant second) {
        return first.isBefore(second) ? first : second;
    }

    private void checkPeer(TrackedPeer peer, Instant now, List<FailureDetectorAction> actions) {
        Duration silence = publishesRarely(peer) ? peer.silenceWhileWatched(now) : peer.silence(now, timings);
        if (peer.state() == NodeState.SUSPECT && peer.timeInState(now).compareTo(timings.grace()) >= 0) {
            markDown(peer, now);
            publishSoonIfSmall();
        } else if (peer.isUnhealthy()) {
            pingIfWatched(peer, now, actions);
        } else if (silence.compareTo(timings.suspectAfter()) >= 0 || isOverdue(peer, now)) {
            peer.markUnhealthy(NodeState.SUSPECT, now);
            revision++;
            publishSoon();
        } else if (silence.plus(silence).compareTo(timings.suspectAfter()) >= 0
                && peer.isPingDue(now, timings.gossipEvery().dividedBy(2))) {
            actions.add(new FailureDetectorAction.Ping(peer.lastHeartbeat().peer()));
            List<PeerName> helpers = helpersFor(peer);
            if (!helpers.isEmpty()) {
                actions.add(new FailureDetectorAction.PingThrough(
                        peer.lastHeartbeat().peer(), helpers));
            }
        } else {
            pingIfWatched(peer, now, actions);
        }
    }

    private void pingIfWatched(TrackedPeer peer, Instant now, List<FailureDetectorAction> actions) {
        if (peer.isWatched() && peer.isPingDue(now, timings.gossipEvery())) {
            actions.add(new FailureDetectorAction.Ping(peer.lastHeartbeat().peer()));
        }
    }

    /** Pings healthy peers from time to time to measure the round-trip time. */
    private void pingHealthyPeer(Instant now, List<FailureDetectorAction> actions) {
        if (Duration.between(pingedAt, now).compareTo(ROUND_TRIP_INTERVAL) < 0) {
            return;
        }
        pingedAt = now;
        List<PeerName> healthy = healthyPeers();
        if (!healthy.isEmpty()) {
            actions.add(new FailureDetectorAction.Ping(healthy.get(random.nextInt(healthy.size()))));
        }
    }

    private List<PeerName> helpersFor(TrackedPeer peer) {
        List<PeerName> healthy = new ArrayList<>(healthyPeers());
        healthy.remove(peer.lastHeartbeat().peer());
        List<PeerName> helpers = new ArrayList<>();
        while (helpers.size() < MAX_HELPERS && !healthy.isEmpty()) {
            helpers.add(healthy.remove(random.nextInt(healthy.size())));
        }
        return helpers;
    }

    /** In a large cluster these are the watched peers, which are also connected to each other. */
    private List<PeerName> healthyPeers() {
        return checked.stream()
                .filter(peer -> !peer.isUnhealthy())
                .map(peer -> peer.lastHeartbeat().peer())
                .toList();
    }

    /** Creates the next heartbeat. */
    public PeerHeartbeat nextHeartbeat(
            List<String> addresses, String publicAddress, List<NodeEntry> services, Instant now) {
        schedule.published(intervalFactor, now);
        sequence++;
        ownHeartbeat = new PeerHeartbeat(
                self,
                addresses.stream().limit(PeerHeartbeat.MAX_ADDRESSES).toList(),
                publicAddress,
                now,
                instance,
                incarnation,
                sequence,
                status,
                services.stream().limit(PeerHeartbeat.MAX_SERVICES).toList(),
                failureReports(),
                List.of(),
                List.of(),
                intervalFactor);
        return ownHeartbeat;
    }

    /** Suspects come first, because they can still refute the report. */
    private List<FailureReport> failureReports() {
        List<FailureReport> all = new ArrayList<>();
        for (boolean down : new boolean[] {false, true}) {
            peers.values().stream()
                    .filter(peer -> peer.isUnhealthy() && peer.isDown() == down)
                    .filter(peer -> intervalFactor == 1 || !peer.isHearsay())
                    .limit(PeerHeartbeat.MAX_FAILURE_REPORTS - all.size())
                    .forEach(peer -> all.add(peer.failureReport()));
        }
        return all;
    }

    /** Requests that the next heartbeat is published soon. */
    public void publishSoon() {
        schedule.publishSoon();
    }

    /**
     * For events that many peers see at the same time, such as a join. A large cluster would be flooded if they all
     * published. In a small one, they together publish no more than the largest small cluster does at rest.
     */
    public void publishSoonIfSmall() {
        if (intervalFactor == 1) {
            schedule.shortenInterval(
                    timings.gossipEvery().multipliedBy(peers.size() + 1L).dividedBy(MAX_SMALL_CLUSTER));
        }
    }

    /** Increases when {@link #peers} or {@link #neighbours} change in more than the usage of drives. */
    public long revision() {
        return revision;
    }

    /** Stops waiting for configured peers that do not answer; this process may be the whole cluster. */
    public void completeJoin() {
        if (status == SelfReportedStatus.JOINING) {
            status = SelfReportedStatus.UP;
            revision++;
            publishSoon();
        }
    }

    /** Makes the next heartbeat the last one. */
    public void leave() {
        status = SelfReportedStatus.LEAVING;
    }

    public boolean isHealthyInLargeCluster(PeerName name) {
        TrackedPeer peer = peers.get(name);
        return intervalFactor > 1 && peer != null && !peer.isUnhealthy();
    }

    public boolean isJoining() {
        return status == SelfReportedStatus.JOINING;
    }

    /** Whether no other peer is known or expected. */
    public boolean isAlone() {
        return peers.isEmpty() && !isJoining();
    }

    /** Returns the services of the other peers, with the state that this process assumes. */
    public List<NodeEntry> entries() {
        return peers.values().stream().flatMap(peer -> peer.services().stream()).toList();
    }

    /** Returns the peers to which this one keeps connections, and their announced addresses. */
    public Map<PeerName, List<String>> neighbours() {
        // Ranking by a hash keeps the choice stable while other peers come and go.
        NavigableMap<Long, TrackedPeer> distant = new TreeMap<>();
        Map<PeerName, List<String>> addresses = new TreeMap<>();
        int watchers = 0;
        for (TrackedPeer peer : ring().reversed()) {
            PeerName name = peer.lastHeartbeat().peer();
            // A peer also dials its watchers, because they may be unable to dial it.
            if (intervalFactor == 1 || peer.isWatched() || watchers < WATCHED_PEERS) {
                watchers += peer.isUnhealthy() ? 0 : 1;
                addresses.put(name, peer.lastHeartbeat().addresses());
            } else if (!peer.isDown()) {
                distant.put(new SplittableRandom(instance ^ name.value().hashCode()).nextLong(), peer);
                if (distant.size() > DISTANT_NEIGHBOURS) {
                    distant.pollLastEntry();
                }
            }
        }
        distant.values()
                .forEach(peer -> addresses.put(
                        peer.lastHeartbeat().peer(), peer.lastHeartbeat().addresses()));
        return addresses;
    }

    public Map<PeerName, NodeState> states() {
        Map<PeerName, NodeState> states = LinkedHashMap.newLinkedHashMap(peers.size());
        peers.forEach((name, peer) -> states.put(name, peer.state()));
        return states;
    }

    /** Returns the longest silence among healthy peers. */
    public Duration longestSilence(Instant now) {
        return peers.values().stream()
                .filter(peer -> !peer.isUnhealthy())
                .map(peer -> peer.heartbeatAge(now))
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }

    /** Returns the number of peers that appeared or came back since the start. */
    public long joins() {
        return joins;
    }

    /** Returns the number of peers that went down since the start. */
    public long leaves() {
        return leaves;
    }

    private void countJoinsAndLeaves(boolean wasDown, boolean isDown) {
        joins += wasDown && !isDown ? 1 : 0;
        leaves += !wasDown && isDown ? 1 : 0;
    }
}
