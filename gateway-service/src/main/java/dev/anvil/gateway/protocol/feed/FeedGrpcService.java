package dev.anvil.gateway.protocol.feed;

import static dev.anvil.gateway.protocol.grpc.GrpcResponses.respond;

import dev.anvil.api.v1.EventPage;
import dev.anvil.api.v1.FeedServiceGrpc.FeedServiceImplBase;
import dev.anvil.api.v1.ListEventsRequest;
import dev.anvil.api.v1.ReadEventsRequest;
import dev.anvil.gateway.protocol.grpc.ApiCaller;
import dev.anvil.gateway.protocol.grpc.GrpcAdmissionInterceptor;
import dev.anvil.runtime.failure.RefusalReason;
import io.grpc.stub.StreamObserver;
import org.springframework.grpc.server.service.GrpcService;

/** Serves the {@link FeedApi} by gRPC. */
@GrpcService
final class FeedGrpcService extends FeedServiceImplBase {
    private final FeedApi feeds;

    FeedGrpcService(FeedApi feeds) {
        this.feeds = feeds;
    }

    @Override
    public void readEvents(ReadEventsRequest request, StreamObserver<EventPage> observer) {
        respond(observer, () -> {
            // A waiting call would keep them, and they need many times their size when they are parsed.
            if (!request.getUnknownFields().asMap().isEmpty()
                    || !request.getSince().getUnknownFields().asMap().isEmpty()) {
                throw RefusalReason.INVALID_ARGUMENT.failure("the request has fields that this release does not know");
            }
            return feeds.read(
                    ApiCaller::authenticateAgain, GrpcAdmissionInterceptor.suspension(), request, FeedApi.Reach.PAST);
        });
    }

    @Override
    public void listEvents(ListEventsRequest request, StreamObserver<EventPage> observer) {
        respond(observer, () -> feeds.list(ApiCaller.current(), request));
    }
}
