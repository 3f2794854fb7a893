package dev.anvil.membership.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.libp2p.address.Multiaddr;
import dev.anvil.libp2p.hostkey.HostKey;
import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.membership.gossip.PeerName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KnownPeersFileTest {
    private static final String ADDRESS = "/ip4/192.0.2.1/udp/7443/quic-v1";

    @Test
    void theLastKnownPeersSurviveARestart(@TempDir Path folder) throws IOException {
        Path path = folder.resolve("members");
        PeerId peer = HostKey.generate().peerId();
        KnownPeersFile file = new KnownPeersFile(path);
        file.update(Map.of(new PeerName(peer.toString()), List.of("invalid", ADDRESS)));
        file.update(Map.of());
        assertThat(new KnownPeersFile(path).read())
                .containsExactly(Multiaddr.parse(ADDRESS).withPeer(peer));

        Files.writeString(path, "damaged");
        assertThat(file.read()).isEmpty();
    }
}
