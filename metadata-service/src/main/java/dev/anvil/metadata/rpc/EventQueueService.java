package dev.anvil.metadata.rpc;

import dev.anvil.catalogue.peer.EventProtoConverter;
import dev.anvil.catalogue.queue.ObjectEvent;
import dev.anvil.metadata.database.LongPoll;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.task.UnsentEvents;
import dev.anvil.metadata.v1.EventQueueGrpc;
import dev.anvil.metadata.v1.LeaseEventsRequest;
import dev.anvil.metadata.v1.LeaseEventsResponse;
import dev.anvil.metadata.v1.ReportEventRequest;
import dev.anvil.metadata.v1.ReportEventResponse;
import io.grpc.Context;
import java.time.Duration;
import java.util.List;

@RegionalComponent
final class EventQueueService extends UnaryGrpcService {
    private final UnsentEvents events;
    private final ShutdownSignal shutdown;

    EventQueueService(UnsentEvents events, ShutdownSignal shutdown) {
        super(EventQueueGrpc.getServiceDescriptor());
        this.events = events;
        this.shutdown = shutdown;
    }

    LeaseEventsResponse leaseEvents(LeaseEventsRequest request) throws InterruptedException {
        Context call = Context.current();
        Duration wait = RequestedDuration.ofMillis(request.getWaitMillis(), UnsentEvents.MAX_WAIT);
        List<ObjectEvent> leased = events.lease(
                ClampedPageSize.of(request.getLimit(), UnsentEvents.MAX_LEASES),
                RequestedDuration.ofSeconds(request.getLeaseSeconds(), UnsentEvents.MAX_LEASE),
                new LongPoll(wait, () -> !call.isCancelled() && !shutdown.isShuttingDown()));
        LeaseEventsResponse.Builder response = LeaseEventsResponse.newBuilder();
        leased.forEach(event -> response.addEvents(EventProtoConverter.message(event)));
        return response.build();
    }

    ReportEventResponse reportEvent(ReportEventRequest request) {
        if (request.hasRetrySeconds()) {
            events.retry(
                    request.getEventId(),
                    RequestedDuration.ofSeconds(request.getRetrySeconds(), UnsentEvents.MAX_LEASE));
        } else {
            events.complete(request.getEventId());
        }
        return ReportEventResponse.getDefaultInstance();
    }
}
