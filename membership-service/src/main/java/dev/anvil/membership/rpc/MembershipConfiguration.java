package dev.anvil.membership.rpc;

import dev.anvil.membership.peer.ClusterGossip;
import dev.anvil.membership.peer.ClusterProtoConverter;
import dev.anvil.membership.peer.OwnNodeId;
import dev.anvil.membership.view.Announcement;
import dev.anvil.membership.view.NodeRegistry;
import dev.anvil.membership.view.SilentNodeTimeouts;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.background.BackgroundTaskRegistry;
import dev.anvil.runtime.membership.AdvertisedAddressResolver;
import dev.anvil.runtime.membership.NodeName;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.setting.HostPort;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.env.Environment;

/** The beans of the gRPC service. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(MembershipSettings.class)
class MembershipConfiguration {
    @Bean
    NodeRegistry registry(MembershipSettings settings, InstantSource clock) {
        return new NodeRegistry(settings.timings(), clock);
    }

    @Bean
    MembershipService membershipService(
            NodeRegistry registry,
            MembershipSettings settings,
            ClusterGossip gossip,
            InstantSource clock,
            MeterRegistry meters) {
        return new MembershipService(
                registry,
                gossip::accept,
                view -> ClusterProtoConverter.view(view, settings.regionName(), gossip.address(), gossip.warnings()),
                new AnnouncementRefusals(clock, meters),
                clock);
    }

    @Bean
    BackgroundTask heartbeat(NodeRegistry registry, OwnAnnouncement self, MembershipSettings settings) {
        SilentNodeTimeouts timeouts = settings.timings();
        RegistryUpdater ticker = new RegistryUpdater(
                registry, self, new NodeStateChangeLogger(timeouts.suspectAfter(), timeouts.pruneAfter()));
        return new BackgroundTask("membership-heartbeat", ticker::tick);
    }

    @Bean
    OwnAnnouncement selfAnnouncement(MembershipSettings settings, OwnNodeId self, Environment environment) {
        NodeId node = self.node();
        // Resolved at startup, so that an invalid address is reported immediately.
        HostPort address = AdvertisedAddressResolver.of(
                settings.publicAddress(), environment.getProperty("spring.grpc.server.address", ""), 0);
        String name = NodeName.of(settings.nodeName());
        return new OwnAnnouncement(port -> new Announcement(
                node,
                NodeRole.MEMBERSHIP,
                (address.port() > 0 ? address : new HostPort(address.host(), port)).toString(),
                settings.zone(),
                List.of(),
                node.toString(),
                name,
                false,
                0,
                0,
                BackgroundTaskRegistry.problems(),
                false));
    }

    @Bean
    ApplicationListener<ContextClosedEvent> closeStreamsOnShutdown(MembershipService service) {
        return _ -> service.closeStreams();
    }

    @Bean
    MeterBinder membershipMeters(NodeRegistry registry, MembershipService service) {
        return meters -> {
            for (NodeRole role : NodeRole.values()) {
                for (NodeState state : NodeState.values()) {
                    Gauge.builder(
                                    "anvil.membership.services",
                                    () -> registry.view().count(role, state))
                            .tag("role", role.name().toLowerCase(Locale.ROOT))
                            .tag("state", state.name().toLowerCase(Locale.ROOT))
                            .register(meters);
                }
            }
            Gauge.builder("anvil.membership.streams", service::streams).register(meters);
        };
    }
}
