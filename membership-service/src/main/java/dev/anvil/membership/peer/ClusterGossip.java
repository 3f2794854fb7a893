package dev.anvil.membership.peer;

import dev.anvil.libp2p.address.Multiaddr;
import dev.anvil.libp2p.discovery.MdnsDiscovery;
import dev.anvil.libp2p.gossip.Gossip;
import dev.anvil.libp2p.gossip.GossipMessage;
import dev.anvil.libp2p.gossip.GossipMetric;
import dev.anvil.libp2p.gossip.GossipSettings;
import dev.anvil.libp2p.gossip.Topic;
import dev.anvil.libp2p.gossip.ValidationResult;
import dev.anvil.libp2p.host.EventThread;
import dev.anvil.libp2p.host.Host;
import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.membership.gossip.FailureDetector;
import dev.anvil.membership.gossip.FailureDetectorAction;
import dev.anvil.membership.gossip.FetchedPeer;
import dev.anvil.membership.gossip.MessageDropReason;
import dev.anvil.membership.gossip.PeerHeartbeat;
import dev.anvil.membership.gossip.PeerName;
import dev.anvil.membership.view.Announcement;
import dev.anvil.membership.view.MembershipView;
import dev.anvil.membership.view.NodeEntry;
import dev.anvil.membership.view.NodeIntent;
import dev.anvil.membership.view.NodeRegistry;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects {@link FailureDetector}, which is a pure state machine, with the network and the registry. A background task
 * runs its steps.
 *
 * <p>The detector does no I/O. This class feeds it and carries out its decisions:
 *
 * <ul>
 *   <li>The threads of libp2p pass received heartbeats and answers to pings to the detector. Heartbeats also carry the
 *       requests of operators and the lost nodes, which go straight to the {@link NodeRegistry}.
 *   <li>The task runs a {@link #step} every 100 ms, or less often while this peer is alone. A step advances the time of
 *       the detector, copies its view of the other peers into the registry, and updates the connections to the
 *       neighbours. It then executes the {@link FailureDetectorAction}s: it publishes a heartbeat, pings a peer, or
 *       fetches the known peers.
 * </ul>
 *
 * <p>One lock guards the detector. It is held only for calls of the detector, and not while a message is sent.
 */
public final class ClusterGossip implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterGossip.class);
    private static final Topic TOPIC = new Topic("anvil-cluster");
    private static final Duration STEP_INTERVAL = Duration.ofMillis(100);
    private static final Duration THREAD_CHECK_INTERVAL = Duration.ofSeconds(30);

    private static final Duration REACHABILITY_CHECK_INTERVAL = Duration.ofMinutes(10);
    private static final Duration UNREACHABLE_CHECK_INTERVAL = Duration.ofMinutes(1);

    private static final Duration MAX_WAIT_FOR_VIEW = Duration.ofSeconds(10);

    /** How long to wait at shutdown until the leave message is sent. */
    private static final Duration LEAVE_TIMEOUT = Duration.ofMillis(150);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition publishRequested = lock.newCondition();
    private final ClusterNetworkSettings settings;
    private final InstantSource clock;
    private final NodeRegistry registry;
    private final Host host;
    private final Gossip gossip;
    private final HeartbeatCodec codec;
    private final DroppedMessageCounts droppedMessages;
    private final PeerAuthenticator authenticator;
    private final PeerPinger pings;
    private final HeartbeatFetcher fetcher;
    private final ClusterConnections connections;
    private final PeerLinks links;
    private final ReachabilityMonitor reachability;
    private final FailureDetector failureDetector;
    private final BackgroundTask task = new BackgroundTask("membership-gossip", () -> {
        step();
        return pause();
    });
    private @Nullable MdnsDiscovery discovery;
    private final IntentsFile operatorRequestsFile;
    private final KnownPeersFile knownPeers;
    private List<NodeEntry> lastPublished = List.of();
    private volatile List<NodeIntent> lastIntents = List.of();
    private List<NodeEntry> lastLostNodes = List.of();
    /** The requests of operators that another peer has already published. */
    private volatile List<NodeIntent> receivedIntents = List.of();

    private long linksCheckedNanos = System.nanoTime();
    private long appliedRevision = -1;
    private Instant startedAt = Instant.MAX;

    ClusterGossip(
            ClusterNetworkSettings settings,
            InstantSource clock,
            NodeRegistry registry,
            Host host,
            ClusterSecret secret,
            MemoryBudget memory,
            MeterRegistry meters) {
        this.settings = settings;
        this.clock = clock;
        this.registry = registry;
        this.operatorRequestsFile = new IntentsFile(settings.intentFile(), registry);
        this.knownPeers = new KnownPeersFile(settings.peersFile());
        this.host = host;
        this.droppedMessages = new DroppedMessageCounts(clock, meters);
        this.codec = new HeartbeatCodec(secret, settings.region());
        this.gossip = Gossip.startOn(host, GossipSettings.DEFAULT.byAdmissionOnly());
        this.authenticator = new PeerAuthenticator(
                host,
                gossip,
                secret,
                settings.region(),
                new LogRateLimiter(clock),
                memory.openShare("gossip-unverified-connections", MemoryArea.DIRECT, 4),
                this::publishSoonIfSmall);
        this.connections = new ClusterConnections(host);
        this.links = new PeerLinks(host);
        this.failureDetector = new FailureDetector(
                new PeerName(host.peerId().toString()),
                settings.joinsExistingCluster(),
                settings.timings(),
                clock.instant(),
                RandomGenerator.getDefault());
        this.pings = new PeerPinger(host, authenticator::isAdmitted, this::recordPingResponse, meters);
        this.fetcher = new HeartbeatFetcher(
                host,
                authenticator::isAdmitted,
                codec,
                id -> locked(() -> failureDetector.peersAfter(id, clock.instant())));
        this.reachability = new ReachabilityMonitor(
                this::servedAddresses,
                () -> host.peers().stream().filter(authenticator::isAdmitted).toList(),
                new DialBack(host, authenticator::isAdmitted),
                REACHABILITY_CHECK_INTERVAL,
                UNREACHABLE_CHECK_INTERVAL);
        host.addListener(authenticator);
    }

    void start() throws InterruptedException {
        registry.updateRemoteNodes(List.of(), settings.joinsExistingCluster());
        operatorRequestsFile.load();
        lastIntents = registry.intents();
        lastLostNodes = registry.lost();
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
        LOG.info("Cluster peer {} is listening on {}", host.peerId(), host.listenAddresses());
        startedAt = clock.instant();
        connections.keepConnected(settings.bootstrapAddresses());
        connections.keepConnected(knownPeers.read());
        if (settings.mdns()) {
            discovery = MdnsDiscovery.start(host, this::dialDiscovered);
        }
        task.start();
    }

    /** Discovery reports every peer again and again, but a large cluster connects only neighbours. */
    private void dialDiscovered(Multiaddr address) {
        Optional<PeerName> name = address.expectedPeer().map(peer -> new PeerName(peer.toString()));
        if (name.isEmpty() || !locked(() -> failureDetector.isHealthyInLargeCluster(name.get()))) {
            connections.tryOnce(address);
        }
    }

    /** Sends and evaluates heartbeats. */
    BackgroundTask task() {
        return task;
    }

    /** Makes the calling task hang or fail together with a thread of libp2p. Returns the pause until the next call. */
    Duration checkThreads() throws InterruptedException {
        for (EventThread thread :
                Stream.concat(host.threads(), gossip.threads()).toList()) {
            thread.check().ifPresent(BackgroundTask::noteFailure);
        }
        return THREAD_CHECK_INTERVAL;
    }

    /** Warnings for the operator. */
    public List<String> warnings() {
        return Stream.concat(bootstrapProblem().stream(), reachability.warnings().stream())
                .toList();
    }

    /** Waits for a new view, which new addresses and peers cause. Returns the pause until the next call. */
    Duration checkAnnouncedAddresses() throws InterruptedException {
        long version = registry.view().version();
        Duration pause = reachability.checkIfDue();
        registry.updateUnreachableAddresses(reachability.unreachableTcpAddresses());
        if (!reachability.isCheckPending()) {
            MembershipView _ = registry.awaitNewer(version, MAX_WAIT_FOR_VIEW);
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
                registry.localNodes().stream().map(NodeEntry::announcement).toList();
        boolean hasGateway = services.stream().anyMatch(service -> service.role() == NodeRole.GATEWAY);
        String ownNode = OwnNodeId.of(host.peerId()).node().toString();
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

    /** The address at which other peers reach this one. */
    public String address() {
        return host.addresses().stream().findFirst().map(Object::toString).orElse("");
    }

    private void recordPingResponse(PeerName peer) {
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
            PeerHeartbeat ignored =
                    codec.decode(message.data(), new PeerName(message.from().toString()));
            return ValidationResult.ACCEPT;
        } catch (RejectedMessageException dropped) {
            droppedMessages.count(dropped.reason(), message.from());
            return dropped.reason() == MessageDropReason.REGION ? ValidationResult.IGNORE : ValidationResult.REJECT;
        }
    }

    private void receive(GossipMessage message) {
        try {
            PeerHeartbeat heartbeat =
                    codec.decode(message.data(), new PeerName(message.from().toString()));
            Optional<MessageDropReason> dropped = locked(() -> failureDetector.receive(heartbeat, clock.instant()));
            if (dropped.isPresent()) {
                droppedMessages.count(dropped.get(), message.from());
            } else {
                heartbeat.intents().forEach(registry::addIntent);
                if (heartbeat.intents().equals(registry.intents())) {
                    receivedIntents = heartbeat.intents();
                }
                registry.addLost(heartbeat.lost());
            }
        } catch (RejectedMessageException dropped) {
            droppedMessages.count(dropped.reason(), message.from());
        }
    }

    private void receiveFetched(List<FetchedPeer> peers) {
        withLock(() -> peers.forEach(name -> failureDetector.receiveFetched(name, clock.instant())));
    }

    /** Waits for the next step. Steps are less frequent while no other peer is known. */
    private Duration pause() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            boolean alone = failureDetector.isAlone() && !authenticator.hasPeers();
            Duration pause = alone ? settings.gossipEvery().dividedBy(2) : STEP_INTERVAL;
            boolean _ = publishRequested.await(pause.toNanos(), TimeUnit.NANOSECONDS);
        } finally {
            lock.unlock();
        }
        return BackgroundTask.NO_PAUSE;
    }

    private void step() throws InterruptedException {
        authenticator.challengeAgainAfterRotation();
        checkLinksIfDue();
        List<NodeEntry> localNodes = registry.localNodes();
        if (!NodeEntry.differOnlyInUse(localNodes, lastPublished)) {
            withLock(failureDetector::publishSoon);
        }
        publishIntents(registry.intents());
        publishLostNodes(registry.lost());
        Instant now = clock.instant();
        // The clock may have been set back.
        startedAt = startedAt.isAfter(now) ? now : startedAt;
        boolean joining = locked(failureDetector::isJoining);
        if (joining && hasJoinTimedOut(now) && !authenticator.rejectedAllPeers()) {
            LOG.warn("No bootstrap address is reachable; starting without them and retrying: {}", settings.bootstrap());
            withLock(failureDetector::completeJoin);
        }
        List<FailureDetectorAction> actions = locked(() -> failureDetector.tick(now));
        long revision = locked(failureDetector::revision);
        // The usage of the other peers' drives is passed on as often as that of this peer is published.
        if (revision != appliedRevision || actions.contains(new FailureDetectorAction.PublishHeartbeat())) {
            registry.updateRemoteNodes(locked(failureDetector::entries), locked(failureDetector::isJoining));
            Set<PeerName> known = states().keySet();
            Map<PeerName, List<String>> neighbours = locked(failureDetector::neighbours);
            if (revision != appliedRevision) {
                connections.updatePeers(neighbours);
                knownPeers.update(neighbours);
            }
            connections.releaseOthers(known, neighbours.keySet());
            appliedRevision = revision;
        }
        for (FailureDetectorAction action : actions) {
            switch (action) {
                case FailureDetectorAction.PublishHeartbeat _ -> publishHeartbeat(localNodes);
                case FailureDetectorAction.FetchPeers _ -> fetcher.fetch(this::receiveFetched);
                case FailureDetectorAction.Ping ping -> pings.ping(ping.peer());
                case FailureDetectorAction.PingThrough ping -> pings.pingThrough(ping.peer(), ping.helpers());
            }
        }
    }

    private void checkLinksIfDue() throws InterruptedException {
        if (System.nanoTime() - linksCheckedNanos < PeerLinks.CHECK_INTERVAL.toNanos()) {
            return;
        }
        linksCheckedNanos = System.nanoTime();
        authenticator.challengeUnadmitted();
        Map<PeerName, NodeState> states = states();
        Set<PeerId> expected = locked(failureDetector::neighbours).keySet().stream()
                .filter(peer -> states.get(peer) == NodeState.UP)
                .map(peer -> PeerId.parse(peer.value()))
                .collect(Collectors.toSet());
        Set<PeerId> linked = authenticator.hasPeers() ? gossip.subscribersOf(TOPIC) : Set.of();
        registry.updateMissingLinks(links.check(expected, linked));
    }

    /** Returns when the request of an operator is durable and in effect. */
    public void accept(NodeIntent request) {
        operatorRequestsFile.accept(request);
    }

    List<NodeIntent> intentsToPublish() {
        return lastIntents;
    }

    void saveIntents() {
        operatorRequestsFile.saveChanges();
    }

    private void publishIntents(List<NodeIntent> intents) {
        if (!intents.equals(lastIntents)) {
            lastIntents = intents;
            withLock(
                    intents.equals(receivedIntents)
                            ? failureDetector::publishSoonIfSmall
                            : failureDetector::publishSoon);
        }
    }

    private void publishLostNodes(List<NodeEntry> lost) {
        if (!lost.equals(lastLostNodes)) {
            lastLostNodes = lost;
            publishSoonIfSmall();
        }
    }

    private boolean hasJoinTimedOut(Instant now) {
        return !startedAt.plus(settings.joinWithin()).isAfter(now);
    }

    private void publishHeartbeat(List<NodeEntry> localNodes) throws InterruptedException {
        if (!authenticator.hasPeers()) {
            return;
        }
        List<String> addresses = host.addresses().stream().map(Object::toString).toList();
        PeerHeartbeat heartbeat = locked(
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

    Map<PeerName, NodeState> states() {
        return locked(failureDetector::states);
    }

    /** Counts the peers in this state, including this one, which is healthy once it has met another peer. */
    long count(NodeState state) {
        Map<PeerName, NodeState> others = states();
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

    /** Why this peer has not joined the cluster. */
    Optional<String> problem() {
        return locked(failureDetector::isJoining) ? bootstrapProblem() : Optional.empty();
    }

    /** Why this peer has reached none of its configured join addresses, even if it has started alone meanwhile. */
    private Optional<String> bootstrapProblem() {
        if (!settings.joinsExistingCluster() || authenticator.hasPeers()) {
            return Optional.empty();
        }
        return Optional.of(
                authenticator.rejectedAllPeers()
                        ? "this node is not in the cluster: the peers at " + settings.bootstrap()
                                + " have a different ANVIL_CLUSTER_SECRET or REGION: set the same values on this node"
                                + " and restart it"
                        : "this node is alone: no answer from " + settings.bootstrap()
                                + ". Start the other nodes. If they run, check BOOTSTRAP_ADDRS,"
                                + " and that UDP is allowed");
    }

    /** Sends a leave message, so that the others need not wait for a timeout. */
    @Override
    public void close() {
        task.stop();
        try {
            withLock(failureDetector::leave);
            publishHeartbeat(registry.localNodes());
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
