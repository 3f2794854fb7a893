package dev.anvil.standalone.service;

import dev.anvil.client.ClientFailure;
import dev.anvil.gateway.GatewayApplication;
import dev.anvil.gateway.backend.cluster.CatalogueMemberCount;
import dev.anvil.gateway.background.redundancy.RedundancyReporter;
import dev.anvil.gateway.protocol.grpc.NodeInviter;
import dev.anvil.gateway.protocol.http.ReadinessCondition;
import dev.anvil.gateway.protocol.http.oneport.InterNodeRelayTarget;
import dev.anvil.gc.GcWorkerApplication;
import dev.anvil.membership.MembershipApplication;
import dev.anvil.membership.peer.OwnNodeId;
import dev.anvil.metadata.MetadataApplication;
import dev.anvil.metadata.database.MovedDatabaseUrls;
import dev.anvil.metadata.peer.MembershipRegistration;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.postgres.database.InstanceDatabases;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.channel.InProcessServers;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.credential.LiveSecrets;
import dev.anvil.runtime.database.PrimaryWait;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.MembershipLink;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.tls.CertificateRenewal;
import dev.anvil.runtime.tls.ClusterTls;
import dev.anvil.standalone.database.DatabaseWiring;
import dev.anvil.standalone.join.ConsoleInvitations;
import dev.anvil.standalone.join.Invitations;
import dev.anvil.standalone.join.JoinRequestHandler;
import dev.anvil.standalone.join.JoinVariables;
import dev.anvil.standalone.join.rpc.JoinGrpcService;
import dev.anvil.standalone.meter.CombinedMetricsRegistry;
import dev.anvil.standalone.meter.ConsoleMetrics;
import dev.anvil.standalone.meter.MetricSource;
import dev.anvil.standalone.meter.ServiceLabelMeterFilter;
import dev.anvil.standalone.node.InterNodeGrpcServer;
import dev.anvil.standalone.node.NodeNetwork;
import dev.anvil.standalone.output.StartupProgress;
import dev.anvil.standalone.peer.AuditLogClient;
import dev.anvil.standalone.rotation.AdminKeyWatcher;
import dev.anvil.standalone.rotation.rpc.RotationGrpcService;
import dev.anvil.standalone.setting.Secrets;
import dev.anvil.standalone.setting.ServiceRole;
import dev.anvil.standalone.setting.SettingsFile;
import dev.anvil.standalone.setting.UpSettings;
import dev.anvil.storage.StorageNodeApplication;
import io.grpc.BindableService;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.context.ApplicationListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.grpc.server.lifecycle.GrpcServerStartedEvent;

/**
 * Starts and stops the five services. Each starts as soon as the services that it needs are available:
 * <pre>
 *   membership ───────────────┬── storage-node
 *                             ├── gateway, gc-worker
 *   databases ─── metadata ───┘
 * </pre>
 *
 * <p>If this node does not run a service, the settings contain the address of another one.
 */
public final class ServiceLauncher implements AutoCloseable {
    static final String MEMBERSHIP = "membership";
    static final String METADATA = "metadata";
    static final String STORAGE = "storage-node";
    static final String GC_WORKER = "gc-worker";
    static final String GATEWAY = "gateway";

    /** The services for clients stop first, those for other services last. */
    private static final List<String> STOP_ORDER = List.of(GATEWAY, GC_WORKER, STORAGE, METADATA, MEMBERSHIP);

    private final InProcessServers inProcess;
    private final MemoryBudget memory = MemoryBudget.ofThisProcess();
    private final ClassMetadataCache classes = new ClassMetadataCache();
    private final ConcurrentMap<String, RunningService> running = new ConcurrentHashMap<>();
    private final RotationGrpcService rotations = new RotationGrpcService();
    private final AdminKeyWatcher adminKeyWatcher = new AdminKeyWatcher();
    private final ConsoleMetrics consoleMetrics = new ConsoleMetrics();
    private final ServiceProperties variables;
    private final UpSettings settings;
    private final CompletableFuture<InstanceDatabases> databases;
    private final StartupProgress progress;
    private final Invitations invitations;

    /** The certificates for connections to other nodes, if they use TLS. */
    private final Optional<ClusterTls> tls;

    private final InterNodeGrpcServer nodeServer;
    private final ServiceChannelFactory channels;
    private final BackgroundTask metadataMemory;
    private volatile Supplier<ClusterView> knownView = () -> ClusterView.EMPTY;
    private volatile CertificateRenewal renewal = Optional::empty;
    private volatile boolean firstStartCompleted;

    ServiceLauncher(
            ServiceProperties variables,
            UpSettings settings,
            NodeNetwork network,
            CompletableFuture<InstanceDatabases> databases,
            StartupProgress progress) {
        this.databases = databases;
        this.variables = variables;
        this.settings = settings;
        this.progress = progress;
        this.invitations = new Invitations(settings.folder());
        this.inProcess = network.local();
        this.tls = network.tls();
        this.channels = network.channels();
        this.nodeServer = network.server();
        this.metadataMemory = BackgroundTask.every(
                Duration.ofMinutes(1),
                "metadata-addresses",
                () -> RemoteMetadataServices.remember(settings.folder(), knownView.get()));
        inProcess.addAlias(
                RemoteMetadataServices.ALIAS, () -> RemoteMetadataServices.current(settings, knownView.get()));
    }

    public static ServiceLauncher start(
            UpSettings settings,
            Secrets secrets,
            NodeNetwork network,
            CompletableFuture<InstanceDatabases> databases,
            CertificateRenewal renewal,
            StartupProgress progress) {
        ServiceLauncher services =
                new ServiceLauncher(new ServiceProperties(settings, secrets), settings, network, databases, progress);
        services.renewal = renewal;
        try (ExecutorService executor = Executors.newFixedThreadPool(STOP_ORDER.size())) {
            services.startAll(executor);
            services.nodeServer.markComplete();
            services.knownView = services.view();
            if (RemoteMetadataServices.areFollowedBy(settings)) {
                services.metadataMemory.start();
            }
            services.classes.clear();
            return services;
        } catch (CompletionException e) {
            services.close();
            throw services.toStartFailure(e);
        }
    }

    private void startAll(ExecutorService executor) {
        CompletableFuture<Optional<RunningService>> membership =
                startIfEnabled(executor, MEMBERSHIP, variables::membership);
        CompletableFuture<Optional<RunningService>> metadata = startIfEnabled(
                executor, METADATA, () -> variables.metadata(databases.join().urls()));
        CompletableFuture<RequiredServiceAddresses> membershipAddress =
                membership.thenApply(found -> requiredAddresses(found, Optional.empty()));
        CompletableFuture<RequiredServiceAddresses> allAddresses =
                membership.thenCombine(metadata, this::requiredAddresses);
        CompletableFuture.allOf(
                        metadata.thenAcceptBoth(membershipAddress, this::registerMetadata),
                        startAfter(executor, membershipAddress, STORAGE, variables::storage),
                        startAfter(executor, allAddresses, GATEWAY, variables::gateway),
                        startAfter(executor, allAddresses, GC_WORKER, variables::worker))
                .join();
    }

    private void registerMetadata(Optional<RunningService> metadata, RequiredServiceAddresses addresses) {
        metadata.ifPresent(service -> {
            MembershipRegistration registration = service.context().getBean(MembershipRegistration.class);
            settings.nodeAddress().ifPresent(registration::announce);
            registration.register(addresses.membership(), addresses.host());
        });
    }

    private CompletableFuture<Optional<RunningService>> startIfEnabled(
            ExecutorService executor, String name, Supplier<Map<String, String>> serviceVariables) {
        if (!settings.roles().runs(roleOf(name))) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return CompletableFuture.supplyAsync(() -> Optional.of(launch(name, serviceVariables.get())), executor);
    }

    private CompletableFuture<Void> startAfter(
            ExecutorService executor,
            CompletableFuture<RequiredServiceAddresses> needed,
            String name,
            Function<RequiredServiceAddresses, Map<String, String>> serviceVariables) {
        if (!settings.roles().runs(roleOf(name))) {
            return CompletableFuture.completedFuture(null);
        }
        return needed.thenAcceptAsync(addresses -> launch(name, serviceVariables.apply(addresses)), executor);
    }

    /** Returns the addresses of this node's services, or those of other nodes from the settings. */
    private RequiredServiceAddresses requiredAddresses(
            Optional<RunningService> membership, Optional<RunningService> metadata) {
        return new RequiredServiceAddresses(
                membership
                        .map(_ -> List.of(localAddress(MEMBERSHIP)))
                        .orElse(settings.roles().membership()),
                metadata.map(_ -> List.of(localAddress(METADATA))).orElse(remoteMetadata()),
                hostId());
    }

    RunningService launch(String name, Map<String, String> serviceVariables) {
        RunningService service = RunningService.start(
                name,
                applicationOf(name),
                settings.environment(),
                serviceVariables,
                context -> registerBeans(name, context));
        running.put(name, service);
        progress.print(name);
        return service;
    }

    private void registerBeans(String name, GenericApplicationContext context) {
        RunningService.register(context, ClassMetadataCache.NAME, ClassMetadataCache.class, () -> classes);
        RunningService.register(context, "localServers", InProcessServers.class, () -> inProcess);
        RunningService.register(context, "memoryBudget", MemoryBudget.class, memory::forAnotherService);
        RunningService.register(
                context, "serviceLabel", ServiceLabelMeterFilter.class, () -> new ServiceLabelMeterFilter(name));
        RunningService.register(context, "liveSecrets", LiveSecrets.class, variables.secrets()::live);
        if (name.equals(MEMBERSHIP)) {
            RunningService.register(context, "rotationService", BindableService.class, () -> rotations);
        }
        if (name.equals(GATEWAY)) {
            RunningService.register(context, "adminKeyWatcher", AdminKeyWatcher.class, () -> adminKeyWatcher);
            RunningService.register(context, "firstStart", ReadinessCondition.class, () -> this::firstStartProblem);
            RunningService.register(context, "certificateRenewal", CertificateRenewal.class, () -> renewal);
            RunningService.register(
                    context, "catalogueMembers", CatalogueMemberCount.class, () -> databases.join()::memberCount);
        }
        if (name.equals(METADATA)) {
            RunningService.register(
                    context,
                    "movedDatabases",
                    MovedDatabaseUrls.class,
                    () -> DatabaseWiring.movedUrls(databases.join()));
            RunningService.register(context, "primaryWait", PrimaryWait.class, () -> databases.join()::awaitPrimary);
        }
        settings.nodeAddress().ifPresent(address -> registerNetwork(name, context, address));
        if (roleOf(name) == settings.roles().managementService()) {
            Set<String> others = STOP_ORDER.stream()
                    .filter(other -> !other.equals(name) && settings.roles().runs(roleOf(other)))
                    .collect(Collectors.toSet());
            RunningService.register(
                    context,
                    CombinedServicesHealth.NAME,
                    CombinedServicesHealth.class,
                    () -> new CombinedServicesHealth(running, others));
            RunningService.register(
                    context,
                    "metrics",
                    PrometheusRegistry.class,
                    () -> new CombinedMetricsRegistry(this::metricSources));
        }
    }

    private void registerNetwork(String name, GenericApplicationContext context, HostPort address) {
        // If the certificates are in files, each service creates this bean itself.
        if (ClusterTls.of(settings.environment()).isEmpty()) {
            RunningService.register(context, "nodeTls", ClusterTls.class, tls::orElseThrow);
        }
        if (name.equals(GATEWAY)) {
            if (settings.separateNodePort().isEmpty()) {
                RunningService.register(
                        context,
                        "nodePort",
                        InterNodeRelayTarget.class,
                        () -> new InterNodeRelayTarget(
                                tls.orElseThrow(), nodeServer::localAddress, nodeServer::releaseGatewayPort));
            }
            RunningService.register(context, "joinService", BindableService.class, this::joinService);
            if (settings.invitesFromConsole()) {
                RunningService.register(
                        context, "nodeInviter", NodeInviter.class, () -> new ConsoleInvitations(settings, invitations));
            }
            return;
        }
        if (name.equals(STORAGE)) {
            // The drives are announced with this address. Services of this process call them without a socket.
            inProcess.add(
                    address,
                    context.getEnvironment().getRequiredProperty("spring.grpc.server.inprocess.name"),
                    List.of(),
                    false);
        }
        context.addApplicationListener(new ApplicationListener<GrpcServerStartedEvent>() {
            @Override
            public void onApplicationEvent(GrpcServerStartedEvent event) {
                nodeServer.add(event.getServer().getImmutableServices());
            }
        });
    }

    private JoinGrpcService joinService() {
        JoinRequestHandler admission = new JoinRequestHandler(
                invitations,
                () -> JoinVariables.forNewNode(
                        settings, variables.secrets(), databases.join().external()),
                new AuditLogClient(() -> channels.open(metadata()))::nodeJoined,
                InstantSource.system());
        return new JoinGrpcService(admission::admit);
    }

    public RotationGrpcService rotations() {
        return rotations;
    }

    public AdminKeyWatcher adminKeyWatcher() {
        return adminKeyWatcher;
    }

    /** Opens channels to the services of this node and others. */
    public ServiceChannelFactory channels() {
        return channels;
    }

    /** Returns the services that run at present. */
    private Iterator<MetricSource> metricSources() {
        return Stream.<MetricSource>concat(running.values().stream(), Stream.of(consoleMetrics))
                .iterator();
    }

    public MemoryBudget memory() {
        return memory;
    }

    /** The metrics of the console, which its process reports. */
    public ConsoleMetrics consoleMetrics() {
        return consoleMetrics;
    }

    /**
     * Lets the gateway report that it is ready. Before, the access key and the buckets that clients expect may be
     * missing.
     */
    public void firstStartCompleted() {
        firstStartCompleted = true;
    }

    private Optional<String> firstStartProblem() {
        return firstStartCompleted
                ? Optional.empty()
                : Optional.of("the first access key and the buckets in the settings are not created yet");
    }

    static Class<?> applicationOf(String name) {
        return switch (roleOf(name)) {
            case MEMBERSHIP -> MembershipApplication.class;
            case METADATA -> MetadataApplication.class;
            case STORAGE -> StorageNodeApplication.class;
            case WORKER -> GcWorkerApplication.class;
            case GATEWAY -> GatewayApplication.class;
        };
    }

    static ServiceRole roleOf(String name) {
        return switch (name) {
            case MEMBERSHIP -> ServiceRole.MEMBERSHIP;
            case METADATA -> ServiceRole.METADATA;
            case STORAGE -> ServiceRole.STORAGE;
            case GC_WORKER -> ServiceRole.WORKER;
            default -> ServiceRole.GATEWAY;
        };
    }

    /** The message for the user is in the innermost cause. */
    private RuntimeException toStartFailure(CompletionException failure) {
        Optional<InvalidSettingException> invalid = ServiceSettingsCheck.invalidSetting(failure);
        if (invalid.isPresent()) {
            return settings.sources().located(invalid.get(), SettingsFile.read(settings.folder()));
        }
        Throwable rootCause = failure;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ClientFailure explained) {
                return explained;
            }
            rootCause = cause;
        }
        return new ClientFailure(
                "a service failed to start (" + rootCause.getMessage() + "): see "
                        + settings.folder().log(),
                failure);
    }

    /** The addresses of the catalogue; empty if this node does not need it. */
    public List<HostPort> metadata() {
        return running.containsKey(METADATA) ? List.of(localAddress(METADATA)) : remoteMetadata();
    }

    private List<HostPort> remoteMetadata() {
        return RemoteMetadataServices.areFollowedBy(settings)
                ? List.of(RemoteMetadataServices.ALIAS)
                : settings.roles().metadata();
    }

    /** The addresses of membership; empty if this node does not need it. */
    public List<HostPort> membership() {
        return running.containsKey(MEMBERSHIP)
                ? List.of(localAddress(MEMBERSHIP))
                : settings.roles().membership();
    }

    /** The host id that all services of this process share; empty without membership. */
    public String hostId() {
        RunningService membership = running.get(MEMBERSHIP);
        return membership == null
                ? ""
                : membership.context().getBean(OwnNodeId.class).node().toString();
    }

    /** Which failures the store survives now; empty if this node has no gateway. */
    public Optional<RedundancyReport> redundancy() {
        return ofGateway(RedundancyReporter.class).map(RedundancyReporter::report);
    }

    /** The cluster as the gateway sees it; empty if this node has none. */
    public Optional<ClusterView> gatewayView() {
        return ofGateway(MembershipLink.class).map(MembershipLink::current);
    }

    /** The cluster as any service of this node sees it. */
    public Supplier<ClusterView> view() {
        Optional<MembershipLink> link = Stream.of(GATEWAY, STORAGE, GC_WORKER)
                .flatMap(name -> Stream.ofNullable(running.get(name)))
                .flatMap(service -> service.context().getBeanProvider(MembershipLink.class).stream())
                .findFirst();
        return () -> link.map(MembershipLink::current).orElse(ClusterView.EMPTY);
    }

    private <T> Optional<T> ofGateway(Class<T> type) {
        return Optional.ofNullable(running.get(GATEWAY))
                .map(gateway -> gateway.context().getBean(type));
    }

    private HostPort localAddress(String name) {
        RunningService service = running.get(name);
        if (service == null) {
            throw new IllegalStateException(name + " is not running");
        }
        return new HostPort(ServiceProperties.LOOPBACK, service.grpcPort());
    }

    /** The addresses of the services, for the status command. */
    public Map<String, String> addresses() {
        Map<String, String> addresses = new LinkedHashMap<>();
        if (running.containsKey(GATEWAY)) {
            addresses.put(GATEWAY, settings.api().toString());
            addresses.put("s3", settings.s3().toString());
        }
        for (String name : List.of(METADATA, STORAGE, MEMBERSHIP)) {
            if (running.containsKey(name)) {
                addresses.put(name, localAddress(name).toString());
            }
        }
        if (running.containsKey(GC_WORKER)) {
            addresses.put(GC_WORKER, "-");
        }
        addresses.put("management", settings.management().toString());
        return addresses;
    }

    @Override
    public void close() {
        metadataMemory.stop();
        try {
            nodeServer.close();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        for (String name : STOP_ORDER) {
            RunningService service = running.get(name);
            if (service != null) {
                service.close();
            }
        }
    }
}
