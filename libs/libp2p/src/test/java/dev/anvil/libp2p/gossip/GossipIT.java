package dev.anvil.libp2p.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.libp2p.TestHosts;
import dev.anvil.libp2p.host.Host;
import dev.anvil.libp2p.ping.Ping;
import dev.anvil.libp2p.transport.Connection;
import dev.anvil.libp2p.wire.FrameEncoder;
import dev.anvil.libp2p.wire.Varint;
import dev.anvil.libp2p.wire.pb.PublishedMessage;
import dev.anvil.libp2p.wire.pb.Rpc;
import dev.anvil.libp2p.wire.pb.SubscriptionMessage;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.quic.QuicStreamChannel;
import io.netty.handler.codec.quic.QuicStreamType;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@RunsIn(Level.CI)
final class GossipIT {
    private static final Topic TOPIC = new Topic("anvil-cluster");
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final TestHosts hosts = new TestHosts();
    private final List<Gossip> opened = new ArrayList<>();

    private final class Node {
        final Host host = hosts.start();
        final Gossip gossip;
        final Queue<GossipMessage> received = new ConcurrentLinkedQueue<>();

        Node(GossipSettings settings) throws Exception {
            gossip = Gossip.startOn(host, settings);
            opened.add(gossip);
            gossip.subscribe(TOPIC, MessageValidator.ACCEPT_ALL, received::add);
        }

        void dial(Node other) throws Exception {
            host.dial(TestHosts.address(other.host));
        }

        boolean meshed(Node other) {
            try {
                return gossip.meshOf(TOPIC).contains(other.host.peerId());
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }
    }

    private Node node() throws Exception {
        return new Node(GossipSettings.DEFAULT);
    }

    @AfterEach
    void close() {
        opened.forEach(Gossip::close);
        hosts.close();
    }

    private static void awaitMesh(Node one, Node other) {
        await("the peers are in each other's mesh").until(() -> one.meshed(other) && other.meshed(one));
    }

    @Test
    void messagesAreDeliveredInBothDirectionsIncludingLargeOnes() throws Exception {
        Node one = node();
        Node other = node();
        one.dial(other);
        awaitMesh(one, other);
        byte[] large = new byte[700 * 1024];
        new Random(1).nextBytes(large);
        one.gossip.publish(TOPIC, large);
        other.gossip.publish(TOPIC, "small".getBytes(StandardCharsets.UTF_8));
        await("both peers received the message").until(() -> one.received.size() == 1 && other.received.size() == 1);
        assertThat(other.received.element().data()).isEqualTo(large);
        assertThat(other.received.element().from()).isEqualTo(one.host.peerId());
        assertThat(new String(one.received.element().data(), StandardCharsets.UTF_8))
                .isEqualTo("small");
    }

    @Test
    void onlyTheConnectionOfAnAdmittedPeerIsTrusted() throws Exception {
        Node node = node();
        Node member = node();
        Node stranger = node();
        member.dial(node);
        stranger.dial(node);
        await("both peers are connected").until(() -> node.host.peers().size() == 2);

        node.gossip.admit(member.host.peerId());

        assertThat(node.host.connectionTo(member.host.peerId()).orElseThrow().isTrusted())
                .isTrue();
        assertThat(node.host.connectionTo(stranger.host.peerId()).orElseThrow().isTrusted())
                .isFalse();
    }

    @Test
    void messagesAreForwarded() throws Exception {
        Node one = node();
        Node middle = node();
        Node last = node();
        one.dial(middle);
        middle.dial(last);
        awaitMesh(one, middle);
        awaitMesh(middle, last);
        one.gossip.publish(TOPIC, new byte[10]);
        await("the last peer received the message").until(() -> last.received.size() == 1);
        assertThat(last.received.element().from()).isEqualTo(one.host.peerId());
        assertThat(last.received.element().via()).isEqualTo(middle.host.peerId());
    }

    @Test
    void reconnectedPeerJoinsTheMeshAgain() throws Exception {
        Node one = node();
        Node other = node();
        one.dial(other);
        awaitMesh(one, other);
        // Runs several rounds, because failures depend on the order of concurrent messages.
        for (int round = 0; round < 10; round++) {
            one.host.disconnect(other.host.peerId(), "test");
            await("the peers left each other's mesh").until(() -> !one.meshed(other) && !other.meshed(one));
            one.dial(other);
            awaitMesh(one, other);
        }
    }

    @Test
    void messagesAreNotExchangedWithUnadmittedPeers() throws Exception {
        Node inside = new Node(GossipSettings.DEFAULT.byAdmissionOnly());
        Node outside = node();
        outside.dial(inside);
        await("connected").until(() -> !inside.host.peers().isEmpty());
        outside.gossip.publish(TOPIC, new byte[1]);
        inside.gossip.publish(TOPIC, new byte[1]);
        Connection connection = outside.host.connectionTo(inside.host.peerId()).orElseThrow();
        Ping.send(connection, TIMEOUT).get(10, TimeUnit.SECONDS);
        assertThat(inside.received).isEmpty();
        assertThat(outside.received).isEmpty();
        inside.gossip.admit(outside.host.peerId());
        awaitMesh(inside, outside);
        outside.gossip.publish(TOPIC, new byte[2]);
        inside.gossip.publish(TOPIC, new byte[2]);
        await("both peers received the message").until(() -> !inside.received.isEmpty() && !outside.received.isEmpty());
        inside.gossip.revoke(outside.host.peerId());
        await("the peer left the mesh").until(() -> !inside.meshed(outside));
        int before = inside.received.size();
        outside.gossip.publish(TOPIC, new byte[3]);
        Ping.send(connection, TIMEOUT).get(10, TimeUnit.SECONDS);
        assertThat(inside.received).hasSize(before);
    }

    @Test
    void unadmittedPeerCannotSendMoreThanItsWindowByBeginningAFrameEarly() throws Exception {
        Node inside = new Node(GossipSettings.DEFAULT.byAdmissionOnly());
        Host outside = hosts.start();
        QuicStreamChannel stream = rawStream(outside, inside)
                .parent()
                .createStream(QuicStreamType.BIDIRECTIONAL, new ChannelInboundHandlerAdapter())
                .get();
        int frameBytes = 1 << 20;
        ByteBuf firstPacket = Unpooled.buffer();
        for (String line : List.of("/multistream/1.0.0\n", Gossip.PROTOCOLS.getFirst() + "\n")) {
            firstPacket.writeByte(line.length()).writeCharSequence(line, StandardCharsets.US_ASCII);
        }
        Varint.write(firstPacket, frameBytes);

        stream.writeAndFlush(firstPacket);
        ChannelFuture frame = stream.writeAndFlush(Unpooled.wrappedBuffer(new byte[frameBytes]));

        await("the frame stays unsent").during(Duration.ofSeconds(2)).until(() -> !frame.isDone());
        inside.gossip.admit(outside.peerId());
        await("the frame is sent").until(frame::isSuccess);
    }

    /** Opens a stream on which the test sends raw bytes. */
    private static QuicStreamChannel rawStream(Host from, Node to) throws Exception {
        Connection connection = from.dial(TestHosts.address(to.host));
        return connection.openStream(Gossip.PROTOCOLS, (_, _, _) -> {}).get(10, TimeUnit.SECONDS);
    }

    @Test
    void slowPeerDoesNotAffectOthers() throws Exception {
        Node center = node();
        Node good = node();
        Host slow = hosts.start();
        slow.addStreamHandler(
                Gossip.PROTOCOLS.getFirst(),
                2,
                (_, _, stream) -> stream.config().setAutoRead(false));
        QuicStreamChannel stream = rawStream(slow, center);
        stream.writeAndFlush(FrameEncoder.of(
                        stream.alloc(),
                        Rpc.newBuilder()
                                .addSubscriptions(SubscriptionMessage.newBuilder()
                                        .setSubscribe(true)
                                        .setTopic(TOPIC.name()))
                                .build()
                                .toByteArray()))
                .sync();
        good.dial(center);
        awaitMesh(center, good);
        await("the slow peer is in the mesh").until(() -> meshSize(center) == 2);
        for (int i = 0; i < 40; i++) {
            int count = i;
            center.gossip.publish(TOPIC, new byte[500 * 1024]);
            await("the other peer received the messages").until(() -> good.received.size() > count);
        }
        assertThat(center.gossip.counts().of(GossipMetric.DROPPED_SLOW_PEER)).isPositive();
    }

    private static int meshSize(Node node) {
        try {
            return node.gossip.meshOf(TOPIC).size();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void malformedFramesCloseTheStreamAndFinallyTheConnection() throws Exception {
        Random random = Seed.random();
        Node node = node();
        Host attacker = hosts.start();
        int streams = 0;
        while (node.gossip.counts().of(GossipMetric.PEER_SHUT_OUT) == 0 && streams < 500) {
            streams++;
            QuicStreamChannel stream;
            try {
                stream = rawStream(attacker, node);
            } catch (Exception _) {
                continue;
            }
            for (int i = 0; i < 5; i++) {
                byte[] garbage = new byte[random.nextInt(1, 2000)];
                random.nextBytes(garbage);
                stream.writeAndFlush(
                        random.nextInt(4) == 0
                                ? Unpooled.wrappedBuffer(garbage)
                                : FrameEncoder.of(stream.alloc(), garbage));
            }
            stream.close();
        }
        assertThat(node.gossip.counts().of(GossipMetric.PEER_SHUT_OUT)).isPositive();
        Node good = node();
        good.dial(node);
        awaitMesh(good, node);
        await("no received bytes are buffered").until(() -> node.gossip.inboundBytes() == 0);
    }

    @Test
    void floodIsLimitedAndOtherPeersAreStillServed() throws Exception {
        Node node = node();
        Node good = node();
        good.dial(node);
        awaitMesh(good, node);
        Host attacker = hosts.start();
        QuicStreamChannel stream = rawStream(attacker, node);
        long max = 0;
        int heard = 0;
        long sequence = 0;
        byte[] data = new byte[200 * 1024];
        // Ten times what may wait in the node.
        while (sequence * data.length < 80L << 20) {
            PublishedMessage message = MessageSignatures.sign(attacker.key(), TOPIC, ++sequence, data);
            var written = stream.writeAndFlush(FrameEncoder.of(
                    stream.alloc(), Rpc.newBuilder().addPublish(message).build().toByteArray()));
            if (sequence % 20 == 0) {
                written.await(1, TimeUnit.SECONDS);
                good.gossip.publish(TOPIC, new byte[] {1});
                heard++;
            }
            max = Math.max(max, node.gossip.inboundBytes());
        }
        int expected = heard;
        await("the good one is heard")
                .until(() -> node.received.stream()
                                .filter(message -> message.from().equals(good.host.peerId()))
                                .count()
                        == expected);
        System.out.println(sequence + " messages of " + data.length + " bytes, at most " + max + " waiting, "
                + node.gossip.counts());
        assertThat(max).isLessThan(8L << 20);
    }
}
