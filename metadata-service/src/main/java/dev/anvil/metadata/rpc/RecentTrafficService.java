package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;
import static dev.anvil.runtime.failure.RequestArguments.read;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.anvil.admin.v1.GetTrafficRequest;
import dev.anvil.admin.v1.GetTrafficResponse;
import dev.anvil.admin.v1.TrafficSample;
import dev.anvil.api.v1.ListRequestsRequest;
import dev.anvil.api.v1.ListRequestsResponse;
import dev.anvil.api.v1.RecentRequest;
import dev.anvil.catalogue.peer.PostgresTextValidator;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.usage.RecentRequestRows;
import dev.anvil.metadata.usage.TrafficSampleStore;
import dev.anvil.metadata.v1.FindRequestsRequest;
import dev.anvil.metadata.v1.RecentTrafficGrpc.RecentTrafficImplBase;
import dev.anvil.metadata.v1.ReportRequestsRequest;
import dev.anvil.metadata.v1.ReportRequestsResponse;
import dev.anvil.metadata.v1.ReportTrafficRequest;
import dev.anvil.metadata.v1.ReportTrafficResponse;
import dev.anvil.metadata.v1.ReportedRequest;
import dev.anvil.model.TenantId;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.message.UuidBytes;
import io.grpc.stub.StreamObserver;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.grpc.server.service.GrpcService;

@GrpcService
@ConditionalOnRegionalDatabase
final class RecentTrafficService extends RecentTrafficImplBase {
    private static final int MAX_SAMPLES = 360;
    /** Several times the size of a sample with large numbers. */
    private static final int MAX_SAMPLE_BYTES = 1_000;

    private static final int MAX_REPORTED_REQUESTS = 300;
    private static final int MAX_FOUND_REQUESTS = 100;
    private static final int MAX_STATUS = 999;

    private final TrafficSampleStore samples;
    private final RecentRequestRows requests;

    RecentTrafficService(TrafficSampleStore samples, RecentRequestRows requests) {
        this.requests = requests;
        this.samples = samples;
    }

    @Override
    public void reportTraffic(ReportTrafficRequest request, StreamObserver<ReportTrafficResponse> observer) {
        respond(observer, () -> {
            if (request.getSamplesCount() > MAX_SAMPLES
                    || request.getSamplesList().stream()
                            .anyMatch(sample -> sample.getSerializedSize() > MAX_SAMPLE_BYTES)) {
                throw ServiceFailure.invalid("a report has at most " + MAX_SAMPLES + " samples of at most "
                        + MAX_SAMPLE_BYTES + " bytes each");
            }
            Map<Instant, byte[]> reported = new HashMap<>();
            request.getSamplesList()
                    .forEach(sample ->
                            reported.put(Instant.ofEpochMilli(sample.getStartMillis()), sample.toByteArray()));
            samples.store(read(request.getGatewayId(), UuidBytes::toUuid), reported);
            return ReportTrafficResponse.getDefaultInstance();
        });
    }

    @Override
    public void getTraffic(GetTrafficRequest request, StreamObserver<GetTrafficResponse> observer) {
        respond(observer, () -> {
            Map<Long, TrafficSample> sums = new TreeMap<>();
            for (byte[] stored : samples.after(Instant.ofEpochMilli(request.getAfterMillis()))) {
                TrafficSample sample = parse(stored);
                sums.merge(sample.getStartMillis(), sample, RecentTrafficService::sum);
            }
            return GetTrafficResponse.newBuilder().addAllSamples(sums.values()).build();
        });
    }

    @Override
    public void reportRequests(ReportRequestsRequest report, StreamObserver<ReportRequestsResponse> observer) {
        respond(observer, () -> {
            if (report.getRequestsCount() > MAX_REPORTED_REQUESTS) {
                throw ServiceFailure.invalid("a report has at most " + MAX_REPORTED_REQUESTS + " requests");
            }
            requests.store(report.getRequestsList().stream()
                    .map(RecentTrafficService::row)
                    .toList());
            return ReportRequestsResponse.getDefaultInstance();
        });
    }

    private static RecentRequestRows.Row row(ReportedRequest reported) {
        RecentRequest request = reported.getRequest();
        return new RecentRequestRows.Row(
                tenant(reported.getTenantId()),
                Instant.ofEpochMilli(request.getEndedMillis()),
                PostgresTextValidator.of("the request id", request.getRequestId()),
                PostgresTextValidator.of("the user", request.getUser()),
                PostgresTextValidator.of("the bucket", request.getBucket()),
                request.getStatus(),
                request.toByteArray());
    }

    @Override
    public void findRequests(FindRequestsRequest request, StreamObserver<ListRequestsResponse> observer) {
        respond(observer, () -> {
            ListRequestsRequest filter = request.getFilter();
            List<byte[]> found = requests.find(
                    new RecentRequestRows.Filter(
                            tenant(request.getTenantId()),
                            PostgresTextValidator.of("the request id", filter.getRequestId()),
                            PostgresTextValidator.of("the user", filter.getUser()),
                            PostgresTextValidator.of("the bucket", filter.getBucket()),
                            filter.getMinStatus(),
                            filter.getMaxStatus() == 0 ? MAX_STATUS : filter.getMaxStatus()),
                    MAX_FOUND_REQUESTS);
            ListRequestsResponse.Builder response = ListRequestsResponse.newBuilder();
            try {
                for (byte[] stored : found) {
                    response.addRequests(RecentRequest.parseFrom(stored));
                }
            } catch (InvalidProtocolBufferException e) {
                throw new IllegalStateException("the table recent_request contains an invalid request", e);
            }
            return response.build();
        });
    }

    private static @Nullable UUID tenant(String id) {
        return id.isEmpty() ? null : read(id, TenantId::parse).value();
    }

    private static TrafficSample parse(byte[] stored) {
        try {
            return TrafficSample.parseFrom(stored);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("the table gateway_traffic contains an invalid sample", e);
        }
    }

    /** All gateways report the same drives, so their space is not added. */
    private static TrafficSample sum(TrafficSample a, TrafficSample b) {
        TrafficSample.Builder sum = a.toBuilder()
                .setReads(a.getReads() + b.getReads())
                .setWrites(a.getWrites() + b.getWrites())
                .setLists(a.getLists() + b.getLists())
                .setDeletes(a.getDeletes() + b.getDeletes())
                .setOthers(a.getOthers() + b.getOthers())
                .setClientErrors(a.getClientErrors() + b.getClientErrors())
                .setServerErrors(a.getServerErrors() + b.getServerErrors())
                .setReceivedBytes(a.getReceivedBytes() + b.getReceivedBytes())
                .setSentBytes(a.getSentBytes() + b.getSentBytes())
                .setMaxMillis(Math.max(a.getMaxMillis(), b.getMaxMillis()))
                .setUsedBytes(Math.max(a.getUsedBytes(), b.getUsedBytes()))
                .setCapacityBytes(Math.max(a.getCapacityBytes(), b.getCapacityBytes()));
        for (int i = 0; i < Math.min(a.getDurationsCount(), b.getDurationsCount()); i++) {
            sum.setDurations(i, a.getDurations(i) + b.getDurations(i));
        }
        return sum.build();
    }
}
