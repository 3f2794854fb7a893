package dev.anvil.gc.reconcile;

import dev.anvil.admin.v1.RebalancingState;
import dev.anvil.blob.BlobIo;
import dev.anvil.gc.blob.BlobCatalogue;
import dev.anvil.gc.blob.LostDriveDetector;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.membership.ClusterView;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.util.function.Supplier;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(RebalanceSettings.class)
class ReconcileConfiguration {
    @Bean
    Reconciler reconciler(
            BlobCatalogue catalogue, BlobIo blobs, LostDriveDetector lostDrives, Supplier<ClusterView> views) {
        return new Reconciler(catalogue, urgency -> blobs.at(urgency).rewriter(), lostDrives::isLost, views);
    }

    @Bean
    BackgroundTask rebalanceRequestTask(RebalanceScheduler scheduler) {
        return BackgroundTask.every(Duration.ofSeconds(2), "rebalance-requests", scheduler::requestDueTasks);
    }

    @Bean
    MeterBinder rebalanceGauges(RebalanceScheduler scheduler) {
        return registry -> {
            Gauge.builder("anvil.rebalance.remaining", () -> scheduler.status().getRemainingBytes())
                    .baseUnit("bytes")
                    .register(registry);
            Gauge.builder(
                            "anvil.rebalance.paused",
                            () -> scheduler.status().getState() == RebalancingState.REBALANCING_STATE_PAUSED ? 1 : 0)
                    .register(registry);
        };
    }
}
