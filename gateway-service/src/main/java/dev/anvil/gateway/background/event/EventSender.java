package dev.anvil.gateway.background.event;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callOnce;
import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callWithRetries;

import dev.anvil.api.v1.Event;
import dev.anvil.broker.Publisher;
import dev.anvil.metadata.v1.EventDelivery;
import dev.anvil.metadata.v1.LeaseDeliveryRequest;
import dev.anvil.metadata.v1.ReportDeliveryRequest;
import dev.anvil.metadata.v1.SubscriptionCatalogueGrpc;
import dev.anvil.metadata.v1.SubscriptionCatalogueGrpc.SubscriptionCatalogueBlockingStub;
import dev.anvil.model.BucketName;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.background.LeasedQueueConsumer;
import io.grpc.Channel;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Leases the next events of buckets, sends them to their targets, and reports how far it has come. */
final class EventSender implements BackgroundTask.Work, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EventSender.class);

    /** The catalogue lets one target have only a few of these concurrent deliveries. */
    private static final int CONCURRENCY = 128;

    private static final Duration WAIT = Duration.ofSeconds(20);
    private static final Duration PAUSE_WITHOUT_TARGETS = Duration.ofSeconds(5);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    private final SubscriptionCatalogueBlockingStub subscriptions;
    private final EventRecordWriter records;
    private final EventTargets targets;
    private final Function<BucketName, Optional<String>> tenantOfBucket;
    private final Publishers publishers;
    private final MeterRegistry meters;
    private final LeasedQueueConsumer<EventDelivery> consumer;
    private final LongAdder sent = new LongAdder();

    /** The targets whose last delivery failed. */
    private final Set<String> failing = ConcurrentHashMap.newKeySet();

    private volatile boolean closed;

    EventSender(
            Channel metadata,
            EventRecordWriter records,
            EventTargets targets,
            Function<BucketName, Optional<String>> tenantOfBucket,
            Publishers publishers,
            MeterRegistry meters) {
        this.subscriptions = SubscriptionCatalogueGrpc.newBlockingStub(metadata);
        this.records = records;
        this.targets = targets;
        this.tenantOfBucket = tenantOfBucket;
        this.publishers = publishers;
        this.meters = meters;
        this.consumer = new LeasedQueueConsumer<>(
                "events",
                CONCURRENCY,
                (_, mayWait) -> lease(mayWait ? WAIT : Duration.ZERO).stream().toList(),
                this::drain,
                delivery -> "the events of " + delivery.getBucket() + " for "
                        + delivery.getLease().getTarget());
    }

    @Override
    public Duration run() throws InterruptedException {
        List<EventTarget> defined = targets.all();
        publishers.retain(defined);
        return defined.isEmpty() ? PAUSE_WITHOUT_TARGETS : consumer.run();
    }

    @Override
    public String progress() {
        return sent + " done";
    }

    /** Waits for this long if there is nothing to send. */
    private Optional<EventDelivery> lease(Duration wait) {
        LeaseDeliveryRequest request = LeaseDeliveryRequest.newBuilder()
                .setWaitMillis((int) wait.toMillis())
                .build();
        EventDelivery delivery = callOnce(subscriptions, wait, catalogue -> catalogue.leaseDelivery(request));
        return delivery.hasLease() ? Optional.of(delivery) : Optional.empty();
    }

    /** Continues at once, because the call that waits for work would notice the end of a lease only after a pause. */
    private void drain(EventDelivery first) {
        try {
            Optional<EventDelivery> next = Optional.of(first);
            while (next.isPresent()) {
                BackgroundTask.noteProgress();
                ReportDeliveryRequest report = deliver(next.get());
                var _ = callWithRetries(() -> subscriptions.reportDelivery(report));
                next = closed ? Optional.empty() : lease(Duration.ZERO);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Logs only the first failure of a target, and the end of its failures. */
    private ReportDeliveryRequest deliver(EventDelivery delivery) throws InterruptedException {
        String id = delivery.getLease().getTarget();
        Optional<EventTarget> target = targets.find(id);
        ReportDeliveryRequest report = new DeliveryAttempt(
                        delivery,
                        (event, rule) -> publish(
                                target.orElseThrow(() -> new IOException("the target is not defined")),
                                delivery.getBucket(),
                                message(delivery, event, rule)))
                .run();
        if (report.getProblem().isEmpty() && delivery.getFailures() > 0 && failing.remove(id)) {
            LOG.info("A target accepts events again: {}", id);
        } else if (!report.getProblem().isEmpty() && failing.add(id)) {
            LOG.warn("A target does not accept events, which will be sent again: {}: {}", id, report.getProblem());
        }
        return report;
    }

    /** The id includes the target, because several of them may lead to one stream, which would drop repetitions. */
    private Publisher.Message message(EventDelivery delivery, Event event, NotificationRule rule) {
        return new Publisher.Message(
                delivery.getLease().getTarget() + "/" + event.getCursor(),
                delivery.getBucket() + "/" + event.getKey(),
                records.write(delivery.getBucket(), event, rule.id(), rule.nameOf(event), delivery.getSequencerBase()));
    }

    private void publish(EventTarget target, String bucket, Publisher.Message message)
            throws IOException, InterruptedException {
        if (closed) {
            throw new InterruptedException("the gateway is stopping");
        }
        String outcome = "failed";
        try {
            requireOpen(target, bucket);
            publishers.publish(target, message);
            outcome = "done";
            sent.increment();
        } catch (Publisher.RefusedException e) {
            outcome = "refused";
            throw e;
        } finally {
            meters.counter("anvil.events.sent", "target", target.id(), "outcome", outcome)
                    .increment();
        }
    }

    /** The tenant may have lost the target since it subscribed. A deleted bucket still sends its last events. */
    private void requireOpen(EventTarget target, String bucket) throws Publisher.RefusedException {
        Optional<String> tenant = Optional.of(bucket)
                .filter(BucketName::isValid)
                .map(BucketName::new)
                .flatMap(tenantOfBucket);
        if (tenant.isPresent() && !target.isOpenTo(tenant.get())) {
            throw new Publisher.RefusedException("the tenants of the target do not include " + tenant.get());
        }
    }

    /** Lets the running deliveries report, so that another gateway need not wait for the end of their leases. */
    @Override
    public void close() {
        closed = true;
        try {
            boolean _ = consumer.awaitEnd(STOP_TIMEOUT);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
