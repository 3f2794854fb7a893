package dev.anvil.gateway.background.event;

import dev.anvil.catalogue.queue.ObjectEvent;
import dev.anvil.gateway.background.event.EventSettings.Webhook;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.background.LeasedQueueConsumer;
import dev.anvil.s3.error.S3ErrorException;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leases events and sends each to the webhooks of the rules that match. An event is repeated until all of them have
 * accepted it, so webhooks can receive it more than once.
 */
final class EventSender implements BackgroundTask.Work {
    private static final Logger LOG = LoggerFactory.getLogger(EventSender.class);
    private static final int CONCURRENCY = 16;
    private static final Duration LEASE = Duration.ofSeconds(60);
    private static final Duration WAIT = Duration.ofSeconds(20);
    private static final Duration PAUSE_WITHOUT_WEBHOOKS = Duration.ofSeconds(5);

    /** The longest pause between two attempts is about an hour. */
    private static final int MAX_EXPONENT = 12;

    /** About a quarter of an hour. */
    private static final int ATTEMPTS_WITHOUT_WEBHOOK = 10;

    private static final int SUCCESS = 2;
    private static final int CLASS_OF_STATUS = 100;

    private final EventQueue queue;
    private final EventRecordWriter records;
    private final WebhookRegistry webhooks;
    private final LeasedQueueConsumer<ObjectEvent> consumer;
    private final WebhookClient client;
    private final MeterRegistry meters;
    /** Webhooks that do not respond must not occupy all places. */
    private final Semaphore placesOfFailing = new Semaphore(CONCURRENCY / 4);
    /** The webhooks whose last request failed. */
    private final Set<String> failing = ConcurrentHashMap.newKeySet();

    EventSender(
            EventQueue queue,
            EventRecordWriter records,
            WebhookRegistry webhooks,
            WebhookClient client,
            MeterRegistry meters) {
        this.queue = queue;
        this.records = records;
        this.webhooks = webhooks;
        this.client = client;
        this.meters = meters;
        this.consumer =
                new LeasedQueueConsumer<>("events", CONCURRENCY, limit -> queue.lease(limit, LEASE, WAIT), this::send);
    }

    @Override
    public Duration run() throws InterruptedException {
        return webhooks.isEmpty() ? PAUSE_WITHOUT_WEBHOOKS : consumer.run();
    }

    @Override
    public String progress() {
        return consumer.progress();
    }

    private void send(ObjectEvent event) {
        // A webhook gets one request, even if several rules match.
        Map<String, NotificationRule> matching = new LinkedHashMap<>();
        for (NotificationRule rule : rulesOf(event)) {
            if (rule.matches(event.type(), event.key().value())) {
                matching.putIfAbsent(rule.webhook(), rule);
            }
        }
        boolean accepted = true;
        for (NotificationRule rule : matching.values()) {
            accepted &= send(event, rule);
        }
        if (accepted) {
            queue.complete(event);
        } else {
            queue.retry(event, Duration.ofSeconds(1L << Math.clamp(event.attempts() - 1, 0, MAX_EXPONENT)));
        }
    }

    /** Returns whether the webhook has accepted the event. */
    private boolean send(ObjectEvent event, NotificationRule rule) {
        String name = rule.webhook();
        Webhook webhook = webhooks.find(name).orElse(null);
        if (webhook == null) {
            // It may have been added to the settings of other gateways already. Otherwise it was removed.
            report(name, "it is missing in the settings of this gateway");
            return event.attempts() > ATTEMPTS_WITHOUT_WEBHOOK;
        }
        boolean failed = failing.contains(name);
        if (failed && !placesOfFailing.tryAcquire()) {
            return false;
        }
        try {
            String problem = post(webhook, records.write(event, rule));
            report(name, problem);
            return problem.isEmpty();
        } finally {
            if (failed) {
                placesOfFailing.release();
            }
        }
    }

    private static List<NotificationRule> rulesOf(ObjectEvent event) {
        if (event.notifications().isEmpty()) {
            return List.of();
        }
        try {
            return NotificationRules.parse(event.notifications().getBytes(StandardCharsets.UTF_8))
                    .rules();
        } catch (S3ErrorException e) {
            throw new IllegalStateException("invalid notifications of bucket " + event.bucket(), e);
        }
    }

    /** Returns why the webhook has not accepted the request, or an empty string. */
    private String post(Webhook webhook, String body) {
        try {
            int status = client.post(webhook, body);
            return status / CLASS_OF_STATUS == SUCCESS ? "" : "status " + status;
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** Logs only the first failure, and the end of the failures. */
    private void report(String webhook, String problem) {
        meters.counter("anvil.events.sent", "webhook", webhook, "outcome", problem.isEmpty() ? "done" : "failed")
                .increment();
        if (problem.isEmpty() && failing.remove(webhook)) {
            LOG.info("Webhook '{}' accepts events again", webhook);
        } else if (!problem.isEmpty() && failing.add(webhook)) {
            LOG.warn("Webhook '{}' does not accept events, which will be sent again: {}", webhook, problem);
        }
    }
}
