package dev.anvil.runtime.background;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * Lists the background tasks of a service with their interval or last error. Failing tasks are a warning: the service
 * remains healthy, because it can serve requests without them.
 */
public final class BackgroundTaskHealth implements HealthIndicator, SmartInitializingSingleton {
    private final ObjectProvider<BackgroundTask> beans;
    private volatile List<BackgroundTask> tasks = List.of();

    public BackgroundTaskHealth(ObjectProvider<BackgroundTask> beans) {
        this.beans = beans;
    }

    /** Searches the beans once, because the health is computed every few seconds. */
    @Override
    public void afterSingletonsInstantiated() {
        tasks = beans.stream()
                .sorted(Comparator.comparing(BackgroundTask::name))
                .toList();
    }

    @Override
    public Health health() {
        Health.Builder health = Health.up();
        tasks.forEach(task -> health.withDetail(task.name(), state(task)));
        // An outage of the database stops many tasks for the same reason.
        Map<String, List<String>> namesByFailure = new LinkedHashMap<>();
        for (BackgroundTask task : tasks) {
            task.failure()
                    .ifPresent(failure -> namesByFailure
                            .computeIfAbsent(failure, _ -> new ArrayList<>())
                            .add(task.name()));
        }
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

    private static String state(BackgroundTask task) {
        String progress = task.progress().isEmpty() ? "" : ", " + task.progress();
        return task.failure()
                        .map(failure -> "fails: " + failure)
                        .or(() -> task.pause()
                                .map(pause -> pause.isZero() ? "off" : "every " + pause.toMillis() / 1000.0 + " s"))
                        .orElse("running")
                + progress;
    }
}
