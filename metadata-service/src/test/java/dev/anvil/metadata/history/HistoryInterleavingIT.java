package dev.anvil.metadata.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.api.v1.BucketChange;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.PointInTime;
import dev.anvil.model.VersionId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Operations that consist of several transactions, with other operations between those in a fixed order. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HistoryInterleavingIT {
    private final HistoryFixture history = new HistoryFixture();
    private final RegionalCatalogue catalogue = history.catalogue;

    @AfterAll
    void close() {
        history.close();
    }

    @Test
    void aPurgeDoesNotRevealAVersionThatADeleteMarkerHidesInALockedSnapshot() {
        BucketId bucket = history.bucket(Versioning.ENABLED);
        catalogue.put(bucket, "key", 1);
        catalogue.delete(bucket, "key");
        PointInTime.SnapshotName name = new PointInTime.SnapshotName("locked");
        history.snapshots.create(bucket, name, Instant.now().plus(Duration.ofDays(1)));
        catalogue.delete(bucket, "key", catalogue.find(bucket, "key").version());

        boolean more;
        do {
            more = purgePage(bucket, 1);
            assertThat(history.sizes(bucket.at(name))).isEmpty();
        } while (more);

        assertThat(history.sizes(bucket)).isEmpty();
        assertThat(historyRows(bucket)).isZero();
    }

    @Test
    void aPageOfAPurgeIsBoundedIfTheTagsOfTheObjectChangedOften() {
        BucketId bucket = history.bucket(Versioning.OFF);
        history.putMultipart(bucket, "key", 1);
        for (int change = 0; change < 5; change++) {
            history.tag(bucket, "key", "v" + change);
        }

        assertThat(purgePage(bucket, 2)).isTrue();
        assertThat(historyRows(bucket)).isEqualTo(3);

        history.histories.purge(bucket, new ObjectKey("key"), null);
        assertThat(historyRows(bucket)).isZero();
    }

    @Test
    void aPurgedObjectDoesNotReturnWithAnUndeletionThatHadStagedIt() {
        BucketId bucket = history.bucket(Versioning.OFF);
        catalogue.put(bucket, "key", 1);
        catalogue.delete(bucket, "key");
        UUID change = history.changes.start(ChangeRequest.undelete(bucket, null, "", false), null);
        history.changes.advance(change, 10, Duration.ZERO);
        catalogue.expiry.dropWhile(bucket, () -> true);

        history.histories.purge(bucket, new ObjectKey("key"), null);

        assertThat(ChangeExecutor.isRunning(history.changes.await(bucket, change, Duration.ofMinutes(1))))
                .isFalse();
        assertThat(history.sizes(bucket)).isEmpty();
    }

    @Test
    void aPublishedRestoreKeepsAllVersionsIfVersioningIsSuspendedBeforeItIsApplied() {
        BucketId bucket = history.bucket(Versioning.OFF);
        catalogue.put(bucket, "key", 1);
        BucketId snapshot = history.snapshot(bucket, "first");
        catalogue.put(bucket, "key", 2);
        VersionId replaced = catalogue.get(bucket, "key").version();
        catalogue.buckets.setVersioning(bucket, Versioning.ENABLED);
        UUID change = history.changes.start(ChangeRequest.restore(bucket, snapshot, "", false), null);
        history.advanceWhile(BucketChange.State.PREPARING, bucket, change);
        VersionId restored = catalogue.get(bucket, "key").version();

        catalogue.buckets.setVersioning(bucket, Versioning.SUSPENDED);
        history.advanceWhile(BucketChange.State.APPLYING, bucket, change);

        assertThat(catalogue.get(bucket, "key", replaced).size()).isEqualTo(2);
        assertThat(catalogue.get(bucket, "key", restored).size()).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource(Versioning.class)
    void anArchiveAndAMergeThatOverwritesReplaceWhatChangedWhileTheyWerePrepared(Versioning versioning) {
        BucketId bucket = history.bucket(versioning);
        catalogue.put(bucket, "tagged", 1);
        long size = 1;
        for (ChangeRequest request : List.of(
                ChangeRequest.extract(bucket, history.stagingBucket()),
                ChangeRequest.merge(bucket, history.branch(bucket), true))) {
            size++;
            catalogue.put(request.source(), "tagged", size);
            catalogue.put(request.source(), "written", size);
            UUID change = history.changes.start(request, null);
            history.tag(bucket, "tagged", "later");
            catalogue.put(bucket, "written", 9);

            var _ = history.changes.await(bucket, change, Duration.ofMinutes(1));

            assertThat(history.sizes(bucket))
                    .as("%s", request.kind())
                    .isEqualTo(Map.of("tagged", size, "written", size));
        }
    }

    @Test
    void anUndeletionIgnoresKeysThatWereDeletedEarlierAndWhoseVersionsExpiredSince() {
        BucketId bucket = history.bucket(Versioning.ENABLED);
        catalogue.put(bucket, "old", 1);
        VersionId old = catalogue.get(bucket, "old").version();
        catalogue.delete(bucket, "old");
        catalogue.put(bucket, "recent", 2);
        VersionId recent = catalogue.get(bucket, "recent").version();
        PointInTime after = history.now(bucket).at();
        catalogue.delete(bucket, "old", old);
        catalogue.delete(bucket, "recent");
        catalogue.delete(bucket, "recent", recent);

        history.run(ChangeRequest.undelete(bucket, after, "", false));

        assertThat(history.sizes(bucket)).isEqualTo(Map.of("recent", 2L));
    }

    @Test
    void aScheduleContinuesAfterTheClockWasAhead() {
        BucketId bucket = history.bucket(Versioning.OFF);
        history.snapshots.setSchedules(
                bucket, List.of(new BucketSnapshotStore.Schedule(Duration.ofHours(1), Duration.ofDays(1), true)));
        catalogue.jdbc.sql("update snapshot_schedule set due = due + '1 year'").update();

        history.snapshots.followSchedules();
        history.snapshots.followSchedules();

        assertThat(history.snapshots.list(bucket)).hasSize(1);
    }

    private boolean purgePage(BucketId bucket, int rows) {
        return catalogue.database.statement(jdbc -> jdbc.sql("select more from purge_object(?, 'key', null, ?, '30s')")
                .params(bucket.value(), rows)
                .query(Boolean.class)
                .single());
    }

    private long historyRows(BucketId bucket) {
        return history.count("select count(*) from object_history where bucket_id = '" + bucket.value() + "'");
    }
}
