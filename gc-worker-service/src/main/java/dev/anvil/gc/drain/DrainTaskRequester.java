package dev.anvil.gc.drain;

import dev.anvil.gc.lease.TaskQueueClient;
import dev.anvil.model.DriveId;
import dev.anvil.model.task.TaskType;
import dev.anvil.runtime.background.BackgroundTask;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/**
 * Ensures that there is a task for every drive that must be drained. Every worker does this, since a repeated request
 * only restarts a drain that has failed permanently. The operator's request is stored in membership, so it survives
 * restarts of workers and the queue.
 */
@Component
@EnableConfigurationProperties(DrainSettings.class)
final class DrainTaskRequester {
    private final Supplier<Set<DriveId>> draining;
    private final TaskQueueClient tasks;
    private final DrainSettings settings;
    private final InstantSource clock;
    private final Map<DriveId, Instant> due = new HashMap<>();

    DrainTaskRequester(
            Supplier<Set<DriveId>> drainingDrives, TaskQueueClient tasks, DrainSettings settings, InstantSource clock) {
        this.draining = drainingDrives;
        this.tasks = tasks;
        this.settings = settings;
        this.clock = clock;
    }

    void requestDueDrains() {
        Set<DriveId> drives = draining.get();
        due.keySet().retainAll(drives);
        Instant now = clock.instant();
        for (DriveId drive : drives) {
            if (due.getOrDefault(drive, now).isAfter(now)) {
                continue;
            }
            tasks.request(TaskType.DRAIN, drive.toString());
            due.put(drive, now.plus(settings.again()));
        }
    }

    @Bean
    BackgroundTask drainRequestTask() {
        return BackgroundTask.every(settings.every(), "drain-requests", this::requestDueDrains);
    }
}
