package dev.anvil.metadata.rpc;

import dev.anvil.catalogue.peer.EventProtoConverter;
import dev.anvil.catalogue.queue.ObjectEvent;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.database.LongPoll;
import dev.anvil.metadata.task.UnsentEvents;
import dev.anvil.metadata.v1.EventQueueGrpc;
import dev.anvil.metadata.v1.LeaseEventsRequest;
import dev.anvil.metadata.v1.LeaseEventsResponse;
import dev.anvil.metadata.v1.ReportEventRequest;
import dev.anvil.metadata.v1.ReportEventResponse;
import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import org.springframework.stereotype.Component;

@Component
@ConditionalOnRegionalDatabase
final class EventQueueService extends EventQueueGrpc.EventQueueImplBase {
    private final UnsentEvents events;
    private final ShutdownSignal shutdown;

    EventQueueService(UnsentEvents events, ShutdownSignal shutdown) {
        this.events = events;
        this.shutdown = shutdown;
    }

    @Override
    public void leaseEvents(LeaseEventsRequest request, StreamObserver<LeaseEventsResponse> observer) {
        Context call = Context.current();
        Duration wait = RequestedDuration.ofMillis(request.getWaitMillis(), UnsentEvents.MAX_WAIT);
        try {
            List<ObjectEvent> leased = events.lease(
                    ClampedPageSize.of(request.getLimit(), UnsentEvents.MAX_LEASES),
                    RequestedDuration.ofSeconds(request.getLeaseSeconds(), UnsentEvents.MAX_LEASE),
                    new LongPoll(wait, () -> !call.isCancelled() && !shutdown.isShuttingDown()));
            LeaseEventsResponse.Builder response = LeaseEventsResponse.newBuilder();
            leased.forEach(event -> response.addEvents(EventProtoConverter.message(event)));
            UnaryResponseSender.send(observer, response.build());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ServiceFailure.unavailable("the service is stopping: use another replica", e);
        }
    }

    @Override
    public void reportEvent(ReportEventRequest request, StreamObserver<ReportEventResponse> observer) {
        if (request.hasRetrySeconds()) {
            events.retry(
                    request.getEventId(),
                    RequestedDuration.ofSeconds(request.getRetrySeconds(), UnsentEvents.MAX_LEASE));
        } else {
            events.complete(request.getEventId());
        }
        UnaryResponseSender.send(observer, ReportEventResponse.getDefaultInstance());
    }
}
