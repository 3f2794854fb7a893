package dev.anvil.libp2p.discovery;

import static org.awaitility.Awaitility.await;

import dev.anvil.libp2p.TestHosts;
import dev.anvil.libp2p.address.Multiaddr;
import dev.anvil.libp2p.host.Host;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.net.InetAddress;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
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
}
