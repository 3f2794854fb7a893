package dev.anvil.gc.rebalance;

import dev.anvil.admin.v1.RebalancingState;
import dev.anvil.gc.lease.UrgentWork;
import dev.anvil.gc.move.RepairPace;
import dev.anvil.runtime.background.BackgroundTask;
import io.grpc.Channel;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.time.InstantSource;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(RebalanceSettings.class)
class RebalanceConfiguration {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);

    @Bean
    RebalanceThrottle pace(
            Channel metadata,
            UrgentWork urgentWork,
            RepairPace repairPace,
            RebalanceSettings settings,
            InstantSource clock) {
        return new RebalanceThrottle(
                start -> ClientTraffic.since(start, metadata),
                urgentWork::isRunning,
                settings.share(),
                repairPace,
                clock,
                Thread::sleep);
    }

    @Bean
    BackgroundTask rebalanceRequestTask(RebalanceScheduler scheduler, RebalanceSettings settings) {
        return BackgroundTask.every(
                settings.every().isZero() ? Duration.ZERO : CHECK_INTERVAL,
                "rebalance-requests",
                scheduler::requestDueTasks);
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
