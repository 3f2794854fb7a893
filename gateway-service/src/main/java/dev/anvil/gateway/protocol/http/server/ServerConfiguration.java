package dev.anvil.gateway.protocol.http.server;

import dev.anvil.gateway.security.admission.ClientMemory;
import dev.anvil.gateway.security.admission.GrpcCallMemoryLimiter;
import dev.anvil.gateway.security.admission.GrpcCallSizeLimits;
import dev.anvil.gateway.security.admission.GrpcMessageSizeLimiter;
import dev.anvil.gateway.security.admission.MalformedGrpcMessageInterceptor;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.runtime.socket.DetachableChannel;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ChannelOption;
import java.net.InetSocketAddress;
import java.time.InstantSource;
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
class ServerConfiguration {
    /** Clients send up to 4 MiB of data in a message; the rest is reserved for other fields. */
    private static final int MAX_MESSAGE_BYTES = (4 << 20) + (64 << 10);

    /**
     * Needs no token and never ends, so clients could keep any number of these calls open. Clients that check the
     * health of their connections with it regard a server without this method as healthy.
     */
    private static final String WATCH = "grpc.health.v1.Health/Watch";

    /** Disables gRPC's handshake timeout, which would also close HTTP/1.1 connections. These have their own. */
    private static final long NO_HANDSHAKE_TIMEOUT = Long.MAX_VALUE;

    @Bean
    Http2Memory http2Memory(MemoryBudget memory) {
        return Http2Memory.open(memory);
    }

    @Bean
    EventLoops eventLoops() {
        return EventLoops.create();
    }

    @Bean
    HttpServer httpServer(
            RequestHandler handler,
            ClientConnectionSettings settings,
            ClientMemory memory,
            SslBundles bundles,
            ObjectProvider<LocalPlaintext> localPlaintext,
            Http2Memory http2,
            InstantSource clock) {
        ClientTls tls = ClientTls.of(bundles, localPlaintext.getIfAvailable() != null);
        return new HttpServer(handler, settings, memory, tls, http2, clock);
    }

    @Bean
    S3Listener s3Listener(HttpServer server, ListenAddresses addresses, EventLoops loops) {
        return new S3Listener(server, addresses.s3(), loops);
    }

    @Bean
    NettyGrpcServerFactory grpcServerFactory(
            HttpServer server,
            ListenAddresses addresses,
            EventLoops loops,
            GrpcCallSizeLimits sizes,
            Http2Memory memory,
            ObjectProvider<InterNodePort> nodePort,
            GrpcServiceDiscoverer services,
            GrpcServiceConfigurer configurer,
            GrpcServerExecutorProvider executor,
            ObjectProvider<ServerBuilderCustomizer<NettyServerBuilder>> customizers) {
        GrpcTasks tasks = new GrpcTasks(executor.getExecutor());
        List<ServerBuilderCustomizer<NettyServerBuilder>> allCustomizers =
                new ArrayList<>(customizers.orderedStream().toList());
        allCustomizers.add(builder -> builder.executor(tasks)
                .channelFactory(DetachableChannel.Listener::new)
                .bossEventLoopGroup(loops.acceptor())
                .workerEventLoopGroup(loops.sharedPort())
                .withOption(ChannelOption.SO_BACKLOG, ClientConnectionSettings.ACCEPT_QUEUE)
                .flowControlWindow(Http2FrameRouter.WINDOW_BYTES)
                .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                .maxInboundMetadataSize(RequestHead.MAX_BYTES)
                .maxConcurrentCallsPerConnection(Http2FrameRouter.MAX_STREAMS)
                .maxConnectionIdle(Http2FrameRouter.IDLE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .handshakeTimeout(NO_HANDSHAKE_TIMEOUT, TimeUnit.MILLISECONDS)
                .addStreamTracerFactory(GrpcCallMemoryLimiter.TRACERS));
        addresses
                .admin()
                .ifPresent(admin -> allCustomizers.add(
                        builder -> builder.addListenAddress(new InetSocketAddress(admin.host(), admin.port()))));
        SharedPortServerFactory factory = new SharedPortServerFactory(
                addresses.api(),
                allCustomizers,
                new SharedPortNegotiator(
                        server,
                        Optional.ofNullable(nodePort.getIfAvailable()),
                        new Http2FrameRouter.GrpcLimits(sizes, memory, tasks)));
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
        return new SharedPortLifecycle(
                factory,
                S3Listener.GRACE_PERIOD,
                publisher,
                () -> nodePort.ifAvailable(port -> port.releasePort().run()));
    }
}
