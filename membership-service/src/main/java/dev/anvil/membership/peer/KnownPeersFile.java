package dev.anvil.membership.peer;

import dev.anvil.libp2p.address.Multiaddr;
import dev.anvil.membership.gossip.PeerName;
import dev.anvil.model.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the addresses of a few peers, so that a start does not depend on the configured ones, which may be gone. */
final class KnownPeersFile {
    private static final Logger LOG = LoggerFactory.getLogger(KnownPeersFile.class);
    private static final int MAX_PEERS = 5;
    private static final int ADDRESSES_PER_PEER = 2;

    private final Path file;
    private List<Map.Entry<PeerName, List<String>>> written = List.of();

    KnownPeersFile(Path file) {
        this.file = file.toAbsolutePath();
    }

    List<Multiaddr> read() {
        try {
            return Files.exists(file)
                    ? Files.readAllLines(file).stream().map(Multiaddr::parse).toList()
                    : List.of();
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("Cannot read the peers from {}; using only the bootstrap addresses", file, e);
            return List.of();
        }
    }

    /** A peer that knows no others keeps the last ones. */
    void update(Map<PeerName, List<String>> addresses) {
        List<Map.Entry<PeerName, List<String>>> chosen = addresses.entrySet().stream()
                .limit(MAX_PEERS)
                .map(Map.Entry::copyOf)
                .toList();
        if (chosen.isEmpty() || chosen.equals(written)) {
            return;
        }
        written = chosen;
        try {
            DurableFile.write(
                    file,
                    chosen.stream()
                            .flatMap(peer -> peer.getValue().stream()
                                    .flatMap(address -> ClusterConnections.parse(address, peer.getKey()).stream())
                                    .limit(ADDRESSES_PER_PEER))
                            .map(address -> address + "\n")
                            .collect(Collectors.joining()));
        } catch (IOException e) {
            LOG.warn("Cannot write the peers to {}; the next start needs a bootstrap address", file, e);
        }
    }
}
