package dev.anvil.gc.reclaim;

import dev.anvil.blob.DrivesClient;
import dev.anvil.gc.blob.BlobCatalogue;
import dev.anvil.gc.blob.DrivesDeclaredLost;
import dev.anvil.gc.lease.RetryDelay;
import java.time.InstantSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class ReclaimConfiguration {
    @Bean
    ReclaimHandler reclaimHandler(
            BlobCatalogue catalogue,
            DrivesClient drives,
            DrivesDeclaredLost decommissioned,
            RetryDelay retryDelay,
            InstantSource clock) {
        return new ReclaimHandler(catalogue, new BatchShardDeletion(drives, decommissioned), retryDelay, clock);
    }
}
