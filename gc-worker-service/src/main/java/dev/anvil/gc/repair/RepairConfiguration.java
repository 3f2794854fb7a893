package dev.anvil.gc.repair;

import dev.anvil.blob.BlobRepairer;
import dev.anvil.gc.blob.BlobCatalogue;
import dev.anvil.gc.blob.LostDriveDetector;
import dev.anvil.gc.blob.TargetDriveSelector;
import dev.anvil.gc.lease.RetryDelay;
import java.time.InstantSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class RepairConfiguration {
    @Bean
    RepairHandler repairHandler(
            BlobCatalogue catalogue,
            BlobRepairer repairer,
            ShardCheck check,
            TargetDriveSelector targets,
            LostDriveDetector lostDrives,
            RetryDelay retryDelay,
            InstantSource clock) {
        return new RepairHandler(catalogue, repairer, check, targets, lostDrives::isLost, retryDelay, clock);
    }
}
