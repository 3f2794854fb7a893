package dev.anvil.libp2p.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.anvil.libp2p.TestHosts;
import dev.anvil.libp2p.address.Multiaddr;
import dev.anvil.libp2p.hostkey.HostKey;
import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.libp2p.identify.Identify;
import dev.anvil.libp2p.identify.IdentifyClient;
import dev.anvil.libp2p.ping.Ping;
import dev.anvil.libp2p.transport.Connection;
import dev.anvil.libp2p.transport.QuicLimits;
import dev.anvil.libp2p.wire.pb.IdentifyMessage;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import dev.anvil.testkit.TimingSensitive;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@RunsIn(Level.CI)
final class HostIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** With these limits a host learns that a connection has ended only if its peer says so. */
    private static final QuicLimits WITHOUT_TIMEOUTS = limits(
            Duration.ofHours(1), QuicLimits.DEFAULT.maxConnections(), QuicLimits.DEFAULT.maxConnectionsPerAddress());

    private final TestHosts hosts = new TestHosts();

    @AfterEach
    void close() {
        hosts.close();
    }

    private static final class Log implements PeerListener {
        private final Queue<String> events = new ConcurrentLinkedQueue<>();

        @Override
        public void connected(PeerId peer) {
            events.add("connected " + peer);
        }

        @Override
        public void disconnected(PeerId peer, String reason) {
            events.add("disconnected " + peer);
        }
    }

    @Test
    void hostsConnectPingAndIdentify() throws Exception {
        Host server = hosts.start();
        Host client = hosts.start();
        Connection connection = client.dial(TestHosts.address(server));
        assertThat(connection.peer()).isEqualTo(server.peerId());
        assertThat(Ping.send(connection, TIMEOUT).get(10, TimeUnit.SECONDS)).isPositive();
        IdentifyMessage description = IdentifyClient.request(connection);
        assertThat(description.getPublicKey().toByteArray())
                .isEqualTo(server.key().publicKey().encoded());
        assertThat(description.getAgentVersion()).isEqualTo("test/1");
        assertThat(description.getProtocolsList()).contains(Ping.PROTOCOL, Identify.PROTOCOL);
        assertThat(description.getListenAddrsList())
                .containsExactly(ByteString.copyFrom(
                        TestHosts.address(server).withoutPeer().encode()));
        byte[] localhost = {4, 127, 0, 0, 1};
        assertThat(description.getObservedAddr().toByteArray()).startsWith(localhost);
        // Both sides may open streams, regardless of which one dialled.
        await("the server lists the client as a peer")
                .until(() -> server.connectionTo(client.peerId()).isPresent());
        Connection back = server.connectionTo(client.peerId()).orElseThrow();
        assertThat(Ping.send(back, TIMEOUT).get(10, TimeUnit.SECONDS)).isPositive();
        assertThat(client.dial(TestHosts.address(server))).isSameAs(connection);
    }

    @Test
    void refusesUnexpectedPeers() throws Exception {
        Host server = hosts.start(WITHOUT_TIMEOUTS);
        Host client = hosts.start(WITHOUT_TIMEOUTS);
        Multiaddr wrong = TestHosts.address(server).withPeer(HostKey.generate().peerId());
        assertThatThrownBy(() -> client.dial(wrong)).isInstanceOf(DialException.class);
        assertThat(client.peers()).isEmpty();
        assertThat(server.peers()).isEmpty();
        await("the server notices the closed connection").until(() -> server.acceptedConnections() == 0);
    }

    @Test
    void hostDoesNotConnectToItself() throws Exception {
        Host host = hosts.start();
        assertThatThrownBy(() -> host.dial(TestHosts.address(host))).hasMessageContaining("itself");
        assertThatThrownBy(() -> host.dial(TestHosts.address(host).withoutPeer()))
                .hasMessageContaining("itself");
        await("the host has no peers").until(() -> host.peers().isEmpty());
    }

    @Test
    void closedConnectionIsDetectedAtOnce() throws Exception {
        Host server = hosts.start(WITHOUT_TIMEOUTS);
        Host client = hosts.start(WITHOUT_TIMEOUTS);
        Log log = new Log();
        client.addListener(log);
        Connection connection = client.dial(TestHosts.address(server));
        Ping.send(connection, TIMEOUT).get(10, TimeUnit.SECONDS);

        server.close();
        await("the listener is notified of the closed connection").until(() -> log.events.size() == 2);

        assertThat(log.events).containsExactly("connected " + server.peerId(), "disconnected " + server.peerId());
        assertThat(client.peers()).isEmpty();
    }

    @Test
    void newConnectionIsClosedCleanly() throws Exception {
        for (int round = 0; round < 3; round++) {
            Host server = hosts.start(WITHOUT_TIMEOUTS);
            Host client = hosts.start(WITHOUT_TIMEOUTS);
            client.dial(TestHosts.address(server));
            await("the server lists the client as a peer")
                    .until(() -> !server.peers().isEmpty());
            server.close();
            await("loss is noticed").until(() -> client.peers().isEmpty());
        }
    }

    @Test
    @TimingSensitive("A pause of one second of the machine ends the connection.")
    void idleConnectionStaysOpen() throws Exception {
        QuicLimits brief = limits(
                Duration.ofSeconds(1),
                QuicLimits.DEFAULT.maxConnections(),
                QuicLimits.DEFAULT.maxConnectionsPerAddress());
        Host server = hosts.start(brief);
        Host client = hosts.start(brief);
        Log log = new Log();
        client.addListener(log);
        Connection connection = client.dial(TestHosts.address(server));
        await().during(brief.idleTimeout().multipliedBy(4)).until(connection::isOpen);
        assertThat(log.events).hasSize(1);
    }

    @Test
    void simultaneousDialsResultInOneConnection() throws Exception {
        for (int round = 0; round < 5; round++) {
            Host one = hosts.start();
            Host other = hosts.start();
            Log log = new Log();
            one.addListener(log);
            other.addListener(log);
            try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
                var first = threads.submit(() -> one.dial(TestHosts.address(other)));
                var second = threads.submit(() -> other.dial(TestHosts.address(one)));
                first.get(10, TimeUnit.SECONDS);
                second.get(10, TimeUnit.SECONDS);
            }
            await("both hosts list each other as peers").until(() -> log.events.size() == 2);
            await("one connection, the same on both sides")
                    .until(() ->
                            sides(one, other).equals(List.of(1, 1)) && dialedBy(one, other) != dialedBy(other, one));
            assertThat(log.events)
                    .containsExactlyInAnyOrder("connected " + one.peerId(), "connected " + other.peerId());
            one.close();
            other.close();
        }
    }

    private static List<Integer> sides(Host one, Host other) {
        return List.of(
                one.connectionsTo(other.peerId()).size(),
                other.connectionsTo(one.peerId()).size());
    }

    private static boolean dialedBy(Host host, Host peer) {
        return host.connectionTo(peer.peerId()).orElseThrow().dialed();
    }

    @Test
    void redialsAPeerAtItsNewAddress() throws Exception {
        HostKey key = HostKey.generate();
        Host first = hosts.start(key, TestHosts.settings());
        int port = TestHosts.address(first).port();
        AtomicInteger lookUps = new AtomicInteger();
        HostNameResolver resolver = name -> {
            switch (lookUps.incrementAndGet()) {
                case 1 -> throw new UnknownHostException(name);
                case 2 -> throw new IllegalStateException("injected");
                default -> {}
            }
            return new InetAddress[] {InetAddress.ofLiteral("::1"), InetAddress.ofLiteral("127.0.0.1")};
        };
        Log log = new Log();
        try (Host client =
                new Host(HostKey.generate(), TestHosts.settings(), InstantSource.system(), resolver).start()) {
            client.addListener(log);
            client.keepConnected(Multiaddr.parse("/dns4/node1.test/udp/" + port + "/quic-v1"));
            await("connected").until(() -> client.peers().contains(key.peerId()));
            first.close();
            await("lost").until(() -> log.events.size() == 2);
            hosts.start(
                    key,
                    HostSettings.listeningOn("test/2", Multiaddr.parse("/ip4/127.0.0.1/udp/" + port + "/quic-v1")));
            await("connected again").until(() -> client.peers().contains(key.peerId()));
            assertThat(lookUps.get()).isGreaterThan(3);
        }
    }

    @Test
    void closedPersistentConnectionStopsDialing() throws Exception {
        Host client = hosts.start();
        PersistentConnection dial = client.keepConnected(Multiaddr.parse("/ip4/127.0.0.1/udp/1/quic-v1"));
        dial.close();
        assertThat(client.peers()).isEmpty();
    }

    @Test
    void numberOfConnectionsIsLimited() throws Exception {
        Host server = hosts.start(limits(QuicLimits.DEFAULT.idleTimeout(), 10, 2));
        Host one = hosts.start();
        Host two = hosts.start();
        Host three = hosts.start();
        one.dial(TestHosts.address(server));
        two.dial(TestHosts.address(server));
        assertThatThrownBy(() -> three.dial(TestHosts.address(server))).isInstanceOf(DialException.class);
        one.disconnect(server.peerId(), "make room");
        await("a connection is accepted again").until(() -> {
            try {
                return three.dial(TestHosts.address(server)).isOpen();
            } catch (DialException _) {
                return false;
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        });
    }

    @Test
    void refusedPeerCannotConnect() throws Exception {
        Host server = hosts.start();
        Host client = hosts.start();
        Log log = new Log();
        server.addListener(log);
        client.dial(TestHosts.address(server));
        await("connected").until(() -> log.events.size() == 1);
        server.refuse(client.peerId(), Duration.ofMinutes(1), "test");
        await("the listener is notified of the closed connection").until(() -> log.events.size() == 2);
        await("the client has no peers").until(() -> client.peers().isEmpty());
        try {
            client.dial(TestHosts.address(server));
        } catch (DialException _) {
            // The refusal may arrive before or after the end of the handshake.
        }
        await("the client is disconnected").until(() -> client.peers().isEmpty());
        assertThat(log.events).hasSize(2);
    }

    @Test
    void ignoresInvalidDatagrams() throws Exception {
        Random random = Seed.random();
        Host server = hosts.start();
        InetSocketAddress target =
                new InetSocketAddress("127.0.0.1", TestHosts.address(server).port());
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            for (int i = 0; i < 20_000; i++) {
                byte[] garbage = new byte[random.nextInt(1, 1400)];
                random.nextBytes(garbage);
                if (random.nextBoolean()) {
                    // Looks like the first packet of a QUIC connection.
                    garbage[0] = (byte) 0xc3;
                    byte[] version = {0, 0, 0, 1, 8};
                    System.arraycopy(
                            version, 0, garbage, Math.min(1, garbage.length - 1), Math.min(5, garbage.length - 1));
                }
                socket.send(new DatagramPacket(garbage, garbage.length, target));
            }
        }
        Host client = hosts.start();
        Connection connection = client.dial(TestHosts.address(server));
        assertThat(Ping.send(connection, TIMEOUT).get(10, TimeUnit.SECONDS)).isPositive();
        assertThat(server.acceptedConnections()).isEqualTo(1);
    }

    @Test
    void supportsIpv6() throws Exception {
        Host server = hosts.start(
                HostKey.generate(), HostSettings.listeningOn("test/6", Multiaddr.parse("/ip6/::1/udp/0/quic-v1")));
        Host client = hosts.start();
        Connection connection = client.dial(TestHosts.address(server));
        assertThat(Ping.send(connection, TIMEOUT).get(10, TimeUnit.SECONDS)).isPositive();
        assertThat(TestHosts.address(server).toString()).startsWith("/ip6/::1/udp/");
    }

    @Test
    void listensOnIpv4AndIpv6WildcardsOfOnePort() throws Exception {
        Host probe = hosts.start();
        int port = TestHosts.address(probe).port();
        probe.close();
        Host server = hosts.start(
                HostKey.generate(),
                HostSettings.listeningOn(
                        "test/46",
                        Multiaddr.parse("/ip4/0.0.0.0/udp/" + port + "/quic-v1"),
                        Multiaddr.parse("/ip6/::/udp/" + port + "/quic-v1")));
        Host client = hosts.start();
        client.dial(Multiaddr.parse("/ip4/127.0.0.1/udp/" + port + "/quic-v1"));
        assertThat(client.peers()).containsExactly(server.peerId());
        Host other = hosts.start();
        other.dial(Multiaddr.parse("/ip6/::1/udp/" + port + "/quic-v1"));
        assertThat(other.peers()).containsExactly(server.peerId());
    }

    @Test
    void reportsAPortThatIsInUse() throws Exception {
        Host server = hosts.start();
        HostSettings same =
                HostSettings.listeningOn("test/1", TestHosts.address(server).withoutPeer());
        assertThatThrownBy(() -> hosts.start(HostKey.generate(), same)).hasMessageContaining("the port is in use");
    }

    private static QuicLimits limits(Duration idleTimeout, int connections, int perAddress) {
        QuicLimits usual = QuicLimits.DEFAULT;
        return new QuicLimits(
                idleTimeout,
                usual.dialTimeout(),
                usual.negotiationTimeout(),
                usual.connectionWindowBytes(),
                usual.streamWindowBytes(),
                usual.maxStreams(),
                connections,
                perAddress,
                usual.maxHandshakes());
    }
}
