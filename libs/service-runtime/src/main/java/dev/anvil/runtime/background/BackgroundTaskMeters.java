package dev.anvil.runtime.background;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;

/** Publishes the state of all background tasks of a service. */
public final class BackgroundTaskMeters implements SmartInitializingSingleton {
    private final ObjectProvider<BackgroundTask> tasks;
    private final ObjectProvider<MeterRegistry> registry;

    public BackgroundTaskMeters(ObjectProvider<BackgroundTask> tasks, ObjectProvider<MeterRegistry> registry) {
        this.tasks = tasks;
        this.registry = registry;
    }

    /** Runs last, because many tasks need the registry themselves. */
    @Override
    public void afterSingletonsInstantiated() {
        registry.ifAvailable(meters -> tasks.forEach(task -> register(task.name(), task, meters)));
    }

    public static void register(String name, BackgroundTask task, MeterRegistry meters) {
        Gauge.builder(
                        "anvil.background.task.failing",
                        task,
                        observed -> observed.failure().isPresent() ? 1 : 0)
                .tag("task", name)
                .register(meters);
        Gauge.builder(
                        "anvil.background.task.run.age",
                        task,
                        observed -> observed.runAge().orElse(Duration.ZERO).toMillis() / 1000.0)
                .baseUnit("seconds")
                .tag("task", name)
                .register(meters);
        Gauge.builder(
                        "anvil.background.task.stuck",
                        task,
                        observed -> observed.problem().isPresent() ? 1 : 0)
                .tag("task", name)
                .register(meters);
        FunctionCounter.builder("anvil.background.task.runs", task, BackgroundTask::runs)
                .tag("task", name)
                .register(meters);
    }
}
