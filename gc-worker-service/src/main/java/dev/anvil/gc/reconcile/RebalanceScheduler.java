package dev.anvil.gc.reconcile;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callOnce;

import dev.anvil.admin.v1.RebalancingState;
import dev.anvil.admin.v1.RebalancingStatus;
import dev.anvil.catalogue.peer.CensusProtoConverter;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.gc.lease.RetryDelay;
import dev.anvil.gc.lease.TaskQueueClient;
import dev.anvil.metadata.v1.CensusCatalogueGrpc;
import dev.anvil.metadata.v1.CensusCatalogueGrpc.CensusCatalogueBlockingStub;
import dev.anvil.metadata.v1.CensusGroup;
import dev.anvil.metadata.v1.GetCensusRequest;
import dev.anvil.metadata.v1.RebalancingCatalogueGrpc;
import dev.anvil.metadata.v1.RebalancingCatalogueGrpc.RebalancingCatalogueBlockingStub;
import dev.anvil.metadata.v1.StartRebalancingRequest;
import dev.anvil.metadata.v1.StartRebalancingResponse;
import dev.anvil.model.DailyWindow;
import dev.anvil.model.DriveId;
import dev.anvil.model.task.RebalanceRangeId;
import dev.anvil.model.task.TaskType;
import dev.anvil.placement.PlannerDrive;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.NodeRole;
import io.grpc.Channel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/**
 * Starts a pass when the drives change, or the last pass is old or has left work. It repeats the urgent scan while
 * drives are draining or blobs are exposed, and ensures that the next ranges have tasks. Every worker does this, since
 * the catalogue starts only one pass and the queue does not duplicate tasks.
 */
@Component
final class RebalanceScheduler {
    /** With fewer blobs per drive, random differences within a range would cause moves that the whole does not need. */
    private static final long RANGE_BLOBS_PER_DRIVE = 10_000;

    /** When the tasks are requested again, in case one has ended although its range is open. */
    private static final Duration REQUEST_AGAIN = Duration.ofMinutes(1);

    /** Beyond one for each node. A task that waits costs two commits every ten seconds, and a pass can take weeks. */
    private static final int WAITING_TASKS = 3;

    private static final Duration SHORTEST_CHECK_INTERVAL = Duration.ofSeconds(30);
    private static final Duration LONGEST_CHECK_INTERVAL = Duration.ofHours(1);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);
    /** Drains are checked again because a running upload may add a shard, and an obstacle may disappear. */
    private static final RetryDelay DRAIN_PAUSE = new RetryDelay(Duration.ofSeconds(2), Duration.ofMinutes(10));

    private final Supplier<ClusterView> views;
    private final RebalancingCatalogueBlockingStub catalogue;
    private final CensusCatalogueBlockingStub census;
    private final TaskQueueClient tasks;
    private final RebalanceSettings settings;
    private final InstantSource clock;
    private final Map<RebalanceRangeId, Instant> requested = new HashMap<>();
    private long drivesHash;
    private Instant changed;
    private Instant checked;
    private Instant polled = Instant.EPOCH;
    private Set<DriveId> draining = Set.of();
    private Instant drainsChanged = Instant.EPOCH;
    private boolean hasSeenAChange;
    private volatile StartRebalancingResponse pass = StartRebalancingResponse.getDefaultInstance();

    RebalanceScheduler(
            Supplier<ClusterView> views,
            Channel metadata,
            TaskQueueClient tasks,
            RebalanceSettings settings,
            InstantSource clock) {
        this.views = views;
        this.catalogue = RebalancingCatalogueGrpc.newBlockingStub(metadata);
        this.census = CensusCatalogueGrpc.newBlockingStub(metadata);
        this.tasks = tasks;
        this.settings = settings;
        this.clock = clock;
        this.changed = clock.instant();
        this.checked = changed;
    }

    void requestDueTasks() {
        ClusterView view = views.get();
        Instant now = clock.instant();
        if (!draining.equals(view.draining())) {
            draining = view.draining();
            drainsChanged = now;
        }
        if (draining.isEmpty() && Duration.between(polled, now).abs().compareTo(POLL_INTERVAL) < 0) {
            return;
        }
        polled = now;
        List<PlannerDrive> available =
                view.settling() ? List.of() : PlannerSource.convert(view).available();
        long hash = hash(available);
        if (hash != drivesHash) {
            hasSeenAChange |= drivesHash != hash(List.of());
            drivesHash = hash;
            changed = now;
            drainsChanged = now;
        }
        StartRebalancingRequest.Builder request = StartRebalancingRequest.newBuilder();
        if (!available.isEmpty() && !settings.every().isZero() && !now.isBefore(changed.plus(settings.settle()))) {
            addRebalancing(request, available, now);
        }
        if (!draining.isEmpty()) {
            request.setRescanMillis(
                    DRAIN_PAUSE.delayAfter(Duration.between(drainsChanged, now)).toMillis());
        }
        if (request.hasRepeatMillis() || request.hasRescanMillis()) {
            pass = callOnce(() -> catalogue.startRebalancing(request.build()));
            requestNextRanges(view.nodes(NodeRole.STORAGE).size() + WAITING_TASKS, now);
        }
    }

    private void addRebalancing(StartRebalancingRequest.Builder request, List<PlannerDrive> available, Instant now) {
        request.setDrivesHash(drivesHash)
                .setRangeBlobs(RANGE_BLOBS_PER_DRIVE * available.size())
                .setRepeatMillis(maxAgeOfPass(now).toMillis());
        Duration interval = growingInterval(now, LONGEST_CHECK_INTERVAL);
        if (Duration.between(checked, now).abs().compareTo(interval) >= 0) {
            checked = now;
            if (status().getFailedBlobs() > 0) {
                // A pass reads all blobs and wakes the disks, so a lasting obstacle ends up in the daily window.
                Duration pause = DailyWindow.LOCAL.maxAge(now, growingInterval(now, Duration.ofDays(1)));
                request.setRepeatMillis(Math.min(request.getRepeatMillis(), pause.toMillis()));
            }
            // A scan misses blobs that are committed after its start, and nodes that its worker does not see yet.
            if (status().getState() != RebalancingState.REBALANCING_STATE_PAUSED && hasExposedBlobs(available)) {
                request.setRescanMillis(interval.toMillis() / 2);
            }
        }
    }

    private void requestNextRanges(int count, Instant now) {
        requested.values().removeIf(at -> at.plus(REQUEST_AGAIN).isBefore(now));
        // The blobs from an outage are the newest, and the most urgent.
        for (int number : pass.getOpenRangesList().reversed().subList(0, Math.min(count, pass.getOpenRangesCount()))) {
            RebalanceRangeId range = new RebalanceRangeId(pass.getPass(), number);
            if (!requested.containsKey(range)) {
                tasks.request(TaskType.REBALANCE, range.toString());
                requested.put(range, now);
            }
        }
    }

    /** Returns whether complete blobs would not survive the loss of a node, although there are three or more. */
    private boolean hasExposedBlobs(List<PlannerDrive> available) {
        if (available.stream().map(PlannerDrive::node).distinct().count() < 3) {
            return false;
        }
        GetCensusRequest request = GetCensusRequest.newBuilder()
                .setDrives(CensusProtoConverter.message(DriveTopology.of(views.get())))
                .build();
        return callOnce(() -> census.getCensus(request)).getHistogramList().stream()
                .filter(group -> group.getCondition() == CensusGroup.Condition.COMPLETE)
                .anyMatch(group -> group.getSurvives().getNodes() == 0);
    }

    /** After a short outage the drives are those of the last pass, but the blobs of that time have avoided some. */
    private Duration maxAgeOfPass(Instant now) {
        Duration sinceChange = Duration.between(changed, now);
        Duration regular = DailyWindow.LOCAL.maxAge(now, settings.every());
        return hasSeenAChange && sinceChange.compareTo(regular) < 0 ? sinceChange : regular;
    }

    /** Grows with the time since the last change, because some blobs cannot be moved until an operator acts. */
    private Duration growingInterval(Instant now, Duration longest) {
        return Duration.ofSeconds(Math.clamp(
                Duration.between(changed, now).toSeconds() / 2,
                SHORTEST_CHECK_INTERVAL.toSeconds(),
                longest.toSeconds()));
    }

    /** Returns the status as it was at the last run. */
    RebalancingStatus status() {
        return pass.getStatus();
    }

    /** The sum does not depend on the order of the drives. */
    private static long hash(List<PlannerDrive> drives) {
        return drives.stream()
                .map(drive -> drive.id() + " " + drive.node() + " " + drive.zone())
                .mapToLong(text -> UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8))
                        .getMostSignificantBits())
                .sum();
    }
}
