package dev.anvil.storage.drive;

import dev.anvil.storage.engine.DriveStatus;
import java.time.Instant;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.stereotype.Component;

/** Up while at least one drive accepts shards and none loads. The details contain the state of each drive. */
@Component("drivesHealthIndicator")
public final class DrivesHealth implements HealthIndicator {
    /** Is ignored by all groups of health checks except {@code rollout}, for which a rolling upgrade waits. */
    public static final Status LOADING = new Status("LOADING");

    private final LocalDrives drives;

    DrivesHealth(LocalDrives drives) {
        this.drives = drives;
    }

    @Override
    public Health health() {
        Health.Builder health = Health.down();
        boolean anyLoads = false;
        for (LocalDrive local : drives.all()) {
            switch (local) {
                case LocalDrive.Refused refused ->
                    health.withDetail(refused.folder().toString(), "refused: " + refused.problem());
                case LocalDrive.Loading loading -> {
                    anyLoads |= !loading.hasFailed();
                    health.withDetail(
                            loading.folder().toString(), loading.load().describe());
                }
                case LocalDrive.Open open -> {
                    DriveStatus status = open.drive().status();
                    if (status.failure().isEmpty()) {
                        health.up();
                    }
                    health.withDetail(open.folder().toString(), status.failure().orElseGet(() -> describe(status)));
                }
            }
        }
        return (anyLoads ? health.status(LOADING) : health).build();
    }

    private static String describe(DriveStatus status) {
        StringBuilder description = new StringBuilder("open");
        if (status.isFull()) {
            description.append(", full");
        }
        status.warnings().forEach(warning -> description.append(", ").append(warning));
        if (status.quarantined() > 0) {
            description.append(", ").append(status.quarantined()).append(" shards are damaged");
        }
        if (status.scrubbed().isAfter(Instant.EPOCH)) {
            description.append(", scrubbed ").append(status.scrubbed());
        }
        return description.toString();
    }
}
