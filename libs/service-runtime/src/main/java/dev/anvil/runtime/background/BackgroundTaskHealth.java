package dev.anvil.runtime.background;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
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
        // An outage of the database stops many tasks for the same reason.
        Map<String, List<String>> namesByFailure = new LinkedHashMap<>();
        tasks.forEach((name, task) -> {
            health.withDetail(name, task.state() + (task.progress().isEmpty() ? "" : ", " + task.progress()));
            task.unhandledFailure()
                    .ifPresent(failure -> namesByFailure
                            .computeIfAbsent(failure, _ -> new ArrayList<>())
                            .add(name));
        });
        String failing = namesByFailure.entrySet().stream()
                .map(entry -> warning(entry.getValue(), entry.getKey()))
                .collect(Collectors.joining("; "));
        return failing.isEmpty()
                ? health.build()
                : health.withDetail("warning", failing).build();
    }

    private static String warning(List<String> names, String failure) {
        return (names.size() == 1 ? "the background task %s fails: %s" : "the background tasks %s fail: %s")
                .formatted(String.join(", ", names), failure);
    }
}
