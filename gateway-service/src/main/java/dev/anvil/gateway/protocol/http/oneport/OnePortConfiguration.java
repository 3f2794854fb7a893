package dev.anvil.gateway.protocol.http.oneport;

import dev.anvil.gateway.protocol.http.ClientConnectionSettings;
import dev.anvil.gateway.protocol.http.ListenAddresses;
import dev.anvil.gateway.protocol.http.LoopbackConnector;
import dev.anvil.gateway.security.admission.GrpcCallMemoryLimiter;
import dev.anvil.gateway.security.admission.GrpcCallSizeLimits;
import dev.anvil.gateway.security.admission.GrpcMessageSizeLimiter;
import dev.anvil.gateway.security.admission.MalformedGrpcMessageInterceptor;
import dev.anvil.runtime.memory.MemoryBudget;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ChannelOption;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.grpc.server.autoconfigure.GrpcServerExecutorProvider;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.grpc.server.NettyGrpcServerFactory;
import org.springframework.grpc.server.ServerBuilderCustomizer;
import org.springframework.grpc.server.lifecycle.GrpcServerLifecycle;
import org.springframework.grpc.server.service.GrpcServiceConfigurer;
import org.springframework.grpc.server.service.GrpcServiceDiscoverer;

@Configuration(proxyBeanMethods = false)
class OnePortConfiguration {
    /** Clients send up to 4 MiB of data in a message; the rest is reserved for other fields. */
    private static final int MAX_MESSAGE_BYTES = (4 << 20) + (64 << 10);

    /**
     * How much a call can send before the gateway reads it. An upload that waits for admission uses this much direct
     * memory, and does not affect other calls on its connection.
     */
    private static final int FLOW_WINDOW_BYTES = 256 << 10;

    /** The same limit as on the S3 port. */
    private static final int MAX_HEADER_BYTES = 32 << 10;

    /** Each S3 request over HTTP/2 needs a connection to Tomcat. Proxies open another connection when one is full. */
    private static final int MAX_STREAMS = 256;

    /**
     * Proxies cancel the requests of clients that disconnect. A higher rate indicates an attack and ends the
     * connection.
     */
    private static final int MAX_RESETS = 1_000;

    private static final int RESETS_WINDOW_SECONDS = 10;
    private static final int IDLE_MINUTES = 5;

    /**
     * Needs no token and never ends, so clients could keep any number of these calls open. Clients that check the
     * health of their connections with it regard a server without this method as healthy.
     */
    private static final String WATCH = "grpc.health.v1.Health/Watch";

    private static final Duration SHUTDOWN_GRACE_PERIOD = Duration.ofSeconds(20);

    /**
     * Disables gRPC's handshake timeout, which would also close HTTP/1.1 connections. {@link ProtocolDetector} has its
     * own timeout.
     */
    private static final long HANDSHAKE_TIMEOUT_DAYS = 3650;

    @Bean
    OnePortMemoryLimits onePortMemory(MemoryBudget memory) {
        return OnePortMemoryLimits.open(memory);
    }

    @Bean
    NettyGrpcServerFactory grpcServerFactory(
            ListenAddresses addresses,
            LoopbackConnector tomcat,
            ClientConnectionSettings connectionSettings,
            GrpcCallSizeLimits sizes,
            OnePortMemoryLimits memory,
            ObjectProvider<InterNodePort> nodePort,
            SslBundles bundles,
            ObjectProvider<LocalPlaintext> localPlaintext,
            GrpcServiceDiscoverer services,
            GrpcServiceConfigurer configurer,
            GrpcServerExecutorProvider executor,
            ObjectProvider<ServerBuilderCustomizer<NettyServerBuilder>> customizers) {
        List<ServerBuilderCustomizer<NettyServerBuilder>> allCustomizers =
                new ArrayList<>(customizers.orderedStream().toList());
        allCustomizers.add(builder -> builder.executor(executor.getExecutor())
                .withOption(ChannelOption.SO_BACKLOG, ClientConnectionSettings.ACCEPT_QUEUE)
                .flowControlWindow(FLOW_WINDOW_BYTES)
                .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                .maxInboundMetadataSize(MAX_HEADER_BYTES)
                .maxConcurrentCallsPerConnection(MAX_STREAMS)
                .maxRstFramesPerWindow(MAX_RESETS, RESETS_WINDOW_SECONDS)
                .maxConnectionIdle(IDLE_MINUTES, TimeUnit.MINUTES)
                .handshakeTimeout(HANDSHAKE_TIMEOUT_DAYS, TimeUnit.DAYS)
                .addStreamTracerFactory(GrpcCallMemoryLimiter.TRACERS));
        addresses
                .admin()
                .ifPresent(admin -> allCustomizers.add(
                        builder -> builder.addListenAddress(new InetSocketAddress(admin.host(), admin.port()))));
        OnePortServerFactory factory = new OnePortServerFactory(
                addresses.api(),
                allCustomizers,
                new OnePortNegotiator(
                        new TomcatConnectionFactory(tomcat::address, memory.unsentRequests()),
                        Optional.ofNullable(nodePort.getIfAvailable()),
                        OnePortTls.of(bundles, localPlaintext.getIfAvailable() != null),
                        connectionSettings,
                        sizes,
                        memory));
        services.findServices()
                .forEach(service -> factory.addService(MalformedGrpcMessageInterceptor.wrap(
                        GrpcMessageSizeLimiter.wrap(withoutWatch(configurer.configure(service, factory)), sizes))));
        return factory;
    }

    private static ServerServiceDefinition withoutWatch(ServerServiceDefinition service) {
        ServerServiceDefinition.Builder remaining =
                ServerServiceDefinition.builder(service.getServiceDescriptor().getName());
        service.getMethods().stream()
                .filter(method ->
                        !method.getMethodDescriptor().getFullMethodName().equals(WATCH))
                .forEach(remaining::addMethod);
        return remaining.build();
    }

    @Bean
    GrpcServerLifecycle grpcServerLifecycle(
            NettyGrpcServerFactory factory,
            ApplicationEventPublisher publisher,
            ObjectProvider<InterNodePort> nodePort) {
        return new OnePortGrpcServerLifecycle(
                factory,
                SHUTDOWN_GRACE_PERIOD,
                publisher,
                () -> nodePort.ifAvailable(port -> port.releasePort().run()));
    }
}
