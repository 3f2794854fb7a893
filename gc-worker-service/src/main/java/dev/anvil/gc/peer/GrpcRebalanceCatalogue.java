package dev.anvil.gc.peer;

import dev.anvil.admin.v1.GetTrafficRequest;
import dev.anvil.admin.v1.RebalancingState;
import dev.anvil.admin.v1.TrafficSample;
import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.catalogue.peer.CensusProtoConverter;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.catalogue.rebalancing.RangeProgress;
import dev.anvil.catalogue.rebalancing.UnfinishedBlobRange;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.gc.rebalance.RebalanceCatalogue;
import dev.anvil.metadata.v1.CensusCatalogueGrpc;
import dev.anvil.metadata.v1.CensusCatalogueGrpc.CensusCatalogueBlockingStub;
import dev.anvil.metadata.v1.CensusGroup;
import dev.anvil.metadata.v1.GetCensusRequest;
import dev.anvil.metadata.v1.RebalancingCatalogueGrpc;
import dev.anvil.metadata.v1.RebalancingCatalogueGrpc.RebalancingCatalogueBlockingStub;
import dev.anvil.metadata.v1.RecentTrafficGrpc;
import dev.anvil.metadata.v1.RecentTrafficGrpc.RecentTrafficBlockingStub;
import dev.anvil.metadata.v1.ReportRangeRequest;
import dev.anvil.metadata.v1.ReportRangeResponse;
import dev.anvil.metadata.v1.StartRebalancingRequest;
import dev.anvil.metadata.v1.StartRebalancingResponse;
import dev.anvil.model.task.RebalanceRangeId;
import dev.anvil.model.task.TaskType;
import dev.anvil.runtime.membership.ClusterView;
import io.grpc.Channel;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/** Accesses the state of the rebalancing through the metadata service. */
@Component
final class GrpcRebalanceCatalogue implements RebalanceCatalogue {
    private final RebalancingCatalogueBlockingStub stub;
    private final RecentTrafficBlockingStub traffic;
    private final CensusCatalogueBlockingStub census;
    private final GrpcTaskQueueClient queue;
    private final Supplier<ClusterView> views;

    GrpcRebalanceCatalogue(Channel channel, GrpcTaskQueueClient queue, Supplier<ClusterView> views) {
        this.stub = RebalancingCatalogueGrpc.newBlockingStub(channel);
        this.traffic = RecentTrafficGrpc.newBlockingStub(channel);
        this.census = CensusCatalogueGrpc.newBlockingStub(channel);
        this.queue = queue;
        this.views = views;
    }

    @Override
    public RebalanceCatalogue.Pass startIfDue(long drivesHash, Duration repeat, long rangeBlobs) {
        return start(drivesHash, repeat, rangeBlobs, false);
    }

    @Override
    public RebalanceCatalogue.Pass restartIfDue(long drivesHash, Duration repeat, long rangeBlobs) {
        return start(drivesHash, repeat, rangeBlobs, true);
    }

    private RebalanceCatalogue.Pass start(long drivesHash, Duration repeat, long rangeBlobs, boolean urgent) {
        StartRebalancingRequest request = StartRebalancingRequest.newBuilder()
                .setDrivesHash(drivesHash)
                .setRepeatMillis(repeat.toMillis())
                .setRangeBlobs(rangeBlobs)
                .setUrgent(urgent)
                .build();
        StartRebalancingResponse response = CatalogueCallExecutor.callOnce(() -> stub.startRebalancing(request));
        return new RebalanceCatalogue.Pass(
                response.getOpenRangesList().stream()
                        .map(number -> new RebalanceRangeId(response.getPass(), number))
                        .toList(),
                response.getStatus().getRemainingBytes(),
                response.getStatus().getFailedBlobs(),
                response.getStatus().getState() == RebalancingState.REBALANCING_STATE_PAUSED);
    }

    @Override
    public boolean hasConcentratedBlobs() {
        GetCensusRequest request = GetCensusRequest.newBuilder()
                .setDrives(CensusProtoConverter.message(DriveTopology.of(views.get())))
                .build();
        return CatalogueCallExecutor.callOnce(() -> census.getCensus(request)).getHistogramList().stream()
                .filter(group -> group.getCondition() == CensusGroup.Condition.CONDITION_COMPLETE)
                .anyMatch(group -> group.getSurvives().getNodes() == 0);
    }

    @Override
    public void requestTask(RebalanceRangeId range) {
        queue.request(TaskType.REBALANCE, range.toString());
    }

    @Override
    public Optional<UnfinishedBlobRange> report(RebalanceRangeId range, RangeProgress progress) {
        ReportRangeRequest.Builder request = ReportRangeRequest.newBuilder()
                .setPass(range.pass())
                .setRange(range.number())
                .setMovedBytes(progress.movedBytes())
                .setBytesPerSecond(progress.bytesPerSecond())
                .setFailedBlobs(progress.failedBlobs())
                .setWaiting(progress.waiting())
                .setFinished(progress.finished());
        progress.remainingBytes().ifPresent(request::setRemainingBytes);
        ReportRangeResponse response = CatalogueCallExecutor.callOnce(() -> stub.reportRange(request.build()));
        return response.getOpen()
                ? Optional.of(new UnfinishedBlobRange(
                        IdBytesConverter.blob(response.getAfter()),
                        IdBytesConverter.blob(response.getLast()),
                        response.getRanges(),
                        response.getPaused()))
                : Optional.empty();
    }

    @Override
    public RebalanceCatalogue.Traffic trafficSince(Instant start) {
        GetTrafficRequest request = GetTrafficRequest.newBuilder()
                .setAfterMillis(start.toEpochMilli())
                .build();
        long requests = 0;
        long bytes = 0;
        for (TrafficSample sample : CatalogueCallExecutor.callOnce(() -> traffic.getTraffic(request))
                .getSamplesList()) {
            requests += sample.getReads() + sample.getWrites() + sample.getLists() + sample.getDeletes();
            bytes += sample.getReceivedBytes() + sample.getSentBytes();
        }
        return new RebalanceCatalogue.Traffic(requests, bytes);
    }
}
