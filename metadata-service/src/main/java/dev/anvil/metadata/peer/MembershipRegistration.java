package dev.anvil.metadata.peer;

import dev.anvil.model.NodeId;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.membership.AdvertisedAddressResolver;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.MembershipLink;
import dev.anvil.runtime.membership.NodeAnnouncement;
import dev.anvil.runtime.membership.NodeName;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.peer.MembershipLinkFactory;
import dev.anvil.runtime.setting.HostPort;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationListener;
import org.springframework.grpc.server.lifecycle.GrpcServerStartedEvent;
import org.springframework.stereotype.Component;

/**
 * Registers this service with membership, so that operators see it among the nodes and callers find it sooner than by
 * the DNS. Callers also have {@code METADATA_ADDRS}, so the service is ready without membership.
 */
@Component
@EnableConfigurationProperties(RegistrationSettings.class)
public final class MembershipRegistration implements ApplicationListener<GrpcServerStartedEvent>, AutoCloseable {
    /** New for each process, because the service keeps no state. */
    private final NodeId self = NodeId.create();

    private final RegistrationSettings settings;
    private final ServiceChannelFactory channels;
    private @Nullable NodeAnnouncement announcement;
    private @Nullable MembershipLink link;

    MembershipRegistration(RegistrationSettings settings, ServiceChannelFactory channels) {
        this.settings = settings;
        this.channels = channels;
    }

    @Override
    public synchronized void onApplicationEvent(GrpcServerStartedEvent event) {
        // The in-process server has no port.
        if (event.getPort() > 0) {
            HostPort address = AdvertisedAddressResolver.of("", settings.bind(), event.getPort());
            announcement = new NodeAnnouncement(self, NodeRole.METADATA, address, settings.zone(), List.of());
            register(settings.peers(), "");
        }
    }

    /** Sets the address at which other nodes reach this service, before it is registered. */
    public synchronized void announce(HostPort address) {
        announcement = new NodeAnnouncement(self, NodeRole.METADATA, address, settings.zone(), List.of());
    }

    /**
     * Registers the started service. {@code anvil up} calls it, because it starts membership at the same time.
     *
     * @param peers nothing is registered if there are none
     * @param processNodeId the id that all services of the process share, or empty
     */
    public synchronized void register(List<HostPort> peers, String processNodeId) {
        if (link == null && !peers.isEmpty()) {
            Optional<NodeAnnouncement> described = Optional.ofNullable(announcement);
            link = MembershipLinkFactory.link(
                    channels, peers, processNodeId, NodeName.of(settings.nodeName()), () -> described);
            link.start();
        }
    }

    /** Returns an empty view while this service is not registered. */
    public synchronized ClusterView view() {
        return link == null ? ClusterView.EMPTY : link.current();
    }

    @Override
    public synchronized void close() {
        if (link != null) {
            link.close();
        }
    }
}
