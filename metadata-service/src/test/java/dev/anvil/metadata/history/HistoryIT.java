package dev.anvil.metadata.history;

import static dev.anvil.runtime.message.ProtoTimestamps.instant;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.anvil.admin.v1.FindObjectsOfBlobsResponse;
import dev.anvil.admin.v1.ObjectOfBlobs;
import dev.anvil.api.v1.BucketChange;
import dev.anvil.api.v1.Difference;
import dev.anvil.api.v1.Differences;
import dev.anvil.api.v1.History;
import dev.anvil.api.v1.MassDeletion;
import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.Retention;
import dev.anvil.catalogue.attribute.RetentionMode;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.feed.Feeds;
import dev.anvil.catalogue.listing.ObjectSummary;
import dev.anvil.catalogue.listing.VersionQuery;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.blob.BlobReferenceFinder;
import dev.anvil.metadata.blob.DeletionHalt;
import dev.anvil.metadata.bucket.HistorySettings;
import dev.anvil.metadata.usage.BucketUsage;
import dev.anvil.model.BlobId;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.PointInTime;
import dev.anvil.model.Quota;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Examples of what the history does. {@link HistoryModelIT} combines its operations at random. */
class HistoryIT {
    private static final HistoryFixture HISTORY = new HistoryFixture();
    private static final RegionalCatalogue CATALOGUE = HISTORY.catalogue;

    private final Instant tomorrow = Instant.now().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.SECONDS);

    private final BucketId bucket = HISTORY.bucket(Versioning.OFF);

    @AfterAll
    static void close() {
        HISTORY.close();
    }

    @ParameterizedTest
    @EnumSource(Versioning.class)
    void undeleteBringsTheLastStateOfDeletedKeysBackAndChangesNoOthers(Versioning versioning) {
        BucketId bucket = HISTORY.bucket(versioning);
        CATALOGUE.put(bucket, "a/earlier", 1);
        CATALOGUE.delete(bucket, "a/earlier");
        PointInTime since = HISTORY.now(bucket).at();
        for (String key : List.of("a/deleted", "a/kept", "b")) {
            CATALOGUE.put(bucket, key, 2);
            HISTORY.putMultipart(bucket, key, 3);
        }
        CATALOGUE.delete(bucket, "a/deleted");
        CATALOGUE.delete(bucket, "a/deleted");
        CATALOGUE.delete(bucket, "b");

        BucketChange change = HISTORY.run(ChangeRequest.undelete(bucket, since, "a/", false));

        assertThat(HISTORY.sizes(bucket)).isEqualTo(Map.of("a/deleted", 3L, "a/kept", 3L));
        assertThat(change).extracting("added", "replaced", "deleted", "bytes").containsExactly(1L, 0L, 0L, 3L);
        HISTORY.run(ChangeRequest.undelete(bucket, null, "", false));
        assertThat(HISTORY.sizes(bucket)).containsOnlyKeys("a/earlier", "a/deleted", "a/kept", "b");
    }

    @Test
    void aBranchCanUndeleteWhatItInherited() {
        CATALOGUE.put(bucket, "k", 1);
        BucketId branch = HISTORY.branch(bucket);
        BucketId inner = HISTORY.branch(branch);
        CATALOGUE.delete(inner, "k");
        HISTORY.run(ChangeRequest.merge(branch, inner, false));

        HISTORY.run(ChangeRequest.undelete(branch, null, "k", true));
        HISTORY.run(ChangeRequest.undelete(inner, null, "k", true));

        assertThat(HISTORY.sizes(branch)).isEqualTo(Map.of("k", 1L)).isEqualTo(HISTORY.sizes(inner));
    }

    @Test
    void aRestoreOfAVersionedBucketOnlyAddsVersionsAndGivesThemTheRetention() {
        BucketId bucket = HISTORY.bucket(Versioning.ENABLED);
        CATALOGUE.put(bucket, "k", 1);
        BucketId past = HISTORY.now(bucket);
        CATALOGUE.put(bucket, "k", 2);
        CATALOGUE.put(bucket, "new", 3);
        Retention retention = new Retention(RetentionMode.COMPLIANCE, tomorrow);
        UUID change = HISTORY.changes.start(ChangeRequest.restore(bucket, past, "", false), retention);

        HISTORY.advanceWhile(BucketChange.State.PREPARING, bucket, change);
        ObjectVersion published = CATALOGUE.get(bucket, "k");
        assertThat(CATALOGUE.get(bucket, "k", published.version())).isEqualTo(published);
        refused(RefusalReason.CATALOGUE_AWAY, () -> versions(bucket));
        HISTORY.advanceWhile(BucketChange.State.APPLYING, bucket, change);

        assertThat(CATALOGUE.get(bucket, "k").version()).isEqualTo(published.version());
        assertThat(versions(bucket)).containsExactly("k 1", "k 2", "k 1", "new 0", "new 3");
        refused(RefusalReason.OBJECT_LOCKED, () -> CATALOGUE.delete(bucket, "k", published.version()));
        refused(RefusalReason.OBJECT_LOCKED, () -> HISTORY.histories.purge(bucket, new ObjectKey("k"), null));
    }

    @Test
    void aRestoreIntoAnotherBucketNeedsAnEmptyPrefixAndCopiesNoAcl() {
        CATALOGUE.put(bucket, "a/k", 1);
        CATALOGUE.updates.putAcl(bucket, new ObjectKey("a/k"), null, null, "public", null);
        BucketId target = HISTORY.bucket(Versioning.OFF);
        CATALOGUE.put(target, "other", 2);

        refused(RefusalReason.BUCKET_NOT_EMPTY, () -> HISTORY.run(ChangeRequest.restore(target, bucket, "", false)));
        HISTORY.run(ChangeRequest.restore(target, bucket, "a/", false));

        assertThat(HISTORY.sizes(target)).isEqualTo(Map.of("a/k", 1L, "other", 2L));
        assertThat(CATALOGUE.get(target, "a/k").attributes()).isEqualTo(ObjectAttributes.NONE);
    }

    @Test
    void aPageOfDifferencesNeverLeavesThePrefix() {
        BucketId empty = HISTORY.now(bucket);
        CATALOGUE.put(bucket, "a", 1);
        CATALOGUE.put(bucket, "b/k", 1);

        Differences page = HISTORY.changes.preview(
                ChangeRequest.restore(bucket, empty, "b/", false),
                Base64.getUrlEncoder().encodeToString("a".getBytes(StandardCharsets.UTF_8)));

        assertThat(page.getDifferencesList()).map(Difference::getKey).containsExactly("b/k");
    }

    @Test
    void aPageOfDifferencesEndsAtASize() {
        ChangeRequest restore = ChangeRequest.restore(bucket, HISTORY.snapshot(bucket, "empty"), "", false);
        List<String> keys = IntStream.range(1_000, 1_520)
                .mapToObj(number -> number + "k".repeat(1_020))
                .toList();
        keys.forEach(key -> CATALOGUE.put(bucket, key, 1));

        Differences page = HISTORY.changes.preview(restore, "");

        assertThat(page.getDifferencesList().size()).isEqualTo(512);
        assertThat(Base64.getUrlDecoder().decode(page.getNextPageToken()))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo(keys.get(512));
    }

    @Test
    void aListingOfThePastContinuesAfterManyKeysThatDidNotExist() {
        CATALOGUE.put(bucket, "z/old", 1);
        BucketId past = HISTORY.snapshot(bucket, "before");
        IntStream.range(0, 30).forEach(i -> CATALOGUE.put(bucket, "z/new-" + i, 1));
        List<String> listed = new ArrayList<>();
        int pages = 0;
        for (String after = ""; after != null; pages++) {
            Map<String, Object> first = CATALOGUE
                    .jdbc
                    .sql("select kind, key from list_layers(?, 'before', '', '/', ?, 10, 2)")
                    .params(past.value(), after)
                    .query()
                    .singleRow();
            after = Objects.equals(first.get("kind"), 2) ? String.valueOf(first.get("key")) : null;
            if (after == null) {
                listed.add(String.valueOf(first.get("key")));
            }
        }

        assertThat(listed).containsExactly("z/");
        assertThat(pages).isGreaterThan(2);
    }

    @Test
    void expiredHistoryReleasesItsBlobsUnlessASnapshotHoldsThem() {
        CATALOGUE.put(bucket, "k", 10);
        BucketId snapshot = HISTORY.snapshot(bucket, "held");
        CATALOGUE.put(bucket, "k", 20);
        BucketId past = HISTORY.now(bucket);
        BlobId second = CATALOGUE.get(bucket, "k").blobs().findFirst().orElseThrow();
        CATALOGUE.delete(bucket, "k");
        assertThat(CATALOGUE.reclaims()).doesNotContain(second);
        assertThat(usage()).isEqualTo(new BucketUsage(0, 0, 0, 0, 30, 10, 1_025, 1_025));

        HISTORY.histories.setRetention(bucket, Duration.ZERO);

        assertThat(CATALOGUE.reclaims()).contains(second);
        assertThat(usage()).isEqualTo(new BucketUsage(0, 0, 0, 0, 10, 10, 1_025, 0));
        assertThat(HISTORY.sizes(snapshot)).isEqualTo(Map.of("k", 10L));
        refused(RefusalReason.INVALID_ARGUMENT, () -> HISTORY.sizes(past));
        refused(RefusalReason.BUCKET_NOT_EMPTY, () -> CATALOGUE.buckets.markDeletedIfEmpty(bucket));

        HISTORY.snapshots.delete(bucket, new PointInTime.SnapshotName("held"));
        CATALOGUE.expireHistory();

        assertThat(usage()).isEqualTo(BucketUsage.ZERO);
        refused(RefusalReason.NO_SUCH_BUCKET, () -> HISTORY.sizes(snapshot));
    }

    @ParameterizedTest
    @CsvSource({"OFF, ObjectRemoved:Delete", "ENABLED, ObjectRemoved:DeleteMarkerCreated"})
    void restoresAndMergesCreateOneEventForEachChangedKey(Versioning versioning, String removal) {
        BucketId bucket = HISTORY.bucket(versioning);
        Stream.of("deleted", "replaced", "same").forEach(key -> CATALOGUE.put(bucket, key, 1));
        BucketId past = HISTORY.now(bucket);
        CATALOGUE.delete(bucket, "deleted");
        CATALOGUE.put(bucket, "replaced", 2);
        CATALOGUE.put(bucket, "new", 3);
        CATALOGUE.buckets.setNotifications(bucket, new BucketName("photos"), "<rules/>");

        HISTORY.run(ChangeRequest.restore(bucket, past, "", false));
        BucketId branch = HISTORY.branch(bucket);
        HISTORY.putMultipart(branch, "added", 4);
        CATALOGUE.delete(branch, "same");
        HISTORY.run(ChangeRequest.merge(bucket, branch, false));
        CATALOGUE.put(branch, "conflict", 5);
        CATALOGUE.put(branch, "refused", 5);
        CATALOGUE.put(bucket, "conflict", 6);
        HISTORY.run(ChangeRequest.merge(bucket, branch, false));

        assertThat(CATALOGUE.feeds.readAfter(bucket, 0, 100).getEventsList())
                .map(event -> Feeds.s3Name(event) + " " + event.getKey())
                .containsExactlyInAnyOrder(
                        "ObjectCreated:Copy deleted",
                        removal + " new",
                        "ObjectCreated:Copy replaced",
                        "ObjectCreated:Copy added",
                        removal + " same",
                        "ObjectCreated:Put conflict");
    }

    @Test
    void theVersionsOfRestoresAndMergesAreReplicatedInTheirOrder() {
        BucketId bucket = HISTORY.bucket(Versioning.ENABLED);
        CATALOGUE.database.call("select start_replication(?, false, 0)", bucket.value());
        CATALOGUE.put(bucket, "k", 1);
        BucketId past = HISTORY.now(bucket);
        CATALOGUE.put(bucket, "k", 2);
        CATALOGUE.put(bucket, "new", 3);

        UUID change = HISTORY.changes.start(ChangeRequest.restore(bucket, past, "", false), null);
        HISTORY.advanceWhile(BucketChange.State.PREPARING, bucket, change);
        // The restore is visible, but its rows are not applied yet.
        CATALOGUE.put(bucket, "k", 4);
        HISTORY.advanceWhile(BucketChange.State.APPLYING, bucket, change);
        BucketId branch = HISTORY.branch(bucket);
        HISTORY.putMultipart(branch, "k", 5);
        HISTORY.run(ChangeRequest.merge(bucket, branch, false));

        assertThat(column("""
                        select u.key || ' ' || v.size
                        from unreplicated_version u left join object_version v using (bucket_id, key, version_id)
                        where u.bucket_id = ? order by u.key desc, u.position""", bucket).reversed())
                .containsExactly("k 5", "k 4", "k 1", "k 2", "k 1", "new 0", "new 3")
                .isEqualTo(versions(bucket));
    }

    /** A step of a restore holds the lock of the bucket alone, and none of a key. */
    @Test
    void aRestoredVersionIsReplicatedAlsoIfTheVersionBeforeItIsCompletedDuringTheStep() {
        BucketId bucket = HISTORY.bucket(Versioning.ENABLED);
        CATALOGUE.put(bucket, "k", 1);
        BucketId past = HISTORY.now(bucket);
        CATALOGUE.database.call("select start_replication(?, false, 0)", bucket.value());
        CATALOGUE.put(bucket, "k", 2);
        UUID change = HISTORY.changes.start(ChangeRequest.restore(bucket, past, "", false), null);
        HISTORY.advanceWhile(BucketChange.State.PREPARING, bucket, change);

        List<@Nullable String> next =
                CATALOGUE.overlap(() -> HISTORY.changes.advance(change, 1, Duration.ZERO), () -> column("""
                        select next.version_id::text
                        from unreplicated_version done,
                            complete_replication(done.bucket_id, done.key, done.position, '1 minute', 0) next
                        where done.bucket_id = ?""", bucket));

        assertThat(next).containsExactly(CATALOGUE.get(bucket, "k").version().hyphenated());
    }

    @ParameterizedTest
    @EnumSource(Versioning.class)
    void anExpiredObjectStaysInSnapshotsAndIsNotExpiredAgainAfterItsRestore(Versioning versioning) {
        BucketId bucket = HISTORY.bucket(versioning);
        HISTORY.putMultipart(bucket, "k", 7);
        ObjectVersion listed = CATALOGUE.get(bucket, "k");
        BucketId snapshot = HISTORY.snapshot(bucket, "before");
        BucketId branch = HISTORY.branch(bucket);
        // As the lifecycle worker sends them.
        WritePreconditions unchanged =
                WritePreconditions.unchanged(listed.etag().value(), listed.modified());
        DeletionRequest expiration = new DeletionRequest(new ObjectKey("k"), null, unchanged);

        CATALOGUE.deletions.delete(bucket, expiration);
        if (versioning == Versioning.ENABLED) {
            CATALOGUE.deletions.delete(bucket, new DeletionRequest(new ObjectKey("k"), listed.version(), unchanged));
        }
        HISTORY.histories.setRetention(bucket, Duration.ZERO);

        assertThat(CATALOGUE.reclaims())
                .doesNotContainAnyElementsOf(listed.blobs().toList());
        assertThat(HISTORY.sizes(bucket)).isEmpty();
        assertThat(List.of(snapshot, branch))
                .allSatisfy(state -> assertThat(HISTORY.sizes(state)).isEqualTo(Map.of("k", 7L)));

        UUID change = HISTORY.changes.start(ChangeRequest.restore(bucket, snapshot, "", false), null);
        HISTORY.advanceWhile(BucketChange.State.PREPARING, bucket, change);
        refused(RefusalReason.PRECONDITION_FAILED, () -> CATALOGUE.deletions.delete(bucket, expiration));
        HISTORY.advanceWhile(BucketChange.State.APPLYING, bucket, change);
        refused(RefusalReason.PRECONDITION_FAILED, () -> CATALOGUE.deletions.delete(bucket, expiration));
        assertThat(HISTORY.sizes(bucket)).isEqualTo(Map.of("k", 7L));
    }

    @Test
    void theExpirationOfAVersionFromAWholeSecondSparesALaterOneOfThatSecond() {
        Instant modified = await().until(this::putAndReadTime, time -> time.getNano() > 1_000_000);
        WritePreconditions earlier = WritePreconditions.unchanged(null, modified.truncatedTo(ChronoUnit.SECONDS));
        DeletionRequest expiration = new DeletionRequest(new ObjectKey("k"), null, earlier);

        refused(RefusalReason.PRECONDITION_FAILED, () -> CATALOGUE.deletions.delete(bucket, expiration));
    }

    private Instant putAndReadTime() {
        CATALOGUE.put(bucket, "k", 1);
        return CATALOGUE.get(bucket, "k").modified().truncatedTo(ChronoUnit.MILLIS);
    }

    @Test
    void theVerificationTellsBlobsOfTheHistoryFromThoseOfCurrentObjects() {
        HISTORY.putMultipart(bucket, "k", 1);
        BucketId snapshot = HISTORY.snapshot(bucket, "held");
        CATALOGUE.put(bucket, "k", 2);
        HISTORY.histories.setRetention(bucket, Duration.ZERO);
        CATALOGUE.expireHistory();
        BlobId held = CATALOGUE.get(snapshot, "k").blobs().findFirst().orElseThrow();
        BlobId current = CATALOGUE.get(bucket, "k").blobs().findFirst().orElseThrow();

        BlobReferenceFinder finder = new BlobReferenceFinder(CATALOGUE.database);
        List<ObjectOfBlobs> references = new ArrayList<>();
        String next = "";
        do {
            FindObjectsOfBlobsResponse page = finder.find(List.of(held, current), next);
            references.addAll(page.getObjectsList());
            next = page.getNext();
        } while (!next.isEmpty());

        assertThat(references)
                .extracting(
                        object -> IdBytesConverter.bucket(object.getBucketId()),
                        object -> IdBytesConverter.blobs(object.getBlobIdsList()),
                        object -> object.getVersionId().endsWith(" (history)"))
                .containsExactlyInAnyOrder(tuple(bucket, List.of(held), true), tuple(bucket, List.of(current), false));
    }

    /** The statements for ordinary puts replace only rows that are not marked as copies. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPutOverARestoredObjectIsADifference(boolean copied) {
        CATALOGUE.put(bucket, "k", 1);
        BucketId first = HISTORY.now(bucket);
        CATALOGUE.delete(bucket, "k");
        HISTORY.run(ChangeRequest.restore(bucket, first, "", false));
        CATALOGUE
                .jdbc
                .sql("update object_version set copied = ? where bucket_id = ?")
                .params(copied, bucket.value())
                .update();
        CATALOGUE.put(bucket, "k", 2);

        HISTORY.run(ChangeRequest.restore(bucket, first, "", false));

        assertThat(HISTORY.sizes(bucket)).isEqualTo(Map.of("k", 1L));
    }

    @Test
    void largeObjectsAfterSmallOnesAreDroppedOnlyAsFarAsNeeded() {
        try (HistoryFixture alone = new HistoryFixture()) {
            HistoryEviction eviction = new HistoryEviction(
                    alone.catalogue.database, alone.catalogue.expiry, Optional.empty(), Optional.empty());
            BucketId bucket = alone.bucket(Versioning.OFF);
            for (int i = 0; i < 14; i++) {
                alone.catalogue.put(bucket, "k" + i, i % 7 < 3 ? 1 : 1_000);
                alone.catalogue.delete(bucket, "k" + i);
            }

            assertThat(eviction.dropOldest(500)).isEqualTo(1_003);
            assertThat(eviction.dropOldest(3_000)).isEqualTo(3_000);
            AtomicInteger steps = new AtomicInteger();
            assertThat(alone.catalogue.expiry.dropWhile(bucket, () -> steps.incrementAndGet() <= 3))
                    .as("for a quota")
                    .isEqualTo(1_003);
        }
    }

    @Test
    void contentThatAnObjectSharesIsNoSpaceOfTheHistory() {
        try (HistoryFixture alone = new HistoryFixture()) {
            BucketId files = alone.bucket(Versioning.OFF);
            alone.catalogue.put(files, "back/whole", 1_000);
            alone.putMultipart(files, "back/parts", 200);
            alone.catalogue.put(files, "gone", 30);
            alone.sizes(files).keySet().forEach(key -> alone.catalogue.delete(files, key));
            alone.run(ChangeRequest.undelete(files, null, "back/", false));

            assertThat(spaceOf(alone).read().getObjectBytes()).isEqualTo(1_200);
            assertThat(spaceOf(alone).read().getHistoryBytes()).isEqualTo(30);
        }
    }

    @Test
    void copiesAmongObjectsDoNotHideTheSpaceOfTheHistory() {
        try (HistoryFixture alone = new HistoryFixture()) {
            BucketId files = alone.bucket(Versioning.OFF);
            alone.catalogue.put(files, "original", 1_000);
            for (String key : List.of("copy", "deleted-copy")) {
                alone.catalogue.commits.copy(RegionalCatalogue.copy(files, "original", files, key));
            }
            alone.catalogue.put(files, "whole", 30);
            alone.putMultipart(files, "parts", 200);
            List.of("whole", "parts", "deleted-copy").forEach(key -> alone.catalogue.delete(files, key));

            assertThat(spaceOf(alone).read().getHistoryBytes()).isEqualTo(230);
            assertThat(spaceOf(alone).read().getObjectBytes()).isEqualTo(1_000);
        }
    }

    private static SpaceReader spaceOf(HistoryFixture history) {
        return new SpaceReader(history.catalogue.database, new HistorySettings(Duration.ofDays(1), Duration.ZERO));
    }

    @Test
    void theOldestRowsOfTheLargestHistoryAreDroppedFirst() {
        try (HistoryFixture alone = new HistoryFixture()) {
            HistoryEviction eviction = new HistoryEviction(
                    alone.catalogue.database, alone.catalogue.expiry, Optional.empty(), Optional.empty());
            List<BucketId> buckets = List.of(alone.bucket(Versioning.OFF), alone.bucket(Versioning.OFF));
            for (int i = 0; i < 6; i++) {
                alone.catalogue.put(buckets.get(Math.min(i, 1)), "k" + i, 100);
                alone.catalogue.delete(buckets.get(Math.min(i, 1)), "k" + i);
            }

            DeletionHalt halt = new DeletionHalt(alone.catalogue.database);
            halt.noteSeenEpoch(halt.state().getEpoch() + 1);
            assertThat(eviction.makeRoom(250, 1).getFreeSoon())
                    .as("while no shards are deleted")
                    .isFalse();
            SpaceReader space = spaceOf(alone);
            assertThat(space.read().getDeletionHalted()).isTrue();
            halt.resume();
            assertThat(eviction.makeRoom(700, 601).getFreeSoon())
                    .as("all history is too little")
                    .isFalse();
            assertThat(space.read().getDeletionHalted()).isFalse();
            assertThat(space.read().getShortenedForSpace().getBuckets()).isZero();
            assertThat(space.read().getHistoryBytes()).isEqualTo(600);

            assertThat(eviction.makeRoom(0, 250).getFreeSoon()).isFalse();
            for (int gateway = 0; gateway < 3; gateway++) {
                var _ = eviction.makeRoom(250, 1);
            }
            assertThat(eviction.makeRoom(0, 250).getFreeSoon()).isTrue();
            assertThat(space.read().getShortenedForSpace().getBuckets()).isOne();
            assertThat(space.read().getShortenedForQuota().getBuckets()).isZero();
            assertThat(space.read().getDeletedBytes())
                    .isEqualTo(300 + space.read().getParityBytes());
            assertThat(alone.catalogue
                            .jdbc
                            .sql("select key from object_history")
                            .query(String.class)
                            .list())
                    .containsExactlyInAnyOrder("k0", "k4", "k5");

            alone.catalogue.usage.aggregate();
            eviction.makeRoomForDeletions();
            alone.catalogue.put(buckets.getFirst(), "k6", 100);
            alone.catalogue.delete(buckets.getFirst(), "k6");
            eviction.makeRoomForDeletions();
            eviction.makeRoomForDeletions();

            assertThat(eviction.dropOldest(1_000)).isEqualTo(300);
        }
    }

    @Test
    void nothingRemovesALockedSnapshotOrItsObjects() {
        PointInTime.SnapshotName name = new PointInTime.SnapshotName("locked");
        CATALOGUE.put(bucket, "k", 1);
        BucketId branch = HISTORY.branch(bucket);
        HISTORY.snapshots.create(branch, name, tomorrow);
        CATALOGUE.delete(bucket, "k");
        CATALOGUE.delete(branch, "k");

        refused(RefusalReason.OBJECT_LOCKED, () -> HISTORY.snapshots.delete(branch, name));
        refused(RefusalReason.OBJECT_LOCKED, () -> HISTORY.snapshots.lock(branch, name, tomorrow.minusSeconds(1)));
        refused(RefusalReason.OBJECT_LOCKED, () -> HISTORY.histories.purge(bucket, new ObjectKey("k"), null));
        refused(RefusalReason.OBJECT_LOCKED, () -> HISTORY.discard(branch));
        refused(RefusalReason.BUCKET_NOT_EMPTY, () -> CATALOGUE.buckets.markDeletedIfEmpty(branch));
        refused(RefusalReason.BUCKET_NOT_EMPTY, () -> CATALOGUE.buckets.markDeletedIfEmpty(bucket));
        CATALOGUE.expiry.dropWhile(bucket, () -> true);
        CATALOGUE.expiry.dropWhile(branch, () -> true);

        assertThat(HISTORY.sizes(branch.at(name))).isEqualTo(Map.of("k", 1L));
    }

    @Test
    void aPurgeRemovesTheContentFromTheHistorySnapshotsAndBranches() {
        CATALOGUE.put(bucket, "k", 1);
        BucketId snapshot = HISTORY.snapshot(bucket, "first");
        HISTORY.putMultipart(bucket, "k", 2);
        List<BlobId> blobs = Stream.of(snapshot, bucket)
                .flatMap(state -> CATALOGUE.get(state, "k").blobs())
                .toList();
        BucketId tagged = HISTORY.branch(bucket);
        HISTORY.tag(tagged, "k", "v");
        BucketId overwritten = HISTORY.branch(bucket);
        CATALOGUE.put(overwritten, "k", 3);
        refused(RefusalReason.INVALID_BUCKET_STATE, () -> HISTORY.histories.purge(tagged, new ObjectKey("k"), null));

        assertThat(HISTORY.histories.purge(bucket, new ObjectKey("k"), null)).isEqualTo(2);

        assertThat(List.of(bucket, snapshot, tagged))
                .allSatisfy(state -> assertThat(HISTORY.sizes(state)).isEmpty());
        assertThat(HISTORY.sizes(overwritten)).isEqualTo(Map.of("k", 3L));
        assertThat(CATALOGUE.reclaims()).containsAll(blobs);
    }

    @Test
    void aSnapshotContainsWhatWasWrittenWhileTheClockWasAhead() {
        CATALOGUE.put(bucket, "k", 1);
        for (String shift : List.of("object_version set since = since", "usage_delta set changed = changed")) {
            CATALOGUE
                    .jdbc
                    .sql("update " + shift + " + '1 hour' where bucket_id = ?")
                    .param(bucket.value())
                    .update();
        }

        BucketId snapshot = HISTORY.snapshot(bucket, "late");
        CATALOGUE.put(bucket, "k", 2);
        CATALOGUE.put(bucket, "new", 3);

        assertThat(HISTORY.sizes(snapshot)).isEqualTo(Map.of("k", 1L));
    }

    @Test
    void schedulesThatAreDueShareASnapshotWhichExpires() {
        List<BucketSnapshotStore.Schedule> schedules = List.of(
                new BucketSnapshotStore.Schedule(Duration.ofDays(1), Duration.ofDays(2), true),
                new BucketSnapshotStore.Schedule(Duration.ofDays(7), Duration.ofDays(30), false));
        HISTORY.snapshots.setSchedules(bucket, schedules);
        assertThat(HISTORY.snapshots.followSchedules()).isTrue();
        HISTORY.snapshots.setSchedules(bucket, schedules);
        assertThat(HISTORY.snapshots.followSchedules()).isFalse();

        assertThat(HISTORY.snapshots.schedules(bucket))
                .map(stored -> new BucketSnapshotStore.Schedule(
                        Duration.ofSeconds(stored.getEvery().getSeconds()),
                        Duration.ofSeconds(stored.getKeep().getSeconds()),
                        stored.getLocked()))
                .isEqualTo(schedules);
        assertThat(HISTORY.snapshots.list(bucket)).singleElement().satisfies(snapshot -> {
            assertThat(snapshot.getName()).startsWith("auto-");
            assertThat(Duration.between(instant(snapshot.getLockedUntil()), instant(snapshot.getExpires()))
                            .toDays())
                    .isEqualTo(28);
        });
        CATALOGUE
                .jdbc
                .sql("update snapshot set expires = now(), locked_until = now() where bucket_id = ?")
                .param(bucket.value())
                .update();
        HISTORY.snapshots.followSchedules();
        assertThat(HISTORY.snapshots.list(bucket)).isEmpty();
    }

    @Test
    void aMassDeletionIsReportedWithTheTimeThatUndoesIt() {
        List<String> keys = IntStream.range(0, 150).mapToObj(i -> "k" + i).toList();
        keys.forEach(key -> CATALOGUE.put(bucket, key, 1));
        keys.subList(0, 50).forEach(key -> CATALOGUE.delete(bucket, key));
        assertThat(massDeletion()).isNull();

        keys.subList(50, 150).forEach(key -> CATALOGUE.put(bucket, key, 2));

        MassDeletion deletion = Objects.requireNonNull(massDeletion());
        assertThat(deletion.getObjects()).isEqualTo(150);
        BucketId before = bucket.at(PointInTime.parse(deletion.getUndoAt()));
        HISTORY.run(ChangeRequest.restore(bucket, before, "", false));
        assertThat(HISTORY.sizes(bucket).values()).hasSize(150).containsOnly(1L);
        assertThat(massDeletion()).isNull();
    }

    @Test
    void overwritesByAnArchiveAreAMassDeletion() {
        BucketId archive = HISTORY.stagingBucket();
        for (int i = 0; i < 120; i++) {
            CATALOGUE.put(bucket, "k" + i, 1);
            CATALOGUE.put(archive, "k" + (i + 10), 2);
        }

        HISTORY.run(ChangeRequest.extract(bucket, archive));

        MassDeletion deletion = Objects.requireNonNull(massDeletion());
        assertThat(deletion.getObjects()).isEqualTo(110);
        assertThat(HISTORY.sizes(bucket.at(PointInTime.parse(deletion.getUndoAt())))
                        .values())
                .hasSize(120)
                .containsOnly(1L);
    }

    @ParameterizedTest
    @CsvSource({
        "OFF, 140, 4, true",
        "OFF, 139, , false",
        "OFF, , 3, false",
        "ENABLED, 240, 4, true",
        "ENABLED, 239, , false"
    })
    void aMergeIsRefusedIfItWouldExceedTheQuota(
            Versioning versioning, @Nullable Long bytes, @Nullable Long objects, boolean fits) {
        BucketId bucket = HISTORY.bucket(versioning);
        CATALOGUE.put(bucket, "replaced", 60);
        CATALOGUE.put(bucket, "deleted", 40);
        BucketId branch = HISTORY.branch(bucket);
        CATALOGUE.put(branch, "replaced", 100);
        CATALOGUE.put(branch, "added", 30);
        CATALOGUE.put(branch, "empty", 0);
        CATALOGUE.delete(branch, "deleted");
        // The bucket has three rows, and the merge stages four.
        long metadata = 7 * 1_024L
                + String.join("", "replaced", "deleted", "meanwhile", "replaced", "added", "empty", "deleted")
                        .length();
        UUID change = HISTORY.changes.start(
                ChangeRequest.merge(bucket, branch, false),
                null,
                new Quota(bytes == null ? null : bytes + metadata, objects));
        CATALOGUE.put(bucket, "meanwhile", 10);
        Map<String, Long> before = HISTORY.sizes(bucket);

        if (fits) {
            var _ = HISTORY.changes.await(bucket, change, Duration.ofMinutes(1));
            assertThat(usage(bucket))
                    .extracting(BucketUsage::bytes, BucketUsage::objects)
                    .containsExactly(bytes, objects);
        } else {
            refused(RefusalReason.QUOTA_EXCEEDED, () -> HISTORY.changes.await(bucket, change, Duration.ofMinutes(1)));
            assertThat(HISTORY.sizes(bucket)).isEqualTo(before);
            assertThat(HISTORY.run(ChangeRequest.merge(bucket, branch, false)).getAdded())
                    .as("a later merge without a quota")
                    .isEqualTo(2);
        }
    }

    @Test
    void aRestoreThatAddsNothingIsAcceptedBeyondTheQuota() {
        CATALOGUE.put(bucket, "k", 10);
        BucketId past = HISTORY.now(bucket);
        CATALOGUE.put(bucket, "k", 11);

        UUID change = HISTORY.changes.start(ChangeRequest.restore(bucket, past, "", false), null, new Quota(0L, 0L));

        assertThat(HISTORY.changes.await(bucket, change, Duration.ofMinutes(1)).getReplaced())
                .isEqualTo(1);
    }

    @Test
    void aMassDeletionBeginsWithTheFirstDeletionOfItsFirstBatch() {
        IntStream.range(0, 100).forEach(i -> CATALOGUE.put(bucket, "k" + i, 1));
        CATALOGUE.database.call("""
                select count(*) from delete_objects(array(
                    select jsonb_populate_record(null::deletion, jsonb_build_object('bucket_id', bucket_id, 'key', key))
                    from object_version where bucket_id = ?), '30s')""", bucket.value());
        OffsetDateTime first = CATALOGUE.database.value(
                OffsetDateTime.class, "select min(until) from object_history where bucket_id = ?", bucket.value());

        assertThat(massDeletion())
                .extracting(deletion -> instant(deletion.getStarted()))
                .isEqualTo(first.toInstant());
    }

    @Test
    void theUsualRateOfDeletionsIsNotReported() {
        CATALOGUE
                .jdbc
                .sql("insert into removal_count values (?, now() - interval '1 day', now() - interval '1 day', 100)")
                .param(bucket.value())
                .update();
        IntStream.range(0, 220).forEach(i -> CATALOGUE.put(bucket, "k" + i % 110, 1));

        assertThat(massDeletion()).isNull();
    }

    private @Nullable MassDeletion massDeletion() {
        CATALOGUE.usage.aggregate();
        CATALOGUE.database.call("select examine_removals(buckets_to_examine())");
        History history = HISTORY.histories.describe(bucket);
        return history.hasMassDeletion() ? history.getMassDeletion() : null;
    }

    private BucketUsage usage() {
        return usage(bucket);
    }

    private static BucketUsage usage(BucketId bucket) {
        return CATALOGUE.usage.of(List.of(bucket));
    }

    private static List<String> versions(BucketId bucket) {
        return CATALOGUE.listings.versions(new VersionQuery(bucket, "", "", "", "", 100)).entries().stream()
                .map(ObjectSummary.class::cast)
                .map(version -> version.key() + " " + version.size())
                .toList();
    }

    private static List<@Nullable String> column(String sql, BucketId bucket) {
        return CATALOGUE.jdbc.sql(sql).param(bucket.value()).query(String.class).list();
    }

    private static void refused(RefusalReason reason, ThrowingCallable call) {
        assertThatExceptionOfType(ServiceFailure.class)
                .isThrownBy(call)
                .extracting(ServiceFailure::refusal)
                .isEqualTo(reason);
    }
}
