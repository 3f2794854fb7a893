package dev.anvil.standalone.node;

import dev.anvil.runtime.credential.ClusterSecretProof;
import dev.anvil.runtime.port.CredentialCheckingNegotiator;
import dev.anvil.runtime.port.UnverifiedConnectionLimiter;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.tls.ClusterTls;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.ServerServiceDefinition;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Serves the drives and the catalogue of this node to other nodes, on one port. */
public final class InterNodeGrpcServer implements AutoCloseable {
    private static final int SHUTDOWN_SECONDS = 5;

    /** Connections of its own port before their first call. Each can occupy about 100 KiB for its handshake. */
    static final int MAX_UNVERIFIED_CONNECTIONS = 64;

    /** Excludes the health service, which every server has. */
    private static final String OWN_SERVICES = "anvil.";

    private final Map<String, ServerServiceDefinition> services = new ConcurrentHashMap<>();
    private final ClusterSecretProof credential;
    private volatile @Nullable Server server;

    public InterNodeGrpcServer(ClusterSecretProof credential) {
        this.credential = credential;
    }

    /** Adds services with their interceptors, which verify the cluster secret. */
    public void add(List<ServerServiceDefinition> started) {
        started.stream()
                .filter(service -> service.getServiceDescriptor().getName().startsWith(OWN_SERVICES))
                .forEach(service -> services.put(service.getServiceDescriptor().getName(), service));
    }

    /**
     * Starts the server, unless this node has no services for others.
     *
     * @param tls requires a certificate of the cluster; empty if the gateway has verified it already
     * @param limits the limits that the servers of all services have
     */
    public void start(HostPort address, Optional<ClusterTls> tls, Consumer<NettyServerBuilder> limits)
            throws IOException {
        if (services.isEmpty()) {
            return;
        }
        NettyServerBuilder builder = NettyServerBuilder.forAddress(
                new InetSocketAddress(address.host(), address.port()),
                tls.map(this::credentials).orElseGet(InsecureServerCredentials::create));
        limits.accept(builder);
        services.values().forEach(builder::addService);
        server = builder.build().start();
    }

    private ServerCredentials credentials(ClusterTls tls) {
        ServerCredentials certificates = TlsServerCredentials.newBuilder()
                .keyManager(tls.managers().getKeyManagers())
                .trustManager(tls.managers().getTrustManagers())
                .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE)
                .build();
        return CredentialCheckingNegotiator.addTo(
                certificates, credential, new UnverifiedConnectionLimiter(MAX_UNVERIFIED_CONNECTIONS));
    }

    /** Returns the address for the gateway of this process; empty until the server has started. */
    public Optional<InetSocketAddress> localAddress() {
        return Optional.ofNullable(server)
                .map(started -> new InetSocketAddress(InetAddress.getLoopbackAddress(), started.getPort()));
    }

    /** Completes calls in progress. */
    @Override
    public void close() throws InterruptedException {
        Server started = server;
        if (started != null && !started.shutdown().awaitTermination(SHUTDOWN_SECONDS, TimeUnit.SECONDS)) {
            boolean _ = started.shutdownNow().awaitTermination(SHUTDOWN_SECONDS, TimeUnit.SECONDS);
        }
    }
}
