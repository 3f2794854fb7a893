package dev.anvil.gateway.protocol.http.server;

import dev.anvil.runtime.socket.SocketAcceptor;
import dev.anvil.runtime.tls.ClusterTls;
import io.netty.channel.Channel;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Lets other nodes use the shared port to reach the services of this process. Their connections start with TLS, and
 * are handed over after they have presented a certificate of the cluster.
 *
 * @param server adds the handlers of the server for other nodes to a connection, or closes it
 * @param sockets takes the connections for long shards, if this process has drives
 * @param releasePort stops the server that has answered other nodes on the shared port until the gateway starts
 */
public record InterNodePort(
        ClusterTls tls, Consumer<Channel> server, Supplier<Optional<SocketAcceptor>> sockets, Runnable releasePort) {}
