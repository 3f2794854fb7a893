package dev.anvil.runtime;

import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.background.BackgroundTaskHealth;
import dev.anvil.runtime.background.BackgroundTaskMeters;
import dev.anvil.runtime.channel.InProcessServers;
import dev.anvil.runtime.channel.LocalShards;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.credential.ClientFacingGrpcServices;
import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.credential.ClusterSecretSettings;
import dev.anvil.runtime.credential.CredentialServerInterceptor;
import dev.anvil.runtime.credential.LiveSecrets;
import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.failure.GrpcServerExceptionHandler;
import dev.anvil.runtime.http.MalformedQueryExceptionResolver;
import dev.anvil.runtime.memory.MemoryAccountMeters;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.runtime.metric.DescriptionMeterFilter;
import dev.anvil.runtime.request.GrpcCallMetricsInterceptor;
import dev.anvil.runtime.request.RequestIdServerInterceptor;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.tls.ClusterTls;
import dev.anvil.runtime.trace.RequestTracer;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.grpc.server.autoconfigure.GrpcServerAutoConfiguration;
import org.springframework.boot.grpc.server.autoconfigure.GrpcServerExecutorProvider;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.grpc.server.GlobalServerInterceptor;
import org.springframework.grpc.server.ServerBuilderCustomizer;
import org.springframework.grpc.server.lifecycle.GrpcServerStartedEvent;

/** Configures what all services share: credentials, failure handling, channels, virtual threads and gRPC limits. */
@AutoConfiguration(before = GrpcServerAutoConfiguration.class)
@EnableConfigurationProperties(ClusterSecretSettings.class)
@Import({
    DescriptionMeterFilter.class,
    MemoryAccountMeters.class,
    GrpcServerExceptionHandler.class,
    MalformedQueryExceptionResolver.class
})
public class ServiceRuntimeAutoConfiguration {
    private static final int SERVER_FLOW_WINDOW_BYTES = 4 << 20;

    @Bean
    @ConditionalOnMissingBean
    InstantSource clock() {
        return InstantSource.system();
    }

    @Bean
    SecureRandom secureRandom() {
        return new SecureRandom();
    }

    @Bean
    ClusterSecret clusterSecret(ClusterSecretSettings settings, ObjectProvider<LiveSecrets> secrets) {
        LiveSecrets live = secrets.getIfAvailable();
        return live == null
                ? ClusterSecret.of(settings.clusterSecret(), settings.clusterSecretAlsoAccepted())
                : ClusterSecret.following(live.cluster());
    }

    @Bean
    ServiceCredential serviceCredential(ClusterSecret secret, InstantSource clock) {
        return new ServiceCredential(secret, clock);
    }

    @Bean
    ServiceChannelFactory serviceChannels(
            ServiceCredential credential,
            ObjectProvider<InProcessServers> inProcess,
            ObjectProvider<ClusterTls> tls,
            ObjectProvider<RequestTracer> traces) {
        return new ServiceChannelFactory(
                credential,
                inProcess.getIfAvailable(InProcessServers::new),
                Optional.ofNullable(tls.getIfAvailable()),
                Optional.ofNullable(traces.getIfAvailable()).map(RequestTracer::client));
    }

    /**
     * If several services run in one process, each registers the name by which the others reach it without a socket.
     */
    @Bean
    @ConditionalOnBean(InProcessServers.class)
    @ConditionalOnProperty("spring.grpc.server.inprocess.name")
    ApplicationListener<GrpcServerStartedEvent> localServerRegistration(
            InProcessServers inProcess, ObjectProvider<LocalShards> shards, Environment environment) {
        String name = environment.getRequiredProperty("spring.grpc.server.inprocess.name");
        String host = environment.getRequiredProperty("spring.grpc.server.address");
        boolean callsOnCallingThread = environment.getProperty("anvil.calls-on-calling-thread", Boolean.class, false);
        return event -> {
            if (event.getPort() > 0) {
                shards.ifAvailable(drives -> inProcess.addShards(name, drives));
                inProcess.add(
                        new HostPort(host, event.getPort()),
                        name,
                        event.getServer().getImmutableServices(),
                        callsOnCallingThread);
            }
        };
    }

    @Bean
    ServerBuilderCustomizer<InProcessServerBuilder> inProcessExecutor(ExecutorService grpcCallExecutor) {
        return builder -> builder.executor(grpcCallExecutor);
    }

    @Bean
    @ConditionalOnMissingBean
    ClientFacingGrpcServices publicServices() {
        return ClientFacingGrpcServices.NONE;
    }

    /** Outermost, so that refused calls are counted as well. */
    @Bean
    @GlobalServerInterceptor
    @Order(-1)
    GrpcCallMetricsInterceptor callTimer(ObjectProvider<MeterRegistry> meters) {
        return new GrpcCallMetricsInterceptor(meters.getIfAvailable(CompositeMeterRegistry::new));
    }

    @Bean
    @GlobalServerInterceptor
    @Order(0)
    CredentialServerInterceptor credentialServerInterceptor(
            ServiceCredential credential, ClientFacingGrpcServices publicServices) {
        return new CredentialServerInterceptor(credential, publicServices);
    }

    /** Runs after the credential check, so that unauthenticated callers cannot write to the log. */
    @Bean
    @GlobalServerInterceptor
    @Order(1)
    RequestIdServerInterceptor requestIdServerInterceptor(ClientFacingGrpcServices publicServices) {
        return new RequestIdServerInterceptor(publicServices);
    }

    @Bean
    static BackgroundTaskMeters backgroundTaskMeters(
            ObjectProvider<BackgroundTask> tasks, ObjectProvider<MeterRegistry> meters) {
        return new BackgroundTaskMeters(tasks, meters);
    }

    /** If several services run in one process, their budgets share its memory. */
    @Bean
    @ConditionalOnMissingBean
    MemoryBudget memoryBudget() {
        return MemoryBudget.ofThisProcess();
    }

    /** Checks the sum when all beans have opened their accounts, and before the service opens its ports. */
    @Bean
    SmartInitializingSingleton memorySizeCheck(MemoryBudget budget) {
        return budget::requireSufficientMemory;
    }

    @Bean
    BackgroundTaskHealth backgroundTasksHealthIndicator(ObjectProvider<BackgroundTask> tasks) {
        return new BackgroundTaskHealth(tasks);
    }

    @Bean(destroyMethod = "shutdown")
    ExecutorService grpcCallExecutor() {
        return Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("grpc-", 0).factory());
    }

    @Bean
    GrpcServerExecutorProvider grpcServerExecutorProvider(ExecutorService grpcCallExecutor) {
        return () -> grpcCallExecutor;
    }

    /** Comes first, so that a service can narrow the limits. */
    @Bean
    @Order(Ordered.HIGHEST_PRECEDENCE)
    ServerBuilderCustomizer<NettyServerBuilder> grpcServerLimits() {
        return ServiceRuntimeAutoConfiguration::applyLimits;
    }

    /** Applies the limits that the servers of all services have. */
    public static void applyLimits(NettyServerBuilder builder) {
        builder.flowControlWindow(SERVER_FLOW_WINDOW_BYTES)
                .maxInboundMessageSize(ServiceChannelFactory.MAX_MESSAGE_BYTES)
                .permitKeepAliveWithoutCalls(true)
                .permitKeepAliveTime(5, TimeUnit.SECONDS);
    }
}
