package dev.anvil.cluster;

import dev.anvil.libp2p.address.Multiaddr;
import dev.anvil.libp2p.gossip.Gossip;
import dev.anvil.libp2p.gossip.GossipSettings;
import dev.anvil.libp2p.gossip.MessageValidator;
import dev.anvil.libp2p.gossip.Topic;
import dev.anvil.libp2p.host.DialException;
import dev.anvil.libp2p.host.Host;
import dev.anvil.libp2p.host.HostSettings;
import dev.anvil.libp2p.hostkey.HostKey;
import dev.anvil.libp2p.transport.Connection;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.codec.quic.QuicStreamChannel;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/** Sends invalid QUIC, libp2p and gossip messages to a member. The seed determines them. */
final class HostileTraffic implements AutoCloseable {
    private static final Multiaddr ANYWHERE = Multiaddr.parse("/ip4/127.0.0.1/udp/0/quic-v1");
    private static final Topic TOPIC = new Topic("anvil-cluster");
    private static final String ADMISSION = "/anvil/admission/1";
    private static final List<List<String>> PROTOCOLS = List.of(
            List.of("/meshsub/1.1.0"),
            List.of("/ipfs/id/1.0.0"),
            List.of("/ipfs/ping/1.0.0"),
            List.of(ADMISSION),
            List.of("/anvil/probe/1"),
            List.of("/anvil/dial-back/1"),
            List.of("/no/such/protocol"));
    private static final int DATAGRAMS = 2_000;
    private static final int STREAMS = 40;
    private static final int PUBLISHED = 100;
    private static final int OVERSIZED = 3 << 20;
    private static final int REPLAYS = 40;
    private static final int MAX_DATAGRAM = 2_048;
    private static final int RECEIVE_TIMEOUT_MILLIS = 20_000;

    private final Multiaddr target;
    private final Random random;
    private final DatagramSocket socket;
    private int datagrams;
    private int streams;
    private int messages;
    private int hosts;
    private int refused;
    private final AtomicInteger receivedMessages = new AtomicInteger();

    HostileTraffic(String target, long seed) throws IOException {
        this.target = Multiaddr.parse(target);
        this.random = new Random(seed);
        this.socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
    }

    /** Runs all kinds of invalid traffic once. */
    void round() throws IOException, InterruptedException {
        sendDatagrams();
        replayHandshake();
        Host host = new Host(HostKey.generate(), HostSettings.listeningOn("hostile", ANYWHERE));
        hosts++;
        try (host;
                Gossip gossip = Gossip.startOn(host, GossipSettings.DEFAULT)) {
            gossip.subscribe(TOPIC, MessageValidator.ACCEPT_ALL, _ -> receivedMessages.incrementAndGet());
            // A host that does not answer the challenge for the cluster secret is disconnected after some seconds.
            host.addStreamHandler(ADMISSION, STREAMS, (_, _, _) -> {});
            host.start();
            Connection connection = host.dial(target);
            for (int i = 0; i < STREAMS; i++) {
                openInvalidStream(connection);
            }
            for (int i = 0; i < PUBLISHED; i++) {
                gossip.publish(TOPIC, bytes(i % 50 == 0 ? 900_000 : 2_000));
                messages++;
            }
        } catch (DialException _) {
            // The member refuses this host for some time, as intended.
            refused++;
        }
    }

    private void sendDatagrams() throws IOException {
        for (int i = 0; i < DATAGRAMS; i++) {
            byte[] bytes = bytes(1_400);
            switch (i % 4) {
                // The long header of QUIC version 1, or of an unknown version, followed by random bytes.
                case 0 -> header(bytes, 1);
                case 1 -> header(bytes, 0xBABABABA);
                // A short header.
                case 2 -> bytes[0] = (byte) (0x40 | (bytes[0] & 0x3F));
                default -> {}
            }
            send(bytes, bytes.length);
        }
    }

    private static void header(byte[] bytes, int version) {
        bytes[0] |= (byte) 0xC0;
        for (int i = 0; i < Integer.BYTES && i + 1 < bytes.length; i++) {
            bytes[i + 1] = (byte) (version >>> (24 - 8 * i));
        }
    }

    /** Repeats the first packet of a real client, with one bit changed in every second copy. */
    private void replayHandshake() throws IOException, InterruptedException {
        byte[] hello = recordFirstPacket();
        for (int i = 0; i < REPLAYS; i++) {
            byte[] copy = hello.clone();
            if (i % 2 == 1) {
                copy[random.nextInt(copy.length)] ^= (byte) (1 << random.nextInt(8));
            }
            send(copy, copy.length);
        }
    }

    /** Records the packet at a port that does not answer. */
    private static byte[] recordFirstPacket() throws IOException, InterruptedException {
        try (DatagramSocket receiver = new DatagramSocket(0, InetAddress.getLoopbackAddress());
                Host client = new Host(HostKey.generate(), HostSettings.listeningOn("hostile"))) {
            receiver.setSoTimeout(RECEIVE_TIMEOUT_MILLIS);
            Thread dial = Thread.ofVirtual().start(() -> {
                try {
                    client.dial(Multiaddr.parse("/ip4/127.0.0.1/udp/" + receiver.getLocalPort() + "/quic-v1"));
                } catch (DialException _) {
                    // The connection fails as expected.
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                }
            });
            DatagramPacket packet = new DatagramPacket(new byte[MAX_DATAGRAM], MAX_DATAGRAM);
            receiver.receive(packet);
            dial.interrupt();
            dial.join();
            return Arrays.copyOf(packet.getData(), packet.getLength());
        }
    }

    private void openInvalidStream(Connection connection) throws InterruptedException {
        try {
            QuicStreamChannel stream = connection
                    .openStream(PROTOCOLS.get(random.nextInt(PROTOCOLS.size())), (_, _, _) -> {})
                    .get(2, TimeUnit.SECONDS);
            streams++;
            // Random bytes, a length above the limit, a length without an end, or no data at all.
            ByteBuf garbage = Unpooled.wrappedBuffer(
                    switch (random.nextInt(4)) {
                        case 0 -> bytes(4_000);
                        case 1 -> oversized();
                        case 2 -> new byte[] {(byte) 0x80, (byte) 0x80};
                        default -> new byte[0];
                    });
            if (garbage.isReadable()) {
                var _ = stream.writeAndFlush(garbage).addListener(ChannelFutureListener.CLOSE);
            }
        } catch (ExecutionException | TimeoutException _) {
            refused++;
        }
    }

    private byte[] oversized() {
        byte[] bytes = new byte[OVERSIZED];
        Arrays.fill(bytes, 0, Integer.BYTES - 1, (byte) 0xFF);
        bytes[Integer.BYTES - 1] = 0x7F;
        return bytes;
    }

    private byte[] bytes(int atMost) {
        byte[] bytes = new byte[1 + random.nextInt(atMost)];
        random.nextBytes(bytes);
        return bytes;
    }

    private void send(byte[] bytes, int length) throws IOException {
        socket.send(new DatagramPacket(bytes, length, InetAddress.getLoopbackAddress(), target.port()));
        datagrams++;
    }

    /** Returns the number of streams that were opened and filled with random bytes. */
    int streams() {
        return streams;
    }

    /** Returns the number of gossip messages that this host received without the cluster secret. */
    int receivedMessages() {
        return receivedMessages.get();
    }

    @Override
    public void close() {
        socket.close();
    }

    @Override
    public String toString() {
        return datagrams + " datagrams, " + hosts + " hosts, " + messages + " messages, " + streams + " streams, "
                + refused + " refusals";
    }
}
