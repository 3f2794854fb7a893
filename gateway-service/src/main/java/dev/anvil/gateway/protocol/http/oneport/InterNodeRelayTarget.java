package dev.anvil.gateway.protocol.http.oneport;

import dev.anvil.runtime.tls.ClusterTls;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Lets other nodes use the shared port to reach the services of this process. Their connections start with TLS, and
 * are relayed after they have presented a certificate of the cluster.
 *
 * @param server the local address of the server for other nodes; empty until it has started
 * @param releasePort stops the server that has answered other nodes on the shared port until the gateway starts
 */
public record InterNodeRelayTarget(
        ClusterTls tls, Supplier<Optional<InetSocketAddress>> server, Runnable releasePort) {}
