package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;
import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.admin.v1.GetTrafficRequest;
import dev.anvil.admin.v1.GetTrafficResponse;
import dev.anvil.api.v1.ListRequestsResponse;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.usage.RecentRequestRows;
import dev.anvil.metadata.usage.TrafficSampleStore;
import dev.anvil.metadata.v1.FindRequestsRequest;
import dev.anvil.metadata.v1.RecentTrafficGrpc.RecentTrafficImplBase;
import dev.anvil.metadata.v1.ReportRequestsRequest;
import dev.anvil.metadata.v1.ReportRequestsResponse;
import dev.anvil.metadata.v1.ReportTrafficRequest;
import dev.anvil.metadata.v1.ReportTrafficResponse;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.message.UuidBytes;
import io.grpc.stub.StreamObserver;
import java.time.Instant;
import org.springframework.grpc.server.service.GrpcService;

@GrpcService
@ConditionalOnRegionalDatabase
final class RecentTrafficService extends RecentTrafficImplBase {
    private static final int MAX_SAMPLES = 360;
    /** Several times the size of a sample with large numbers. */
    private static final int MAX_SAMPLE_BYTES = 1_000;

    private static final int MAX_REPORTED_REQUESTS = 300;
    private static final int MAX_FOUND_REQUESTS = 100;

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
            samples.store(read(request.getGatewayId(), UuidBytes::toUuid), request.getSamplesList());
            return ReportTrafficResponse.getDefaultInstance();
        });
    }

    @Override
    public void getTraffic(GetTrafficRequest request, StreamObserver<GetTrafficResponse> observer) {
        respond(
                observer,
                () -> GetTrafficResponse.newBuilder()
                        .addAllSamples(samples.after(Instant.ofEpochMilli(request.getAfterMillis())))
                        .build());
    }

    @Override
    public void reportRequests(ReportRequestsRequest report, StreamObserver<ReportRequestsResponse> observer) {
        respond(observer, () -> {
            if (report.getRequestsCount() > MAX_REPORTED_REQUESTS) {
                throw ServiceFailure.invalid("a report has at most " + MAX_REPORTED_REQUESTS + " requests");
            }
            requests.store(report.getRequestsList());
            return ReportRequestsResponse.getDefaultInstance();
        });
    }

    @Override
    public void findRequests(FindRequestsRequest request, StreamObserver<ListRequestsResponse> observer) {
        respond(
                observer,
                () -> ListRequestsResponse.newBuilder()
                        .addAllRequests(requests.find(request, MAX_FOUND_REQUESTS))
                        .build());
    }
}
