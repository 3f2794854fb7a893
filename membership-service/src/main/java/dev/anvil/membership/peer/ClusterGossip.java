package dev.anvil.membership.peer;

import dev.anvil.libp2p.address.Multiaddr;
import dev.anvil.libp2p.discovery.MdnsDiscovery;
import dev.anvil.libp2p.gossip.Gossip;
import dev.anvil.libp2p.gossip.GossipMessage;
import dev.anvil.libp2p.gossip.GossipMetric;
import dev.anvil.libp2p.gossip.GossipSettings;
import dev.anvil.libp2p.gossip.Topic;
import dev.anvil.libp2p.gossip.ValidationResult;
import dev.anvil.libp2p.host.Host;
import dev.anvil.membership.gossip.FailureDetector;
import dev.anvil.membership.gossip.FailureDetectorAction;
import dev.anvil.membership.gossip.FetchedMember;
import dev.anvil.membership.gossip.MemberHeartbeat;
import dev.anvil.membership.gossip.MemberId;
import dev.anvil.membership.gossip.MessageDropReason;
import dev.anvil.membership.view.Announcement;
import dev.anvil.membership.view.MembershipView;
import dev.anvil.membership.view.NodeEntry;
import dev.anvil.membership.view.RequestedNodeStateChange;
import dev.anvil.membership.view.ThreadSafeNodeRoster;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.log.LogRateLimiter;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.setting.InvalidSettingException;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects {@link FailureDetector}, which is a pure state machine, with the network and the roster. A background task
 * runs its steps.
 */
public final class ClusterGossip implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterGossip.class);
    private static final Topic TOPIC = new Topic("anvil-cluster");
    private static final Duration STEP_INTERVAL = Duration.ofMillis(100);
    private static final Duration NO_PAUSE = Duration.ofNanos(1);

    private static final Duration REACHABILITY_CHECK_INTERVAL = Duration.ofMinutes(10);
    private static final Duration UNREACHABLE_CHECK_INTERVAL = Duration.ofMinutes(1);

    private static final Duration MAX_WAIT_FOR_VIEW = Duration.ofSeconds(10);

    /** How long to wait at shutdown until the leave message is sent. */
    private static final Duration LEAVE_TIMEOUT = Duration.ofMillis(150);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition publishRequested = lock.newCondition();
    private final ClusterNetworkSettings settings;
    private final InstantSource clock;
    private final ThreadSafeNodeRoster roster;
    private final Host host;
    private final Gossip gossip;
    private final MemberHeartbeatCodec codec;
    private final DroppedMessageCounts droppedMessages;
    private final GossipPeerAuthenticator admission;
    private final MemberPinger pings;
    private final MemberFetcher fetcher;
    private final ClusterConnections connections;
    private final AnnouncedAddressMonitor reachability;
    private final FailureDetector failureDetector;
    private final BackgroundTask task = new BackgroundTask("membership-gossip", () -> {
        step();
        return pause();
    });
    private @Nullable MdnsDiscovery discovery;
    private final RequestedNodeStatesFile operatorRequestsFile;
    private final LostNodesFile lostNodesFile;
    private final KnownMembersFile knownMembers;
    private List<NodeEntry> lastPublished = List.of();
    private List<RequestedNodeStateChange> lastIntents = List.of();
    private List<NodeEntry> lastLostNodes = List.of();
    /** The requests of operators that another member has already published. */
    private volatile List<RequestedNodeStateChange> receivedIntents = List.of();

    private long appliedRevision = -1;
    private Instant startedAt = Instant.MAX;

    ClusterGossip(
            ClusterNetworkSettings settings,
            InstantSource clock,
            ThreadSafeNodeRoster roster,
            Host host,
            ClusterSecret secret,
            MemoryBudget memory,
            MeterRegistry meters) {
        this.settings = settings;
        this.clock = clock;
        this.roster = roster;
        this.operatorRequestsFile = new RequestedNodeStatesFile(settings.intentFile());
        this.lostNodesFile = new LostNodesFile(settings.lostFile());
        this.knownMembers = new KnownMembersFile(settings.membersFile());
        this.host = host;
        this.droppedMessages = new DroppedMessageCounts(clock, meters);
        this.codec = new MemberHeartbeatCodec(secret, settings.region());
        this.gossip = Gossip.startOn(host, GossipSettings.DEFAULT.byAdmissionOnly());
        this.admission = new GossipPeerAuthenticator(
                host,
                gossip,
                secret,
                settings.region(),
                new LogRateLimiter(clock),
                memory.openShare("gossip-unverified-connections", MemoryArea.DIRECT, 4),
                settings.joinsExistingCluster(),
                this::publishSoonIfSmall);
        this.connections = new ClusterConnections(host);
        this.failureDetector = new FailureDetector(
                new MemberId(host.peerId().toString()),
                settings.joinsExistingCluster(),
                settings.timings(),
                clock.instant(),
                RandomGenerator.getDefault());
        this.pings = new MemberPinger(host, admission::isMember, this::recordPingResponse, meters);
        this.fetcher = new MemberFetcher(
                host,
                admission::isMember,
                codec,
                id -> locked(() -> failureDetector.membersAfter(id, clock.instant())));
        this.reachability = new AnnouncedAddressMonitor(
                this::servedAddresses,
                () -> host.peers().stream().filter(admission::isMember).toList(),
                new PeerAddressReachabilityChecker(host, admission::isMember),
                REACHABILITY_CHECK_INTERVAL,
                UNREACHABLE_CHECK_INTERVAL);
        host.addListener(admission);
    }

    void start() throws InterruptedException {
        roster.updateRemoteNodes(List.of(), settings.joinsExistingCluster());
        operatorRequestsFile.read().forEach(roster::addIntent);
        lastIntents = roster.intents();
        roster.addLost(lostNodesFile.read());
        lastLostNodes = roster.lost();
        gossip.subscribe(TOPIC, this::validate, this::receive);
        try {
            host.start();
        } catch (IOException e) {
            throw new InvalidSettingException(
                    "CLUSTER_LISTEN_ADDR",
                    "'" + settings.listen() + "'",
                    "cannot listen on this address (" + e.getMessage()
                            + "): choose another port or address with --cluster or" + " CLUSTER_LISTEN_ADDR");
        }
        LOG.info("Cluster member {} is listening on {}", host.peerId(), host.listenAddresses());
        startedAt = clock.instant();
        connections.keepConnected(settings.bootstrapAddresses());
        connections.keepConnected(knownMembers.read());
        if (settings.mdns()) {
            discovery = MdnsDiscovery.start(host, this::dialDiscovered);
        }
        task.start();
    }

    /** Discovery reports every member again and again, but a large cluster connects only neighbours. */
    private void dialDiscovered(Multiaddr address) {
        Optional<MemberId> member = address.expectedPeer().map(peer -> new MemberId(peer.toString()));
        if (member.isEmpty() || !locked(() -> failureDetector.isHealthyInLargeCluster(member.get()))) {
            connections.tryOnce(address);
        }
    }

    /** Sends and evaluates heartbeats. */
    BackgroundTask task() {
        return task;
    }

    /** Warnings for the operator. */
    public List<String> warnings() {
        return Stream.concat(bootstrapProblem().stream(), reachability.warnings().stream())
                .toList();
    }

    /** Waits for a new view, which new addresses and members cause. Returns the pause until the next call. */
    Duration checkAnnouncedAddresses() throws InterruptedException {
        long version = roster.view().version();
        Duration pause = reachability.checkIfDue();
        roster.updateUnreachableAddresses(reachability.unreachableTcpAddresses());
        if (!reachability.isCheckPending()) {
            MembershipView _ = roster.awaitNewer(version, MAX_WAIT_FOR_VIEW);
        }
        return pause;
    }

    int unreachableAddresses() {
        return reachability.warnings().size();
    }

    /**
     * Includes the address of the S3 API only after a gateway of this node serves it. Drives of other processes are not
     * included, because a network policy may permit only their clients to connect.
     */
    private List<PublicAddress> servedAddresses() {
        List<Announcement> services =
                roster.localNodes().stream().map(NodeEntry::announcement).toList();
        boolean hasGateway = services.stream().anyMatch(service -> service.role() == NodeRole.GATEWAY);
        String ownNode = KeyDerivedNodeId.of(host.peerId()).node().toString();
        return Stream.concat(
                        settings.publicAddresses().stream()
                                .filter(address -> hasGateway || !(address instanceof PublicAddress.Api)),
                        services.stream()
                                .filter(service -> service.role() == NodeRole.STORAGE
                                        && service.processNodeId().equals(ownNode)
                                        // In a network, the drives share the port of the gateway.
                                        && !service.address().equals(settings.publicAddress()))
                                .map(service -> new PublicAddress.Drives(HostPort.parse("address", service.address()))))
                .toList();
    }

    /** The address at which other members reach this one. */
    public String address() {
        return host.addresses().stream().findFirst().map(Object::toString).orElse("");
    }

    private void recordPingResponse(MemberId peer) {
        withLock(() -> failureDetector.recordPingResponse(peer, clock.instant()));
    }

    private void publishSoonIfSmall() {
        withLock(() -> {
            failureDetector.publishSoonIfSmall();
            publishRequested.signal();
        });
    }

    /** Decides whether a message is forwarded to other peers. */
    private ValidationResult validate(GossipMessage message) {
        try {
            MemberHeartbeat ignored =
                    codec.decode(message.data(), new MemberId(message.from().toString()));
            return ValidationResult.ACCEPT;
        } catch (RejectedMessageException dropped) {
            droppedMessages.count(dropped.reason(), message.from());
            return dropped.reason() == MessageDropReason.REGION ? ValidationResult.IGNORE : ValidationResult.REJECT;
        }
    }

    private void receive(GossipMessage message) {
        try {
            MemberHeartbeat heartbeat =
                    codec.decode(message.data(), new MemberId(message.from().toString()));
            Optional<MessageDropReason> dropped = locked(() -> failureDetector.receive(heartbeat, clock.instant()));
            if (dropped.isPresent()) {
                droppedMessages.count(dropped.get(), message.from());
            } else {
                heartbeat.intents().forEach(roster::addIntent);
                if (heartbeat.intents().equals(roster.intents())) {
                    receivedIntents = heartbeat.intents();
                }
                roster.addLost(heartbeat.lost());
            }
        } catch (RejectedMessageException dropped) {
            droppedMessages.count(dropped.reason(), message.from());
        }
    }

    private void receiveFetched(List<FetchedMember> members) {
        withLock(() -> members.forEach(member -> failureDetector.receiveFetched(member, clock.instant())));
    }

    /** Waits for the next step. Steps are less frequent while no other member is known. */
    private Duration pause() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            boolean alone = failureDetector.isAlone() && !admission.hasMembers();
            Duration pause = alone ? settings.gossipEvery().dividedBy(2) : STEP_INTERVAL;
            boolean _ = publishRequested.await(pause.toNanos(), TimeUnit.NANOSECONDS);
        } finally {
            lock.unlock();
        }
        return NO_PAUSE;
    }

    private void step() throws InterruptedException {
        admission.challengeAgainAfterRotation();
        List<NodeEntry> localNodes = roster.localNodes();
        if (!NodeEntry.differOnlyInUse(localNodes, lastPublished)) {
            withLock(failureDetector::publishSoon);
        }
        saveIntents(roster.intents());
        saveLostNodes(roster.lost());
        Instant now = clock.instant();
        // The clock may have been set back.
        startedAt = startedAt.isAfter(now) ? now : startedAt;
        boolean joining = locked(failureDetector::isJoining);
        if (joining && hasJoinTimedOut(now) && !admission.rejectedAllPeers()) {
            LOG.warn("No bootstrap address is reachable; starting without them and retrying: {}", settings.bootstrap());
            withLock(failureDetector::completeJoin);
        }
        List<FailureDetectorAction> actions = locked(() -> failureDetector.tick(now));
        long revision = locked(failureDetector::revision);
        // The usage of the other members' drives is passed on as often as that of this member is published.
        if (revision != appliedRevision || actions.contains(new FailureDetectorAction.PublishHeartbeat())) {
            roster.updateRemoteNodes(locked(failureDetector::members), locked(failureDetector::isJoining));
            Set<MemberId> known = states().keySet();
            Map<MemberId, List<String>> neighbours = locked(failureDetector::neighbours);
            if (revision != appliedRevision) {
                connections.updateMembers(neighbours);
                knownMembers.update(neighbours);
            }
            connections.releaseOthers(known, neighbours.keySet());
            appliedRevision = revision;
        }
        for (FailureDetectorAction action : actions) {
            switch (action) {
                case FailureDetectorAction.PublishHeartbeat _ -> publishHeartbeat(localNodes);
                case FailureDetectorAction.FetchMembers _ -> fetcher.fetch(this::receiveFetched);
                case FailureDetectorAction.Ping ping -> pings.ping(ping.peer());
                case FailureDetectorAction.PingThrough ping -> pings.pingThrough(ping.peer(), ping.helpers());
            }
        }
    }

    private void saveIntents(List<RequestedNodeStateChange> intents) {
        if (!intents.equals(lastIntents)) {
            lastIntents = intents;
            operatorRequestsFile.write(intents);
            withLock(
                    intents.equals(receivedIntents)
                            ? failureDetector::publishSoonIfSmall
                            : failureDetector::publishSoon);
        }
    }

    private void saveLostNodes(List<NodeEntry> lost) {
        if (!lost.equals(lastLostNodes)) {
            lastLostNodes = lost;
            lostNodesFile.write(lost);
            publishSoonIfSmall();
        }
    }

    private boolean hasJoinTimedOut(Instant now) {
        return !startedAt.plus(settings.joinWithin()).isAfter(now);
    }

    private void publishHeartbeat(List<NodeEntry> localNodes) throws InterruptedException {
        if (!admission.hasMembers()) {
            return;
        }
        List<String> addresses = host.addresses().stream().map(Object::toString).toList();
        MemberHeartbeat heartbeat = locked(
                () -> failureDetector.nextHeartbeat(addresses, settings.publicAddress(), localNodes, clock.instant()));
        lastPublished = localNodes;
        gossip.publish(TOPIC, codec.encode(heartbeat.with(lastIntents, lastLostNodes)));
    }

    private <T> T locked(Supplier<T> step) {
        lock.lock();
        try {
            return step.get();
        } finally {
            lock.unlock();
        }
    }

    private void withLock(Runnable step) {
        locked(() -> {
            step.run();
            return true;
        });
    }

    Map<MemberId, NodeState> states() {
        return locked(failureDetector::states);
    }

    /** Counts the members in this state, including this one, which is healthy once it has met another member. */
    long count(NodeState state) {
        Map<MemberId, NodeState> others = states();
        NodeState own = problem().isPresent() ? NodeState.JOINING : NodeState.UP;
        return others.values().stream().filter(other -> other == state).count() + (own == state ? 1 : 0);
    }

    double longestSilenceSeconds() {
        return locked(() -> failureDetector.longestSilence(clock.instant())).toMillis() / 1_000.0;
    }

    long joins() {
        return locked(failureDetector::joins);
    }

    long leaves() {
        return locked(failureDetector::leaves);
    }

    long gossipCount(GossipMetric event) {
        return gossip.counts().of(event);
    }

    int connections() {
        return host.peers().size();
    }

    /** Why this member has not joined the cluster. */
    Optional<String> problem() {
        return locked(failureDetector::isJoining) ? bootstrapProblem() : Optional.empty();
    }

    /** Why this member has reached none of its configured join addresses, even if it has started alone meanwhile. */
    private Optional<String> bootstrapProblem() {
        if (!settings.joinsExistingCluster() || admission.hasMembers()) {
            return Optional.empty();
        }
        return Optional.of(
                admission.rejectedAllPeers()
                        ? "this node is not in the cluster: the members at " + settings.bootstrap()
                                + " have a different ANVIL_CLUSTER_SECRET or REGION: set the same values on this node"
                                + " and restart it"
                        : "this node is not in the cluster: no answer from " + settings.bootstrap()
                                + "; if other nodes run, check BOOTSTRAP_ADDRS, and that UDP is allowed");
    }

    /** Sends a leave message, so that the others need not wait for a timeout. */
    @Override
    public void close() {
        task.stop();
        try {
            withLock(failureDetector::leave);
            publishHeartbeat(roster.localNodes());
            TimeUnit.NANOSECONDS.sleep(LEAVE_TIMEOUT.toNanos());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            if (discovery != null) {
                discovery.close();
            }
            gossip.close();
            host.close();
        }
    }
}
