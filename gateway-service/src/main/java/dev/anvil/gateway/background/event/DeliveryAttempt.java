package dev.anvil.gateway.background.event;

import dev.anvil.api.v1.Event;
import dev.anvil.broker.Publisher;
import dev.anvil.catalogue.feed.FeedCursor;
import dev.anvil.catalogue.feed.Feeds;
import dev.anvil.metadata.v1.EventDelivery;
import dev.anvil.metadata.v1.ReportDeliveryRequest;
import dev.anvil.metadata.v1.ReportDeliveryRequest.Settled;
import dev.anvil.model.FailureMessage;
import dev.anvil.s3.error.S3ErrorException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Sends the events of one delivery. Different keys are sent at the same time, and the events of a key one after the
 * other, each after the confirmation of the one before.
 */
final class DeliveryAttempt {
    /** An event that the target fails to process this often counts as refused, if the target accepts other events. */
    static final int FAILURES_BEFORE_REFUSAL = 5;

    private static final int CONCURRENCY = 8;

    /** No message begins later, so that other buckets of a slow target get their turn. */
    private static final Duration TURN = Duration.ofSeconds(10);

    /** Leaves time for the report, before another gateway may send the same keys. */
    private static final Duration DEADLINE = Feeds.DELIVERY_LEASE.minusSeconds(15);

    private final EventDelivery delivery;
    private final Map<Event, NotificationRule> wanted = new LinkedHashMap<>();
    private final Sender sender;
    private final long begun = System.nanoTime();
    private final Set<Event> accepted = ConcurrentHashMap.newKeySet();
    private final Map<Event, String> refusals = new ConcurrentHashMap<>();
    private final Set<Event> unprocessed = ConcurrentHashMap.newKeySet();
    private final AtomicReference<@Nullable String> firstProblem = new AtomicReference<>();
    private volatile boolean stopped;

    interface Sender {
        void send(Event event, NotificationRule rule) throws IOException, InterruptedException;
    }

    DeliveryAttempt(EventDelivery delivery, Sender sender) {
        this.delivery = delivery;
        this.sender = sender;
    }

    /** A target gets one message, even if several of its rules match. An event that a purge has erased has no key. */
    private void matchRules() {
        List<NotificationRule> rules =
                NotificationRules.parse(delivery.getNotifications().getBytes(StandardCharsets.UTF_8)).rules().stream()
                        .filter(rule -> rule.target().equals(delivery.getLease().getTarget()))
                        .toList();
        for (Event event : delivery.getEventsList()) {
            rules.stream()
                    .filter(rule -> !event.getKey().isEmpty() && rule.matches(rule.nameOf(event), event.getKey()))
                    .findFirst()
                    .ifPresent(rule -> wanted.put(event, rule));
        }
    }

    ReportDeliveryRequest run() throws InterruptedException {
        ReportDeliveryRequest.Builder report =
                ReportDeliveryRequest.newBuilder().setLease(delivery.getLease());
        try {
            matchRules();
        } catch (S3ErrorException _) {
            // Without a report, the bucket would keep one of the few leases that all buckets of the target share.
            return report.setProblem("the notification rules of the bucket '" + delivery.getBucket()
                            + "' cannot be read: set them again")
                    .build();
        }
        List<Event> events = List.copyOf(wanted.keySet());
        if (delivery.getFailures() == 0 || events.isEmpty()) {
            send(events);
        } else {
            probe(events);
        }
        List<Settled> settled = delivery.getEventsList().stream()
                .takeWhile(
                        event -> !wanted.containsKey(event) || accepted.contains(event) || refusals.containsKey(event))
                .map(event -> Settled.newBuilder()
                        .setPosition(FeedCursor.positionOf(event.getCursor()))
                        .setRefusal(refusals.getOrDefault(event, ""))
                        .build())
                .toList();
        return report.addAllSettled(settled)
                .setProblem(settled.size() == delivery.getEventsCount() ? "" : problem())
                .build();
    }

    /** After a failure only the first event is sent, because later ones would be repeated if it failed again. */
    private void probe(List<Event> events) throws InterruptedException {
        Event first = events.getFirst();
        send(List.of(first));
        if (unprocessed.contains(first) && isLastChance()) {
            send(events.stream()
                    .filter(event -> !event.getKey().equals(first.getKey()))
                    .toList());
            if (!accepted.isEmpty()) {
                refusals.put(first, problem());
            }
        }
    }

    private boolean isLastChance() {
        return delivery.getFailures() + 1 >= FAILURES_BEFORE_REFUSAL;
    }

    private String problem() {
        return Objects.requireNonNullElse(firstProblem.get(), "");
    }

    /** Each lane keeps the order of the feed, so that few events lie behind a gap when the attempt stops. */
    private void send(List<Event> events) throws InterruptedException {
        List<Callable<Object>> lanes = events.stream()
                .collect(Collectors.groupingBy(
                        event -> Math.floorMod(event.getKey().hashCode(), CONCURRENCY)))
                .values()
                .stream()
                .map(lane -> Executors.callable(() -> sendInOrder(lane)))
                .toList();
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        try {
            for (Future<Object> lane :
                    threads.invokeAll(lanes, DEADLINE.minus(elapsed()).toNanos(), TimeUnit.NANOSECONDS)) {
                if (lane.state() != Future.State.SUCCESS) {
                    stop(
                            lane.isCancelled()
                                    ? "the target did not answer in time"
                                    : FailureMessage.of(lane.exceptionNow()));
                }
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private void sendInOrder(List<Event> events) {
        Set<String> blocked = new HashSet<>();
        for (Event event : events) {
            if (stopped) {
                return;
            }
            if (!blocked.contains(event.getKey()) && !settle(event)) {
                blocked.add(event.getKey());
            }
            if (elapsed().compareTo(TURN) > 0) {
                return;
            }
        }
    }

    private boolean settle(Event event) {
        try {
            sender.send(event, Objects.requireNonNull(wanted.get(event)));
            accepted.add(event);
        } catch (Publisher.RefusedException e) {
            refusals.put(event, FailureMessage.of(e));
        } catch (Publisher.ProcessingException e) {
            unprocessed.add(event);
            firstProblem.compareAndSet(null, FailureMessage.of(e));
            if (!isLastChance()) {
                stopped = true;
            }
            return false;
        } catch (IOException e) {
            stop(FailureMessage.of(e));
            return false;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            stopped = true;
            return false;
        }
        return true;
    }

    private void stop(String problem) {
        firstProblem.compareAndSet(null, problem);
        stopped = true;
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - begun);
    }
}
