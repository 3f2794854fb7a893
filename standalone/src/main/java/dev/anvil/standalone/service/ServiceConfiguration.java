package dev.anvil.standalone.service;

import static dev.anvil.standalone.service.HostedService.GATEWAY;
import static dev.anvil.standalone.service.HostedService.GC_WORKER;
import static dev.anvil.standalone.service.HostedService.MEMBERSHIP;
import static dev.anvil.standalone.service.HostedService.METADATA;
import static dev.anvil.standalone.service.HostedService.STORAGE;

import dev.anvil.metadata.peer.MembershipRegistration;
import dev.anvil.model.CommandFailure;
import dev.anvil.postgres.database.InstanceDatabases;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.standalone.lifecycle.InstancePart;
import dev.anvil.standalone.lifecycle.InstancePart.Step;
import dev.anvil.standalone.lifecycle.StartPhase;
import dev.anvil.standalone.node.InterNodeGrpcServer;
import dev.anvil.standalone.node.NodeNetwork;
import dev.anvil.standalone.output.StartupProgress;
import dev.anvil.standalone.setting.SettingsFile;
import dev.anvil.standalone.setting.UpSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * The five services as parts of the instance. Each starts as soon as the services that it needs are available:
 * <pre>
 *   membership ───────────────────────────┬── storage-node
 *                                         ├── gateway, gc-worker
 *   databases ─── callers ─── metadata ───┘
 * </pre>
 */
@Configuration(proxyBeanMethods = false)
public final class ServiceConfiguration {
    /** The classes that the context of the instance needs to run the services. */
    public static final List<Class<?>> COMPONENTS =
            List.of(ServiceConfiguration.class, ServiceProperties.class, ServiceBeans.class, RunningServices.class);

    private final UpSettings settings;
    private final ServiceProperties properties;
    private final ServiceBeans beans;
    private final RunningServices services;
    private final StartupProgress progress;

    ServiceConfiguration(
            UpSettings settings,
            ServiceProperties properties,
            ServiceBeans beans,
            RunningServices services,
            StartupProgress progress) {
        this.settings = settings;
        this.properties = properties;
        this.beans = beans;
        this.services = services;
        this.progress = progress;
    }

    @Bean
    InstancePart<AutoCloseable> membership() {
        return part(StartPhase.MEMBERSHIP, MEMBERSHIP, properties::membership).concurrently();
    }

    /** Other nodes may say that the catalogue is outdated, through the port that an earlier phase has opened. */
    @Bean
    InstancePart<Step> callers(InstancePart<InstanceDatabases> databases) {
        return InstancePart.step(
                        StartPhase.METADATA, "callers", () -> databases.await().awaitCallers())
                .concurrently(databases);
    }

    @Bean
    InstancePart<AutoCloseable> metadata(InstancePart<InstanceDatabases> databases, InstancePart<Step> callers) {
        return part(
                        StartPhase.METADATA,
                        METADATA,
                        () -> properties.metadata(databases.await().urls()))
                .concurrently(callers);
    }

    /** The metadata service does not wait for membership, so it learns that address after its start. */
    @Bean
    InstancePart<Step> metadataRegistration(
            InstancePart<AutoCloseable> membership, InstancePart<AutoCloseable> metadata) {
        return InstancePart.step(StartPhase.METADATA, "metadata-registration", this::registerMetadata)
                .concurrently(membership, metadata);
    }

    @Bean
    InstancePart<AutoCloseable> storage(InstancePart<AutoCloseable> membership) {
        return part(StartPhase.STORAGE, STORAGE, () -> properties.storage(addresses(services.remoteMetadata())))
                .concurrently(membership);
    }

    @Bean
    InstancePart<AutoCloseable> gcWorker(InstancePart<AutoCloseable> membership, InstancePart<AutoCloseable> metadata) {
        return part(StartPhase.GC_WORKER, GC_WORKER, () -> properties.worker(addresses(services.metadata())))
                .concurrently(membership, metadata);
    }

    @Bean
    InstancePart<AutoCloseable> gateway(InstancePart<AutoCloseable> membership, InstancePart<AutoCloseable> metadata) {
        return part(StartPhase.GATEWAY, GATEWAY, () -> properties.gateway(addresses(services.metadata())))
                .concurrently(membership, metadata);
    }

    /** Other nodes can use the port of this node from the moment when all services run until the first one stops. */
    @Bean
    InstancePart<InterNodeGrpcServer> allServices(
            InstancePart<Step> metadataRegistration,
            InstancePart<AutoCloseable> storage,
            InstancePart<AutoCloseable> gcWorker,
            InstancePart<AutoCloseable> gateway,
            NodeNetwork network) {
        return new InstancePart<>(StartPhase.ALL_SERVICES, "port for other nodes", () -> {
            try {
                InstancePart.awaitAll(List.of(metadataRegistration, storage, gateway, gcWorker));
            } catch (CompletionException e) {
                throw toStartFailure(e);
            }
            network.server().markComplete();
            services.markComplete();
            return network.server();
        });
    }

    @Bean
    BackgroundTask metadataAddresses() {
        Duration pause = RemoteMetadataServices.areFollowedBy(settings) ? Duration.ofMinutes(1) : Duration.ZERO;
        return BackgroundTask.every(
                        pause,
                        "metadata-addresses",
                        () -> RemoteMetadataServices.remember(settings.folder(), services.view()))
                .inPhase(StartPhase.HANDOVER);
    }

    /** The part does nothing if the node does not have the role. */
    private InstancePart<AutoCloseable> part(
            StartPhase phase, HostedService service, Supplier<Map<String, String>> ownProperties) {
        return new InstancePart<AutoCloseable>(phase, service.label(), () -> {
            if (!settings.roles().runs(service.role())) {
                return () -> {};
            }
            RunningService started = launch(service, ownProperties.get());
            services.add(service, started);
            progress.printIfVerbose(service.label());
            return started;
        });
    }

    /** Lets the build see which beans a service has. It abandons the start before they are created. */
    public void launchWithExamples(HostedService service) {
        launch(service, service.withExamples(properties)).close();
    }

    private RunningService launch(HostedService service, Map<String, String> ownProperties) {
        return RunningService.start(
                service.label(),
                service.application(),
                settings.environment(),
                ownProperties,
                context -> beans.addTo(service, context));
    }

    private RequiredServiceAddresses addresses(List<HostPort> metadata) {
        return new RequiredServiceAddresses(services.membership(), metadata, services.hostId());
    }

    private void registerMetadata() {
        services.find(METADATA).ifPresent(service -> {
            MembershipRegistration registration = service.context().getBean(MembershipRegistration.class);
            settings.nodeAddress().ifPresent(registration::announce);
            registration.register(services.membership(), services.hostId());
        });
    }

    /** The message for the user is in the innermost cause. */
    private RuntimeException toStartFailure(CompletionException failure) {
        Optional<InvalidSettingException> invalid = ServiceSettingsCheck.invalidSetting(failure);
        if (invalid.isPresent()) {
            return settings.sources().located(invalid.get(), SettingsFile.read(settings.folder()));
        }
        Throwable rootCause = failure;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CommandFailure explained) {
                return explained;
            }
            rootCause = cause;
        }
        return new CommandFailure(
                "a service failed to start (" + rootCause.getMessage() + "): see "
                        + settings.folder().log(),
                failure);
    }
}
