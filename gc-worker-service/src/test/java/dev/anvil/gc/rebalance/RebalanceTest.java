package dev.anvil.gc.rebalance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.RebalancingStatus;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.gc.LeasedTasks;
import dev.anvil.gc.blob.FakeCatalogue;
import dev.anvil.gc.lease.TaskOutcome;
import dev.anvil.gc.lease.TaskQueueClient;
import dev.anvil.gc.move.FakeShardWrites;
import dev.anvil.metadata.v1.CensusCatalogueGrpc;
import dev.anvil.metadata.v1.CensusGroup;
import dev.anvil.metadata.v1.GetCensusResponse;
import dev.anvil.metadata.v1.RebalancingCatalogueGrpc;
import dev.anvil.metadata.v1.ReportRangeRequest;
import dev.anvil.metadata.v1.ReportRangeResponse;
import dev.anvil.metadata.v1.StartRebalancingRequest;
import dev.anvil.metadata.v1.StartRebalancingResponse;
import dev.anvil.metadata.v1.SurvivedFailures;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.model.task.RebalanceRangeId;
import dev.anvil.model.task.TaskType;
import dev.anvil.placement.RebalanceDrive;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.Headroom;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.testkit.FakeChannel;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scheduler, the handler and the pace together, with a simulated clock. Writing a shard takes 100 ms. */
class RebalanceTest {
    private static final long BLOB_BYTES = 4_000;
    private static final long CAPACITY = 2_000_000;
    private static final double REPAIR_SHARE = 0.5;
    private static final Duration WRITE = Duration.ofMillis(100);
    private static final RedundancyScheme FOUR_TWO = new RedundancyScheme(4, 2);
    private static final RebalanceRangeId RANGE = new RebalanceRangeId(1, 0);

    /** Uses one thread, since the fakes are not thread-safe. */
    private static final RebalanceSettings SETTINGS =
            new RebalanceSettings(Duration.ofDays(1), Duration.ofMinutes(1), 0.05, 0.02, 1);

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private Duration slept = Duration.ZERO;
    private Instant repairsUntil = now;
    private final FakeCatalogue catalogue = new FakeCatalogue();
    private final FakeShardWrites writes = new FakeShardWrites();
    private final FakeRebalancing rebalancing = new FakeRebalancing();

    /** New drives are in this machine, and each addition is announced separately. */
    private NodeId machine = NodeId.create();

    private final List<NodeView> nodes = new ArrayList<>();
    private final AvailableDrives drives = new AvailableDrives(() -> ClusterView.of(1, false, nodes));
    private final RebalanceHandler handler = new RebalanceHandler(
            catalogue,
            rebalancing.channel,
            rebalancing.exposedBlobs,
            writes.mover(catalogue),
            drives,
            new RebalanceThrottle(
                    _ -> rebalancing.traffic,
                    () -> now.isBefore(repairsUntil),
                    SETTINGS.share(),
                    () -> REPAIR_SHARE,
                    () -> now,
                    duration -> {
                        now = now.plus(duration);
                        slept = slept.plus(duration);
                    }),
            SETTINGS,
            new RebalanceMeters(new SimpleMeterRegistry()),
            () -> now);

    RebalanceTest() {
        writes.onWrite = (_, _) -> now = now.plus(WRITE);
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
        ReportRangeRequest early = rebalancing.reports.get(1);
        assertThat(early.getMovedBytes() + early.getRemainingBytes()).isEqualTo(loads.getMin());
        assertThat(early.getBytesPerSecond()).isEqualTo(10_000);
        assertThat(rebalancing.reports.getLast().getFinished()).isTrue();
        assertThat(catalogue.neededSpace).containsExactly(false);
        assertThat(slept).as("pauses without clients").isZero();

        rebalancing.reports.clear();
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
    void worksOnlyItsShareOfTheTimeWhileClientsAreActive() throws InterruptedException {
        store(200, FOUR_TWO, addDrives(6, 0));
        addDrives(1, 0);
        rebalancing.traffic = new ClientTraffic(1_000, 0);
        Instant start = now;

        run();

        assertThat(rebalancing.movedBytes()).isPositive();
        assertThat((double) slept.toMillis() / Duration.between(start, now).toMillis())
                .isBetween(0.949, 0.951);
    }

    @Test
    void blobsThatSurviveNoFailureMoveFirstAndAtThePaceOfRepairs() throws InterruptedException {
        List<DriveId> six = addDrives(6, 0);
        store(10, new RedundancyScheme(2, 2), six.subList(0, 4));
        now = now.plusSeconds(1);
        store(10, RedundancyScheme.copies(1), six.subList(0, 1));
        rebalancing.traffic = new ClientTraffic(1_000, 0);
        List<Duration> sleptWhileExposed = new ArrayList<>();
        writes.onWrite = (_, _) -> {
            now = now.plus(WRITE);
            if (layouts().stream().anyMatch(blob -> blob.scheme().parity() == 0)) {
                sleptWhileExposed.add(slept);
            }
        };

        run();

        assertThat(sleptWhileExposed).as("three copies of each exposed blob").hasSize(30);
        assertThat(sleptWhileExposed.getLast()).isEqualTo(WRITE.multipliedBy(27));
        assertThat(slept).as("the other blobs keep their pace").isGreaterThan(WRITE.multipliedBy(60 * 19));
        assertThat(layouts()).allMatch(blob -> blob.scheme().parity() == 2);
    }

    @Test
    void otherRangesGetTheirTurnBeforeTheLessUrgentMoves() throws InterruptedException {
        List<DriveId> six = addDrives(6, 0);
        store(10, new RedundancyScheme(2, 2), six.subList(0, 4));
        store(10, RedundancyScheme.copies(1), six.subList(0, 1));
        rebalancing.ranges = 2;

        assertThat(run()).isInstanceOf(TaskOutcome.Postponed.class);
        assertThat(rebalancing.movedBytes()).isEqualTo(10 * 3 * BLOB_BYTES);
        assertThat(rebalancing.reports.getLast().getBytesPerSecond()).isZero();
        assertThat(rebalancing.reports.getLast().getRemainingBytes()).isEqualTo(10 * BLOB_BYTES * 3 / 2);

        assertThat(run()).isInstanceOf(TaskOutcome.Done.class);
        assertThat(layouts()).extracting(BlobLayout::scheme).containsOnly(FOUR_TWO, RedundancyScheme.copies(3));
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
        rebalancing.ranges = 2;
        rebalancing.traffic = new ClientTraffic(1_000, 0);
        rebalancing.concentrated = true;

        assertThat(run()).isInstanceOf(TaskOutcome.Postponed.class);
        assertThat(rebalancing.movedBytes()).isPositive();
        assertThat(slept).isLessThan(Duration.ofMinutes(2));
        assertThat(rebalancing.reports.getLast().getRemainingBytes()).isPositive();

        rebalancing.concentrated = false;
        assertThat(run()).isInstanceOf(TaskOutcome.Done.class);
        assertThat(slept).isGreaterThan(Duration.ofMinutes(5));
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
        repairsUntil = now.plusSeconds(60);
        List<Instant> written = new ArrayList<>();
        writes.onWrite = (_, _) -> written.add(now);

        run();

        assertThat(written).isNotEmpty().allMatch(time -> !time.isBefore(repairsUntil));
        assertThat(rebalancing.reports).anyMatch(ReportRangeRequest::getWaiting);
    }

    @Test
    void stopsWithinSecondsOfAPauseAndContinuesLater() throws InterruptedException {
        store(200, FOUR_TWO, addDrives(6, 0));
        addDrives(1, 0);
        Instant start = now;
        writes.onWrite = (_, _) -> {
            now = now.plus(WRITE);
            rebalancing.paused = true;
        };

        assertThat(run()).isInstanceOf(TaskOutcome.Postponed.class);
        assertThat(run()).isInstanceOf(TaskOutcome.Postponed.class);

        assertThat(Duration.between(start, now)).isEqualTo(Duration.ofSeconds(2));
        assertThat(rebalancing.reports).noneMatch(ReportRangeRequest::getFinished);
        rebalancing.paused = false;
        writes.onWrite = (_, _) -> {};
        assertThat(run()).isInstanceOf(TaskOutcome.Done.class);
        assertThat(loads().values()).allMatch(load -> load > 130_000);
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
    @CsvSource({"a disk for Anvil alone, 800000", "a disk with other files, 400000"})
    void rewritingLeavesTheHeadroomFree(String situation, long usableBytes) throws InterruptedException {
        long usedBytes = 1_200_000;
        store(900, new RedundancyScheme(2, 2), addDrives(6, usedBytes).subList(0, 4));
        AtomicLong shards = new AtomicLong();
        writes.onWrite =
                (_, _) -> announceUse(usedBytes + shards.incrementAndGet() / 6 * 1_000, usedBytes + usableBytes);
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
        RebalanceScheduler scheduler = rebalancing.scheduler(drives);
        for (int node = 0; node < 3; node++) {
            addDrives(2, 0);
            scheduler.requestDueTasks();
            now = now.plusSeconds(59);
            scheduler.requestDueTasks();
        }
        assertThat(rebalancing.requested).isEmpty();

        now = now.plusSeconds(1);
        scheduler.requestDueTasks();
        scheduler.requestDueTasks();
        assertThat(rebalancing.requested).containsExactly(RANGE);

        now = now.plus(Duration.ofMinutes(11));
        scheduler.requestDueTasks();
        assertThat(rebalancing.requested).as("in case the task was cancelled").containsExactly(RANGE, RANGE);
    }

    @Test
    void passFollowsAnOutageThatWasTooShortForAPassOfItsOwn() {
        addDrives(6, 0);
        List<RebalanceDrive> all = drives.get();
        Iterator<List<RebalanceDrive>> seen =
                List.of(all, all, all.subList(0, 4), all, all).iterator();
        RebalanceScheduler scheduler = rebalancing.scheduler(seen::next);
        scheduler.requestDueTasks();
        now = now.plusSeconds(60);
        scheduler.requestDueTasks();
        assertThat(rebalancing.maxAgeOfPass).isEqualTo(SETTINGS.every());

        scheduler.requestDueTasks();
        scheduler.requestDueTasks();
        now = now.plusSeconds(60);
        scheduler.requestDueTasks();

        assertThat(rebalancing.maxAgeOfPass).hasSeconds(60);
    }

    @Test
    void passIsRepeatedAtGrowingIntervalsWhileItLeavesWork() {
        RebalanceScheduler scheduler = schedulerOfThreeNodes();
        rebalancing.openRanges = List.of();
        scheduler.requestDueTasks();

        rebalancing.concentrated = true;
        assertThat(maxAgeOfPassAfter(Duration.ofMinutes(2), scheduler)).hasMinutes(1);
        assertThat(maxAgeOfPassAfter(Duration.ofMinutes(8), scheduler)).hasMinutes(5);

        rebalancing.concentrated = false;
        assertThat(maxAgeOfPassAfter(Duration.ofHours(3), scheduler)).isEqualTo(SETTINGS.every());

        rebalancing.failedBlobs = 1;
        assertThat(maxAgeOfPassAfter(Duration.ofHours(3), scheduler)).hasHours(1);
    }

    @Test
    void concentratedBlobsDoNotWaitForAPassFromBeforeTheLastChange() {
        RebalanceScheduler scheduler = schedulerOfThreeNodes();
        Instant afterChange = now.plusSeconds(20);
        for (boolean concentrated : List.of(false, false, true, true)) {
            rebalancing.concentrated = concentrated;
            scheduler.requestDueTasks();
            now = now.plus(Duration.ofHours(1));
        }

        assertThat(rebalancing.replacedIfStartedBefore).containsExactly(afterChange, afterChange);
    }

    @Test
    void timeoutCausesNoLongPause() throws InterruptedException {
        rebalancing.traffic = new ClientTraffic(1_000, 0);
        RebalanceThrottle throttle = new RebalanceThrottle(
                _ -> rebalancing.traffic,
                () -> false,
                SETTINGS.share(),
                () -> REPAIR_SHARE,
                () -> now,
                pause -> slept = slept.plus(pause));

        throttle.addWork(Duration.ofSeconds(30), BLOB_BYTES);

        while (throttle.pauseIfDue()) {
            assertThat(slept).isLessThan(Duration.ofMinutes(1));
        }
        assertThat(slept).isPositive();
    }

    private RebalanceScheduler schedulerOfThreeNodes() {
        List<RebalanceDrive> threeNodes = Stream.generate(
                        () -> new RebalanceDrive(DriveId.create(), NodeId.create(), "", 1, CAPACITY, CAPACITY))
                .limit(3)
                .toList();
        return rebalancing.scheduler(() -> threeNodes);
    }

    private Duration maxAgeOfPassAfter(Duration time, RebalanceScheduler scheduler) {
        now = now.plus(time);
        scheduler.requestDueTasks();
        return rebalancing.maxAgeOfPass;
    }

    private TaskOutcome run() throws InterruptedException {
        return handler.handle(LeasedTasks.of(TaskType.REBALANCE, RANGE, now), () -> true);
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

    private final class FakeRebalancing {
        private final List<ReportRangeRequest> reports = new ArrayList<>();
        private final List<RebalanceRangeId> requested = new ArrayList<>();
        private final List<Instant> replacedIfStartedBefore = new ArrayList<>();
        private ClientTraffic traffic = new ClientTraffic(0, 0);
        private Duration maxAgeOfPass = Duration.ZERO;
        private List<RebalanceRangeId> openRanges = List.of(RANGE);
        private int ranges = 1;
        private long failedBlobs;
        private boolean concentrated;
        private boolean paused;
        private final FakeChannel channel = new FakeChannel()
                .on(RebalancingCatalogueGrpc.getStartRebalancingMethod(), this::start)
                .on(RebalancingCatalogueGrpc.getReportRangeMethod(), this::report)
                .on(CensusCatalogueGrpc.getGetCensusMethod(), _ -> census());
        private final ExposedBlobs exposedBlobs = new ExposedBlobs(channel, () -> ClusterView.EMPTY);

        RebalanceScheduler scheduler(Supplier<List<RebalanceDrive>> available) {
            TaskQueueClient tasks = LeasedTasks.queue(subject -> requested.add(RebalanceRangeId.parse(subject)));
            return new RebalanceScheduler(available, channel, exposedBlobs, tasks, SETTINGS, () -> now);
        }

        private StartRebalancingResponse start(StartRebalancingRequest request) {
            maxAgeOfPass = Duration.ofMillis(request.getRepeatMillis());
            if (request.getUrgent()) {
                replacedIfStartedBefore.add(now.minus(maxAgeOfPass));
            }
            StartRebalancingResponse.Builder pass = StartRebalancingResponse.newBuilder();
            openRanges.forEach(range -> pass.setPass(range.pass()).addOpenRanges(range.number()));
            return pass.setStatus(RebalancingStatus.newBuilder().setFailedBlobs(failedBlobs))
                    .build();
        }

        private ReportRangeResponse report(ReportRangeRequest progress) {
            reports.add(progress);
            return ReportRangeResponse.newBuilder()
                    .setOpen(true)
                    .setAfter(IdBytesConverter.of(BlobId.create(Instant.EPOCH)))
                    .setLast(IdBytesConverter.of(BlobId.create(now)))
                    .setRanges(ranges)
                    .setPaused(paused)
                    .build();
        }

        private GetCensusResponse census() {
            return GetCensusResponse.newBuilder()
                    .addHistogram(CensusGroup.newBuilder()
                            .setCondition(CensusGroup.Condition.COMPLETE)
                            .setSurvives(SurvivedFailures.newBuilder().setNodes(concentrated ? 0 : 1)))
                    .build();
        }

        long movedBytes() {
            return reports.stream().mapToLong(ReportRangeRequest::getMovedBytes).sum();
        }
    }
}
