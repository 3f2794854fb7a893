package dev.anvil.gateway.peer;

import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.catalogue.peer.EventProtoConverter;
import dev.anvil.catalogue.queue.ObjectEvent;
import dev.anvil.gateway.background.event.EventQueue;
import dev.anvil.metadata.v1.EventQueueGrpc;
import dev.anvil.metadata.v1.EventQueueGrpc.EventQueueBlockingStub;
import dev.anvil.metadata.v1.LeaseEventsRequest;
import dev.anvil.metadata.v1.ReportEventRequest;
import io.grpc.Channel;
import java.time.Duration;
import java.util.List;
import org.springframework.stereotype.Component;

@Component
final class GrpcEventQueue implements EventQueue {
    private final EventQueueBlockingStub stub;

    GrpcEventQueue(Channel channel) {
        this.stub = EventQueueGrpc.newBlockingStub(channel);
    }

    @Override
    public List<ObjectEvent> lease(int limit, Duration lease, Duration wait) {
        LeaseEventsRequest request = LeaseEventsRequest.newBuilder()
                .setLimit(limit)
                .setLeaseSeconds((int) lease.toSeconds())
                .setWaitMillis((int) wait.toMillis())
                .build();
        return CatalogueCallExecutor.callOnce(stub, wait, queue -> queue.leaseEvents(request)).getEventsList().stream()
                .map(EventProtoConverter::event)
                .toList();
    }

    @Override
    public void complete(ObjectEvent event) {
        report(ReportEventRequest.newBuilder().setEventId(event.id()));
    }

    @Override
    public void retry(ObjectEvent event, Duration pause) {
        report(ReportEventRequest.newBuilder().setEventId(event.id()).setRetrySeconds((int) pause.toSeconds()));
    }

    private void report(ReportEventRequest.Builder request) {
        var _ = CatalogueCallExecutor.callWithRetries(() -> stub.reportEvent(request.build()));
    }
}
