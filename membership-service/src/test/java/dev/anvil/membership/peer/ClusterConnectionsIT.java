package dev.anvil.membership.peer;

import static org.assertj.core.api.Assertions.assertThatCode;

import dev.anvil.libp2p.address.Multiaddr;
import dev.anvil.libp2p.host.Host;
import dev.anvil.libp2p.host.HostSettings;
import dev.anvil.libp2p.hostkey.HostKey;
import dev.anvil.membership.gossip.PeerName;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
@RunsIn(Level.CI)
class ClusterConnectionsIT {
    private static final String ADDRESS = "/ip4/127.0.0.1/udp/1/quic-v1";

    /** Each further connection would count towards the limit of the host, which is reached before the last update. */
    @Test
    void duplicatedAddressHasOneConnection() {
        try (Host host = new Host(HostKey.generate(), HostSettings.listeningOn("test", Multiaddr.parse(ADDRESS)))) {
            ClusterConnections connections = new ClusterConnections(host);
            PeerName name = new PeerName(HostKey.generate().peerId().toString());

            assertThatCode(() -> {
                        for (int i = 0; i < 5_000; i++) {
                            connections.updatePeers(Map.of(name, List.of(ADDRESS, ADDRESS)));
                        }
                    })
                    .doesNotThrowAnyException();
        }
    }
}
