package dev.anvil.runtime.background;

import java.util.Map;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * Lists the background tasks of a service with their interval, the age of their current run, or their last error.
 * Failing tasks are a warning: the service remains healthy, because it can serve requests without them.
 */
public final class BackgroundTaskHealth implements HealthIndicator, SmartInitializingSingleton {
    private final ObjectProvider<BackgroundTask> beans;

    public BackgroundTaskHealth(ObjectProvider<BackgroundTask> beans) {
        this.beans = beans;
    }

    /** Searches the beans once, because the health is computed every few seconds. */
    @Override
    public void afterSingletonsInstantiated() {
        beans.forEach(task -> task.reportTo(this));
    }

    @Override
    public Health health() {
        return of(BackgroundTaskRegistry.reportedBy(this));
    }

    /** @param tasks by name */
    public static Health of(Map<String, BackgroundTask> tasks) {
        Health.Builder health = Health.up();
        tasks.forEach((name, task) ->
                health.withDetail(name, task.state() + (task.progress().isEmpty() ? "" : ", " + task.progress())));
        String failing = BackgroundTaskRegistry.describe(
                tasks.values(), task -> task.unhandledFailure().or(task::problem));
        return failing.isEmpty()
                ? health.build()
                : health.withDetail("warning", failing).build();
    }
}
