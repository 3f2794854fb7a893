package dev.anvil.gc.peer;

import dev.anvil.model.NodeId;
import dev.anvil.runtime.membership.AdvertisedAddressResolver;
import dev.anvil.runtime.membership.AnnouncementSource;
import dev.anvil.runtime.membership.NodeAnnouncement;
import dev.anvil.runtime.membership.NodeRole;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/**
 * Announces this worker to membership. It serves no calls, so it announces its management address, or port 0 without
 * one. It must not announce anything before the port is known, because a later change of the address would look like a
 * second process with the same id.
 */
@Component
final class WorkerAnnouncementSource implements AnnouncementSource, ApplicationListener<ApplicationStartedEvent> {
    private final NodeId self;
    private volatile @Nullable NodeAnnouncement announcement;

    WorkerAnnouncementSource(NodeId self) {
        this.self = self;
    }

    @Override
    public void onApplicationEvent(ApplicationStartedEvent event) {
        Environment environment = event.getApplicationContext().getEnvironment();
        announcement = new NodeAnnouncement(
                self,
                NodeRole.GC_WORKER,
                AdvertisedAddressResolver.of(
                        "",
                        environment.getProperty("server.address", ""),
                        environment.getProperty("local.server.port", Integer.class, 0)),
                environment.getProperty("anvil.zone", ""),
                List.of());
    }

    @Override
    public Optional<NodeAnnouncement> describe() {
        return Optional.ofNullable(announcement);
    }
}
