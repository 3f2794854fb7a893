package dev.anvil.gateway.background.event;

import dev.anvil.catalogue.feed.FeedEvent;
import dev.anvil.catalogue.queue.EventDelivery;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.background.LeasedQueueConsumer;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Leases the next events of buckets, sends them to their targets, and reports how far it has come. */
final class EventSender implements BackgroundTask.Work, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EventSender.class);

    /** The catalogue lets one target have only a few of these places. */
    private static final int CONCURRENCY = 128;

    private static final Duration WAIT = Duration.ofSeconds(20);
    private static final Duration PAUSE_WITHOUT_TARGETS = Duration.ofSeconds(5);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    private final Subscriptions subscriptions;
    private final EventRecordWriter records;
    private final EventTargets targets;
    private final Publishers publishers;
    private final MeterRegistry meters;
    private final LeasedQueueConsumer<EventDelivery> consumer;
    private final LongAdder sent = new LongAdder();

    /** The targets whose last delivery failed. */
    private final Set<String> failing = ConcurrentHashMap.newKeySet();

    private volatile boolean closed;

    EventSender(
            Subscriptions subscriptions,
            EventRecordWriter records,
            EventTargets targets,
            Publishers publishers,
            MeterRegistry meters) {
        this.subscriptions = subscriptions;
        this.records = records;
        this.targets = targets;
        this.publishers = publishers;
        this.meters = meters;
        this.consumer = new LeasedQueueConsumer<>(
                "events",
                CONCURRENCY,
                (_, mayWait) -> subscriptions.lease(mayWait ? WAIT : Duration.ZERO).stream()
                        .toList(),
                this::drain);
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

    /** Continues at once, because the call that waits for work would notice the end of a lease only after a pause. */
    private void drain(EventDelivery first) {
        try {
            Optional<EventDelivery> next = Optional.of(first);
            while (next.isPresent()) {
                subscriptions.report(deliver(next.get()));
                next = closed ? Optional.empty() : subscriptions.lease(Duration.ZERO);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Logs only the first failure of a target, and the end of its failures. */
    private EventDelivery.Report deliver(EventDelivery delivery) throws InterruptedException {
        String id = delivery.lease().target();
        Optional<EventTarget> target = targets.find(id);
        EventDelivery.Report report = new DeliveryAttempt(
                        delivery,
                        (event, rule) -> publish(
                                target.orElseThrow(() -> new IOException("the target is not defined")),
                                message(delivery, event, rule)))
                .run();
        if (report.problem().isEmpty() && delivery.failures() > 0 && failing.remove(id)) {
            LOG.info("A target accepts events again: {}", id);
        } else if (!report.problem().isEmpty() && failing.add(id)) {
            LOG.warn("A target does not accept events, which will be sent again: {}: {}", id, report.problem());
        }
        return report;
    }

    /** The id includes the target, because several of them may lead to one stream, which would drop repetitions. */
    private Publisher.Message message(EventDelivery delivery, FeedEvent event, NotificationRule rule) {
        return new Publisher.Message(
                delivery.lease().target() + "/" + event.cursor(),
                delivery.bucket() + "/" + event.key().value(),
                records.write(delivery.bucket(), event, rule.id(), rule.nameOf(event), delivery.sequencerBase()));
    }

    private void publish(EventTarget target, Publisher.Message message) throws IOException, InterruptedException {
        if (closed) {
            throw new InterruptedException("the gateway is stopping");
        }
        String outcome = "failed";
        try {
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
