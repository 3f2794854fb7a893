package dev.anvil.gateway.backend.cluster;

import dev.anvil.model.NodeId;
import dev.anvil.model.TimeOrderedUuid;
import dev.anvil.runtime.membership.AdvertisedAddressResolver;
import dev.anvil.runtime.membership.AnnouncementSource;
import dev.anvil.runtime.membership.NodeAnnouncement;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.setting.HostPort;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationListener;
import org.springframework.grpc.server.lifecycle.GrpcServerStartedEvent;
import org.springframework.stereotype.Component;

/**
 * Announces this gateway to membership, as soon as its port is known. The node id is new after each start, because
 * gateways are stateless. The gateway that started first has the lowest id.
 */
@Component
public final class GatewayAnnouncementSource
        implements AnnouncementSource, ApplicationListener<GrpcServerStartedEvent> {
    private final NodeId nodeId;
    private final MembershipAnnouncementSettings settings;
    private volatile @Nullable NodeAnnouncement announcement;

    GatewayAnnouncementSource(MembershipAnnouncementSettings settings, InstantSource clock) {
        this.nodeId = new NodeId(TimeOrderedUuid.create(clock.instant()));
        this.settings = settings;
    }

    public NodeId nodeId() {
        return nodeId;
    }

    @Override
    public void onApplicationEvent(GrpcServerStartedEvent event) {
        // The event's address is a formatted list of sockets, not a host name.
        String host = HostPort.parse("API_LISTEN_ADDR", settings.listen()).host();
        announcement = new NodeAnnouncement(
                nodeId,
                NodeRole.GATEWAY,
                AdvertisedAddressResolver.of(settings.publicAddress(), host, event.getPort()),
                settings.zone(),
                List.of());
    }

    @Override
    public Optional<NodeAnnouncement> describe() {
        return Optional.ofNullable(announcement);
    }
}
