package dev.anvil.gc.audit;

import dev.anvil.blob.ShardInspector;
import dev.anvil.gc.blob.DecommissionedDrives;
import dev.anvil.gc.blob.LostDriveDetector;
import dev.anvil.gc.sweep.RangeComparer;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.membership.MembershipLink;
import io.grpc.Channel;
import java.time.InstantSource;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(PlacementAuditSettings.class)
class PlacementAuditConfiguration {
    @Bean
    LostDriveDetector lostDriveDetector(
            MembershipLink membership,
            DecommissionedDrives decommissioned,
            PlacementAuditSettings settings,
            InstantSource clock) {
        return new LostDriveDetector(membership::current, decommissioned, settings.absence(), clock);
    }

    @Bean
    BackgroundTask corruptShardReports(CorruptShardReporter reporter, PlacementAuditSettings settings) {
        return BackgroundTask.every(settings.askEvery(), "corrupt-shard-reports", reporter::reportCorruptShards);
    }

    @Bean
    BackgroundTask census(
            Channel metadata,
            LostDriveDetector lostDrives,
            DrivesInUseReporter drivesInUse,
            MembershipLink membership,
            NodeId workerId) {
        return new BackgroundTask(
                "census", new CensusDriver(metadata, lostDrives, drivesInUse, membership::current, workerId));
    }

    @Bean
    BackgroundTask placementAudit(
            Channel metadata,
            RangeComparer comparer,
            ShardPlacementClient placements,
            ShardInspector inspector,
            MembershipLink membership,
            NodeId workerId,
            PlacementAuditSettings settings,
            InstantSource clock) {
        return new BackgroundTask(
                "placement-audit",
                new PlacementAudit(
                        metadata, comparer, placements, inspector, membership::current, workerId, settings, clock));
    }
}
