package dev.anvil.libp2p.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.anvil.libp2p.gossip.Network.Node;
import dev.anvil.libp2p.hostkey.HostKey;
import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.libp2p.wire.pb.ControlMessage;
import dev.anvil.libp2p.wire.pb.GraftMessage;
import dev.anvil.libp2p.wire.pb.IHaveMessage;
import dev.anvil.libp2p.wire.pb.IWantMessage;
import dev.anvil.libp2p.wire.pb.PruneMessage;
import dev.anvil.libp2p.wire.pb.PublishedMessage;
import dev.anvil.libp2p.wire.pb.Rpc;
import dev.anvil.libp2p.wire.pb.SubscriptionMessage;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class GossipRouterTest {
    private static final byte[] TEXT = "text".getBytes(StandardCharsets.UTF_8);

    private final Network network = new Network(Seed.value());

    private static Rpc control(ControlMessage.Builder control) {
        return Rpc.newBuilder().setControl(control).build();
    }

    private static Rpc graft() {
        return control(
                ControlMessage.newBuilder().addGraft(GraftMessage.newBuilder().setTopic(Network.TOPIC.name())));
    }

    private static Rpc subscription(boolean subscribe) {
        return Rpc.newBuilder()
                .addSubscriptions(
                        SubscriptionMessage.newBuilder().setSubscribe(subscribe).setTopic(Network.TOPIC.name()))
                .build();
    }

    /** Adds a peer that sends only the messages of the test. */
    private PeerId puppet(Node node) {
        PeerId peer = HostKey.generate().peerId();
        node.router.connected(peer);
        node.router.writable(peer);
        node.router.received(peer, subscription(true));
        return peer;
    }

    private static PublishedMessage signed(HostKey key, long sequence) {
        return MessageSignatures.sign(key, Network.TOPIC, sequence, TEXT);
    }

    private static Rpc publishing(PublishedMessage message) {
        return Rpc.newBuilder().addPublish(message).build();
    }

    /** Publishes a message that the other nodes can receive only through the mesh. */
    private void publishOnlyTo(Node first, String text) {
        Node author = network.node();
        network.connect(author, first);
        author.publish(text);
    }

    @Test
    void meshReachesItsDegreeAndDeliversEachMessageOnce() {
        List<Node> nodes = network.subscribers(30, GossipSettings.DEFAULT);
        network.connectAll();
        network.heartbeats(5);
        for (Node node : nodes) {
            assertThat(node.router.meshOf(Network.TOPIC).size()).isBetween(5, 12);
        }
        for (int i = 0; i < nodes.size(); i++) {
            publishOnlyTo(nodes.get(i), "message " + i);
        }
        network.settle();
        for (Node node : nodes) {
            assertThat(node.delivered).hasSize(nodes.size()).doesNotHaveDuplicates();
        }
    }

    @Test
    void messagesAreForwardedAlongAChain() {
        List<Node> nodes = network.subscribers(10, GossipSettings.DEFAULT);
        for (int i = 1; i < nodes.size(); i++) {
            network.connect(nodes.get(i - 1), nodes.get(i));
        }
        nodes.getFirst().publish("hello");
        network.settle();
        assertThat(nodes.getLast().delivered).containsExactly("hello");
    }

    @Test
    void requestsMessagesThatTheMeshLost() {
        List<Node> nodes = network.subscribers(30, GossipSettings.DEFAULT);
        network.connectAll();
        network.heartbeats(3);
        network.arrives =
                (from, rpc) -> rpc.getPublishCount() == 0 || !nodes.contains(from) || network.random.nextInt(10) < 3;
        for (int i = 0; i < 20; i++) {
            publishOnlyTo(nodes.get(i), "message " + i);
        }
        network.settle();
        network.arrives = (_, _) -> true;
        network.heartbeats(3);
        for (Node node : nodes) {
            assertThat(node.delivered).hasSize(20).doesNotHaveDuplicates();
        }
        assertThat(nodes.stream()
                        .mapToLong(node -> node.counts.of(GossipMetric.IWANT_SENT))
                        .sum())
                .isPositive();
    }

    @Test
    void respectsTheBackoffAfterPrune() {
        Node node = network.subscriber(GossipSettings.DEFAULT);
        PeerId peer = puppet(node);
        assertThat(node.router.meshOf(Network.TOPIC)).containsExactly(peer);
        PruneMessage prune = PruneMessage.newBuilder()
                .setTopic(Network.TOPIC.name())
                .setBackoff(30)
                .build();
        node.router.received(peer, control(ControlMessage.newBuilder().addPrune(prune)));
        network.heartbeats(29);
        assertThat(node.router.meshOf(Network.TOPIC)).isEmpty();
        network.heartbeats(2);
        assertThat(node.router.meshOf(Network.TOPIC)).containsExactly(peer);
    }

    @Test
    void prunesPeersThatGraftDuringTheirBackoff() {
        Node node = network.subscriber(GossipSettings.DEFAULT);
        PeerId peer = puppet(node);
        PruneMessage prune =
                PruneMessage.newBuilder().setTopic(Network.TOPIC.name()).build();
        node.router.received(peer, control(ControlMessage.newBuilder().addPrune(prune)));
        network.heartbeats(10);
        node.router.received(peer, graft());
        assertThat(node.router.meshOf(Network.TOPIC)).isEmpty();
        assertThat(node.counts.of(GossipMetric.PRUNE_SENT)).isEqualTo(1);
    }

    @Test
    void fullMeshRefusesGrafts() {
        Node node = network.subscriber(GossipSettings.DEFAULT);
        for (int i = 0; i < 30; i++) {
            node.router.received(puppet(node), graft());
        }
        assertThat(node.router.meshOf(Network.TOPIC)).hasSize(12);
    }

    @Test
    void unsubscribedPeerIsRemovedFromEveryMesh() {
        List<Node> nodes = network.subscribers(5, GossipSettings.DEFAULT);
        network.connectAll();
        Node leaver = nodes.getFirst();
        for (Node node : nodes.subList(1, nodes.size())) {
            node.router.received(leaver.id(), subscription(false));
            assertThat(node.router.meshOf(Network.TOPIC)).doesNotContain(leaver.id());
        }
        nodes.get(1).publish("hello");
        network.settle();
        assertThat(leaver.delivered).isEmpty();
        assertThat(nodes.get(2).delivered).hasSize(1);
    }

    @Test
    void publishesWithoutSubscription() {
        List<Node> nodes = network.subscribers(10, GossipSettings.DEFAULT);
        Node outsider = network.node();
        network.connectAll();
        network.heartbeats(2);
        outsider.publish("hello");
        network.settle();
        assertThat(nodes).allSatisfy(node -> assertThat(node.delivered).containsExactly("hello"));
    }

    @Test
    void forgedMessageIsDroppedAndDoesNotSuppressTheRealOne() {
        List<Node> nodes = network.subscribers(3, GossipSettings.DEFAULT);
        network.connectAll();
        Node node = nodes.getFirst();
        PeerId peer = puppet(node);
        PublishedMessage real = signed(HostKey.generate(), 1);
        PublishedMessage forged =
                real.toBuilder().setData(ByteString.copyFromUtf8("forged")).build();
        node.router.received(peer, publishing(forged));
        node.router.received(peer, publishing(real));
        network.settle();
        assertThat(nodes).allSatisfy(one -> assertThat(one.delivered).containsExactly("text"));
        assertThat(node.counts.of(GossipMetric.DROPPED_INVALID_SIGNATURE)).isEqualTo(1);
        assertThat(node.blocked).isEmpty();
    }

    @Test
    void peerWithRepeatedForgeriesIsDisconnected() {
        Node node = network.subscriber(GossipSettings.DEFAULT);
        PeerId peer = puppet(node);
        HostKey key = HostKey.generate();
        for (int i = 0; i < GossipLimits.DEFAULT.maxViolations(); i++) {
            PublishedMessage forged = signed(key, i).toBuilder()
                    .setTopic(Network.TOPIC.name())
                    .setSeqno(ByteString.copyFrom(new byte[Long.BYTES]))
                    .setSignature(ByteString.copyFrom(new byte[64]))
                    .build();
            assertThat(node.blocked).isEmpty();
            node.router.received(peer, publishing(forged));
        }
        assertThat(node.blocked).containsExactly(peer);
        assertThat(node.delivered).isEmpty();
    }

    @Test
    void unsignedAndIncompleteMessagesAreDropped() {
        Node node = network.subscriber(GossipSettings.DEFAULT);
        PeerId peer = puppet(node);
        PublishedMessage good = signed(HostKey.generate(), 1);
        for (PublishedMessage bad : List.of(
                good.toBuilder().clearSignature().build(),
                good.toBuilder().clearFrom().build(),
                good.toBuilder().clearSeqno().build(),
                good.toBuilder().setSeqno(ByteString.copyFrom(new byte[9])).build(),
                good.toBuilder().clearTopic().build(),
                good.toBuilder().setTopic("x".repeat(1000)).build(),
                good.toBuilder()
                        .setKey(ByteString.copyFrom(
                                HostKey.generate().publicKey().encoded()))
                        .build(),
                good.toBuilder().setFrom(ByteString.copyFromUtf8("somebody")).build())) {
            node.router.received(peer, publishing(bad));
        }
        assertThat(node.delivered).isEmpty();
        assertThat(node.counts.of(GossipMetric.DROPPED_MALFORMED)
                        + node.counts.of(GossipMetric.DROPPED_INVALID_SIGNATURE))
                .isEqualTo(8);
    }

    @Test
    void validatorDecidesWhichMessagesAreForwarded() {
        for (ValidationResult decision : ValidationResult.values()) {
            Node first = network.subscriber(GossipSettings.DEFAULT);
            Node judge = network.node();
            judge.router.subscribe(Network.TOPIC, _ -> decision);
            Node last = network.subscriber(GossipSettings.DEFAULT);
            network.connect(first, judge);
            network.connect(judge, last);
            first.publish("hello");
            network.settle();
            int expected = decision == ValidationResult.ACCEPT ? 1 : 0;
            assertThat(judge.delivered).hasSize(expected);
            assertThat(last.delivered).hasSize(expected);
        }
    }

    @RunsIn(Level.CI)
    @Test
    void floodOfValidMessagesIsLimitedInRateAndMemory() {
        GossipLimits small = new GossipLimits(
                1000,
                10_000,
                50,
                1000,
                1000,
                1000,
                10_000,
                Duration.ofMinutes(2),
                100,
                5,
                3,
                10_000,
                10,
                100,
                10,
                3,
                20,
                Duration.ofMinutes(1),
                10);
        Node node = network.subscriber(new GossipSettings(small, GossipSettings.DEFAULT.openToAll()));
        PeerId peer = puppet(node);
        HostKey key = HostKey.generate();
        for (int i = 0; i < 1000; i++) {
            node.router.received(peer, publishing(signed(key, i)));
        }
        assertThat(node.delivered).hasSize(100);
        assertThat(node.counts.of(GossipMetric.DROPPED_OVER_RATE)).isEqualTo(900);
        for (int i = 1000; i < 3000; i++) {
            network.now = network.now.plusMillis(20);
            node.router.received(peer, publishing(signed(key, i)));
        }
        assertThat(node.delivered).hasSize(2100);
        assertThat(node.router.stateSize()).isLessThan(100 + 10_000 + 10);
        PublishedMessage large = MessageSignatures.sign(key, Network.TOPIC, 5000, new byte[1001]);
        node.router.received(peer, publishing(large));
        assertThat(node.counts.of(GossipMetric.DROPPED_OVERSIZED)).isEqualTo(1);
    }

    @Test
    void longIhaveListsAreLimited() {
        Node node = network.subscriber(GossipSettings.DEFAULT);
        PeerId peer = puppet(node);
        for (int list = 0; list < 50; list++) {
            IHaveMessage.Builder have = IHaveMessage.newBuilder().setTopic(Network.TOPIC.name());
            for (int i = 0; i < 5000; i++) {
                have.addMessageIds(ByteString.copyFrom(
                        ByteBuffer.allocate(8).putInt(list).putInt(i).array()));
            }
            node.router.received(peer, control(ControlMessage.newBuilder().addIhave(have)));
        }
        assertThat(node.counts.of(GossipMetric.IWANT_SENT)).isEqualTo(1);
    }

    @Test
    void retransmissionsOfAMessageAreLimited() {
        Node node = network.subscriber(GossipSettings.DEFAULT);
        node.publish("hello");
        Node greedy = network.node();
        network.connect(node, greedy);
        node.router.received(greedy.id(), subscription(true));
        ByteString id = ByteString.copyFrom(node.id().bytes())
                .concat(ByteString.copyFrom(ByteBuffer.allocate(8).putLong(1).array()));
        long[] given = {0};
        network.arrives = (_, rpc) -> {
            given[0] += rpc.getPublishCount();
            return true;
        };
        for (int i = 0; i < 10; i++) {
            node.router.received(
                    greedy.id(),
                    control(ControlMessage.newBuilder()
                            .addIwant(IWantMessage.newBuilder().addMessageIds(id))));
            network.settle();
        }
        assertThat(given[0]).isEqualTo(3);
    }

    @Test
    void duplicatesAreDetectedForTheSeenTime() {
        Node node = network.subscriber(GossipSettings.DEFAULT);
        PeerId peer = puppet(node);
        PublishedMessage message = signed(HostKey.generate(), 1);
        node.router.received(peer, publishing(message));
        network.heartbeats(119);
        node.router.received(peer, publishing(message));
        assertThat(node.delivered).hasSize(1);
        assertThat(node.counts.of(GossipMetric.DUPLICATE)).isEqualTo(1);
    }

    @Test
    void stateOfDisconnectedPeersIsRemoved() {
        List<Node> nodes = network.subscribers(3, GossipSettings.DEFAULT);
        network.connectAll();
        Node gone = nodes.getFirst();
        for (Node node : nodes) {
            node.router.disconnected(gone.id());
            assertThat(node.router.meshOf(Network.TOPIC)).doesNotContain(gone.id());
        }
        assertThat(Set.copyOf(network.nodes.keySet())).hasSize(3);
    }
}
