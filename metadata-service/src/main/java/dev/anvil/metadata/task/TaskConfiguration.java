package dev.anvil.metadata.task;

import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.database.Global;
import dev.anvil.model.RegionName;
import dev.anvil.runtime.background.BackgroundTask;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(TaskSettings.class)
class TaskConfiguration {
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnGlobalDatabase
    static class Queue {
        /** Signals that new tasks have arrived. */
        private final WakeupSignal newTasks = new WakeupSignal();

        @Bean
        TaskRows taskRows(@Global JdbcClient jdbc) {
            return new TaskRows(jdbc);
        }

        @Bean
        TaskQueue taskQueue(
                TaskRows rows,
                @Global TransactionTemplate transactions,
                TaskSettings settings,
                Optional<OutboxReader> outbox) {
            return new TaskQueue(rows, transactions, settings.backoff(), settings.maxAttempts(), newTasks, outbox);
        }

        @Bean
        BackgroundTask taskMeters(TaskQueue queue, InstantSource clock, MeterRegistry registry) {
            return BackgroundTask.every(
                    Duration.ofSeconds(10), "task-meters", new TaskQueueMeters(queue, clock, registry)::update);
        }

        @Bean
        @ConditionalOnRegionalDatabase
        BackgroundTask outboxRelay(OutboxReader outbox, TaskRows rows, RegionName ownRegion, TaskSettings settings) {
            return new BackgroundTask(
                    "outbox-relay", new OutboxRelay(outbox, rows, ownRegion, newTasks, settings)::run);
        }
    }
}
