package dev.anvil.gc.rebalance;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callOnce;

import dev.anvil.admin.v1.RebalancingStatus;
import dev.anvil.gc.lease.TaskQueueClient;
import dev.anvil.metadata.v1.RebalancingCatalogueGrpc;
import dev.anvil.metadata.v1.RebalancingCatalogueGrpc.RebalancingCatalogueBlockingStub;
import dev.anvil.metadata.v1.StartRebalancingRequest;
import dev.anvil.metadata.v1.StartRebalancingResponse;
import dev.anvil.model.task.RebalanceRangeId;
import dev.anvil.model.task.TaskType;
import dev.anvil.placement.RebalanceDrive;
import io.grpc.Channel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/**
 * Starts a pass when the drives have changed, or the last pass is old or has left work, and ensures that each of its
 * ranges has a task. Every worker does this, since the catalogue starts only one pass and the queue does not duplicate
 * tasks.
 */
@Component
final class RebalanceScheduler {
    /** With fewer blobs per drive, random differences within a range would cause moves that the whole does not need. */
    private static final long RANGE_BLOBS_PER_DRIVE = 10_000;

    /** When the tasks are requested again, in case one was cancelled or has failed permanently. */
    private static final Duration REQUEST_AGAIN = Duration.ofMinutes(10);

    private static final Duration SHORTEST_CHECK_INTERVAL = Duration.ofSeconds(30);
    private static final Duration LONGEST_CHECK_INTERVAL = Duration.ofHours(1);
    private static final Duration TIME_FOR_RUNNING_PUTS = Duration.ofSeconds(20);

    private final Supplier<List<RebalanceDrive>> drives;
    private final RebalancingCatalogueBlockingStub catalogue;
    private final ExposedBlobs exposedBlobs;
    private final TaskQueueClient tasks;
    private final RebalanceSettings settings;
    private final InstantSource clock;
    private final Map<RebalanceRangeId, Instant> requested = new HashMap<>();
    private long drivesHash;
    private Instant changed;
    private Instant checked;
    private boolean hasSeenAChange;
    private volatile StartRebalancingResponse pass = StartRebalancingResponse.getDefaultInstance();

    RebalanceScheduler(
            Supplier<List<RebalanceDrive>> drives,
            Channel metadata,
            ExposedBlobs exposedBlobs,
            TaskQueueClient tasks,
            RebalanceSettings settings,
            InstantSource clock) {
        this.drives = drives;
        this.catalogue = RebalancingCatalogueGrpc.newBlockingStub(metadata);
        this.exposedBlobs = exposedBlobs;
        this.tasks = tasks;
        this.settings = settings;
        this.clock = clock;
        this.changed = clock.instant();
        this.checked = changed;
    }

    void requestDueTasks() {
        List<RebalanceDrive> available = drives.get();
        Instant now = clock.instant();
        long hash = hash(available);
        if (hash != drivesHash) {
            hasSeenAChange |= drivesHash != hash(List.of());
            drivesHash = hash;
            changed = now;
        }
        if (available.isEmpty() || now.isBefore(changed.plus(settings.settle()))) {
            return;
        }
        long rangeBlobs = RANGE_BLOBS_PER_DRIVE * available.size();
        startIfDue(maxAgeOfPass(now), rangeBlobs, false);
        Duration interval = checkInterval(now);
        if (Duration.between(checked, now).abs().compareTo(interval) >= 0) {
            checked = now;
            if (!pass.getOpenRangesList().isEmpty()) {
                restartForExposedBlobs(available, rangeBlobs, now);
            } else if (pass.getStatus().getFailedBlobs() > 0 || exposedBlobs.existOn(available)) {
                // A pass misses blobs that are committed after its start, and nodes that its worker does not see yet.
                startIfDue(interval, rangeBlobs, false);
            }
        }
        requested.values().removeIf(at -> at.plus(REQUEST_AGAIN).isBefore(now));
        // The blobs from an outage are the newest, and the most urgent.
        for (int number : pass.getOpenRangesList().reversed()) {
            RebalanceRangeId range = new RebalanceRangeId(pass.getPass(), number);
            if (!requested.containsKey(range)) {
                tasks.request(TaskType.REBALANCE, range.toString());
                requested.put(range, now);
            }
        }
    }

    /**
     * A pass can take weeks, and covers only the blobs and drives of its start. It is replaced once for each change of
     * the drives, so blobs that cannot be moved do not keep it from ending.
     */
    private void restartForExposedBlobs(List<RebalanceDrive> available, long rangeBlobs, Instant now) {
        Duration sinceChange = Duration.between(changed.plus(TIME_FOR_RUNNING_PUTS), now);
        if (sinceChange.isPositive() && exposedBlobs.existOn(available)) {
            startIfDue(sinceChange, rangeBlobs, true);
        }
    }

    /**
     * Starts a pass if the last one is finished, and it was for other drives or is older than {@code repeat}.
     *
     * @param urgent whether an unfinished pass of that age is replaced too
     */
    private void startIfDue(Duration repeat, long rangeBlobs, boolean urgent) {
        StartRebalancingRequest request = StartRebalancingRequest.newBuilder()
                .setDrivesHash(drivesHash)
                .setRepeatMillis(repeat.toMillis())
                .setRangeBlobs(rangeBlobs)
                .setUrgent(urgent)
                .build();
        pass = callOnce(() -> catalogue.startRebalancing(request));
    }

    /** After a short outage the drives are those of the last pass, but the blobs of that time have avoided some. */
    private Duration maxAgeOfPass(Instant now) {
        Duration sinceChange = Duration.between(changed, now);
        return hasSeenAChange && sinceChange.compareTo(settings.every()) < 0 ? sinceChange : settings.every();
    }

    /** Grows with the time since the last change, because some blobs cannot be moved until an operator acts. */
    private Duration checkInterval(Instant now) {
        return Duration.ofSeconds(Math.clamp(
                Duration.between(changed, now).toSeconds() / 2,
                SHORTEST_CHECK_INTERVAL.toSeconds(),
                LONGEST_CHECK_INTERVAL.toSeconds()));
    }

    /** Returns the status as it was at the last run. */
    RebalancingStatus status() {
        return pass.getStatus();
    }

    /** The sum does not depend on the order of the drives. */
    private static long hash(List<RebalanceDrive> drives) {
        return drives.stream()
                .map(drive -> drive.id() + " " + drive.node() + " " + drive.zone())
                .mapToLong(text -> UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8))
                        .getMostSignificantBits())
                .sum();
    }
}
