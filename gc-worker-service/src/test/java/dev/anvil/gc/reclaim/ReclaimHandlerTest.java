package dev.anvil.gc.reclaim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.blob.ShardDeletionReason;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.gc.LeasedTasks;
import dev.anvil.gc.blob.FakeCatalogue;
import dev.anvil.gc.blob.FakeDrives;
import dev.anvil.gc.blob.LostDriveDetector;
import dev.anvil.gc.lease.LeaseCheck;
import dev.anvil.gc.lease.RetryDelay;
import dev.anvil.gc.lease.Task;
import dev.anvil.gc.lease.TaskOutcome;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.model.task.TaskType;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReclaimHandlerTest {
    private static final LeaseCheck HELD = () -> true;

    private final Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final FakeCatalogue catalogue = new FakeCatalogue();
    private final FakeDrives drives = new FakeDrives();
    private final Set<DriveId> decommissioned = new HashSet<>();
    private ClusterView view = ClusterView.EMPTY;
    private final LostDriveDetector lostDrives =
            new LostDriveDetector(() -> view, decommissioned::contains, Duration.ofMinutes(30), () -> now);
    private final ReclaimHandler handler =
            new ReclaimHandler(catalogue, drives, lostDrives, RetryDelay.FOR_DRIVES, InstantSource.fixed(now));
    private final List<DriveId> six = new ArrayList<>();

    @Test
    void deletesAllShardsOfADeadBlob() {
        BlobLayout blob = catalogue.dead(store());

        assertThat(outcomeOf(blob)).isInstanceOf(TaskOutcome.Done.class);

        assertThat(drives.count()).isZero();
        assertThat(catalogue.lookUp(blob.blob())).isInstanceOf(BlobStatus.Unknown.class);
        assertThat(drives.reasons).containsExactly(ShardDeletionReason.RECLAIM);
    }

    @Test
    void keepsLiveBlobs() {
        BlobLayout blob = catalogue.live(store());

        assertThat(outcomeOf(blob)).isInstanceOf(TaskOutcome.Done.class);

        assertThat(drives.count()).isEqualTo(6);
    }

    @Test
    void waitsForReadersOfADeadBlob() {
        BlobLayout blob = store();
        catalogue.blobs.put(blob.blob(), new BlobStatus.Dead(blob, Duration.ofSeconds(7)));

        assertThat(outcomeOf(blob))
                .isInstanceOfSatisfying(
                        TaskOutcome.Postponed.class,
                        later -> assertThat(later.delay()).isEqualTo(Duration.ofSeconds(7)));
        assertThat(drives.count()).isEqualTo(6);
    }

    @Test
    void completesTheTaskOfAnUnknownBlob() {
        assertThat(handle(task(BlobId.create(now)))).isInstanceOf(TaskOutcome.Done.class);
    }

    @Test
    void waitsForAnAbsentDrive() {
        BlobLayout blob = catalogue.dead(store());
        DriveId absent = six.get(2);
        drives.unreachable.add(absent);

        assertThat(outcomeOf(blob))
                .isInstanceOfSatisfying(
                        TaskOutcome.Postponed.class,
                        later -> assertThat(later.reason()).contains(absent.toString()));
        assertThat(drives.count()).isEqualTo(1);
        assertThat(((BlobStatus.Dead) catalogue.lookUp(blob.blob())).layout().shards())
                .containsOnlyKeys(2);

        drives.unreachable.clear();
        assertThat(outcomeOf(blob)).isInstanceOf(TaskOutcome.Done.class);
        assertThat(drives.count()).isZero();
    }

    @Test
    void delayGrowsWithTheAbsenceOfADrive() {
        BlobLayout blob = catalogue.dead(store());
        drives.unreachable.addAll(six);

        assertThat(delayOf(blob, Duration.ofSeconds(1))).isEqualTo(Duration.ofSeconds(5));
        assertThat(delayOf(blob, Duration.ofMinutes(4))).isEqualTo(Duration.ofMinutes(1));
        assertThat(delayOf(blob, Duration.ofDays(9))).isEqualTo(Duration.ofMinutes(15));
        assertThat(delayOf(blob, Duration.ofDays(-1))).isEqualTo(Duration.ofSeconds(5));
    }

    @Test
    void doesNotWaitForADecommissionedDrive() {
        BlobLayout blob = catalogue.dead(store());
        drives.unreachable.add(six.getFirst());
        decommissioned.add(six.getFirst());

        assertThat(outcomeOf(blob)).isInstanceOf(TaskOutcome.Done.class);

        assertThat(catalogue.lookUp(blob.blob())).isInstanceOf(BlobStatus.Unknown.class);
    }

    @Test
    void waitsForALostDriveOnlyUntilItHasLeftTheCluster() {
        BlobLayout blob = catalogue.dead(store());
        drives.unreachable.add(six.getFirst());
        listDrives(six.subList(1, 6));
        assertThat(outcomeOf(blob)).as("only absent").isInstanceOf(TaskOutcome.Postponed.class);

        lostDrives.adopt(Set.of(six.getFirst()));
        listDrives(six);
        assertThat(outcomeOf(blob)).as("still in its node").isInstanceOf(TaskOutcome.Postponed.class);

        listDrives(six.subList(1, 6));
        assertThat(outcomeOf(blob)).isInstanceOf(TaskOutcome.Done.class);
    }

    @Test
    void ignoresShardsThatWereNeverWritten() {
        BlobLayout whole = store();
        Map<Integer, ShardPlacement> five = new HashMap<>(whole.shards());
        five.remove(5);
        BlobLayout blob = catalogue.dead(FakeCatalogue.layout(whole.scheme(), five));

        assertThat(outcomeOf(blob)).isInstanceOf(TaskOutcome.Done.class);
        BlobLayout empty = catalogue.dead(FakeCatalogue.layout(whole.scheme(), Map.of()));
        assertThat(outcomeOf(empty)).isInstanceOf(TaskOutcome.Done.class);
        assertThat(catalogue.blobs).isEmpty();
    }

    @Test
    void stopsWhenTheLeaseIsLost() {
        BlobLayout blob = catalogue.dead(store());

        assertThat(handler.handle(Map.of(task(blob.blob()), () -> false))).isEmpty();

        assertThat(drives.count()).isEqualTo(6);
    }

    @Test
    void makesOneCallPerDrive() {
        List<BlobLayout> blobs =
                IntStream.range(0, 40).mapToObj(_ -> storeOnAllDrives()).toList();

        Map<Task, TaskOutcome> outcomes = handler.handle(tasks(blobs));

        assertThat(outcomes)
                .hasSize(40)
                .allSatisfy((_, outcome) -> assertThat(outcome).isInstanceOf(TaskOutcome.Done.class));
        assertThat(catalogue.batches).containsExactly(40);
        assertThat(drives.deletions).hasSize(6).doesNotHaveDuplicates();
        assertThat(drives.count()).isZero();
        assertThat(catalogue.blobs).isEmpty();
    }

    @Test
    void waitsForTheTurnsOfAllDrivesAtOnce() {
        AtomicInteger waiting = new AtomicInteger();
        drives.onDelete = () -> {
            waiting.incrementAndGet();
            await().until(() -> waiting.get() == 6);
        };

        assertThat(outcomeOf(storeOnAllDrives())).isInstanceOf(TaskOutcome.Done.class);
    }

    @Test
    void absentDriveDelaysOnlyItsOwnBlobs() {
        BlobLayout elsewhere = catalogue.dead(store());
        six.clear();
        BlobLayout there = catalogue.dead(store());
        drives.unreachable.add(six.get(4));

        Map<Task, TaskOutcome> outcomes = handler.handle(tasks(List.of(elsewhere, there)));

        assertThat(of(elsewhere, outcomes)).isInstanceOf(TaskOutcome.Done.class);
        assertThat(of(there, outcomes))
                .isInstanceOfSatisfying(
                        TaskOutcome.Postponed.class,
                        later -> assertThat(later.reason()).contains(six.get(4).toString()));
        assertThat(drives.count()).isEqualTo(1);
        assertThat(catalogue.blobs).containsOnlyKeys(there.blob());
    }

    @Test
    void checksEachBlobOfABatch() {
        BlobLayout dead = catalogue.dead(storeOnAllDrives());
        BlobLayout live = catalogue.live(storeOnAllDrives());
        BlobLayout unknown = storeOnAllDrives();
        BlobLayout read = storeOnAllDrives();
        catalogue.blobs.remove(unknown.blob());
        catalogue.blobs.put(read.blob(), new BlobStatus.Dead(read, Duration.ofSeconds(7)));

        Map<Task, TaskOutcome> outcomes = handler.handle(tasks(List.of(dead, live, unknown, read)));

        assertThat(of(dead, outcomes)).isEqualTo(new TaskOutcome.Done("deleted 6 shards"));
        assertThat(of(live, outcomes)).isInstanceOf(TaskOutcome.Done.class);
        assertThat(of(unknown, outcomes)).isEqualTo(new TaskOutcome.Done("already reclaimed"));
        assertThat(of(read, outcomes))
                .isInstanceOfSatisfying(
                        TaskOutcome.Postponed.class,
                        later -> assertThat(later.delay()).isEqualTo(Duration.ofSeconds(7)));
        assertThat(drives.count()).as("shards of the other three blobs").isEqualTo(18);
    }

    @Test
    void lostLeaseStopsOnlyItsOwnBlob() {
        BlobLayout kept = storeOnAllDrives();
        BlobLayout lost = storeOnAllDrives();
        AtomicInteger checks = new AtomicInteger();
        LeaseCheck heldForThreeDrives = () -> checks.incrementAndGet() <= 3;

        Map<Task, TaskOutcome> outcomes =
                handler.handle(Map.of(task(kept.blob()), HELD, task(lost.blob()), heldForThreeDrives));

        assertThat(outcomes).containsOnlyKeys(task(kept.blob()));
        assertThat(of(kept, outcomes)).isInstanceOf(TaskOutcome.Done.class);
        assertThat(drives.count())
                .as("remaining shards of the blob whose lease was lost")
                .isEqualTo(3);
        assertThat(((BlobStatus.Dead) catalogue.lookUp(lost.blob())).layout().shards())
                .hasSize(6);
    }

    private void listDrives(List<DriveId> ids) {
        List<DriveView> listed = ids.stream()
                .map(id -> new DriveView(id, 1, 0, false, !drives.unreachable.contains(id)))
                .toList();
        NodeView node = new NodeView(
                NodeId.create(), NodeRole.STORAGE, new HostPort("127.0.0.1", 1), "", NodeState.UP, now, listed, false);
        view = ClusterView.of(1, false, List.of(node));
    }

    private TaskOutcome outcomeOf(BlobLayout blob) {
        return handle(task(blob.blob()));
    }

    private TaskOutcome handle(Task task) {
        return Objects.requireNonNull(handler.handle(Map.of(task, HELD)).get(task));
    }

    private Map<Task, LeaseCheck> tasks(List<BlobLayout> blobs) {
        Map<Task, LeaseCheck> tasks = new LinkedHashMap<>();
        blobs.forEach(blob -> tasks.put(task(blob.blob()), HELD));
        return tasks;
    }

    private TaskOutcome of(BlobLayout blob, Map<Task, TaskOutcome> outcomes) {
        return Objects.requireNonNull(outcomes.get(task(blob.blob())));
    }

    private BlobLayout storeOnAllDrives() {
        if (six.isEmpty()) {
            return catalogue.dead(store());
        }
        Map<Integer, ShardPlacement> shards = new HashMap<>();
        for (int slot = 0; slot < 6; slot++) {
            ShardId shard = ShardId.create(now);
            drives.on(six.get(slot)).add(shard);
            shards.put(slot, new ShardPlacement(six.get(slot), shard));
        }
        return catalogue.dead(FakeCatalogue.layout(new RedundancyScheme(4, 2), shards));
    }

    private Duration delayOf(BlobLayout blob, Duration age) {
        Task task = LeasedTasks.of(TaskType.RECLAIM_BLOB, blob.blob(), now.minus(age));
        return ((TaskOutcome.Postponed) handle(task)).delay();
    }

    private BlobLayout store() {
        Map<Integer, ShardPlacement> shards = new HashMap<>();
        for (int slot = 0; slot < 6; slot++) {
            ShardId shard = ShardId.create(now);
            DriveId drive = drives.add(shard);
            six.add(drive);
            shards.put(slot, new ShardPlacement(drive, shard));
        }
        return FakeCatalogue.layout(new RedundancyScheme(4, 2), shards);
    }

    private Task task(BlobId blob) {
        return LeasedTasks.of(TaskType.RECLAIM_BLOB, blob, now);
    }
}
