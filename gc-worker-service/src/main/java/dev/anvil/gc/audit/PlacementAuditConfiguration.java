package dev.anvil.gc.audit;

import dev.anvil.gc.blob.DeclaredLostDriveSource;
import dev.anvil.gc.blob.LostDriveDetector;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.MembershipLink;
import dev.anvil.runtime.membership.NodeRole;
import java.time.InstantSource;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(PlacementAuditSettings.class)
class PlacementAuditConfiguration {
    @Bean
    LostDriveDetector lostDriveDetector(
            MembershipLink membership,
            DeclaredLostDriveSource decommissioned,
            PlacementAuditSettings settings,
            InstantSource clock) {
        return new LostDriveDetector(membership::current, decommissioned, settings.absence(), clock);
    }

    @Bean
    BackgroundTask corruptShardReports(CorruptShardReporter reporter, PlacementAuditSettings settings) {
        return BackgroundTask.every(settings.askEvery(), "corrupt-shard-reports", reporter::reportCorruptShards);
    }

    @Bean
    BackgroundTask placementAudit(
            ShardPlacementClient placements,
            DriveShardInspectionClient damageClient,
            DrivesInUseReporter lostDriveReporter,
            LostDriveDetector lostDrives,
            MembershipLink membership,
            NodeId workerId,
            PlacementAuditSettings settings,
            InstantSource clock) {
        PlacementAuditScheduler scheduler = new PlacementAuditScheduler(
                new PlacementAudit(
                        placements, damageClient, lostDrives, () -> writable(membership.current()), settings),
                lostDriveReporter,
                workerId,
                membership::current,
                settings,
                clock);
        return new BackgroundTask("placement-audit", () -> {
            scheduler.runIfDue();
            return scheduler.pause();
        });
    }

    private static Set<DriveId> writable(ClusterView view) {
        return view.up(NodeRole.STORAGE)
                .flatMap(node -> node.drives().stream())
                .filter(DriveView::writable)
                .map(DriveView::id)
                .collect(Collectors.toSet());
    }
}
