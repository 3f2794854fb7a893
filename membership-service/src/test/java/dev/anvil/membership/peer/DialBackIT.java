package dev.anvil.membership.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.libp2p.address.Multiaddr;
import dev.anvil.libp2p.exchange.ExchangeException;
import dev.anvil.libp2p.host.Host;
import dev.anvil.libp2p.host.HostSettings;
import dev.anvil.libp2p.hostkey.HostKey;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
@RunsIn(Level.CI)
class DialBackIT {
    private static final Multiaddr LOOPBACK = Multiaddr.parse("/ip4/127.0.0.1/udp/0/quic-v1");

    private final Host host = new Host(HostKey.generate(), HostSettings.listeningOn("test", LOOPBACK));
    private final Host helper = new Host(HostKey.generate(), HostSettings.listeningOn("test", LOOPBACK));
    private final AtomicBoolean admitted = new AtomicBoolean(true);
    private final DialBack dialBack = new DialBack(host, _ -> true);

    @BeforeEach
    void connect() throws Exception {
        var _ = new DialBack(helper, _ -> admitted.get());
        host.start();
        helper.start();
        host.dial(helper.addresses().getFirst());
    }

    @AfterEach
    void close() {
        host.close();
        helper.close();
    }

    @Test
    void reportsReachableAddresses() throws Exception {
        try (ServerSocket served = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            PublicAddress good = new PublicAddress.Cluster(host.addresses().getFirst());
            PublicAddress wrongPort = new PublicAddress.Cluster(closedUdpPort());
            // Another process answers at this address.
            PublicAddress somebody =
                    new PublicAddress.Cluster(helper.addresses().getFirst().withoutPeer());
            PublicAddress api = new PublicAddress.Api(new HostPort("127.0.0.1", served.getLocalPort()));
            PublicAddress closed = new PublicAddress.Api(new HostPort("127.0.0.1", 1));

            PublicAddress drives = new PublicAddress.Drives(new HostPort("127.0.0.1", 1));

            assertThat(dialBack.unreachable(helper.peerId(), List.of(good, wrongPort, somebody, api, closed, drives)))
                    .containsExactly(wrongPort, somebody, closed, drives);
        }
        assertThat(host.peers()).containsExactly(helper.peerId());
    }

    @Test
    void refusesRequestsOfStrangers() {
        admitted.set(false);
        assertThatThrownBy(() -> dialBack.unreachable(
                        helper.peerId(), List.of(new PublicAddress.Api(new HostPort("127.0.0.1", 1)))))
                .isInstanceOf(ExchangeException.class);
    }

    @Test
    void warningLastsAsLongAsTheProblem() throws Exception {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        ReachabilityMonitor reachability = new ReachabilityMonitor(
                () -> List.of(new PublicAddress.Api(new HostPort("127.0.0.1", port))),
                () -> List.of(helper.peerId()),
                dialBack,
                Duration.ofMinutes(1),
                Duration.ofMillis(100));
        try (BackgroundTask checks = new BackgroundTask("announced-addresses", reachability::checkIfDue)) {
            checks.start();
            await().until(() -> reachability.warnings().size() == 1);
            assertThat(reachability.warnings().getFirst()).contains("127.0.0.1:" + port, "PUBLIC_GRPC_ADDR");
            try (ServerSocket opened = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                assertThat(opened.isBound()).isTrue();
                await().until(() -> reachability.warnings().isEmpty());
            }
        }
    }

    private static Multiaddr closedUdpPort() throws Exception {
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            return Multiaddr.parse("/ip4/127.0.0.1/udp/" + socket.getLocalPort() + "/quic-v1");
        }
    }
}
