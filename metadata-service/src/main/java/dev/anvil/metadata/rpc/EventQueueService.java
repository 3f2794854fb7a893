package dev.anvil.metadata.rpc;

import dev.anvil.catalogue.peer.EventProtoConverter;
import dev.anvil.catalogue.queue.ObjectEvent;
import dev.anvil.metadata.database.LongPoll;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.task.ObjectEventQueue;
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
    private final ObjectEventQueue events;
    private final ShutdownSignal shutdown;

    EventQueueService(ObjectEventQueue events, ShutdownSignal shutdown) {
        super(EventQueueGrpc.getServiceDescriptor());
        this.events = events;
        this.shutdown = shutdown;
    }

    LeaseEventsResponse leaseEvents(LeaseEventsRequest request) throws InterruptedException {
        Context call = Context.current();
        Duration wait = RequestedDuration.ofMillis(request.getWaitMillis(), ObjectEventQueue.MAX_WAIT);
        List<ObjectEvent> leased = events.lease(
                ClampedPageSize.of(request.getLimit(), ObjectEventQueue.MAX_LEASES),
                RequestedDuration.ofSeconds(request.getLeaseSeconds(), ObjectEventQueue.MAX_LEASE),
                new LongPoll(wait, () -> !call.isCancelled() && !shutdown.isShuttingDown()));
        LeaseEventsResponse.Builder response = LeaseEventsResponse.newBuilder();
        leased.forEach(event -> response.addEvents(EventProtoConverter.message(event)));
        return response.build();
    }

    ReportEventResponse reportEvent(ReportEventRequest request) {
        if (request.hasRetrySeconds()) {
            events.retry(
                    request.getEventId(),
                    RequestedDuration.ofSeconds(request.getRetrySeconds(), ObjectEventQueue.MAX_LEASE));
        } else {
            events.complete(request.getEventId());
        }
        return ReportEventResponse.getDefaultInstance();
    }
}
