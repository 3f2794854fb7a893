package dev.anvil.gc.drain;

import dev.anvil.gc.audit.ShardPlacementClient;
import dev.anvil.gc.blob.BlobCatalogue;
import dev.anvil.gc.blob.HealthyTargetDriveSelector;
import dev.anvil.gc.lease.RetryDelay;
import dev.anvil.gc.move.BlobMover;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.membership.MembershipLink;
import java.time.InstantSource;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(DrainSettings.class)
class DrainConfiguration {
    @Bean
    DrainingDrives drainingDrives(MembershipLink membership) {
        return new DrainingDrives(membership::current);
    }

    @Bean
    DrainHandler drainHandler(
            ShardPlacementClient placements,
            BlobCatalogue catalogue,
            BlobMover mover,
            MembershipLink membership,
            DrainingDrives draining,
            DrainSettings settings,
            RetryDelay retryDelay,
            InstantSource clock) {
        ShardMover move = new ShardMover(catalogue, mover, new HealthyTargetDriveSelector(membership::current));
        return new DrainHandler(placements, move, draining, settings, retryDelay, clock);
    }

    @Bean
    BackgroundTask drainRequestTask(
            DrainingDrives draining, DrainTaskCreator tasks, DrainSettings settings, InstantSource clock) {
        DrainScheduler schedule = new DrainScheduler(draining, tasks, settings, clock);
        return BackgroundTask.every(settings.every(), "drain-requests", schedule::requestDueDrains);
    }
}
