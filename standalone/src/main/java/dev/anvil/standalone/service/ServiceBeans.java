package dev.anvil.standalone.service;

import static dev.anvil.standalone.service.HostedService.GATEWAY;
import static dev.anvil.standalone.service.HostedService.MEMBERSHIP;
import static dev.anvil.standalone.service.HostedService.METADATA;
import static dev.anvil.standalone.service.HostedService.STORAGE;
import static dev.anvil.standalone.service.RunningService.register;

import dev.anvil.gateway.admin.NodeInviter;
import dev.anvil.gateway.backend.cluster.CatalogueMemberCount;
import dev.anvil.gateway.protocol.http.ReadinessCondition;
import dev.anvil.gateway.protocol.http.server.InterNodePort;
import dev.anvil.gateway.protocol.http.server.LocalPlaintext;
import dev.anvil.metadata.database.MovedDatabaseUrls;
import dev.anvil.postgres.database.InstanceDatabases;
import dev.anvil.runtime.channel.InProcessServers;
import dev.anvil.runtime.credential.LiveSecrets;
import dev.anvil.runtime.database.PrimaryWait;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.socket.SocketAcceptor;
import dev.anvil.runtime.tls.CertificateRenewal;
import dev.anvil.runtime.tls.ClusterTls;
import dev.anvil.standalone.database.DatabaseWiring;
import dev.anvil.standalone.join.ConsoleInvitations;
import dev.anvil.standalone.join.Invitations;
import dev.anvil.standalone.join.JoinRequestHandler;
import dev.anvil.standalone.join.JoinVariables;
import dev.anvil.standalone.join.rpc.JoinGrpcService;
import dev.anvil.standalone.lifecycle.InstancePart;
import dev.anvil.standalone.meter.CombinedMetricsRegistry;
import dev.anvil.standalone.meter.ConsoleMetrics;
import dev.anvil.standalone.meter.MetricSource;
import dev.anvil.standalone.meter.NodeTaskMetrics;
import dev.anvil.standalone.meter.ServiceLabelMeterFilter;
import dev.anvil.standalone.node.NodeNetwork;
import dev.anvil.standalone.peer.AuditLogClient;
import dev.anvil.standalone.rotation.AdminKeyWatcher;
import dev.anvil.standalone.rotation.rpc.RotationGrpcService;
import dev.anvil.standalone.setting.Secrets;
import dev.anvil.standalone.setting.UpSettings;
import dev.anvil.storage.drive.RolloutGate;
import io.grpc.BindableService;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.grpc.server.lifecycle.GrpcServerStartedEvent;

/** The beans that the instance adds to the context of a service. A service sees nothing else of the instance. */
record ServiceBeans(
        UpSettings settings,
        Secrets secrets,
        NodeNetwork network,
        RunningServices services,
        InstancePart<InstanceDatabases> databases,
        InstancePart<CertificateRenewal> certificate,
        MemoryBudget memory,
        RotationGrpcService rotations,
        AdminKeyWatcher adminKeyWatcher,
        ConsoleMetrics consoleMetrics) {
    void addTo(HostedService service, GenericApplicationContext context) {
        register(context, "localServers", InProcessServers.class, network::local);
        register(context, "memoryBudget", MemoryBudget.class, memory::forAnotherService);
        register(
                context,
                "serviceLabel",
                ServiceLabelMeterFilter.class,
                () -> new ServiceLabelMeterFilter(service.label()));
        register(context, "liveSecrets", LiveSecrets.class, secrets::live);
        if (service == MEMBERSHIP) {
            register(context, "rotationService", BindableService.class, () -> rotations);
        }
        if (service == GATEWAY) {
            register(context, "adminKeyWatcher", AdminKeyWatcher.class, () -> adminKeyWatcher);
            register(context, "localPlaintext", LocalPlaintext.class, LocalPlaintext::new);
            register(context, "firstStart", ReadinessCondition.class, () -> services::firstStartProblem);
            register(context, "caughtUp", HealthIndicator.class, () -> this::caughtUp);
            register(context, "certificateRenewal", CertificateRenewal.class, () -> certificate.await()::failure);
            register(context, "catalogueMembers", CatalogueMemberCount.class, () -> databases.await()::memberCount);
        }
        if (service == METADATA) {
            register(
                    context,
                    "movedDatabases",
                    MovedDatabaseUrls.class,
                    () -> DatabaseWiring.movedUrls(databases.await()));
            register(context, "primaryWait", PrimaryWait.class, () -> databases.await()::awaitPrimary);
        }
        // If the certificates are in files, each service creates this bean itself.
        if (settings.usesClusterTls() && ClusterTls.of(settings.environment()).isEmpty()) {
            register(context, "nodeTls", ClusterTls.class, network.tls()::orElseThrow);
        }
        settings.nodeAddress().ifPresent(address -> registerNetwork(service, context, address));
        if (service.role() == settings.roles().managementService()) {
            Set<HostedService> others = Stream.of(HostedService.values())
                    .filter(other -> other != service && settings.roles().runs(other.role()))
                    .collect(Collectors.toSet());
            register(
                    context,
                    CombinedServicesHealth.NAME,
                    CombinedServicesHealth.class,
                    () -> new CombinedServicesHealth(services, others));
            register(
                    context,
                    "metrics",
                    PrometheusRegistry.class,
                    () -> new CombinedMetricsRegistry(this::metricSources));
        }
    }

    /** A node that is behind can serve clients, so only the health group {@code rollout} fails for it. */
    private Health caughtUp() {
        boolean done = services.firstStartProblem().isEmpty()
                && databases.await().hasCaughtUp()
                && services.find(STORAGE)
                        .map(storage ->
                                storage.context().getBean(RolloutGate.class).isOpen())
                        .orElse(true);
        return (done ? Health.up() : Health.unknown()).build();
    }

    private void registerNetwork(HostedService service, GenericApplicationContext context, HostPort address) {
        if (service == GATEWAY) {
            if (settings.separateNodePort().isEmpty()) {
                register(
                        context,
                        "nodePort",
                        InterNodePort.class,
                        () -> new InterNodePort(
                                network.tls().orElseThrow(),
                                network.server()::accept,
                                network.server()::sockets,
                                network.server()::releaseGatewayPort));
            }
            Invitations invitations = new Invitations(settings.folder());
            register(context, "joinService", BindableService.class, () -> joinService(invitations));
            if (settings.invitesFromConsole()) {
                register(
                        context, "nodeInviter", NodeInviter.class, () -> new ConsoleInvitations(settings, invitations));
            }
            return;
        }
        if (service == STORAGE) {
            // The drives are announced with this address. Services of this process call them without a socket.
            network.local()
                    .add(
                            address,
                            context.getEnvironment().getRequiredProperty("spring.grpc.server.inprocess.name"),
                            List.of(),
                            false);
        }
        context.addApplicationListener(new ApplicationListener<GrpcServerStartedEvent>() {
            @Override
            public void onApplicationEvent(GrpcServerStartedEvent event) {
                network.server().add(event.getServer().getImmutableServices());
                context.getBeanProvider(SocketAcceptor.class).ifAvailable(network.server()::add);
            }
        });
    }

    private JoinGrpcService joinService(Invitations invitations) {
        JoinRequestHandler admission = new JoinRequestHandler(
                invitations,
                () -> JoinVariables.forNewNode(
                        settings, secrets, databases.await().external()),
                new AuditLogClient(services::openMetadataChannel)::nodeJoined,
                InstantSource.system());
        return new JoinGrpcService(admission::admit);
    }

    /** Includes the services that run at present. */
    private Iterator<MetricSource> metricSources() {
        return Stream.<MetricSource>concat(services.stream(), Stream.of(consoleMetrics, new NodeTaskMetrics()))
                .iterator();
    }
}
