package dev.anvil.membership.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.libp2p.address.Multiaddr;
import dev.anvil.libp2p.exchange.ExchangeException;
import dev.anvil.libp2p.exchange.RequestReplyEndpoint;
import dev.anvil.libp2p.gossip.Gossip;
import dev.anvil.libp2p.gossip.GossipMetric;
import dev.anvil.libp2p.gossip.GossipSettings;
import dev.anvil.libp2p.gossip.MessageValidator;
import dev.anvil.libp2p.gossip.Topic;
import dev.anvil.libp2p.host.DialException;
import dev.anvil.libp2p.host.Host;
import dev.anvil.libp2p.host.HostSettings;
import dev.anvil.libp2p.host.PeerListener;
import dev.anvil.libp2p.hostkey.HostKey;
import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.libp2p.transport.Connection;
import dev.anvil.membership.gossip.FetchedPeer;
import dev.anvil.membership.gossip.PeerHeartbeat;
import dev.anvil.membership.gossip.PeerName;
import dev.anvil.membership.gossip.SelfReportedStatus;
import dev.anvil.membership.view.Announcement;
import dev.anvil.membership.view.NodeEntry;
import dev.anvil.membership.view.NodeIntent;
import dev.anvil.membership.view.NodeRegistry;
import dev.anvil.membership.view.SilentNodeTimeouts;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.credential.LiveSecret;
import dev.anvil.runtime.log.LogRateLimiter;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.DirectFieldAccessor;

/** Peers over real sockets, and hosts without the cluster secret. */
@Timeout(300)
@RunsIn(Level.CI)
class ClusterGossipIT {
    private static final ClusterSecret OURS = ClusterSecret.of("a1".repeat(32));
    private static final ClusterSecret THEIRS = ClusterSecret.of("b2".repeat(32));
    private static final Topic TOPIC = new Topic("anvil-cluster");

    private final List<AutoCloseable> open = new ArrayList<>();
    private Duration gossipEvery = Duration.ofMillis(200);
    private Duration suspectAfter = Duration.ofSeconds(3);

    /** Sufficient for four peers that have not proven the secret. */
    private int directBytes = 40 << 20;

    @TempDir
    private Path folder;

    private final class Participant {
        final NodeId node = NodeId.create();
        final Path data = folder.resolve(node.toString());
        final SimpleMeterRegistry meters = new SimpleMeterRegistry();
        final NodeRegistry registry = new NodeRegistry(
                new SilentNodeTimeouts(
                        Duration.ofSeconds(60),
                        Duration.ofSeconds(70),
                        Duration.ofMinutes(10),
                        Duration.ZERO,
                        Duration.ofSeconds(5)),
                InstantSource.system());
        final MemoryBudget memory = new MemoryBudget(512 << 20, directBytes);

        final ClusterGossip gossip;
        final Host host;

        Participant(ClusterSecret secret, String bootstrap) throws InterruptedException {
            assertThat(data.toFile().mkdir()).isTrue();
            ClusterNetworkSettings settings = new ClusterNetworkSettings(
                    "/ip4/127.0.0.1/udp/0/quic-v1",
                    "",
                    "",
                    bootstrap,
                    false,
                    false,
                    data.toString(),
                    "here",
                    gossipEvery,
                    suspectAfter,
                    suspectAfter.plusSeconds(2),
                    Duration.ofMinutes(10),
                    Duration.ofMinutes(1),
                    Duration.ofSeconds(30));
            host = host(settings.listenAddresses());
            gossip = new ClusterGossip(settings, InstantSource.system(), registry, host, secret, memory, meters);
            registry.register()
                    .announce(new Announcement(node, NodeRole.GATEWAY, "127.0.0.1:1", "", List.of(), "", ""));
            gossip.start();
            open.add(gossip);
        }

        boolean isLinkedTo(Participant other) throws InterruptedException {
            return ((Gossip) field(gossip, "gossip")).subscribersOf(TOPIC).contains(other.host.peerId());
        }

        void loseAdmissionOf(Participant other, boolean altogether) {
            ((Gossip) field(gossip, "gossip")).revoke(other.host.peerId());
            if (altogether) {
                ((Set<?>) field(field(gossip, "authenticator"), "admitted")).remove(other.host.peerId());
            }
        }

        private static Object field(Object owner, String name) {
            return Objects.requireNonNull(new DirectFieldAccessor(owner).getPropertyValue(name));
        }

        long upNodes() {
            return registry.view().count(NodeRole.GATEWAY, NodeState.UP);
        }

        /** Returns when the peer has processed and stored the request. */
        void request(NodeIntent.RequestedState requestedState) {
            gossip.accept(new NodeIntent(node, requestedState, Instant.now(), Set.of()));
            await().until(() -> gossip.intentsToPublish().equals(registry.intents()));
        }

        double dropped(String reason) {
            return meters.get("anvil.cluster.messages.dropped")
                    .tag("reason", reason)
                    .counter()
                    .count();
        }
    }

    private static Host host(List<Multiaddr> listen) {
        return new Host(HostKey.generate(), HostSettings.listeningOn("test", listen.toArray(Multiaddr[]::new)));
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : open.reversed()) {
            each.close();
        }
    }

    /** Races can leave a connected peer without its admission, either altogether or only in the gossip. */
    @RunsIn(Level.NODES)
    @ParameterizedTest
    @CsvSource({"true, false", "true, true", "false, false", "false, true"})
    void lostAdmissionReturnsAndOutlivesTheRelay(boolean altogether, boolean onBothSides) throws Exception {
        Participant relay = new Participant(OURS, "");
        Participant first = new Participant(OURS, relay.gossip.address());
        Participant second = new Participant(OURS, relay.gossip.address());
        Callable<Boolean> linked = () -> first.isLinkedTo(second) && second.isLinkedTo(first);
        await().atMost(Duration.ofMinutes(1)).until(linked);

        first.loseAdmissionOf(second, altogether);
        if (onBothSides) {
            second.loseAdmissionOf(first, altogether);
        }

        await().atMost(Duration.ofMinutes(2)).until(linked);
        open.remove(relay.gossip);
        relay.gossip.close();
        first.request(NodeIntent.RequestedState.DRAIN);
        second.request(NodeIntent.RequestedState.DRAIN);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> Stream.of(first, second)
                        .allMatch(peer -> peer.registry.view().count(NodeRole.GATEWAY, NodeState.DRAINING) == 2));
    }

    @Test
    void failureOnAThreadOfTheNetworkIsThatOfATask() throws InterruptedException {
        Participant peer = new Participant(OURS, "");
        peer.host.threads().findFirst().orElseThrow().run(() -> {
            throw new IllegalStateException("injected");
        });

        try (BackgroundTask checks = new BackgroundTask("checks", peer.gossip::checkThreads)) {
            checks.start();
            await().until(() -> checks.failure().orElse("").contains("injected"));
        }
    }

    @Test
    void thirdPeerLearnsOfAMissingLinkAndOfItsReturn() throws Exception {
        Participant relay = new Participant(OURS, "");
        Participant first = new Participant(OURS, relay.gossip.address());
        Participant second = new Participant(OURS, relay.gossip.address());
        await().until(() -> first.upNodes() == 3 && second.upNodes() == 3);
        Callable<Set<NodeId>> unlinked = () -> relay.registry.view().entries().stream()
                .map(NodeEntry::announcement)
                .filter(node -> node.missingLinks() > 0)
                .map(Announcement::node)
                .collect(Collectors.toSet());

        first.host.refuse(second.host.peerId(), Duration.ofHours(1), "the link is cut");
        await().atMost(Duration.ofSeconds(30)).until(unlinked, Set.of(first.node, second.node)::equals);

        first.host.refuse(second.host.peerId(), Duration.ZERO, "the link is back");
        await().atMost(Duration.ofMinutes(1)).until(unlinked, Set::isEmpty);
    }

    @Test
    void peerIsAdmittedAlthoughNoEventReportsItsConnection() throws Exception {
        Participant other = new Participant(OURS, "");
        Host host = host(List.of());
        Gossip gossip = Gossip.startOn(host, GossipSettings.DEFAULT.byAdmissionOnly());
        open.addAll(List.of(host, gossip));
        PeerAuthenticator authenticator = new PeerAuthenticator(
                host,
                gossip,
                OURS,
                "here",
                new LogRateLimiter(InstantSource.system()),
                new MemoryBudget(512 << 20, directBytes).openShare("unverified", MemoryArea.DIRECT, 4),
                () -> {});
        host.dial(Multiaddr.parse(other.gossip.address()));

        authenticator.challengeUnadmitted();

        await().until(() -> authenticator.isAdmitted(other.host.peerId()));
    }

    @Test
    void knownPeerThatMissesItsChallengesIsChallengedOnItsNextConnection() throws Exception {
        Host busy = host(List.of(Multiaddr.parse("/ip4/127.0.0.1/udp/0/quic-v1")));
        open.add(busy);
        AtomicInteger blocked = new AtomicInteger();
        busy.addListener((_, reason) -> blocked.addAndGet(reason.contains("blocked") ? 1 : 0));
        Set<Connection> challenged = ConcurrentHashMap.newKeySet();
        busy.addStreamHandler(PeerAuthenticator.PROTOCOL, 8, (connection, _, stream) -> {
            challenged.add(connection);
            stream.close();
        });

        var _ = new Participant(OURS, busy.start().addresses().getFirst().toString());

        await().atMost(Duration.ofSeconds(30)).until(() -> challenged.size() > 1);
        assertThat(blocked).hasValue(0);
    }

    @Test
    void connectionIsClosedOnlyIfItDoesNotBecomeALink() throws Exception {
        Host host = host(List.of());
        Host other = host(List.of(Multiaddr.parse("/ip4/127.0.0.1/udp/0/quic-v1")));
        open.addAll(List.of(host, other));
        Connection connection = host.dial(other.start().addresses().getFirst());
        PeerLinks links = new PeerLinks(host);

        for (Set<PeerId> linked : List.of(Set.of(other.peerId()), Set.<PeerId>of())) {
            for (int i = 0; i < PeerLinks.CHECKS_UNTIL_RECONNECT; i++) {
                assertThat(connection.isOpen()).isTrue();
                assertThat(links.check(Set.of(), linked)).isZero();
            }
        }

        assertThat(connection.isOpen()).isFalse();
    }

    @Test
    void allPeersHaveTheSameViewAndNoticeAShutdown() throws InterruptedException {
        Participant first = new Participant(OURS, "");
        Participant second = new Participant(OURS, first.gossip.address());
        Participant third = new Participant(OURS, second.gossip.address());
        await().until(() -> first.upNodes() == 3 && second.upNodes() == 3 && third.upNodes() == 3);
        third.registry.addIntent(new NodeIntent(first.node, NodeIntent.RequestedState.DRAIN, Instant.now(), Set.of()));
        await().until(() -> second.registry.view().count(NodeRole.GATEWAY, NodeState.DRAINING) == 1);
        third.registry.addIntent(new NodeIntent(first.node, NodeIntent.RequestedState.SERVE, Instant.now(), Set.of()));
        await().until(() -> first.upNodes() == 3 && second.upNodes() == 3);
        Announcement drives = new Announcement(
                NodeId.create(),
                NodeRole.STORAGE,
                "127.0.0.1:2",
                "",
                List.of(new DriveView(DriveId.create(), 1, 0, true, true)),
                "",
                "");
        third.registry.addLost(List.of(new NodeEntry(drives, NodeState.LOST, Instant.now())));
        await().until(() -> first.registry.view().count(NodeRole.STORAGE, NodeState.LOST) == 1);
        long version = first.registry.view().version();

        open.remove(third.gossip);
        third.gossip.close();

        await().until(() -> first.upNodes() == 2 && second.upNodes() == 2);
        assertThat(first.registry.view().version()).isGreaterThan(version);
        assertThat(first.registry.view().entries())
                .extracting(NodeEntry::announcement)
                .extracting(Announcement::node)
                .doesNotContain(third.node);
    }

    @RunsIn(Level.NODES)
    @Test
    void largeClusterNeedsFewConnectionsAndNoticesACrash() throws InterruptedException {
        // All peers share the processors of this machine.
        gossipEvery = Duration.ofSeconds(8);
        suspectAfter = Duration.ofSeconds(30);
        Duration limit = Duration.ofMinutes(3);
        directBytes = 512 << 20;
        int size = 35;
        List<Participant> all = new ArrayList<>(List.of(new Participant(OURS, "")));
        while (all.size() < size) {
            all.add(new Participant(OURS, all.get(all.size() / 2).gossip.address()));
        }
        await().atMost(limit).until(() -> all.stream().allMatch(peer -> peer.upNodes() == size));
        await().atMost(limit)
                .until(() ->
                        all.stream().mapToInt(peer -> peer.gossip.connections()).sum() <= 14 * size);

        Participant crashed = all.removeLast();
        crashed.gossip.task().stop();
        crashed.host.close();

        await().atMost(limit)
                .until(() -> all.stream()
                        .allMatch(peer -> peer.upNodes() == size - 1
                                && peer.registry.view().count(NodeRole.GATEWAY, NodeState.DOWN) == 1));
    }

    @Test
    void onlyPeersCanFetchTheHeartbeatsOfALargeCluster() throws Exception {
        List<FetchedPeer> known = Stream.generate(
                        () -> new PeerName(HostKey.generate().peerId().toString()))
                .limit(300)
                .sorted()
                .map(id -> new PeerHeartbeat(
                        id,
                        Collections.nCopies(8, "a".repeat(200)),
                        "",
                        Instant.EPOCH,
                        1,
                        1,
                        1,
                        SelfReportedStatus.UP,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        19))
                .map(heartbeat -> new FetchedPeer(
                        heartbeat,
                        heartbeat.peer().hashCode() % 2 == 0 ? Optional.empty() : Optional.of(Duration.ofMinutes(1))))
                .toList();
        Host source = host(List.of(Multiaddr.parse("/ip4/127.0.0.1/udp/0/quic-v1")));
        Host asking = host(List.of(Multiaddr.parse("/ip4/127.0.0.1/udp/0/quic-v1")));
        open.addAll(List.of(source, asking));
        HeartbeatCodec codec = new HeartbeatCodec(OURS, "here");
        List<PeerId> peers = new CopyOnWriteArrayList<>();
        var _ = new HeartbeatFetcher(
                source,
                peers::contains,
                codec,
                after -> known.stream()
                        .filter(peer -> peer.heartbeat().peer().value().compareTo(after) > 0)
                        .toList());
        HeartbeatFetcher fetcher = new HeartbeatFetcher(asking, _ -> true, codec, _ -> List.of());
        asking.start().dial(source.start().addresses().getFirst());

        assertThatThrownBy(() -> fetcher.fetchFrom(source.peerId())).isInstanceOf(ExchangeException.class);
        peers.add(asking.peerId());
        await().ignoreException(ExchangeException.class)
                .until(() -> fetcher.fetchFrom(source.peerId()).equals(known));
    }

    @Test
    void otherPeersLearnThatDrivesAreUnreachable() throws Exception {
        Participant first = new Participant(OURS, "");
        Participant second = new Participant(OURS, first.gossip.address());
        await().until(() -> first.upNodes() == 2 && second.upNodes() == 2);
        NodeId storage = NodeId.create();
        String process = OwnNodeId.of(second.host.peerId()).node().toString();
        BiConsumer<String, Boolean> announceAndAwait = (address, unreachable) -> {
            NodeRegistry.Registration registration = second.registry.register();
            registration.announce(new Announcement(storage, NodeRole.STORAGE, address, "", List.of(), process, ""));
            await().until(() -> first.registry.view().entries().stream()
                    .map(NodeEntry::announcement)
                    .anyMatch(node -> node.address().equals(address) && node.unreachable() == unreachable));
            registration.leave();
        };

        try (BackgroundTask checks = new BackgroundTask("checks", second.gossip::checkAnnouncedAddresses);
                ServerSocket listening = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            checks.start();
            announceAndAwait.accept("127.0.0.1:1", true);
            announceAndAwait.accept("127.0.0.1:" + listening.getLocalPort(), false);
        }
    }

    @Test
    void peerPublishesNothingWhileItIsAlone() throws InterruptedException {
        Participant first = new Participant(OURS, "");

        first.request(NodeIntent.RequestedState.DRAIN);
        first.request(NodeIntent.RequestedState.SERVE);

        assertThat(first.gossip.gossipCount(GossipMetric.PUBLISHED)).isZero();
        Participant second = new Participant(OURS, first.gossip.address());
        await().until(() -> first.upNodes() == 2 && second.upNodes() == 2);
    }

    @Test
    void peerWithAnotherSecretIsExcluded() throws InterruptedException {
        Participant first = new Participant(OURS, "");
        Participant second = new Participant(OURS, first.gossip.address());
        Participant stranger = new Participant(THEIRS, first.gossip.address());
        await().until(() -> first.upNodes() == 2 && second.upNodes() == 2);

        await().until(() -> stranger.gossip
                .problem()
                .filter(words -> words.contains("a different ANVIL_CLUSTER_SECRET"))
                .isPresent());

        assertThat(stranger.gossip.states()).isEmpty();
        assertThat(stranger.registry.view().entries())
                .extracting(NodeEntry::state)
                .containsExactly(NodeState.JOINING);
        assertThat(first.gossip.states()).hasSize(1);
    }

    @Test
    void strangerWithAnotherSecretIsNotTakenForTheCluster() throws InterruptedException, DialException {
        Participant starting = new Participant(OURS, "/ip4/127.0.0.1/udp/9/quic-v1");
        Host stranger = host(List.of());
        open.add(stranger);
        new RequestReplyEndpoint(stranger, "/anvil/admission/1", 64).serve((_, nonce) -> nonce);
        Connection connection = stranger.dial(Multiaddr.parse(starting.gossip.address()));
        await("the stranger is rejected").until(() -> !connection.isOpen());

        assertThat(starting.gossip.problem()).get().asString().contains("no answer from");
    }

    @Test
    void discoveredAddressesDoNotDelayTheDialToAKnownPeer() throws InterruptedException {
        Participant first = new Participant(OURS, "");
        Participant second = new Participant(OURS, "");
        ClusterConnections connections = new ClusterConnections(second.host);
        for (int port = 1; port <= 4000; port++) {
            connections.tryOnce(Multiaddr.parse("/ip4/127.0.0.2/udp/" + port + "/quic-v1"));
        }

        connections.keepConnected(List.of(Multiaddr.parse(first.gossip.address())));

        await().atMost(Duration.ofSeconds(30)).until(() -> first.upNodes() == 2);
    }

    @Test
    void unauthenticatedInputHasNoEffect() throws InterruptedException, IOException, DialException {
        Participant first = new Participant(OURS, "");
        Participant second = new Participant(OURS, first.gossip.address());
        await().until(() -> first.upNodes() == 2 && second.upNodes() == 2);
        Random random = Seed.random();
        Multiaddr target = Multiaddr.parse(first.gossip.address());

        throwDatagramsAt(target, random);
        AtomicInteger overheard = new AtomicInteger();
        Host stranger = host(List.of(Multiaddr.parse("/ip4/127.0.0.1/udp/0/quic-v1")));
        open.add(stranger);
        Gossip loud = Gossip.startOn(stranger, GossipSettings.DEFAULT);
        open.add(loud);
        loud.subscribe(TOPIC, MessageValidator.ACCEPT_ALL, _ -> overheard.incrementAndGet());
        stranger.start();
        stranger.dial(target);
        for (int i = 0; i < 2_000; i++) {
            byte[] garbage = new byte[random.nextInt(i % 100 == 0 ? 900_000 : 2_000)];
            random.nextBytes(garbage);
            loud.publish(TOPIC, garbage);
        }

        assertThat(first.gossip.states()).hasSize(1);
        assertThat(overheard).hasValue(0);
        Participant third = new Participant(OURS, first.gossip.address());
        await().until(() -> first.upNodes() == 3 && second.upNodes() == 3 && third.upNodes() == 3);
    }

    @Test
    void peersThatDoNotProveTheSecretDisplaceEachOther() throws InterruptedException, IOException, DialException {
        Participant first = new Participant(OURS, "");
        Participant second = new Participant(OURS, first.gossip.address());
        await().until(() -> first.upNodes() == 2);
        List<String> reasons = new CopyOnWriteArrayList<>();
        PeerListener displaced = new PeerListener() {
            @Override
            public void connected(PeerId peer) {}

            @Override
            public void disconnected(PeerId peer, String reason) {
                reasons.add(reason);
            }
        };

        for (int i = 0; i < 8; i++) {
            Host silent = host(List.of(Multiaddr.parse("/ip4/127.0.0.1/udp/0/quic-v1")));
            open.add(silent);
            silent.addStreamHandler("/anvil/admission/1", 3, (_, _, _) -> {});
            silent.addListener(displaced);
            silent.start().dial(Multiaddr.parse(first.gossip.address()));
        }

        await().until(() -> reasons.stream().anyMatch(reason -> reason.contains("too many unverified peers")));
        assertThat(first.host.peers()).contains(second.host.peerId());
        assertThat(first.memory.accounts())
                .singleElement()
                .satisfies(account -> assertThat(account.usedBytes()).isBetween(1L, account.maxBytes()));
        Participant third = new Participant(OURS, first.gossip.address());
        await().until(() -> first.upNodes() == 3 && third.upNodes() == 3);
    }

    @Test
    void peerThatProvesTheOldSecretIsDisconnectedAfterARotation() throws InterruptedException {
        String old = "a1".repeat(32);
        String fresh = "c3".repeat(32);
        LiveSecret secret = new LiveSecret(List.of(old));
        Participant first = new Participant(ClusterSecret.following(secret), "");
        Participant removed = new Participant(ClusterSecret.of(old, fresh), first.gossip.address());
        secret.set(List.of(old, fresh));
        Participant ahead = new Participant(ClusterSecret.of(fresh, old), first.gossip.address());
        await().until(() -> first.upNodes() == 3 && ahead.upNodes() == 3);

        secret.set(List.of(fresh));

        await().until(() -> first.host.connectionTo(removed.host.peerId()).isEmpty());
    }

    @Test
    void dropsUnsignedAndReplayedHeartbeats() throws InterruptedException, IOException, DialException {
        Participant first = new Participant(OURS, "");
        Host host = host(List.of(Multiaddr.parse("/ip4/127.0.0.1/udp/0/quic-v1")));
        open.add(host);
        Gossip gossip = Gossip.startOn(host, GossipSettings.DEFAULT.byAdmissionOnly());
        open.add(gossip);
        LogRateLimiter logLimiter = new LogRateLimiter(InstantSource.system());
        PeerAuthenticator authenticator = new PeerAuthenticator(
                host,
                gossip,
                OURS,
                "here",
                logLimiter,
                new MemoryBudget(512 << 20, 512 << 20).openShare("peers", MemoryArea.DIRECT, 4),
                () -> {});
        host.addListener(authenticator);
        gossip.subscribe(TOPIC, MessageValidator.ACCEPT_ALL, _ -> {});
        host.start();
        host.dial(Multiaddr.parse(first.gossip.address()));
        PeerName self = new PeerName(host.peerId().toString());
        HeartbeatCodec ours = new HeartbeatCodec(OURS, "here");
        Instant now = Instant.now();

        // A frame that is published before the other side's subscription is known is not delivered.
        await().until(() -> {
            publish(gossip, new HeartbeatCodec(THEIRS, "here").encode(heartbeat(self, 1, now)));
            return first.dropped("signature") > 0;
        });
        publish(gossip, ours.encode(heartbeat(self, 2, now.minusSeconds(100))));
        publish(gossip, ours.encode(heartbeat(self, 3, now.plusSeconds(100))));
        await().until(() -> first.dropped("stale") == 1 && first.dropped("future") == 1);
        assertThat(first.gossip.states()).isEmpty();
        publish(gossip, ours.encode(heartbeat(self, 4, now)));
        publish(gossip, ours.encode(heartbeat(self, 3, now)));
        await().until(() -> first.dropped("replayed") == 1);
        assertThat(first.gossip.states()).containsOnlyKeys(self);
    }

    private static void publish(Gossip gossip, byte[] bytes) {
        try {
            gossip.publish(TOPIC, bytes);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static PeerHeartbeat heartbeat(PeerName self, long sequence, Instant when) {
        return new PeerHeartbeat(
                self,
                List.of(),
                "",
                when.minusNanos(when.getNano() % 1_000_000),
                1,
                1,
                sequence,
                SelfReportedStatus.UP,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                1);
    }

    private static void throwDatagramsAt(Multiaddr target, Random random) throws IOException {
        try (DatagramSocket socket = new DatagramSocket()) {
            for (int i = 0; i < 3_000; i++) {
                byte[] bytes = new byte[1 + random.nextInt(1_400)];
                random.nextBytes(bytes);
                if (i % 2 == 0) {
                    // The long header of a QUIC version 1 packet, followed by random bytes.
                    bytes[0] |= (byte) 0xC0;
                }
                socket.send(new DatagramPacket(bytes, bytes.length, InetAddress.getLoopbackAddress(), target.port()));
            }
        }
    }
}
