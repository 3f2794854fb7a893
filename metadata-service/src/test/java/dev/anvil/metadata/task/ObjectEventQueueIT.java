package dev.anvil.metadata.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.queue.ObjectEvent;
import dev.anvil.metadata.Invariants;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.database.LongPoll;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ObjectEventQueueIT {
    private static final Duration LEASE = Duration.ofMinutes(1);

    @Test
    void changesOfABucketWithNotificationsCreateEvents() throws InterruptedException {
        try (RegionalCatalogue catalogue = new RegionalCatalogue()) {
            ObjectEventQueue events = new ObjectEventQueue(catalogue.database);
            BucketId bucket = catalogue.bucket(Versioning.OFF);
            catalogue.put(bucket, "before", 10);
            catalogue.buckets.setNotifications(bucket, new BucketName("photos"), "<rules/>");
            catalogue.put(bucket, "a", 10);
            catalogue.put(bucket, "a", 20);
            catalogue.commits.copy(RegionalCatalogue.copy(bucket, "a", bucket, "b"));
            catalogue.delete(bucket, "a");
            catalogue.delete(bucket, "missing");
            assertThat(catalogue.buckets.setVersioning(bucket, Versioning.ENABLED))
                    .isTrue();
            catalogue.delete(bucket, "b");
            catalogue.buckets.setNotifications(bucket, new BucketName("photos"), null);
            catalogue.put(bucket, "after", 10);

            List<ObjectEvent> leased = lease(events);
            assertThat(leased)
                    .extracting(event -> event.type() + " " + event.key())
                    .containsExactlyInAnyOrder(
                            "ObjectCreated:Put a",
                            "ObjectCreated:Put a",
                            "ObjectCreated:Copy b",
                            "ObjectRemoved:Delete a",
                            "ObjectRemoved:DeleteMarkerCreated b");
            assertThat(leased).allSatisfy(event -> {
                assertThat(event.bucket()).isEqualTo("photos");
                assertThat(event.notifications()).as("removed since").isEmpty();
            });
            assertThat(lease(events)).as("while they are leased").isEmpty();
            events.retry(leased.getFirst().id(), Duration.ZERO);
            assertThat(lease(events)).singleElement().returns(2, ObjectEvent::attempts);
            leased.stream().skip(1).forEach(event -> events.complete(event.id()));
            assertThat(drop(catalogue, "1 day")).isZero();
            assertThat(drop(catalogue, "0 days")).as("the last one").isEqualTo(1);
            assertThat(catalogue
                            .jdbc
                            .sql("select count(*) from event")
                            .query(Integer.class)
                            .single())
                    .isZero();
            catalogue.usage.aggregate();
            Invariants.hold(catalogue);
        }
    }

    private static int drop(RegionalCatalogue catalogue, String memory) {
        return catalogue
                .jdbc
                .sql("select drop_events(?::interval, 100)")
                .param(memory)
                .query(Integer.class)
                .single();
    }

    private static List<ObjectEvent> lease(ObjectEventQueue events) throws InterruptedException {
        return events.lease(100, LEASE, new LongPoll(Duration.ZERO, () -> true));
    }
}
