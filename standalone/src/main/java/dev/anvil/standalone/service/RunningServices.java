package dev.anvil.standalone.service;

import static dev.anvil.standalone.service.HostedService.GATEWAY;
import static dev.anvil.standalone.service.HostedService.GC_WORKER;
import static dev.anvil.standalone.service.HostedService.MEMBERSHIP;
import static dev.anvil.standalone.service.HostedService.METADATA;
import static dev.anvil.standalone.service.HostedService.STORAGE;

import dev.anvil.gateway.background.redundancy.RedundancyReporter;
import dev.anvil.membership.peer.OwnNodeId;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.MembershipLink;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.standalone.node.NodeNetwork;
import dev.anvil.standalone.setting.UpSettings;
import io.grpc.ManagedChannel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The services that have started in this process. If the node does not run a service, the settings contain the address
 * of another one.
 */
public final class RunningServices {
    private final UpSettings settings;
    private final ServiceChannelFactory channels;
    private final Map<HostedService, RunningService> running = new ConcurrentHashMap<>();
    private volatile Optional<MembershipLink> link = Optional.empty();
    private volatile boolean firstStartCompleted;

    RunningServices(UpSettings settings, NodeNetwork network) {
        this.settings = settings;
        this.channels = network.channels();
        network.local().addAlias(RemoteMetadataServices.ALIAS, () -> RemoteMetadataServices.current(settings, view()));
    }

    void add(HostedService name, RunningService service) {
        running.put(name, service);
    }

    /** Called when all services have started. */
    void markComplete() {
        link = Stream.of(GATEWAY, STORAGE, GC_WORKER)
                .flatMap(name -> find(name).stream())
                .flatMap(service -> service.context().getBeanProvider(MembershipLink.class).stream())
                .findFirst();
    }

    Optional<RunningService> find(HostedService name) {
        return Optional.ofNullable(running.get(name));
    }

    Stream<RunningService> stream() {
        return running.values().stream();
    }

    /** Opens channels to the services of this node and others. */
    public ServiceChannelFactory channels() {
        return channels;
    }

    /**
     * Lets the gateway report that it is ready. Before, the access key and the buckets that clients expect may be
     * missing.
     */
    public void firstStartCompleted() {
        firstStartCompleted = true;
    }

    Optional<String> firstStartProblem() {
        return firstStartCompleted
                ? Optional.empty()
                : Optional.of("the first access key and the buckets in the settings are not created yet");
    }

    /** The addresses of the catalogue; empty if this node does not need it. */
    public List<HostPort> metadata() {
        return running.containsKey(METADATA) ? List.of(localAddress(METADATA)) : remoteMetadata();
    }

    /** The caller shuts the channel down. */
    public ManagedChannel openMetadataChannel() {
        return channels.open(metadata());
    }

    List<HostPort> remoteMetadata() {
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

    /** The cluster as any service of this node sees it; empty until all services have started. */
    public ClusterView view() {
        return link.map(MembershipLink::current).orElse(ClusterView.EMPTY);
    }

    private <T> Optional<T> ofGateway(Class<T> type) {
        return find(GATEWAY).map(gateway -> gateway.context().getBean(type));
    }

    private HostPort localAddress(HostedService name) {
        RunningService service = running.get(name);
        if (service == null) {
            throw new IllegalStateException(name.label() + " is not running");
        }
        return new HostPort(ServiceProperties.LOOPBACK, service.grpcPort());
    }

    /** The addresses of the services, for the status command. */
    public Map<String, String> addresses() {
        Map<String, String> addresses = new LinkedHashMap<>();
        if (running.containsKey(GATEWAY)) {
            addresses.put(GATEWAY.label(), settings.api().toString());
            addresses.put("s3", settings.s3().toString());
        }
        for (HostedService name : List.of(METADATA, STORAGE, MEMBERSHIP)) {
            if (running.containsKey(name)) {
                addresses.put(name.label(), localAddress(name).toString());
            }
        }
        if (running.containsKey(GC_WORKER)) {
            addresses.put(GC_WORKER.label(), "-");
        }
        addresses.put("management", settings.management().toString());
        return addresses;
    }
}
