package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;

import dev.anvil.catalogue.peer.EventProtoConverter;
import dev.anvil.catalogue.queue.ObjectEvent;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.database.LongPoll;
import dev.anvil.metadata.task.ObjectEventQueue;
import dev.anvil.metadata.v1.EventQueueGrpc.EventQueueImplBase;
import dev.anvil.metadata.v1.LeaseEventsRequest;
import dev.anvil.metadata.v1.LeaseEventsResponse;
import dev.anvil.metadata.v1.ReportEventRequest;
import dev.anvil.metadata.v1.ReportEventResponse;
import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import org.springframework.grpc.server.service.GrpcService;

@GrpcService
@ConditionalOnRegionalDatabase
final class EventQueueService extends EventQueueImplBase {
    private final ObjectEventQueue events;
    private final ShutdownSignal shutdown;

    EventQueueService(ObjectEventQueue events, ShutdownSignal shutdown) {
        this.events = events;
        this.shutdown = shutdown;
    }

    @Override
    public void leaseEvents(LeaseEventsRequest request, StreamObserver<LeaseEventsResponse> observer) {
        respond(observer, () -> {
            Context call = Context.current();
            Duration wait = RequestedDuration.ofMillis(request.getWaitMillis(), ObjectEventQueue.MAX_WAIT);
            List<ObjectEvent> leased = events.lease(
                    ClampedPageSize.of(request.getLimit(), ObjectEventQueue.MAX_LEASES),
                    RequestedDuration.ofSeconds(request.getLeaseSeconds(), ObjectEventQueue.MAX_LEASE),
                    new LongPoll(wait, () -> !call.isCancelled() && !shutdown.isShuttingDown()));
            LeaseEventsResponse.Builder response = LeaseEventsResponse.newBuilder();
            leased.forEach(event -> response.addEvents(EventProtoConverter.message(event)));
            return response.build();
        });
    }

    @Override
    public void reportEvent(ReportEventRequest request, StreamObserver<ReportEventResponse> observer) {
        respond(observer, () -> {
            if (request.hasRetrySeconds()) {
                events.retry(
                        request.getEventId(),
                        RequestedDuration.ofSeconds(request.getRetrySeconds(), ObjectEventQueue.MAX_LEASE));
            } else {
                events.complete(request.getEventId());
            }
            return ReportEventResponse.getDefaultInstance();
        });
    }
}
