package dev.anvil.gc.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.gc.blob.FakeCatalogue;
import dev.anvil.gc.lease.TaskOutcome;
import dev.anvil.metadata.v1.ReportRangeRequest;
import dev.anvil.metadata.v1.StartRebalancingRequest;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DailyWindow;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.model.Urgency;
import dev.anvil.model.task.RebalanceRangeId;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.Headroom;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scheduler and the handler together, with a simulated clock. Writing a shard takes 100 ms. */
class RebalanceTest {
    /** Large enough to be moved one at a time. */
    private static final long BLOB_BYTES = 4_000_000;

    private static final long CAPACITY = 2_000_000_000;
    private static final Duration WRITE = Duration.ofMillis(100);
    private static final RedundancyScheme FOUR_TWO = new RedundancyScheme(4, 2);
    private static final RebalanceRangeId RANGE = FakeRebalancing.RANGE;
    private static final Duration EVERY = Duration.ofHours(23);

    private volatile Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final FakeCatalogue catalogue = new FakeCatalogue();
    private final FakeShardWrites writes = new FakeShardWrites();
    private final FakeRebalancing rebalancing = new FakeRebalancing(EVERY, this::view, () -> now);

    /** New drives are in this machine, and each addition is announced separately. */
    private NodeId machine = NodeId.create();

    private final List<NodeView> nodes = new CopyOnWriteArrayList<>();

    RebalanceTest() {
        writes.onWrite = (_, _) -> advance(WRITE);
    }

    @Test
    void fillsANewDriveAndReportsWhatRemains() throws InterruptedException {
        store(1_200, FOUR_TWO, addDrives(6, 0));
        addDrives(1, 0);

        assertThat(run()).isInstanceOf(TaskOutcome.Done.class);

        LongSummaryStatistics loads =
                loads().values().stream().mapToLong(Long::longValue).summaryStatistics();
        assertThat(loads.getCount()).isEqualTo(7);
        assertThat(loads.getMax() - loads.getMin()).isLessThanOrEqualTo(CAPACITY / 50);
        assertThat(rebalancing.movedBytes()).as("no shard was moved twice").isEqualTo(loads.getMin());
        ReportRangeRequest early = rebalancing.reports.get(2);
        assertThat(early.getMovedBytes() + early.getRemainingBytes()).isEqualTo(loads.getMin());
        assertThat(early.getBytesPerSecond()).isBetween(8_000_000L, 10_000_000L);
        assertThat(rebalancing.reports.getLast().getFinished()).isTrue();
        assertThat(catalogue.neededSpace).containsExactly(false);
        assertThat(writes.reads).containsOnly(Urgency.BACKGROUND);

        rebalancing.finished = false;
        assertThat(run()).isEqualTo(new TaskOutcome.Done("moved 0 bytes"));
    }

    @Test
    void rewritesOldSchemesBeforeItMovesShards() throws InterruptedException {
        store(1_100, new RedundancyScheme(2, 2), addDrives(4, 0));
        addDrives(3, 0);

        run();

        assertThat(layouts()).extracting(BlobLayout::scheme).containsOnly(FOUR_TWO);
        assertThat(rebalancing.movedBytes()).isEqualTo(1_100 * BLOB_BYTES * 3 / 2);
    }

    @Test
    void blobsThatSurviveNoFailureMoveFirstAndAtThePaceOfRepairs() throws InterruptedException {
        List<DriveId> six = addDrives(6, 0);
        store(10, new RedundancyScheme(2, 2), six.subList(0, 4));
        advance(Duration.ofSeconds(1));
        store(10, RedundancyScheme.copies(1), six.subList(0, 1));

        run();

        assertThat(writes.reads.subList(0, 10)).containsOnly(Urgency.REPAIR);
        assertThat(writes.reads.subList(10, 20)).containsOnly(Urgency.BACKGROUND);
        assertThat(layouts()).allMatch(blob -> blob.scheme().parity() == 2);
    }

    @Test
    void otherRangesGetTheirTurnBeforeTheLessUrgentMoves() throws InterruptedException {
        List<DriveId> six = addDrives(6, 0);
        store(10, new RedundancyScheme(2, 2), six.subList(0, 4));
        store(10, RedundancyScheme.copies(1), six.subList(0, 1));
        rebalancing.waiting = true;

        assertThat(run()).isInstanceOf(TaskOutcome.Postponed.class);
        assertThat(writes.reads).hasSize(10).containsOnly(Urgency.REPAIR);
        assertThat(rebalancing.reports.getLast().getBytesPerSecond()).isZero();

        rebalancing.waiting = false;
        assertThat(run()).isInstanceOf(TaskOutcome.Done.class);
        assertThat(layouts()).extracting(BlobLayout::scheme).containsOnly(FOUR_TWO);
    }

    @Test
    void eveningOutTakesTurnsWhileOtherRangesHaveExposedBlobs() throws InterruptedException {
        List<DriveId> six = new ArrayList<>();
        for (int node = 0; node < 3; node++) {
            machine = NodeId.create();
            six.addAll(addDrives(2, 0));
        }
        store(400, FOUR_TWO, six);
        addDrives(1, 0);
        writes.onWrite = (_, _) -> {
            advance(WRITE);
            rebalancing.waiting = true;
        };

        assertThat(run()).isInstanceOf(TaskOutcome.Postponed.class);
        assertThat(rebalancing.movedBytes()).isPositive();
        assertThat(rebalancing.reports.getLast().getRemainingBytes()).isPositive();

        rebalancing.waiting = false;
        writes.onWrite = (_, _) -> {};
        assertThat(run()).isInstanceOf(TaskOutcome.Done.class);
    }

    @ParameterizedTest
    @CsvSource({"DOWN, 8+4", "SUSPECT, 8+4", "DRAINING, 4+2", "DECOMMISSIONED, 4+2"})
    void failedNodeIsNoReasonToNarrowAScheme(NodeState stateOfLargeNode, String scheme) throws InterruptedException {
        List<DriveId> twelve = new ArrayList<>(addDrives(6, 0));
        machine = NodeId.create();
        twelve.addAll(addDrives(6, 0));
        store(10, new RedundancyScheme(8, 4), twelve);
        machine = NodeId.create();
        addDrives(2, 0);
        machine = NodeId.create();
        addNode(stateOfLargeNode, false, 6, 0);

        run();

        assertThat(layouts()).extracting(blob -> blob.scheme().toString()).containsOnly(scheme);
    }

    @Test
    void movesNothingWhileRepairsAreRunning() throws InterruptedException {
        store(200, FOUR_TWO, addDrives(6, 0));
        addDrives(1, 0);
        rebalancing.waiting = true;

        assertThat(run()).isInstanceOf(TaskOutcome.Postponed.class);
        assertThat(writes.reads).isEmpty();
    }

    @Test
    void stopsWithinSecondsOfAPauseAndContinuesLater() throws InterruptedException {
        store(200, FOUR_TWO, addDrives(6, 0));
        addDrives(1, 0);
        Instant start = now;
        writes.onWrite = (_, _) -> {
            advance(WRITE);
            rebalancing.paused = true;
        };

        assertThat(run()).isInstanceOf(TaskOutcome.Postponed.class);
        assertThat(run()).isInstanceOf(TaskOutcome.Postponed.class);

        assertThat(Duration.between(start, now))
                .as("until the next report, and for the moves under way")
                .isBetween(Duration.ofSeconds(2), Duration.ofSeconds(2).plus(WRITE.multipliedBy(2)));
        assertThat(rebalancing.reports).noneMatch(ReportRangeRequest::getFinished);
        rebalancing.paused = false;
        writes.onWrite = (_, _) -> {};
        assertThat(run()).isInstanceOf(TaskOutcome.Done.class);
        assertThat(loads().values()).allMatch(load -> load > 130_000_000);
    }

    @Test
    void endsAndReportsTheBlobsIfADriveRefusesShards() throws InterruptedException {
        store(200, FOUR_TWO, addDrives(6, 0));
        writes.refusing.addAll(addDrives(1, 0));

        assertThat(run()).isEqualTo(new TaskOutcome.Done("moved 0 bytes"));

        assertThat(rebalancing.reports.getLast().getFailedBlobs()).isPositive();
    }

    @ParameterizedTest
    @CsvSource({"95, false", "99, true"})
    void releasesTheSpaceOfFullDrivesAtOnce(int percentUsed, boolean needsSpace) throws InterruptedException {
        store(200, FOUR_TWO, addDrives(6, CAPACITY * percentUsed / 100));
        addDrives(1, 0);

        run();

        assertThat(catalogue.neededSpace).containsExactly(needsSpace);
    }

    /** The replaced shards stay, so a rewrite only adds bytes. History is deleted when writes use the headroom. */
    @ParameterizedTest
    @CsvSource({"a disk for Anvil alone, 800000000", "a disk with other files, 400000000"})
    void rewritingLeavesTheHeadroomFree(String situation, long usableBytes) throws InterruptedException {
        long usedBytes = 1_200_000_000;
        store(900, new RedundancyScheme(2, 2), addDrives(6, usedBytes).subList(0, 4));
        AtomicLong shards = new AtomicLong();
        writes.onWrite =
                (_, _) -> announceUse(usedBytes + shards.incrementAndGet() / 6 * 1_000_000, usedBytes + usableBytes);
        announceUse(usedBytes, usedBytes + usableBytes);

        run();

        assertThat(rebalancing.movedBytes()).as(situation).isPositive();
        assertThat(usableBytes - rebalancing.movedBytes() / 6)
                .as(situation)
                .isGreaterThanOrEqualTo(Headroom.forDriveOf(usedBytes + usableBytes));
    }

    private void announceUse(long usedBytes, long spaceBytes) {
        DriveView.Space space = new DriveView.Space(Math.max(0, spaceBytes - usedBytes), 0);
        nodes.replaceAll(node -> new NodeView(
                node.id(),
                NodeRole.STORAGE,
                new HostPort("node", 1),
                "",
                NodeState.UP,
                now,
                node.drives().stream()
                        .map(drive -> new DriveView(
                                drive.id(),
                                CAPACITY,
                                usedBytes,
                                true,
                                true,
                                drive.diskId(),
                                space,
                                DriveView.Details.NONE))
                        .toList(),
                false));
    }

    @Test
    void usesNoDrivesThatAreFullDrainingOrUnreachable() throws InterruptedException {
        store(200, FOUR_TWO, addDrives(6, 0));
        addDrives(1, CAPACITY * 97 / 100);
        addNode(NodeState.DRAINING, false, 1, 0);
        addNode(NodeState.UP, true, 1, 0);

        assertThat(run()).isEqualTo(new TaskOutcome.Done("moved 0 bytes"));
    }

    @Test
    void passStartsWhenTheDrivesHaveBeenUnchangedForAWhile() {
        RebalanceScheduler scheduler = rebalancing.scheduler();
        for (int node = 0; node < 3; node++) {
            advance(Duration.ofSeconds(10));
            addDrives(2, 0);
            scheduler.requestDueTasks();
            advance(Duration.ofSeconds(50));
            scheduler.requestDueTasks();
        }
        assertThat(rebalancing.requested).isEmpty();

        advance(Duration.ofSeconds(10));
        scheduler.requestDueTasks();
        scheduler.requestDueTasks();
        assertThat(rebalancing.requested).containsExactly(RANGE);

        advance(Duration.ofMinutes(11));
        scheduler.requestDueTasks();
        assertThat(rebalancing.requested).as("in case the task was cancelled").containsExactly(RANGE, RANGE);
    }

    @Test
    void onlyTheNextRangesOfALargeStoreHaveTasks() throws InterruptedException {
        RebalanceScheduler scheduler = schedulerOfThreeNodes();
        rebalancing.openRanges = IntStream.range(0, 256).boxed().toList();
        rebalancing.waiting = true;
        scheduler.requestDueTasks();
        maxAgeOfPassAfter(Duration.ofMinutes(1), scheduler);
        assertThat(rebalancing.requested).hasSize(6);

        assertThat(run()).as("after its urgent scan").isInstanceOf(TaskOutcome.Done.class);
        assertThat(rebalancing.finished).isFalse();

        rebalancing.openRanges = rebalancing.openRanges.subList(0, 255);
        maxAgeOfPassAfter(Duration.ofSeconds(10), scheduler);
        assertThat(rebalancing.requested).hasSize(7).endsWith(new RebalanceRangeId(RANGE.pass(), 249));
    }

    @Test
    void passFollowsAnOutageThatWasTooShortForAPassOfItsOwn() {
        RebalanceScheduler scheduler = schedulerOfThreeNodes();
        scheduler.requestDueTasks();
        assertThat(maxAgeOfPassAfter(Duration.ofMinutes(1), scheduler)).isEqualTo(EVERY);

        NodeView absent = nodes.removeLast();
        maxAgeOfPassAfter(Duration.ofSeconds(10), scheduler);
        nodes.add(absent);
        maxAgeOfPassAfter(Duration.ofSeconds(10), scheduler);

        assertThat(maxAgeOfPassAfter(Duration.ofMinutes(1), scheduler)).hasMinutes(1);
    }

    @Test
    void passIsRepeatedAtGrowingIntervalsWhileItLeavesWork() {
        RebalanceScheduler scheduler = schedulerOfThreeNodes();
        rebalancing.openRanges = List.of();
        rebalancing.failedBlobs = 1;
        scheduler.requestDueTasks();
        maxAgeOfPassAfter(Duration.ofMinutes(1), scheduler);

        assertThat(maxAgeOfPassAfter(Duration.ofMinutes(1), scheduler)).hasMinutes(1);
        assertThat(maxAgeOfPassAfter(Duration.ofMinutes(8), scheduler)).hasMinutes(5);
        rebalancing.failedBlobs = 0;
        assertThat(maxAgeOfPassAfter(Duration.ofHours(3), scheduler)).hasMinutes(95);
        assertThat(maxAgeOfPassAfter(Duration.ofHours(3), scheduler)).isEqualTo(EVERY);
    }

    @Test
    void blobThatNeverMovesCostsOnePassInTheDailyWindow() {
        RebalanceScheduler scheduler = schedulerOfThreeNodes();
        rebalancing.openRanges = List.of();
        rebalancing.failedBlobs = 1;
        scheduler.requestDueTasks();
        maxAgeOfPassAfter(Duration.ofDays(3), scheduler);

        for (int hour = 0; hour < 24; hour++) {
            Duration maxAge = maxAgeOfPassAfter(Duration.ofHours(1), scheduler);
            Duration sinceWindow = DailyWindow.LOCAL.maxAge(now, Duration.ofDays(1));
            assertThat(maxAge).isEqualTo(Collections.min(List.of(EVERY, sinceWindow)));
        }
    }

    @Test
    void concentratedBlobsDoNotWaitForAPassFromBeforeTheLastChange() {
        RebalanceScheduler scheduler = schedulerOfThreeNodes();
        for (boolean concentrated : List.of(false, false, true, true)) {
            rebalancing.concentrated = concentrated;
            scheduler.requestDueTasks();
            advance(Duration.ofHours(1));
        }

        assertThat(rebalancing.starts)
                .extracting(StartRebalancingRequest::hasRescanMillis)
                .containsExactly(false, true, true);
    }

    private RebalanceScheduler schedulerOfThreeNodes() {
        for (int node = 0; node < 3; node++) {
            machine = NodeId.create();
            addDrives(1, 0);
        }
        return rebalancing.scheduler();
    }

    private Duration maxAgeOfPassAfter(Duration time, RebalanceScheduler scheduler) {
        advance(time);
        scheduler.requestDueTasks();
        return rebalancing.maxAgeOfPass();
    }

    private TaskOutcome run() throws InterruptedException {
        return rebalancing.run(catalogue, writes, () -> true);
    }

    private List<DriveId> addDrives(int count, long usedBytes) {
        return addNode(NodeState.UP, false, count, usedBytes);
    }

    private List<DriveId> addNode(NodeState state, boolean unreachable, int count, long usedBytes) {
        List<DriveView> added = Stream.generate(() -> new DriveView(DriveId.create(), CAPACITY, usedBytes, true, true))
                .limit(count)
                .toList();
        nodes.add(new NodeView(machine, NodeRole.STORAGE, new HostPort("node", 1), "", state, now, added, unreachable));
        return added.stream().map(DriveView::id).toList();
    }

    private void store(int blobs, RedundancyScheme scheme, List<DriveId> onto) {
        for (int i = 0; i < blobs; i++) {
            Map<Integer, ShardPlacement> shards = new HashMap<>();
            onto.forEach(drive -> shards.put(shards.size(), new ShardPlacement(drive, ShardId.create(now))));
            catalogue.live(new BlobLayout(BlobId.create(now.minusMillis(i + 1)), BLOB_BYTES, scheme, 1_024, shards));
        }
    }

    private List<BlobLayout> layouts() {
        return catalogue.blobs.values().stream()
                .map(blob -> ((BlobStatus.Live) blob).layout())
                .toList();
    }

    private Map<DriveId, Long> loads() {
        Map<DriveId, Long> loads = new HashMap<>();
        for (BlobLayout blob : layouts()) {
            blob.shards()
                    .values()
                    .forEach(shard -> loads.merge(shard.drive(), blob.scheme().shardBytes(BLOB_BYTES), Long::sum));
        }
        return loads;
    }

    private ClusterView view() {
        Set<DriveId> draining = nodes.stream()
                .filter(node -> node.state() == NodeState.DRAINING)
                .flatMap(node -> node.drives().stream())
                .map(DriveView::id)
                .collect(Collectors.toSet());
        return ClusterView.of(1, false, nodes).withDraining(draining);
    }

    private synchronized void advance(Duration time) {
        now = now.plus(time);
    }
}
