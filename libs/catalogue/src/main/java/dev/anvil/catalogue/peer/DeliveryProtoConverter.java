package dev.anvil.catalogue.peer;

import dev.anvil.catalogue.queue.EventDelivery;
import dev.anvil.metadata.v1.DeliveryLease;
import dev.anvil.metadata.v1.LeaseDeliveryResponse;
import dev.anvil.metadata.v1.ReportDeliveryRequest;
import dev.anvil.model.BucketId;
import java.util.UUID;

/** Converts the deliveries of events, and their reports. */
public final class DeliveryProtoConverter {
    private DeliveryProtoConverter() {}

    public static LeaseDeliveryResponse message(EventDelivery delivery) {
        LeaseDeliveryResponse.Builder message = LeaseDeliveryResponse.newBuilder()
                .setLease(message(delivery.lease()))
                .setBucket(delivery.bucket())
                .setNotifications(delivery.notifications())
                .setSequencerBase(delivery.sequencerBase())
                .setFailures(delivery.failures());
        delivery.events().forEach(event -> message.addEvents(FeedProtoConverter.message(event)));
        return message.build();
    }

    public static EventDelivery delivery(LeaseDeliveryResponse message) {
        return new EventDelivery(
                lease(message.getLease()),
                message.getBucket(),
                message.getNotifications(),
                message.getSequencerBase(),
                message.getFailures(),
                message.getEventsList().stream().map(FeedProtoConverter::event).toList());
    }

    public static ReportDeliveryRequest message(EventDelivery.Report report) {
        ReportDeliveryRequest.Builder message = ReportDeliveryRequest.newBuilder()
                .setLease(message(report.lease()))
                .setProblem(report.problem());
        for (EventDelivery.Settled event : report.settled()) {
            message.addSettledBuilder().setPosition(event.position()).setRefusal(event.refusal());
        }
        return message.build();
    }

    public static EventDelivery.Report report(ReportDeliveryRequest message) {
        return new EventDelivery.Report(
                lease(message.getLease()),
                message.getSettledList().stream()
                        .map(event -> new EventDelivery.Settled(event.getPosition(), event.getRefusal()))
                        .toList(),
                message.getProblem());
    }

    private static DeliveryLease message(EventDelivery.Lease lease) {
        return DeliveryLease.newBuilder()
                .setBucketId(lease.bucket().value().toString())
                .setTarget(lease.target())
                .setToken(lease.token().toString())
                .build();
    }

    private static EventDelivery.Lease lease(DeliveryLease message) {
        return new EventDelivery.Lease(
                new BucketId(UUID.fromString(message.getBucketId())),
                message.getTarget(),
                UUID.fromString(message.getToken()));
    }
}
