package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;

import dev.anvil.admin.v1.ListEventTargetsRequest;
import dev.anvil.admin.v1.ListEventTargetsResponse;
import dev.anvil.admin.v1.ListRefusedEventsRequest;
import dev.anvil.admin.v1.ListRefusedEventsResponse;
import dev.anvil.admin.v1.RefusedEvent;
import dev.anvil.admin.v1.ResendEventsRequest;
import dev.anvil.admin.v1.ResendEventsResponse;
import dev.anvil.metadata.audit.AuditLog;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.database.LongPoll;
import dev.anvil.metadata.feed.SubscriptionStore;
import dev.anvil.metadata.v1.EventDelivery;
import dev.anvil.metadata.v1.LeaseDeliveryRequest;
import dev.anvil.metadata.v1.ReportDeliveryRequest;
import dev.anvil.metadata.v1.ReportDeliveryResponse;
import dev.anvil.metadata.v1.SubscriptionCatalogueGrpc.SubscriptionCatalogueImplBase;
import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.springframework.grpc.server.service.GrpcService;

@GrpcService
@ConditionalOnRegionalDatabase
final class SubscriptionCatalogueService extends SubscriptionCatalogueImplBase {
    private static final Duration MAX_WAIT = Duration.ofSeconds(20);
    private static final int MAX_LISTED = 1_000;

    private final SubscriptionStore subscriptions;
    private final ShutdownSignal shutdown;
    private final Optional<AuditLog> audit;

    /** @param audit present if this process also serves the global database */
    SubscriptionCatalogueService(SubscriptionStore subscriptions, ShutdownSignal shutdown, Optional<AuditLog> audit) {
        this.subscriptions = subscriptions;
        this.shutdown = shutdown;
        this.audit = audit;
    }

    @Override
    public void leaseDelivery(LeaseDeliveryRequest request, StreamObserver<EventDelivery> observer) {
        respond(observer, () -> {
            Context call = Context.current();
            Duration wait = RequestedDuration.ofMillis(request.getWaitMillis(), MAX_WAIT);
            return subscriptions
                    .lease(new LongPoll(wait, () -> !call.isCancelled() && !shutdown.isShuttingDown()))
                    .orElseGet(EventDelivery::getDefaultInstance);
        });
    }

    @Override
    public void reportDelivery(ReportDeliveryRequest request, StreamObserver<ReportDeliveryResponse> observer) {
        respond(observer, () -> {
            subscriptions.report(request);
            return ReportDeliveryResponse.getDefaultInstance();
        });
    }

    @Override
    public void listEventTargets(ListEventTargetsRequest request, StreamObserver<ListEventTargetsResponse> observer) {
        respond(
                observer,
                () -> ListEventTargetsResponse.newBuilder()
                        .addAllTargets(subscriptions.targets())
                        .build());
    }

    @Override
    public void listRefusedEvents(
            ListRefusedEventsRequest request, StreamObserver<ListRefusedEventsResponse> observer) {
        respond(observer, () -> {
            int limit = ClampedPageSize.of(request.getLimit(), MAX_LISTED);
            List<RefusedEvent> refusals = subscriptions.refusals(request.getTarget(), request.getBucket(), limit + 1);
            return ListRefusedEventsResponse.newBuilder()
                    .addAllEvents(refusals.stream().limit(limit).toList())
                    .setMore(refusals.size() > limit)
                    .build();
        });
    }

    @Override
    public void resendEvents(ResendEventsRequest request, StreamObserver<ResendEventsResponse> observer) {
        respond(observer, () -> {
            int events = subscriptions.resend(request.getTarget(), request.getBucket());
            audit.ifPresent(log -> log.addEntry("events.resend", request.getTarget(), request.getBucket()));
            return ResendEventsResponse.newBuilder()
                    .setEvents(events)
                    .setMore(events == SubscriptionStore.MAX_RESENT)
                    .build();
        });
    }
}
