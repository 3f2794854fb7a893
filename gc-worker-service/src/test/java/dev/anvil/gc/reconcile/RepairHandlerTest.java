package dev.anvil.gc.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.blob.ShardDamage;
import dev.anvil.blob.ShardFailure;
import dev.anvil.blob.TooFewShardsException;
import dev.anvil.catalogue.blob.BackedUpBlobs;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.blob.ShardReplacement;
import dev.anvil.gc.LeasedTasks;
import dev.anvil.gc.blob.FakeCatalogue;
import dev.anvil.gc.blob.FakeDrives;
import dev.anvil.gc.lease.LeaseCheck;
import dev.anvil.gc.lease.Task;
import dev.anvil.gc.lease.TaskOutcome;
import dev.anvil.gc.lease.WorkerSettings;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.model.Urgency;
import dev.anvil.model.task.TaskType;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class RepairHandlerTest {
    private static final LeaseCheck HELD = () -> true;
    private static final TaskOutcome REBUILT = new TaskOutcome.Done("the lost shards are rebuilt");

    private final Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final FakeCatalogue catalogue = new FakeCatalogue();
    private final FakeDrives drives = new FakeDrives();
    private final List<DriveId> seven = new ArrayList<>();
    private final Map<Integer, ShardFailure> damaged = new HashMap<>();
    private final FakeShardWrites writes = new FakeShardWrites();
    private final Set<DriveId> refusing = writes.refusing;
    private final Set<DriveId> decommissioned = writes.lostDrives;
    private final List<Integer> rebuilt = writes.rebuilt;
    private final NodeId node = NodeId.create();
    private int checks;
    private BackedUpBlobs backup = BackedUpBlobs.NONE;

    private final RepairHandler batches = new RepairHandler(
            catalogue,
            writes.reconciler(catalogue, this::view),
            (_, slot, _) -> {
                checks++;
                return Optional.ofNullable(damaged.get(slot));
            },
            ranges -> backup.read(ranges),
            new WorkerSettings(1, Duration.ofMinutes(1), Duration.ZERO, Duration.ZERO, Duration.ZERO),
            InstantSource.fixed(now));

    @Test
    void smallBlobsShareOneLookUpAndAreRepairedTogetherUpToALimit() throws InterruptedException {
        Phaser together = new Phaser(8);
        AtomicInteger running = new AtomicInteger();
        writes.onWrite = (_, _) -> {
            assertThat(running.incrementAndGet()).isLessThanOrEqualTo(8);
            int phase = together.arrive();
            await().until(() -> together.getPhase() > phase);
            running.decrementAndGet();
        };

        assertThat(batches.handle(tasks(16, 1_000)).values()).hasSize(16).containsOnly(REBUILT);

        assertThat(catalogue.batches).containsExactly(16);
    }

    @Test
    void failureAndLostLeaseConcernOnlyTheirOwnTasks() throws InterruptedException {
        Map<Task, LeaseCheck> tasks = tasks(4, 1_000);
        Task lost = tasks.keySet().iterator().next();
        tasks.put(lost, () -> false);
        AtomicBoolean failed = new AtomicBoolean();
        writes.onWrite = (_, _) -> {
            if (!failed.getAndSet(true)) {
                throw new IllegalStateException("injected");
            }
        };

        Map<Task, TaskOutcome> outcomes = batches.handle(tasks);

        assertThat(outcomes).hasSize(3).doesNotContainKey(lost);
        assertThat(outcomes.values())
                .filteredOn(TaskOutcome.Failed.class::isInstance)
                .hasSize(1);
        assertThat(rebuilt).hasSize(2);
    }

    @Test
    void blobsAreReadInTheOrderOfTheQueue() throws InterruptedException {
        Map<Task, LeaseCheck> tasks = tasks(64, 2 << 20);

        batches.handle(tasks);

        assertThat(catalogue.commits)
                .extracting(commit -> commit.shards().blob().toString())
                .isEqualTo(tasks.keySet().stream().map(Task::subject).toList());
    }

    @Test
    void blobsWithoutShardsComeFromTheBackupAndSmallOnesInOneCall() throws InterruptedException {
        BlobLayout model = store();
        Map<Task, LeaseCheck> tasks = new LinkedHashMap<>();
        for (long length : List.of(1_000L, 2_000L, 0L, 9L << 20)) {
            BlobId blob = BlobId.create(now);
            catalogue.live(new BlobLayout(blob, length, model.scheme(), model.unitBytes(), Map.of()));
            tasks.put(task(blob), HELD);
        }
        assertThat(batches.handle(tasks).values())
                .filteredOn(TaskOutcome.Failed.class::isInstance)
                .hasSize(3);
        AtomicInteger calls = new AtomicInteger();
        backup = ranges -> {
            calls.incrementAndGet();
            return ranges.stream()
                    .collect(Collectors.toMap(
                            one -> one,
                            one -> ByteBuffer.allocate((int) one.range().length())));
        };

        assertThat(batches.handle(tasks).values()).allMatch(TaskOutcome.Done.class::isInstance);

        assertThat(writes.recreatedBytes).hasValue(3_000 + (9L << 20));
        assertThat(calls).hasValue(1 + 3);
        assertThat(catalogue.commits)
                .hasSize(4)
                .allMatch(commit -> commit.shards().missingSlots().isEmpty());
    }

    @Test
    void largeBlobsAreLeasedOneByOne() throws InterruptedException {
        batches.handle(tasks(2, 1_000));
        assertThat(batches.wantsBatches()).isTrue();
        batches.handle(tasks(2, 1 << 30));
        assertThat(batches.wantsBatches()).isFalse();
    }

    @Test
    void blobWithASpareShardSharesTheDisksWithClients() throws InterruptedException {
        batches.handle(tasks(1, 1_000));
        assertThat(writes.reads).containsExactly(Urgency.REPAIR);
    }

    @Test
    void blobWithoutASpareShardIsCompletedWithoutPauses() throws InterruptedException {
        BlobLayout blob = catalogue.live(without(store(), 3));
        decommissioned.add(seven.get(2));
        refusing.add(seven.get(2));

        assertThat(repair(blob.blob())).isEqualTo(REBUILT);

        assertThat(writes.reads).containsExactly(Urgency.RESCUE);
    }

    @Test
    void pausesEndWhenTheCheckFindsNoSpareShard() throws InterruptedException {
        BlobLayout blob = catalogue.live(store());
        damaged.put(1, ShardFailure.CORRUPT);
        damaged.put(2, ShardFailure.UNREACHABLE);

        repair(blob.blob());

        assertThat(rebuilt).containsExactly(1);
        assertThat(writes.reads).containsExactly(Urgency.RESCUE);
    }

    private Map<Task, LeaseCheck> tasks(int count, long length) {
        BlobLayout model = without(store(), 3);
        Map<Task, LeaseCheck> tasks = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            BlobId blob = BlobId.create(now);
            catalogue.live(new BlobLayout(blob, length, model.scheme(), model.unitBytes(), model.shards()));
            tasks.put(task(blob), HELD);
        }
        return tasks;
    }

    private TaskOutcome repair(BlobId blob) throws InterruptedException {
        return batches.handle(Map.of(task(blob), HELD)).values().iterator().next();
    }

    @Test
    void restoresAMissingShardWithoutCheckingTheOthers() throws InterruptedException {
        BlobLayout blob = catalogue.live(without(store(), 3));

        assertThat(repair(blob.blob())).isEqualTo(REBUILT);

        assertThat(rebuilt).containsExactly(3);
        assertThat(checks).isZero();
        assertThat(layout(blob.blob()).missingSlots()).isEmpty();
        // The drive of slot 3 and the seventh drive are free.
        assertThat(layout(blob.blob()).shard(3).orElseThrow().drive()).isIn(seven.get(3), seven.get(6));
    }

    @Test
    void replacesCorruptAndMissingShards() throws InterruptedException {
        BlobLayout blob = catalogue.live(store());
        damaged.put(1, ShardFailure.CORRUPT);
        damaged.put(4, ShardFailure.SHARD_UNKNOWN);

        assertThat(repair(blob.blob())).isEqualTo(REBUILT);

        assertThat(rebuilt).containsExactly(1, 4);
        assertThat(layout(blob.blob()).shard(1)).isNotEqualTo(blob.shard(1));
        assertThat(layout(blob.blob()).shard(0)).isEqualTo(blob.shard(0));
    }

    @Test
    void replacesAllShardsOnTheirOwnDrivesIfAllAreDamaged() throws InterruptedException {
        BlobLayout blob = catalogue.live(store());
        decommissioned.add(seven.getLast());
        blob.shards().keySet().forEach(slot -> damaged.put(slot, ShardFailure.CORRUPT));

        assertThat(repair(blob.blob())).isEqualTo(REBUILT);

        assertThat(layout(blob.blob()).drives()).isEqualTo(blob.drives());
        assertThat(layout(blob.blob()).shards().values())
                .doesNotContainAnyElementsOf(blob.shards().values());
        assertThat(catalogue.commits).hasSize(1);
    }

    @Test
    void reportedDamageIsCheckedEvenIfAnotherShardIsMissing() throws InterruptedException {
        BlobLayout blob = without(store(), 3);
        catalogue.blobs.put(blob.blob(), new BlobStatus.Live(blob, 1, true));
        damaged.put(1, ShardFailure.CORRUPT);

        repair(blob.blob());

        assertThat(rebuilt).containsExactly(1, 3);
        assertThat(catalogue.intact)
                .hasSize(4)
                .doesNotContain(blob.shard(1).orElseThrow().shard());
    }

    @Test
    void damageThatCannotBeRepairedIsReportedForTheCensus() throws InterruptedException {
        BlobLayout blob = catalogue.live(store());
        damaged.put(1, ShardFailure.SHARD_UNKNOWN);
        damaged.put(2, ShardFailure.UNREACHABLE);
        refusing.addAll(seven);

        assertThat(repair(blob.blob())).isInstanceOf(TaskOutcome.Postponed.class);

        assertThat(catalogue.broken).containsExactly(blob.shard(1).orElseThrow().shard());
    }

    @Test
    void unreadableBlobFailsItsTaskUnlessADriveMayReturn() throws InterruptedException {
        BlobLayout blob = catalogue.live(store());
        damaged.putAll(Map.of(0, ShardFailure.UNREACHABLE, 1, ShardFailure.CORRUPT, 2, ShardFailure.CORRUPT));
        List<ShardDamage> damages = new ArrayList<>();
        damaged.forEach((slot, failure) ->
                damages.add(new ShardDamage(blob.blob(), slot, blob.shard(slot).orElseThrow(), failure)));
        writes.onWrite = (_, _) -> {
            throw new TooFewShardsException(blob, 3, damages);
        };
        assertThat(repair(blob.blob())).isInstanceOf(TaskOutcome.Postponed.class);

        decommissioned.add(seven.getFirst());

        assertThat(repair(blob.blob())).isInstanceOf(TaskOutcome.Failed.class);
    }

    @Test
    void neverDeletesAnything() throws InterruptedException {
        BlobLayout blob = catalogue.live(store());
        damaged.put(1, ShardFailure.CORRUPT);

        repair(blob.blob());

        assertThat(writes.discarded).isEmpty();
        assertThat(catalogue.commits).extracting(ShardReplacement::lostSlots).containsExactly(Set.of(1));
    }

    @Test
    void unreachableDriveIsNotALoss() throws InterruptedException {
        BlobLayout blob = catalogue.live(store());
        damaged.put(2, ShardFailure.UNREACHABLE);

        assertThat(repair(blob.blob())).isInstanceOf(TaskOutcome.Done.class);

        assertThat(rebuilt).isEmpty();
    }

    @Test
    void decommissionedDriveIsALoss() throws InterruptedException {
        BlobLayout blob = catalogue.live(store());
        decommissioned.add(seven.get(2));
        refusing.add(seven.get(2));

        assertThat(repair(blob.blob())).isInstanceOf(TaskOutcome.Done.class);

        assertThat(layout(blob.blob()).shard(2).orElseThrow().drive()).isEqualTo(seven.get(6));
    }

    @Test
    void triesAnotherTargetDrive() throws InterruptedException {
        BlobLayout blob = catalogue.live(without(store(), 3));
        refusing.add(seven.get(3));

        assertThat(repair(blob.blob())).isInstanceOf(TaskOutcome.Done.class);

        assertThat(layout(blob.blob()).shard(3).orElseThrow().drive()).isEqualTo(seven.get(6));
    }

    @Test
    void postponesTheTaskWithoutATargetDrive() throws InterruptedException {
        BlobLayout blob = catalogue.live(without(store(), 3));
        refusing.addAll(seven);

        assertThat(repair(blob.blob()))
                .isInstanceOfSatisfying(
                        TaskOutcome.Postponed.class,
                        later -> assertThat(later.reason()).contains("slot 3"));
    }

    @Test
    void stopsWhenTheBlobDies() throws InterruptedException {
        BlobLayout blob = catalogue.live(without(store(), 3));
        writes.onWrite = (_, _) -> catalogue.dead(blob);

        assertThat(repair(blob.blob()))
                .isInstanceOfSatisfying(
                        TaskOutcome.Done.class,
                        done -> assertThat(done.description()).contains("not live"));

        assertThat(catalogue.lookUp(blob.blob())).isInstanceOf(BlobStatus.Dead.class);
    }

    @Test
    void concurrentRepairsRestoreEachShardOnce() throws InterruptedException {
        BlobLayout blob = catalogue.live(without(store(), 3));
        ShardPlacement winner = new ShardPlacement(seven.get(6), ShardId.create(now));
        writes.onWrite = (_, _) -> {
            writes.onWrite = (_, _) -> {};
            assertThat(catalogue.swap(blob.blob(), 3, 1, winner)).isTrue();
        };

        assertThat(repair(blob.blob())).isInstanceOf(TaskOutcome.Done.class);

        assertThat(layout(blob.blob()).shard(3)).contains(winner);
        assertThat(repair(blob.blob())).isInstanceOf(TaskOutcome.Done.class);
        assertThat(layout(blob.blob()).shard(3)).contains(winner);
    }

    @Test
    void deadBlobsNeedNoRepair() throws InterruptedException {
        BlobLayout blob = catalogue.dead(without(store(), 3));

        assertThat(repair(blob.blob())).isInstanceOf(TaskOutcome.Done.class);
        assertThat(repair(BlobId.create(now))).isInstanceOf(TaskOutcome.Done.class);
        assertThat(rebuilt).isEmpty();
    }

    private BlobLayout layout(BlobId blob) {
        return ((BlobStatus.Live) catalogue.lookUp(blob)).layout();
    }

    private BlobLayout store() {
        Map<Integer, ShardPlacement> shards = new HashMap<>();
        for (int slot = 0; slot < 6; slot++) {
            ShardId shard = ShardId.create(now);
            seven.add(drives.add(shard));
            shards.put(slot, new ShardPlacement(seven.get(slot), shard));
        }
        seven.add(drives.add());
        return FakeCatalogue.layout(new RedundancyScheme(4, 2), shards);
    }

    private static BlobLayout without(BlobLayout layout, int slot) {
        Map<Integer, ShardPlacement> shards = new HashMap<>(layout.shards());
        shards.remove(slot);
        return FakeCatalogue.layout(layout.scheme(), shards);
    }

    private Task task(BlobId blob) {
        return LeasedTasks.of(TaskType.REPAIR_BLOB, blob, now);
    }

    private ClusterView view() {
        List<DriveView> working = seven.stream()
                .filter(drive -> !decommissioned.contains(drive))
                .map(drive -> new DriveView(drive, 1_000_000, 0, true, true))
                .toList();
        return ClusterView.of(
                1,
                false,
                List.of(new NodeView(
                        node, NodeRole.STORAGE, new HostPort("a", 1), "", NodeState.UP, now, working, false)));
    }
}
