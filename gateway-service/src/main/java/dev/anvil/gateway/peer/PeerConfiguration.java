package dev.anvil.gateway.peer;

import dev.anvil.blob.peer.GrpcDrivesClient;
import dev.anvil.catalogue.ExpectedCatalogue;
import dev.anvil.catalogue.peer.CatalogueHeader;
import dev.anvil.catalogue.peer.GrpcBackedUpBlobs;
import dev.anvil.catalogue.peer.GrpcObjectCatalogue;
import dev.anvil.catalogue.peer.GrpcUploadCatalogue;
import dev.anvil.catalogue.peer.StampCache;
import dev.anvil.gateway.backend.cache.InvalidationListeners;
import dev.anvil.gateway.backend.cluster.CatalogueMemberCount;
import dev.anvil.gateway.backend.cluster.GatewayAnnouncementSource;
import dev.anvil.gateway.background.redundancy.RedundancyReporter;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.database.PrimaryWait;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.MembershipLink;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(MetadataSettings.class)
@Import({
    GrpcBackedUpBlobs.class,
    GrpcObjectCatalogue.class,
    GrpcUploadCatalogue.class,
    StampCache.class,
    InvalidationListeners.class
})
class PeerConfiguration {
    @Bean
    ExpectedCatalogue expectedCatalogue(MembershipLink membership) {
        ExpectedCatalogue expected = new ExpectedCatalogue();
        membership.onView(expected::noteView);
        return expected;
    }

    /** If the nodes elect the primary, a call must outlast the wait for a failover. */
    @Bean(destroyMethod = "shutdownNow")
    ManagedChannel metadataChannel(
            ServiceChannelFactory channels,
            MetadataSettings settings,
            Supplier<ClusterView> views,
            Optional<CatalogueMemberCount> members,
            ExpectedCatalogue expected) {
        CatalogueMemberCount count = members.orElse(() -> 0);
        Duration usual = ServiceChannelFactory.DEFAULT_DEADLINE;
        Duration withFailover = usual.plus(PrimaryWait.MAX_WAIT);
        // A node without the role metadata does not know the members.
        boolean usesOtherNodes = settings.metadata().stream().anyMatch(channels::isAlias);
        return channels.openFollowing(
                settings.metadata(),
                () -> views.get().metadataAddresses(),
                () -> usesOtherNodes || count.get() > 1 ? withFailover : usual,
                new CatalogueHeader(expected));
    }

    @Bean
    BackgroundTask startConfirmations(
            GatewayAnnouncementSource self,
            MembershipLink membership,
            GrpcDrivesClient drives,
            RedundancyReporter redundancy) {
        StartConfirmations confirmations =
                new StartConfirmations(self.nodeId(), membership::current, drives, redundancy::obstacleToStop);
        BackgroundTask task = new BackgroundTask("start-confirmations", confirmations);
        membership.onView(view -> {
            if (confirmations.hasNews(view)) {
                task.wake();
            }
        });
        return task;
    }

    /** The first write gives unused drives to a catalogue for good, so it must not use an outdated one. */
    @Bean
    BackgroundTask catalogueStampRefresh(StampCache stamps, ExpectedCatalogue expected) {
        return new BackgroundTask("catalogue-stamp", () -> {
            var _ = stamps.refresh();
            return expected.ownsDrives() ? Duration.ofMinutes(1) : Duration.ofSeconds(1);
        });
    }
}
