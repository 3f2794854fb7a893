package dev.anvil.membership.peer;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import dev.anvil.libp2p.address.Multiaddr;
import dev.anvil.membership.gossip.GossipTimings;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.Name;

/**
 * Settings of the cluster network.
 *
 * @param listen the multiaddresses of the QUIC sockets
 * @param announce the addresses to announce, if others cannot reach those that this peer listens on
 * @param publicGrpc the address at which the node serves clients, which is only announced
 * @param bootstrap the peers to join; they are redialed indefinitely, and names are resolved at each dial
 * @param mdns whether to discover peers on the local network
 * @param initialise whether this is the first peer of a new cluster, which joins no others
 * @param data the folder with the key
 * @param joinWithin the time after which this peer continues without the peers that it should join
 */
@ConfigurationProperties("anvil")
record ClusterNetworkSettings(
        @Name("cluster.listen") @DefaultValue("/ip4/0.0.0.0/udp/7443/quic-v1")
        String listen,

        @Name("cluster.announce") @DefaultValue("") String announce,
        @Name("cluster.public-grpc") @DefaultValue("") String publicGrpc,
        @Name("cluster.bootstrap") @DefaultValue("") String bootstrap,
        @Name("cluster.mdns") @DefaultValue("true") boolean mdns,
        @Name("cluster.initialise") @DefaultValue("false") boolean initialise,

        @Name("membership.data") @DefaultValue("./anvil-membership")
        String data,

        @Name("own-region") @DefaultValue("") String region,
        @DefaultValue("1s") Duration gossipEvery,
        @DefaultValue("3s") Duration suspectAfter,
        @DefaultValue("10s") Duration downAfter,
        @DefaultValue("10m") Duration pruneAfter,
        @DefaultValue("1m") Duration clockTolerance,
        @Name("cluster.join-within") @DefaultValue("10s") Duration joinWithin) {
    private static final String EXAMPLE = "/ip4/203.0.113.1/udp/7443/quic-v1";

    List<Multiaddr> listenAddresses() {
        List<Multiaddr> addresses = multiaddrs("CLUSTER_LISTEN_ADDR", listen);
        if (addresses.isEmpty()) {
            throw new InvalidSettingException(
                    "CLUSTER_LISTEN_ADDR", "not set", "give a multiaddress such as " + EXAMPLE);
        }
        for (Multiaddr address : addresses) {
            throwIf(
                    address.kind().isName(),
                    "CLUSTER_LISTEN_ADDR",
                    address,
                    "give an IP address of this machine, such as 0.0.0.0");
        }
        return addresses;
    }

    List<Multiaddr> announced() {
        return multiaddrs("PUBLIC_CLUSTER_ADDRS", announce);
    }

    List<Multiaddr> bootstrapAddresses() {
        return multiaddrs("BOOTSTRAP_ADDRS", bootstrap);
    }

    String publicAddress() {
        return publicGrpc.isBlank()
                ? ""
                : HostPort.parse("PUBLIC_GRPC_ADDR", publicGrpc).toString();
    }

    /** Returns the public addresses that an operator has configured. */
    List<PublicAddress> publicAddresses() {
        List<PublicAddress> addresses = new ArrayList<>();
        announced().forEach(address -> addresses.add(new PublicAddress.Cluster(address)));
        if (!publicGrpc.isBlank()) {
            addresses.add(new PublicAddress.Api(HostPort.parse("PUBLIC_GRPC_ADDR", publicGrpc)));
        }
        return addresses;
    }

    Path keyFile() {
        return Path.of(data).resolve("host.key");
    }

    Path intentFile() {
        return Path.of(data).resolve("intents");
    }

    Path peersFile() {
        return Path.of(data).resolve("members");
    }

    Path nodesFile() {
        return Path.of(data).resolve("nodes");
    }

    Path lostFile() {
        return Path.of(data).resolve("lost");
    }

    /** Returns whether there are peers to join first. */
    boolean joinsExistingCluster() {
        return !initialise && !bootstrapAddresses().isEmpty();
    }

    GossipTimings timings() {
        try {
            return new GossipTimings(gossipEvery, suspectAfter, downAfter, pruneAfter, clockTolerance);
        } catch (IllegalArgumentException e) {
            throw new InvalidSettingException(
                    "ANVIL_GOSSIP_EVERY, ANVIL_CLOCK_TOLERANCE, ANVIL_SUSPECT_AFTER, ANVIL_DOWN_AFTER"
                            + " or ANVIL_PRUNE_AFTER",
                    "out of order",
                    String.valueOf(e.getMessage()));
        }
    }

    private static List<Multiaddr> multiaddrs(String variable, String text) {
        List<Multiaddr> addresses = new ArrayList<>();
        for (String element : text.split(",", -1)) {
            if (element.isBlank()) {
                continue;
            }
            try {
                addresses.add(Multiaddr.parse(element.strip()));
            } catch (IllegalArgumentException _) {
                throw new InvalidSettingException(
                        variable,
                        "'" + element.strip() + "'",
                        "give a multiaddress of a QUIC socket, for example " + EXAMPLE);
            }
        }
        return List.copyOf(addresses);
    }
}
