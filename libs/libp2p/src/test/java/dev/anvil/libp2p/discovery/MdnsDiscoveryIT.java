package dev.anvil.libp2p.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.libp2p.TestHosts;
import dev.anvil.libp2p.address.Multiaddr;
import dev.anvil.libp2p.host.Host;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

@RunsIn(Level.CI)
final class MdnsDiscoveryIT {
    @Test
    void hostsDiscoverEachOther() throws Exception {
        List<InetAddress> loopback = List.of(InetAddress.ofLiteral("127.0.0.1"));
        try (TestHosts hosts = new TestHosts()) {
            Host one = hosts.start();
            Host other = hosts.start();
            Queue<Multiaddr> foundByOne = new ConcurrentLinkedQueue<>();
            Queue<Multiaddr> foundByOther = new ConcurrentLinkedQueue<>();
            try (MdnsDiscovery _ = MdnsDiscovery.start(one, foundByOne::add, loopback);
                    MdnsDiscovery _ = MdnsDiscovery.start(other, foundByOther::add, loopback)) {
                await("found")
                        .until(() -> foundByOne.contains(TestHosts.address(other))
                                && foundByOther.contains(TestHosts.address(one)));
            }
        }
    }

    @Test
    void onlySendersInTheSubnetOfTheInterfaceAreOnItsLink() throws Exception {
        NetworkInterface loopback = NetworkInterface.getByInetAddress(InetAddress.ofLiteral("127.0.0.1"));

        assertThat(Stream.of("127.255.0.1", "126.0.0.1", "192.0.2.7", "2001:db8::1"))
                .filteredOn(sender -> MulticastInterfaces.isOnLink(InetAddress.ofLiteral(sender), loopback))
                .containsExactly("127.255.0.1");
    }

    @Test
    void hostIsFoundAfterAFlood() throws Exception {
        List<InetAddress> loopback = List.of(InetAddress.ofLiteral("127.0.0.1"));
        Queue<Multiaddr> found = new ConcurrentLinkedQueue<>();
        try (TestHosts hosts = new TestHosts();
                MulticastSocket attacker = new MulticastSocket()) {
            Host flooded = hosts.start();
            attacker.setNetworkInterface(NetworkInterface.getByInetAddress(loopback.getFirst()));
            try (MdnsDiscovery _ = MdnsDiscovery.start(flooded, _ -> {}, loopback)) {
                for (int i = 0; i < 10_000; i++) {
                    byte[] message = MdnsMessage.announcement("name" + i, List.of());
                    attacker.send(new DatagramPacket(message, message.length, MdnsDiscovery.GROUP));
                }
                try (MdnsDiscovery _ = MdnsDiscovery.start(hosts.start(), found::add, loopback)) {
                    await("found")
                            .atMost(Duration.ofMinutes(1))
                            .until(() -> found.contains(TestHosts.address(flooded)));
                }
            }
        }
    }
}
