package dev.anvil.gc.reconcile;

import com.google.protobuf.ByteString;
import dev.anvil.admin.v1.RebalancingStatus;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.gc.LeasedTasks;
import dev.anvil.gc.blob.BlobCatalogue;
import dev.anvil.gc.lease.LeaseCheck;
import dev.anvil.gc.lease.TaskOutcome;
import dev.anvil.gc.lease.TaskQueueClient;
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
import dev.anvil.model.task.RebalanceRangeId;
import dev.anvil.model.task.TaskType;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.testkit.FakeChannel;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The state of one range, as the catalogue keeps it. */
final class FakeRebalancing {
    static final RebalanceRangeId RANGE = new RebalanceRangeId(1, 0);
    private static final ByteString START = IdBytesConverter.of(BlobId.parse("00000000-0000-7000-8000-000000000000"));

    final List<ReportRangeRequest> reports = new ArrayList<>();
    final List<StartRebalancingRequest> starts = new ArrayList<>();
    final List<RebalanceRangeId> requested = new ArrayList<>();
    ReportRangeRequest.UrgentScan scan =
            ReportRangeRequest.UrgentScan.newBuilder().setAfter(START).build();
    List<Integer> openRanges = List.of(0);
    long failedBlobs;
    boolean concentrated;
    boolean finished;
    boolean queueFails;
    volatile boolean paused;
    volatile boolean waiting;

    private final FakeChannel channel = new FakeChannel()
            .on(RebalancingCatalogueGrpc.getStartRebalancingMethod(), this::start)
            .on(RebalancingCatalogueGrpc.getReportRangeMethod(), this::report)
            .on(CensusCatalogueGrpc.getGetCensusMethod(), _ -> census());
    private final RebalanceSettings settings;
    private final Supplier<ClusterView> views;
    private final InstantSource clock;

    FakeRebalancing(Duration every, Supplier<ClusterView> views, InstantSource clock) {
        this.settings = new RebalanceSettings(every, Duration.ofMinutes(1), 0.02, 1);
        this.views = views;
        this.clock = clock;
    }

    TaskOutcome run(BlobCatalogue blobs, FakeShardWrites writes, LeaseCheck lease) throws InterruptedException {
        RebalanceMeters meters = new RebalanceMeters(new SimpleMeterRegistry());
        return new RebalanceHandler(blobs, channel, writes.reconciler(blobs, views), views, settings, meters, clock)
                .handle(LeasedTasks.of(TaskType.REBALANCE, RANGE, clock.instant()), lease);
    }

    RebalanceScheduler scheduler() {
        TaskQueueClient tasks = LeasedTasks.queue(subject -> {
            if (queueFails) {
                throw new IllegalStateException("the queue is unavailable");
            }
            requested.add(RebalanceRangeId.parse(subject));
        });
        return new RebalanceScheduler(views, channel, tasks, settings, clock);
    }

    void repeatScan() {
        scan = scan.toBuilder().setAfter(START).build();
    }

    long movedBytes() {
        return reports.stream().mapToLong(ReportRangeRequest::getMovedBytes).sum();
    }

    Duration maxAgeOfPass() {
        return Duration.ofMillis(starts.getLast().getRepeatMillis());
    }

    private StartRebalancingResponse start(StartRebalancingRequest request) {
        starts.add(request);
        return StartRebalancingResponse.newBuilder()
                .setPass(RANGE.pass())
                .addAllOpenRanges(openRanges)
                .setStatus(RebalancingStatus.newBuilder().setFailedBlobs(failedBlobs))
                .build();
    }

    private ReportRangeResponse report(ReportRangeRequest progress) {
        reports.add(progress);
        scan = progress.hasScan() ? progress.getScan() : scan;
        finished |= progress.getFinished();
        if (finished && scan.getAfter().isEmpty()) {
            return ReportRangeResponse.getDefaultInstance();
        }
        return ReportRangeResponse.newBuilder()
                .setOpen(true)
                .setAfter(START)
                .setScanAfter(scan.getAfter())
                .setLast(IdBytesConverter.of(BlobId.create(clock.instant())))
                .setRanges(Math.max(1, openRanges.size()))
                .setPaused(paused)
                .setWaiting(waiting)
                .build();
    }

    private GetCensusResponse census() {
        return GetCensusResponse.newBuilder()
                .addHistogram(CensusGroup.newBuilder()
                        .setCondition(CensusGroup.Condition.COMPLETE)
                        .setSurvives(SurvivedFailures.newBuilder().setNodes(concentrated ? 0 : 1)))
                .build();
    }
}
