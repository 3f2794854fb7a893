package dev.anvil.runtime.channel;

import dev.anvil.runtime.credential.CredentialClientInterceptor;
import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.memory.DirectBufferPool;
import dev.anvil.runtime.request.RequestIdClientInterceptor;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.socket.ClusterSocket;
import dev.anvil.runtime.tls.ClusterTls;
import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptor;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Opens channels to other services. The caller closes them. */
public final class ServiceChannelFactory {
    /** The deadline of unary calls that set none. */
    public static final Duration DEFAULT_DEADLINE = Duration.ofSeconds(10);

    /**
     * Larger than any message that the contracts allow, so that an error results in a failure and not in unlimited
     * buffering.
     */
    public static final int MAX_MESSAGE_BYTES = 16 << 20;

    private static final int FLOW_WINDOW_BYTES = 4 << 20;

    /**
     * Smaller than for other channels: drives send up to the size of the window, whatever the reader requested, and
     * every stalled reader occupies that much for each drive.
     */
    private static final int DATA_FLOW_WINDOW_BYTES = 1 << 20;

    private static final int MAX_ADDRESSES = 64;

    /**
     * TCP doubles the pause after each unanswered attempt to connect. An attempt would last 10 seconds with Netty's
     * native transport, and 30 without it, as on ARM64. With this limit, a machine that returns is called within about
     * two seconds. It does not include the handshake of TLS.
     */
    private static final int CONNECT_TIMEOUT_MILLIS = 4_000;

    private final ServiceCredential credential;
    private final InProcessServers inProcess;
    private final Optional<ClusterTls> tls;
    private final Optional<ClientInterceptor> tracing;
    private final ExecutorService callbacks = Executors.newVirtualThreadPerTaskExecutor();

    public ServiceChannelFactory(ServiceCredential credential, InProcessServers inProcess, Optional<ClusterTls> tls) {
        this(credential, inProcess, tls, Optional.empty());
    }

    public ServiceChannelFactory(
            ServiceCredential credential,
            InProcessServers inProcess,
            Optional<ClusterTls> tls,
            Optional<ClientInterceptor> tracing) {
        this.credential = credential;
        this.inProcess = inProcess;
        this.tls = tls;
        this.tracing = tracing;
    }

    public ManagedChannel open(HostPort address) {
        return open(List.of(address));
    }

    /**
     * Opens a channel that distributes calls over the reachable addresses. Names are resolved again when connections
     * break.
     */
    public ManagedChannel open(List<HostPort> addresses) {
        return open(addresses, () -> DEFAULT_DEADLINE);
    }

    /** @param deadline for the unary calls that set none */
    public ManagedChannel open(List<HostPort> addresses, Supplier<Duration> deadline, ClientInterceptor... more) {
        ClientInterceptor[] interceptors = interceptors(deadline, more);
        Optional<InProcessServers.Server> localServer =
                addresses.size() == 1 ? inProcess.find(addresses.getFirst()) : Optional.empty();
        return localServer
                .<ManagedChannel>map(server -> new InProcessChannel(
                        inProcess(server, interceptors).executor(callbacks).build(),
                        server.unaryMethods(),
                        interceptors))
                .orElseGet(() -> ReconnectBackoffLimiter.watch(
                        overNetwork(addresses, interceptors).executor(callbacks).build()));
    }

    /**
     * Opens a channel to the instances of a service. If they are given by a host name, it also uses those that have
     * registered: the DNS may keep the addresses of former pods until a rolling update has replaced them all.
     */
    public ManagedChannel openFollowing(
            List<HostPort> addresses,
            Supplier<Stream<HostPort>> registered,
            Supplier<Duration> deadline,
            ClientInterceptor... more) {
        if (addresses.stream().noneMatch(address -> address.hasHostName() && !isLocal(address) && !isAlias(address))) {
            return open(addresses, deadline, more);
        }
        Supplier<List<HostPort>> all = () -> Stream.concat(addresses.stream(), registered.get())
                .limit(MAX_ADDRESSES)
                .toList();
        return ReconnectBackoffLimiter.watch(overNetwork(addresses, Optional.of(all), interceptors(deadline, more))
                .executor(callbacks)
                .build());
    }

    /** Opens a channel for streams that transfer data. Callbacks run on the event loop and must not block. */
    public ManagedChannel openForData(HostPort address) {
        ClientInterceptor[] interceptors = interceptors(() -> DEFAULT_DEADLINE);
        return inProcess
                .find(address)
                .<ManagedChannel>map(server ->
                        inProcess(server, interceptors).directExecutor().build())
                .orElseGet(() -> ReconnectBackoffLimiter.watch(overNetwork(List.of(address), interceptors)
                        .flowControlWindow(DATA_FLOW_WINDOW_BYTES)
                        .directExecutor()
                        .build()));
    }

    /** Returns a supplier that is empty unless a storage node of this process has started to serve the address. */
    public Supplier<Optional<LocalShards>> localShards(HostPort address) {
        return inProcess.shardsAt(address);
    }

    /** Connects to the port of a service with the same TLS and secret as a channel. It may block for seconds. */
    public ClusterSocket openSocket(HostPort address, DirectBufferPool buffers) throws IOException {
        return ClusterSocket.connect(address, tls, credential, buffers);
    }

    /** Returns the proof of the cluster secret that a call would carry. */
    public String proof() {
        return credential.currentProof();
    }

    /**
     * Returns whether messages are passed within this process without being serialized, so that the sender must not
     * change them afterwards.
     */
    public boolean isLocal(HostPort address) {
        return inProcess.find(address).isPresent();
    }

    /** Returns whether the address stands for the services on the other nodes of a joined cluster. */
    public boolean isAlias(HostPort address) {
        return inProcess.findAlias(address).isPresent();
    }

    private InProcessChannelBuilder inProcess(InProcessServers.Server server, ClientInterceptor[] interceptors) {
        return InProcessChannelBuilder.forName(server.name()).intercept(interceptors);
    }

    private ClientInterceptor[] interceptors(Supplier<Duration> deadline, ClientInterceptor... more) {
        return Stream.concat(
                        Stream.of(
                                new DeadlineClientInterceptor(deadline),
                                new CredentialClientInterceptor(credential),
                                new RequestIdClientInterceptor()),
                        Stream.concat(tracing.stream(), Stream.of(more)))
                .toArray(ClientInterceptor[]::new);
    }

    private NettyChannelBuilder overNetwork(List<HostPort> addresses, ClientInterceptor[] interceptors) {
        return overNetwork(addresses, Optional.empty(), interceptors);
    }

    /** @param current replaces the addresses, and may change */
    private NettyChannelBuilder overNetwork(
            List<HostPort> addresses, Optional<Supplier<List<HostPort>>> current, ClientInterceptor[] interceptors) {
        if (addresses.isEmpty() || addresses.size() > MAX_ADDRESSES) {
            throw new IllegalArgumentException(
                    "a channel has 1 to " + MAX_ADDRESSES + " addresses, not " + addresses.size());
        }
        ChannelCredentials credentials = BulkTransferTuner.addTo(
                tls.map(ClusterTls::clientCredentials).orElseGet(InsecureChannelCredentials::create));
        Optional<Supplier<List<HostPort>>> alias = inProcess.findAlias(addresses.getFirst());
        Optional<Supplier<List<HostPort>>> changing = alias.or(() -> current);
        NettyChannelBuilder builder = addresses.size() == 1 && changing.isEmpty()
                ? NettyChannelBuilder.forAddress(
                        addresses.getFirst().host(), addresses.getFirst().port(), credentials)
                : NettyChannelBuilder.forTarget("anvil:///services", credentials)
                        .nameResolverFactory(new AddressListResolver.Factory(changing.orElse(() -> addresses)));
        if (tls.isPresent()) {
            builder.overrideAuthority(ClusterTls.NAME);
        }
        return builder.defaultLoadBalancingPolicy("round_robin")
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                .disableRetry()
                .flowControlWindow(FLOW_WINDOW_BYTES)
                .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                // Calls to an alias may wait for a failover, so their deadline is too long to notice a dead machine.
                .keepAliveTime(alias.isPresent() ? 10 : 30, TimeUnit.SECONDS)
                .keepAliveTimeout(alias.isPresent() ? 3 : 10, TimeUnit.SECONDS)
                .keepAliveWithoutCalls(true)
                .intercept(interceptors);
    }
}
