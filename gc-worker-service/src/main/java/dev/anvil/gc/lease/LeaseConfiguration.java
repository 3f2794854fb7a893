package dev.anvil.gc.lease;

import dev.anvil.runtime.background.BackgroundTask;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.List;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(WorkerSettings.class)
class LeaseConfiguration {
    @Bean
    RetryDelay retryDelay() {
        return RetryDelay.FOR_DRIVES;
    }

    @Bean(initMethod = "start")
    Worker worker(
            TaskQueueClient queue,
            List<TaskHandler> handlers,
            List<TaskBatchHandler> batchHandlers,
            WorkerSettings settings,
            InstantSource clock,
            MeterRegistry meters) {
        return new Worker(queue, handlers, batchHandlers, settings, clock, new TaskMeters(meters));
    }

    @Bean
    BackgroundTask leaseExtensions(Worker worker) {
        return worker.leaseExtensions();
    }

    @Bean
    BackgroundTask taskPoller(Worker worker) {
        return worker.poller();
    }

    /** Ends running tasks while all beans that they use still exist. */
    @Bean
    ApplicationListener<ContextClosedEvent> closeWorkerOnShutdown(Worker worker) {
        return _ -> worker.close();
    }
}
