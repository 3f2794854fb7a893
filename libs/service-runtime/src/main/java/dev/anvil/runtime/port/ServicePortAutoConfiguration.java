package dev.anvil.runtime.port;

import static java.util.Objects.requireNonNull;

import dev.anvil.runtime.ServiceRuntimeAutoConfiguration;
import dev.anvil.runtime.credential.ClusterSecretSettings;
import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.socket.SocketAcceptor;
import dev.anvil.runtime.socket.SocketPort;
import dev.anvil.runtime.tls.ClusterTls;
import io.grpc.netty.NettyServerBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.grpc.server.autoconfigure.GrpcServerAutoConfiguration;
import org.springframework.boot.grpc.server.autoconfigure.GrpcServerExecutorProvider;
import org.springframework.boot.grpc.server.autoconfigure.GrpcServerProperties;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.grpc.server.NettyGrpcServerFactory;
import org.springframework.grpc.server.ServerBuilderCustomizer;
import org.springframework.grpc.server.lifecycle.GrpcServerLifecycle;
import org.springframework.grpc.server.service.GrpcServiceConfigurer;
import org.springframework.grpc.server.service.GrpcServiceDiscoverer;

/**
 * Configures the port of services that only other services call. It replaces Spring's configuration, which cannot
 * verify callers before gRPC does. The gateway has a port of its own.
 */
@AutoConfiguration(after = ServiceRuntimeAutoConfiguration.class, before = GrpcServerAutoConfiguration.class)
@ConditionalOnProperty("spring.grpc.server.port")
class ServicePortAutoConfiguration {
    private static final int UNVERIFIED_CONNECTIONS_PERCENT = 1;

    /** The name of the account distinguishes the services of one process. */
    @Bean
    UnverifiedConnectionLimiter unverifiedConnections(MemoryBudget memory, Environment environment) {
        String service = environment.getProperty("spring.application.name", "service");
        return new UnverifiedConnectionLimiter(
                memory.openShare(service + "-unverified-connections", MemoryArea.HEAP, UNVERIFIED_CONNECTIONS_PERCENT));
    }

    @Bean
    NettyGrpcServerFactory grpcServerFactory(
            GrpcServerProperties properties,
            ClusterSecretSettings settings,
            ServiceCredential credential,
            UnverifiedConnectionLimiter unverified,
            ObjectProvider<SocketAcceptor> socketAcceptor,
            ObjectProvider<ClusterTls> clusterTls,
            GrpcServiceDiscoverer services,
            GrpcServiceConfigurer configurer,
            GrpcServerExecutorProvider executor,
            ObjectProvider<ServerBuilderCustomizer<NettyServerBuilder>> customizers) {
        GrpcServerProperties.Keepalive keepalive = properties.getKeepalive();
        List<ServerBuilderCustomizer<NettyServerBuilder>> allCustomizers = new ArrayList<>();
        allCustomizers.add(builder -> builder.executor(executor.getExecutor())
                .keepAliveTime(requireNonNull(keepalive.getTime()).toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveTimeout(requireNonNull(keepalive.getTimeout()).toMillis(), TimeUnit.MILLISECONDS));
        customizers.orderedStream().forEach(allCustomizers::add);
        // In `anvil up`, a service may call other nodes by TLS although its own port is only local and has none.
        Optional<ClusterTls> tls = settings.clusterTls() ? Optional.of(clusterTls.getObject()) : Optional.empty();
        Optional<SocketPort> sockets = Optional.ofNullable(socketAcceptor.getIfAvailable())
                .map(acceptor -> new SocketPort(() -> Optional.of(acceptor), tls));
        sockets.ifPresent(_ -> allCustomizers.add(SocketPort::useDetachableChannels));
        ServicePortServerFactory factory = new ServicePortServerFactory(
                new HostPort(
                                requireNonNull(properties.getAddress()).getHostAddress(),
                                requireNonNull(properties.getPort()))
                        .toString(),
                allCustomizers,
                tls.map(ClusterTls::managers).orElse(null),
                credential,
                unverified,
                sockets);
        services.findServices().forEach(service -> factory.addService(configurer.configure(service, factory)));
        return factory;
    }

    @Bean
    GrpcServerLifecycle grpcServerLifecycle(
            NettyGrpcServerFactory factory, GrpcServerProperties properties, ApplicationEventPublisher publisher) {
        return new GrpcServerLifecycle(factory, properties.getShutdown().getGracePeriod(), publisher);
    }
}
