package dev.anvil.metadata.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.admin.v1.EventTargetStatus;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.feed.FeedCursor;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.database.LongPoll;
import dev.anvil.metadata.v1.EventDelivery;
import dev.anvil.metadata.v1.ReportDeliveryRequest;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class SubscriptionStoreIT {
    private static final String SHOP = "arn:minio:sqs::shop:webhook";
    private static final String ORDERS = "arn:minio:sqs:us-east-1:orders:kafka";

    @AutoClose
    private final RegionalCatalogue catalogue = new RegionalCatalogue();

    private final SubscriptionStore store =
            new SubscriptionStore(catalogue.database, new FeedStore(catalogue.database, RegionalCatalogue.DIGESTS));
    private final BucketId bucket = catalogue.bucket(Versioning.OFF);

    @Test
    void eachTargetHasItsOwnPositionFromItsSubscriptionOn() throws InterruptedException {
        put("before");
        subscribe(bucket, SHOP);
        put("a");
        subscribe(bucket, SHOP, ORDERS, "arn:aws:sns:us-east-1:111122223333:shop");
        put("b");

        EventDelivery shop = lease().orElseThrow();
        EventDelivery orders = lease().orElseThrow();
        assertThat(keys(shop)).containsExactly("a", "b");
        assertThat(keys(orders)).containsExactly("b");
        assertThat(lease()).as("while both are leased").isEmpty();

        report(shop, "down", "");
        report(orders, "", "");
        assertThat(store.targets())
                .map(status -> status.getTarget() + " " + status.getWaiting() + " " + status.getProblem())
                .containsExactly("kafka/orders 0 ", "webhook/shop 1 down");
        EventDelivery again = lease().orElseThrow();
        assertThat(keys(again)).containsExactly("b");
        assertThat(again.getFailures()).isEqualTo(1);

        subscribe(bucket, ORDERS);
        assertThat(store.targets()).hasSize(1);
    }

    @Test
    void anotherGatewayTakesOverALeaseThatHasEnded() throws InterruptedException {
        subscribe(bucket, SHOP);
        put("a");
        EventDelivery lost = lease().orElseThrow();
        catalogue.database.update("update subscription set due = now()");

        assertThat(lease().orElseThrow().getEventsList()).isEqualTo(lost.getEventsList());
        put("b");
        report(lost, "", "");
        assertThat(lease()).as("the late report has not ended the new lease").isEmpty();
    }

    @Test
    void aTargetWithManyBucketsLeavesPermitsToOthers() throws InterruptedException {
        for (int number = 0; number < 7; number++) {
            BucketId other = catalogue.bucket(Versioning.OFF);
            subscribe(other, number < 6 ? SHOP : ORDERS);
            catalogue.put(other, "a", 1);
        }
        for (int number = 0; number < 4; number++) {
            assertThat(lease().orElseThrow().getLease().getTarget()).isEqualTo("webhook/shop");
        }
        assertThat(lease().orElseThrow().getLease().getTarget()).isEqualTo("kafka/orders");
    }

    @Test
    void refusedEventsAreListedAndSentAgain() throws InterruptedException {
        subscribe(bucket, SHOP);
        put("a", "b", "c", "d");
        report(lease().orElseThrow(), "", "too\0large", "", "invalid", "");
        assertThat(lease()).isEmpty();
        assertThat(forgetRefusals()).isZero();
        assertThat(store.refusals("webhook/shop", "", 10))
                .map(refusal -> refusal.getKey() + " " + refusal.getReason())
                .containsExactly("c invalid", "a too large");
        assertThatThrownBy(() -> store.resend("webhook/shop", "other")).hasMessageContaining("no bucket 'other'");

        assertThat(store.resend("webhook/shop", "photos")).isEqualTo(2);
        EventDelivery again = lease().orElseThrow();
        assertThat(keys(again)).containsExactly("a", "c");
        report(again, "", "", "still invalid");

        assertThat(lease()).isEmpty();
        assertThat(store.targets()).containsExactly(status(1, 0));
        subscribe(bucket);
        assertThat(forgetRefusals()).isEqualTo(1);
    }

    @Test
    void eventsThatExpireBeforeTheyAreSentAreCounted() throws InterruptedException {
        subscribe(bucket, SHOP);
        put("a", "b", "c");
        report(lease().orElseThrow(), "down", "invalid");
        catalogue.database.update("update feed_event set event.occurred = now() - interval '1 hour'");
        catalogue.database.call("select drop_oldest_events(?, now(), 1, 100)", bucket.value());

        assertThat(store.targets().getFirst().getLagSeconds()).isGreaterThanOrEqualTo(3_600);
        assertThat(forgetRefusals()).isEqualTo(1);
        EventDelivery rest = lease().orElseThrow();
        assertThat(keys(rest)).containsExactly("c");
        report(rest, "", "");
        assertThat(store.targets()).containsExactly(status(0, 1));
    }

    private int forgetRefusals() {
        return catalogue.database.value(Integer.class, "select forget_refusals(100)");
    }

    private void put(String... keys) {
        Stream.of(keys).forEach(key -> catalogue.put(bucket, key, 1));
    }

    private void subscribe(BucketId subscribed, String... arns) {
        catalogue.buckets.setNotifications(subscribed, new BucketName("photos"), arns.length == 0 ? null : rules(arns));
    }

    private static String rules(String... arns) {
        return Stream.of(arns)
                .map(arn -> "<QueueConfiguration><Queue>" + arn + "</Queue></QueueConfiguration>")
                .collect(Collectors.joining());
    }

    /** Skips the pauses between deliveries. */
    private Optional<EventDelivery> lease() throws InterruptedException {
        catalogue.database.update("update subscription set due = least(due, now()) where lease is null");
        return store.lease(new LongPoll(Duration.ZERO, () -> true));
    }

    private void report(EventDelivery delivery, String problem, String... refusals) {
        var report =
                ReportDeliveryRequest.newBuilder().setLease(delivery.getLease()).setProblem(problem);
        for (int i = 0; i < refusals.length; i++) {
            report.addSettledBuilder()
                    .setPosition(FeedCursor.positionOf(delivery.getEvents(i).getCursor()))
                    .setRefusal(refusals[i]);
        }
        store.report(report.build());
    }

    private static List<String> keys(EventDelivery delivery) {
        return delivery.getEventsList().stream().map(event -> event.getKey()).toList();
    }

    private static EventTargetStatus status(long refused, long expired) {
        return EventTargetStatus.newBuilder()
                .setTarget("webhook/shop")
                .setBuckets(1)
                .setRefused(refused)
                .setExpired(expired)
                .build();
    }
}
