package dev.anvil.gateway.background.event;

import dev.anvil.catalogue.feed.FeedEvent;
import dev.anvil.catalogue.queue.EventDelivery;
import dev.anvil.model.FailureMessage;
import dev.anvil.model.ObjectKey;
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
    private static final Duration DEADLINE = EventDelivery.LEASE.minusSeconds(15);

    private final EventDelivery delivery;
    private final Map<FeedEvent, NotificationRule> wanted = new LinkedHashMap<>();
    private final Sender sender;
    private final long begun = System.nanoTime();
    private final Set<FeedEvent> accepted = ConcurrentHashMap.newKeySet();
    private final Map<FeedEvent, String> refusals = new ConcurrentHashMap<>();
    private final Set<FeedEvent> unprocessed = ConcurrentHashMap.newKeySet();
    private final AtomicReference<@Nullable String> firstProblem = new AtomicReference<>();
    private volatile boolean stopped;

    interface Sender {
        void send(FeedEvent event, NotificationRule rule) throws IOException, InterruptedException;
    }

    DeliveryAttempt(EventDelivery delivery, Sender sender) {
        this.delivery = delivery;
        this.sender = sender;
    }

    /** A target gets one message, even if several of its rules match. */
    private void matchRules() {
        List<NotificationRule> rules =
                NotificationRules.parse(delivery.notifications().getBytes(StandardCharsets.UTF_8)).rules().stream()
                        .filter(rule -> rule.target().equals(delivery.lease().target()))
                        .toList();
        for (FeedEvent event : delivery.events()) {
            rules.stream()
                    .filter(rule -> rule.matches(rule.nameOf(event), event.key().value()))
                    .findFirst()
                    .ifPresent(rule -> wanted.put(event, rule));
        }
    }

    EventDelivery.Report run() throws InterruptedException {
        try {
            matchRules();
        } catch (S3ErrorException _) {
            // Without a report, the bucket would keep one of the few leases that all buckets of the target share.
            return new EventDelivery.Report(
                    delivery.lease(),
                    List.of(),
                    "the notification rules of the bucket '" + delivery.bucket() + "' cannot be read: set them again");
        }
        List<FeedEvent> events = List.copyOf(wanted.keySet());
        if (delivery.failures() == 0 || events.isEmpty()) {
            send(events);
        } else {
            probe(events);
        }
        List<EventDelivery.Settled> settled = delivery.events().stream()
                .takeWhile(
                        event -> !wanted.containsKey(event) || accepted.contains(event) || refusals.containsKey(event))
                .map(event -> new EventDelivery.Settled(event.cursor().position(), refusals.getOrDefault(event, "")))
                .toList();
        return new EventDelivery.Report(
                delivery.lease(), settled, settled.size() == delivery.events().size() ? "" : problem());
    }

    /** After a failure only the first event is sent, because later ones would be repeated if it failed again. */
    private void probe(List<FeedEvent> events) throws InterruptedException {
        FeedEvent first = events.getFirst();
        send(List.of(first));
        if (unprocessed.contains(first) && isLastChance()) {
            send(events.stream()
                    .filter(event -> !event.key().equals(first.key()))
                    .toList());
            if (!accepted.isEmpty()) {
                refusals.put(first, problem());
            }
        }
    }

    private boolean isLastChance() {
        return delivery.failures() + 1 >= FAILURES_BEFORE_REFUSAL;
    }

    private String problem() {
        return Objects.requireNonNullElse(firstProblem.get(), "");
    }

    /** Each lane keeps the order of the feed, so that few events lie behind a gap when the attempt stops. */
    private void send(List<FeedEvent> events) throws InterruptedException {
        List<Callable<Object>> lanes = events.stream()
                .collect(
                        Collectors.groupingBy(event -> Math.floorMod(event.key().hashCode(), CONCURRENCY)))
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

    private void sendInOrder(List<FeedEvent> events) {
        Set<ObjectKey> blocked = new HashSet<>();
        for (FeedEvent event : events) {
            if (stopped) {
                return;
            }
            if (!blocked.contains(event.key()) && !settle(event)) {
                blocked.add(event.key());
            }
            if (elapsed().compareTo(TURN) > 0) {
                return;
            }
        }
    }

    private boolean settle(FeedEvent event) {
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
