package dev.anvil.standalone.node;

import com.google.protobuf.Empty;
import dev.anvil.runtime.ServiceRuntimeAutoConfiguration;
import dev.anvil.runtime.credential.ClientFacingGrpcServices;
import dev.anvil.runtime.credential.CredentialServerInterceptor;
import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.port.CredentialCheckingNegotiator;
import dev.anvil.runtime.port.PortBinding;
import dev.anvil.runtime.port.UnverifiedConnectionLimiter;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.socket.SocketAcceptor;
import dev.anvil.runtime.socket.SocketPort;
import dev.anvil.runtime.tls.ClusterTls;
import io.grpc.BindableService;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptors;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.netty.channel.Channel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Serves the drives and the catalogue of this node to other nodes, on one port. */
public final class InterNodeGrpcServer implements AutoCloseable {
    private static final int SHUTDOWN_SECONDS = 5;

    /** Connections of its own port before their first call. Each can occupy about 100 KiB for its handshake. */
    static final int MAX_UNVERIFIED_CONNECTIONS = 64;

    /** Excludes the health service, which every server has. */
    private static final String OWN_SERVICES = "anvil.";

    /** A virtual thread would wait behind the requests of a busy node, until the lease of the primary has expired. */
    private static final Executor STATUS_THREAD = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("catalogue-answers").factory());

    private final Map<String, ServerMethodDefinition<?, ?>> methods = new ConcurrentHashMap<>();
    private final Map<String, Executor> executors = new ConcurrentHashMap<>();
    private final SharedPortListener sharedPort = new SharedPortListener();
    private final ServiceCredential credential;
    private volatile @Nullable Server server;
    private volatile @Nullable Server standIn;
    private volatile Optional<SocketAcceptor> sockets = Optional.empty();
    private volatile boolean complete;

    public InterNodeGrpcServer(ServiceCredential credential) {
        this.credential = credential;
    }

    /** Adds services with their interceptors, which verify the cluster secret. */
    public void add(List<ServerServiceDefinition> started) {
        started.stream()
                .filter(service -> service.getServiceDescriptor().getName().startsWith(OWN_SERVICES))
                .flatMap(service -> service.getMethods().stream())
                .forEach(method -> methods.put(method.getMethodDescriptor().getFullMethodName(), method));
    }

    /** Adds a service that belongs to no Spring context, and lets only callers with the cluster secret use it. */
    public void add(BindableService service) {
        add(List.of(ServerInterceptors.intercept(
                service, new CredentialServerInterceptor(credential, ClientFacingGrpcServices.NONE))));
    }

    /** Lets other nodes use sockets for long shards. */
    public void add(SocketAcceptor acceptor) {
        sockets = Optional.of(acceptor);
    }

    public Optional<SocketAcceptor> sockets() {
        return sockets;
    }

    /** Answers the method with this full name on a thread that serves no requests. It must not block. */
    public void answerWithoutDelay(String method) {
        executors.put(method, STATUS_THREAD);
    }

    /** Saves a change of thread for each message of the method with this full name. It must not block. */
    public void runOnEventLoop(String method) {
        executors.put(method, Runnable::run);
    }

    /** From now on an unknown method is not implemented. Before, its service may be about to start. */
    public void markComplete() {
        complete = true;
    }

    /** Listens on a port of its own. */
    InetSocketAddress start(HostPort address, ClusterTls tls) throws IOException {
        Server started = listen(address, tls);
        server = started;
        return (InetSocketAddress) started.getListenSockets().getFirst();
    }

    void startBehindGateway() throws IOException {
        server = start(sharedPort.newServer());
    }

    /** Takes over a connection whose certificate the gateway has verified. */
    public void accept(Channel connection) {
        sharedPort.accept(connection);
    }

    /** The gateway starts after the databases, which may first have to elect a primary through its port. */
    void standInForGateway(HostPort address, ClusterTls tls) throws IOException {
        standIn = listen(address, tls);
    }

    /** Frees the port of the gateway. Calls in progress continue on their connections. */
    public void releaseGatewayPort() {
        Server listening = standIn;
        if (listening == null || listening.isShutdown()) {
            return;
        }
        var address = (InetSocketAddress) listening.getListenSockets().getFirst();
        listening.shutdown();
        try {
            PortBinding.awaitRelease(new HostPort(address.getHostString(), address.getPort()));
        } catch (IOException e) {
            throw new UncheckedIOException("port " + address.getPort() + " has not become free for the gateway", e);
        }
    }

    private Server listen(HostPort address, ClusterTls tls) throws IOException {
        return start(SocketPort.useDetachableChannels(NettyServerBuilder.forAddress(
                new InetSocketAddress(address.host(), address.port()), credentials(tls))));
    }

    private Server start(NettyServerBuilder builder) throws IOException {
        ServiceRuntimeAutoConfiguration.applyLimits(builder);
        return builder.directExecutor()
                .callExecutor(this::executorOf)
                .fallbackHandlerRegistry(new HandlerRegistry() {
                    @Override
                    public @Nullable ServerMethodDefinition<?, ?> lookupMethod(
                            String name, @Nullable String authority) {
                        return complete || methods.containsKey(name) ? methods.get(name) : starting(name);
                    }
                })
                .build()
                .start();
    }

    private Executor executorOf(ServerCall<?, ?> call, Metadata unused) {
        return executors.getOrDefault(call.getMethodDescriptor().getFullMethodName(), Thread::startVirtualThread);
    }

    private static ServerMethodDefinition<Empty, Empty> starting(String method) {
        MethodDescriptor.Marshaller<Empty> unused = ProtoUtils.marshaller(Empty.getDefaultInstance());
        return ServerMethodDefinition.create(
                MethodDescriptor.newBuilder(unused, unused)
                        .setType(MethodDescriptor.MethodType.UNKNOWN)
                        .setFullMethodName(method)
                        .build(),
                (call, _) -> {
                    call.close(Status.UNAVAILABLE.withDescription("the node is starting"), new Metadata());
                    return new ServerCall.Listener<>() {};
                });
    }

    private ServerCredentials credentials(ClusterTls tls) {
        ServerCredentials certificates = TlsServerCredentials.newBuilder()
                .keyManager(tls.managers().getKeyManagers())
                .trustManager(tls.managers().getTrustManagers())
                .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE)
                .build();
        return CredentialCheckingNegotiator.addTo(
                certificates,
                credential,
                new UnverifiedConnectionLimiter(MAX_UNVERIFIED_CONNECTIONS),
                Optional.of(new SocketPort(this::sockets, Optional.of(tls))));
    }

    /** Completes calls in progress. */
    @Override
    public void close() throws InterruptedException {
        Server started = server;
        if (started != null && !started.shutdown().awaitTermination(SHUTDOWN_SECONDS, TimeUnit.SECONDS)) {
            boolean _ = started.shutdownNow().awaitTermination(SHUTDOWN_SECONDS, TimeUnit.SECONDS);
        }
        Optional.ofNullable(standIn).ifPresent(Server::shutdownNow);
    }
}
