package dev.anvil.libp2p.host;

import dev.anvil.libp2p.address.Multiaddr;
import dev.anvil.libp2p.transport.QuicLimits;
import java.util.List;

/**
 * Settings of a host.
 *
 * @param listen the addresses to listen on; port 0 means a free port
 * @param announce the addresses to announce instead of those it listens on, for hosts behind address translation
 * @param agent name and version of the program, for the identify protocol
 * @param redial the pauses between attempts to reach a peer that does not answer
 */
public record HostSettings(
        List<Multiaddr> listen, List<Multiaddr> announce, String agent, QuicLimits limits, RedialSettings redial) {
    public HostSettings {
        listen = List.copyOf(listen);
        announce = List.copyOf(announce);
        if (agent.isBlank()) {
            throw new IllegalArgumentException("The agent must not be blank; an example is anvil/1.0");
        }
        if (listen.stream().anyMatch(address -> address.kind().isName())) {
            throw new IllegalArgumentException(
                    "A host can listen only on IP addresses;" + " use host names in the announced addresses");
        }
    }

    public static HostSettings listeningOn(String agent, Multiaddr... addresses) {
        return new HostSettings(List.of(addresses), List.of(), agent, QuicLimits.DEFAULT, RedialSettings.DEFAULT);
    }
}
