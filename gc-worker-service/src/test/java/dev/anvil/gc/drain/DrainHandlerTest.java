package dev.anvil.gc.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.catalogue.blob.BlobPlacement;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.gc.LeasedTasks;
import dev.anvil.gc.audit.ShardPlacementClient;
import dev.anvil.gc.blob.FakeCatalogue;
import dev.anvil.gc.lease.LeaseCheck;
import dev.anvil.gc.lease.LeaseLostException;
import dev.anvil.gc.lease.RetryDelay;
import dev.anvil.gc.lease.Task;
import dev.anvil.gc.lease.TaskOutcome;
import dev.anvil.gc.move.FakeShardWrites;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class DrainHandlerTest {
    private static final LeaseCheck HELD = () -> true;

    private final Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final FakeCatalogue catalogue = new FakeCatalogue();
    private final List<DriveId> drives = new ArrayList<>();
    private final Set<DriveId> draining = new HashSet<>();
    private final FakeShardWrites writes = new FakeShardWrites();
    private final Set<DriveId> down = new HashSet<>();
    private final Map<DriveId, Integer> nodeOf = new HashMap<>();
    private final Map<Integer, NodeState> states = new HashMap<>();
    private long usedBytes;
    private Runnable afterPage = () -> {};
    private final DrainHandler handler = new DrainHandler(
            new FakePlacements(),
            new ShardMover(
                    catalogue,
                    writes.mover(catalogue),
                    (_, others) -> drives.stream()
                            .filter(drive ->
                                    !draining.contains(drive) && !others.contains(drive) && !down.contains(drive))
                            .toList(),
                    this::view),
            () -> Set.copyOf(draining),
            // Uses one thread, since the fakes are not thread-safe, and small pages, so that several pages are read.
            new DrainSettings(Duration.ofSeconds(1), Duration.ofMinutes(1), 2, 1),
            RetryDelay.FOR_DRIVES,
            InstantSource.fixed(now));

    DrainHandlerTest() {
        for (int i = 0; i < 5; i++) {
            drives.add(DriveId.create());
        }
        draining.add(drives.getFirst());
    }

    @Test
    void movesAllShardsOfTheDriveAndNoOthers() throws InterruptedException {
        List<BlobLayout> blobs = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            blobs.add(store(i, i + 1, i + 2));
        }

        assertThat(handler.handle(task(), HELD))
                .isEqualTo(new TaskOutcome.Done("moved 4 shards; the drive has no shards left"));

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
        afterPage = () -> {
            if (late.isEmpty()) {
                late.add(store(0, 3, 4));
            }
        };

        assertThat(handler.handle(task(), HELD))
                .isEqualTo(new TaskOutcome.Done("moved 2 shards; the drive has no shards left"));

        assertThat(layout(late.getFirst().blob()).shards().values())
                .extracting(ShardPlacement::drive)
                .doesNotContain(drives.getFirst());
    }

    @Test
    void skipsTargetDrivesThatRefuse() throws InterruptedException {
        BlobLayout blob = store(0, 1, 2);
        writes.refusing.add(drives.get(3));

        assertThat(handler.handle(task(), HELD)).isInstanceOf(TaskOutcome.Done.class);

        assertThat(layout(blob.blob()).shards().values())
                .extracting(ShardPlacement::drive)
                .contains(drives.get(4));
    }

    @Test
    void postponesTheTaskWithoutATargetDrive() throws InterruptedException {
        drives.add(DriveId.create());
        down.add(drives.getLast());
        BlobLayout blob = store(0, 1, 2);
        store(0, 1);
        down.addAll(drives.subList(3, 5));

        TaskOutcome outcome = handler.handle(task(), HELD);

        assertThat(outcome).isInstanceOf(TaskOutcome.Postponed.class);
        assertThat(((TaskOutcome.Postponed) outcome).reason())
                .contains("moved 1 shards, 1 could not be moved", "add drives");
        assertThat(layout(blob.blob())).isEqualTo(blob);
    }

    @Test
    void rewritesABlobOnceIfTooFewDrivesRemain() throws InterruptedException {
        BlobLayout blob = storeLarge();
        draining.add(drives.get(1));

        assertThat(handler.handle(LeasedTasks.of(TaskType.DRAIN, drives.get(1), now), HELD))
                .isInstanceOf(TaskOutcome.Done.class);
        assertThat(layout(blob.blob())).isEqualTo(blob);
        assertThat(handler.handle(task(), HELD)).isInstanceOf(TaskOutcome.Done.class);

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
        assertThat(handler.handle(task(), HELD)).isInstanceOf(TaskOutcome.Done.class);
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
        assertThat(handler.handle(task(), HELD)).isInstanceOf(TaskOutcome.Postponed.class);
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
        return new NodeView(NodeId.create(), NodeRole.STORAGE, new HostPort("a", 1), "", state, now, all, false);
    }

    @Test
    void stopsWhenTheDriveIsActivatedAgain() throws InterruptedException {
        BlobLayout blob = store(0, 1, 2);
        draining.clear();

        assertThat(handler.handle(task(), HELD)).isInstanceOf(TaskOutcome.Done.class);

        assertThat(layout(blob.blob())).isEqualTo(blob);
    }

    @Test
    void stopsWhenTheLeaseIsLost() {
        BlobLayout blob = store(0, 1, 2);

        assertThatThrownBy(() -> handler.handle(task(), () -> false)).isInstanceOf(LeaseLostException.class);

        assertThat(layout(blob.blob())).isEqualTo(blob);
    }

    private Task task() {
        return LeasedTasks.of(TaskType.DRAIN, drives.getFirst(), now);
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

    private final class FakePlacements implements ShardPlacementClient {
        @Override
        public Page page(Optional<BlobId> after, int limit) {
            List<BlobId> ids = catalogue.blobs.keySet().stream()
                    .sorted((one, other) -> one.toString().compareTo(other.toString()))
                    .filter(id -> after.isEmpty()
                            || id.toString().compareTo(after.get().toString()) > 0)
                    .toList();
            List<BlobPlacement> page = ids.stream()
                    .limit(limit)
                    .map(id -> new BlobPlacement(
                            id, layout(id).scheme().shards(), layout(id).shards()))
                    .toList();
            afterPage.run();
            return new Page(page, ids.size() > limit);
        }

        @Override
        public int noteBroken(DriveId drive, List<ShardId> shards, String reason) {
            throw new AssertionError("unexpected report of corrupt shards");
        }

        @Override
        public void noteSeenEpoch(DriveId drive, long epoch) {
            throw new AssertionError("unexpected report of an epoch");
        }
    }
}
