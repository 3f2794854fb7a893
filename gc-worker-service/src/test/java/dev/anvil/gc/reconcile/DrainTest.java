package dev.anvil.gc.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.gc.blob.FakeCatalogue;
import dev.anvil.gc.lease.LeaseCheck;
import dev.anvil.gc.lease.LeaseLostException;
import dev.anvil.gc.lease.TaskOutcome;
import dev.anvil.metadata.v1.StartRebalancingRequest;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.model.Urgency;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DrainTest {
    private static final LeaseCheck HELD = () -> true;

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final FakeCatalogue catalogue = new FakeCatalogue();
    private final List<DriveId> drives = new ArrayList<>();
    private final Set<DriveId> draining = new HashSet<>();
    private final FakeShardWrites writes = new FakeShardWrites();
    private final Set<DriveId> down = new HashSet<>();
    private final Map<DriveId, Integer> nodeOf = new HashMap<>();
    private final Map<Integer, NodeState> states = new HashMap<>();
    private long usedBytes;
    /** Rebalancing is switched off, which must not affect drains. */
    private final FakeRebalancing rebalancing = new FakeRebalancing(Duration.ZERO, this::view, () -> now);

    DrainTest() {
        for (int i = 0; i < 5; i++) {
            drives.add(DriveId.create());
        }
        draining.add(drives.getFirst());
        rebalancing.finished = true;
        rebalancing.paused = true;
    }

    @Test
    void movesAllShardsOfTheDriveAndNoOthers() throws InterruptedException {
        List<BlobLayout> blobs = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            blobs.add(store(i, i + 1, i + 2));
        }

        assertThat(drain()).isEmpty();

        for (BlobLayout before : blobs) {
            BlobLayout after = layout(before.blob());
            assertThat(after.shards().values())
                    .extracting(ShardPlacement::drive)
                    .doesNotContain(drives.getFirst())
                    .doesNotHaveDuplicates()
                    .hasSize(3);
            before.shards().forEach((slot, shard) -> {
                if (!shard.drive().equals(drives.getFirst())) {
                    assertThat(after.shard(slot)).contains(shard);
                }
            });
        }
    }

    @Test
    void nextScanFindsShardsWrittenInTheMeantime() throws InterruptedException {
        store(0, 1, 2);
        List<BlobLayout> late = new ArrayList<>();
        writes.onWrite = (_, _) -> late.add(store(0, 3, 4));
        drain();
        writes.onWrite = (_, _) -> {};

        assertThat(drain()).isEmpty();

        assertThat(layout(late.getFirst().blob()).drives()).doesNotContainValue(drives.getFirst());
    }

    @Test
    void movesTheShardsOfAllDrainingDrivesAndALostOneWithOneReadAndOneCommit() throws InterruptedException {
        BlobLayout blob = catalogue.live(storeLarge().without(Set.of(5)));
        drives.addAll(List.of(DriveId.create(), DriveId.create()));
        draining.add(drives.get(1));

        assertThat(drain()).isEmpty();

        assertThat(layout(blob.blob()).drives().values()).containsExactlyInAnyOrderElementsOf(drives.subList(2, 8));
        assertThat(writes.reads).containsExactly(Urgency.REPAIR);
        assertThat(writes.rebuilt).containsExactly(5);
        assertThat(catalogue.commits).hasSize(1);
    }

    @Test
    void followsTheIdsAndContinuesAtItsPositionAfterAnInterruption() throws InterruptedException {
        List<BlobId> ids = Stream.generate(() -> store(0, 1, 2))
                .limit(20)
                .map(blob -> catalogue.live(new BlobLayout(blob.blob(), 1 << 22, blob.scheme(), 1_024, blob.shards())))
                .map(BlobLayout::blob)
                .sorted()
                .toList();
        BlobLayout first = layout(ids.getFirst());
        writes.onWrite = (_, _) -> now = now.plusSeconds(2);
        assertThatThrownBy(() -> rebalancing.run(catalogue, writes, () -> writes.reads.size() < 10))
                .isInstanceOf(LeaseLostException.class);
        // A scan from the start would move this blob a second time.
        catalogue.live(first);

        rebalancing.run(catalogue, writes, HELD);

        assertThat(catalogue.commits)
                .extracting(commit -> commit.shards().blob())
                .isEqualTo(ids);
    }

    @Test
    void scanIsRequestedAtOnceForEachDrainAndThenLessOften() {
        RebalanceScheduler scheduler = rebalancing.scheduler();
        scheduler.requestDueTasks();
        now = now.plus(Duration.ofDays(1));
        scheduler.requestDueTasks();
        draining.clear();
        scheduler.requestDueTasks();
        draining.add(drives.getFirst());
        scheduler.requestDueTasks();

        assertThat(rebalancing.starts)
                .noneMatch(StartRebalancingRequest::hasRepeatMillis)
                .extracting(StartRebalancingRequest::getRescanMillis)
                .containsExactly(2_000L, 600_000L, 2_000L);
    }

    @Test
    void repeatsTheRequestIfTheQueueIsUnavailable() {
        RebalanceScheduler scheduler = rebalancing.scheduler();
        rebalancing.queueFails = true;
        assertThatThrownBy(scheduler::requestDueTasks).hasMessage("the queue is unavailable");

        rebalancing.queueFails = false;
        scheduler.requestDueTasks();

        assertThat(rebalancing.requested).hasSize(1);
    }

    @Test
    void skipsTargetDrivesThatRefuse() throws InterruptedException {
        BlobLayout blob = store(0, 1, 2);
        writes.refusing.add(drives.get(3));

        assertThat(drain()).isEmpty();

        assertThat(layout(blob.blob()).shards().values())
                .extracting(ShardPlacement::drive)
                .contains(drives.get(4));
    }

    @Test
    void reportsTheDelayWithoutATargetDrive() throws InterruptedException {
        drives.add(DriveId.create());
        down.add(drives.getLast());
        BlobLayout blob = store(0, 1, 2);
        store(0, 1);
        down.addAll(drives.subList(3, 5));

        assertThat(drain()).contains("add drives");

        assertThat(rebalancing.scan.getDelayedDrivesList())
                .containsExactly(drives.getFirst().toString());
        assertThat(catalogue.commits).hasSize(1);
        assertThat(layout(blob.blob())).isEqualTo(blob);
    }

    @Test
    void rewritesABlobOnceIfTooFewDrivesRemain() throws InterruptedException {
        BlobLayout blob = storeLarge();
        draining.add(drives.get(1));

        assertThat(drain()).isEmpty();

        assertThat(writes.reads).hasSize(1);
        assertThat(layout(blob.blob()).scheme()).isEqualTo(new RedundancyScheme(2, 2));
        assertThat(layout(blob.blob()).shards().values())
                .extracting(ShardPlacement::drive)
                .containsExactlyInAnyOrderElementsOf(drives.subList(2, 6));
    }

    @Test
    void aDriveThatIsDownDoesNotNarrowTheScheme() throws InterruptedException {
        BlobLayout blob = storeLarge();
        drives.add(DriveId.create());
        down.add(drives.getLast());

        assertUnchanged(blob);
    }

    @Test
    void aDriveThatIsMissingFromTheViewDoesNotNarrowTheScheme() throws InterruptedException {
        BlobLayout blob = storeLarge();
        drives.removeLast();

        assertUnchanged(blob);
    }

    @Test
    void aRewriteLeavesTheSpaceOfTheHistory() throws InterruptedException {
        usedBytes = 98_000_000;

        assertUnchanged(storeLarge());
    }

    @Test
    void aRewriteWaitsForANodeThatTheBlobNeedsToSurviveAnother() throws InterruptedException {
        assertWaitsForTheLastOfFourNodes(storeOnFourNodes(3));
    }

    @Test
    void aMoveWaitsForANodeThatTheBlobNeedsToSurviveAnother() throws InterruptedException {
        BlobLayout blob = storeOnFourNodes(6);
        // The second and the third node already have four shards each.
        Map<Integer, ShardPlacement> shards = new HashMap<>(blob.shards());
        shards.put(4, new ShardPlacement(drives.get(13), ShardId.create(now)));
        shards.put(8, new ShardPlacement(drives.get(14), ShardId.create(now)));

        assertWaitsForTheLastOfFourNodes(
                catalogue.live(new BlobLayout(blob.blob(), blob.length(), blob.scheme(), blob.unitBytes(), shards)));
    }

    private void assertWaitsForTheLastOfFourNodes(BlobLayout blob) throws InterruptedException {
        states.put(3, NodeState.DOWN);
        down.addAll(drivesOfNode(3));
        assertUnchanged(blob);
        states.put(3, NodeState.LOST);
        assertUnchanged(blob);

        states.clear();
        down.clear();
        assertThat(drain()).isEmpty();
    }

    private List<DriveId> drivesOfNode(Integer node) {
        return drives.stream().filter(drive -> node.equals(nodeOf.get(drive))).toList();
    }

    /** Stores a blob with 8+4 on nodes that alternate, and drains the first node. */
    private BlobLayout storeOnFourNodes(int drivesPerNode) {
        while (drives.size() < 4 * drivesPerNode) {
            drives.add(DriveId.create());
        }
        drives.forEach(drive -> nodeOf.put(drive, nodeOf.size() % 4));
        draining.addAll(drivesOfNode(0));
        BlobLayout small = store(0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11);
        return catalogue.live(
                new BlobLayout(small.blob(), 1 << 20, new RedundancyScheme(8, 4), small.unitBytes(), small.shards()));
    }

    private void assertUnchanged(BlobLayout blob) throws InterruptedException {
        assertThat(drain()).isNotEmpty();
        assertThat(layout(blob.blob())).isEqualTo(blob);
    }

    /** Adds a sixth drive, and stores a blob with 4+2. */
    private BlobLayout storeLarge() {
        drives.add(DriveId.create());
        BlobLayout small = store(0, 1, 2, 3, 4, 5);
        return catalogue.live(
                new BlobLayout(small.blob(), 1 << 20, new RedundancyScheme(4, 2), small.unitBytes(), small.shards()));
    }

    private ClusterView view() {
        List<NodeView> nodes = drives.stream()
                .map(id -> nodeOf.getOrDefault(id, 0))
                .distinct()
                .map(this::node)
                .filter(node -> node.state() != NodeState.LOST)
                .toList();
        Map<DriveId, Instant> lostSince = drives.stream()
                .filter(id -> states.get(nodeOf.get(id)) == NodeState.LOST)
                .collect(Collectors.toMap(id -> id, _ -> now));
        return ClusterView.of(1, false, nodes, Set.of(), lostSince).withDraining(draining);
    }

    private NodeView node(int number) {
        List<DriveView> all = drives.stream()
                .filter(id -> nodeOf.getOrDefault(id, 0) == number)
                .map(id -> new DriveView(id, 100_000_000, usedBytes, !down.contains(id), !down.contains(id)))
                .toList();
        NodeState state = states.getOrDefault(number, NodeState.UP);
        return new NodeView(
                new NodeId(new UUID(1, number)), NodeRole.STORAGE, new HostPort("a", 1), "", state, now, all, false);
    }

    @Test
    void stopsWhenTheDriveIsActivatedAgain() throws InterruptedException {
        BlobLayout blob = store(0, 1, 2);
        draining.clear();

        assertThat(drain()).isEmpty();

        assertThat(layout(blob.blob())).isEqualTo(blob);
    }

    @Test
    void stopsWhenTheLeaseIsLost() {
        BlobLayout blob = store(0, 1, 2);

        assertThatThrownBy(() -> rebalancing.run(catalogue, writes, () -> false))
                .isInstanceOf(LeaseLostException.class);

        assertThat(layout(blob.blob())).isEqualTo(blob);
    }

    /** Scans all blobs, and returns why shards are left. */
    private String drain() throws InterruptedException {
        rebalancing.repeatScan();
        assertThat(rebalancing.run(catalogue, writes, HELD)).isInstanceOf(TaskOutcome.Done.class);
        return rebalancing.scan.getObstacle();
    }

    private BlobLayout store(int... on) {
        Map<Integer, ShardPlacement> shards = new HashMap<>();
        for (int slot = 0; slot < on.length; slot++) {
            shards.put(slot, new ShardPlacement(drives.get(on[slot] % drives.size()), ShardId.create(now)));
        }
        return catalogue.live(FakeCatalogue.layout(new RedundancyScheme(on.length - 1, 1), shards));
    }

    private BlobLayout layout(BlobId blob) {
        return ((BlobStatus.Live) catalogue.lookUp(blob)).layout();
    }
}
