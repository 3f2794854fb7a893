package dev.anvil.metadata.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.anvil.api.v1.BucketChange;
import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.Original;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.multipart.CompletedPart;
import dev.anvil.catalogue.multipart.NewUpload;
import dev.anvil.catalogue.multipart.PartCommit;
import dev.anvil.catalogue.multipart.UploadCompletion;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.BucketId;
import dev.anvil.model.Checksum;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.PointInTime;
import dev.anvil.model.Quota;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Operations whose result depends on earlier merges, restores, repairs and changes of versioning. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HistorySequencesIT {
    private static final ObjectKey KEY = new ObjectKey("key");

    private final HistoryFixture history = new HistoryFixture();
    private final RegionalCatalogue catalogue = history.catalogue;

    @AfterAll
    void close() {
        history.close();
    }

    @Test
    void aMergeThatWasUndoneIsPartOfTheNextOne() {
        BucketId site = history.bucket(Versioning.OFF);
        catalogue.put(site, "index", 1);
        catalogue.put(site, "old-script", 1);
        BucketId branch = history.branch(site);
        catalogue.put(branch, "index", 2);
        catalogue.put(branch, "new-script", 2);
        catalogue.delete(branch, "old-script");
        undo(site, merge(site, branch));
        catalogue.put(branch, "style", 3);

        merge(site, branch);

        assertThat(history.sizes(site)).isEqualTo(Map.of("index", 2L, "new-script", 2L, "style", 3L));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void theNextMergeContinuesFromTheOneThatIsInEffect(int undos) {
        BucketId site = history.bucket(Versioning.OFF);
        BucketId branch = history.branch(site);
        List.of("index", "first", "withdrawn").forEach(key -> catalogue.put(branch, key, 1));
        merge(site, branch);
        catalogue.delete(site, "withdrawn");
        List.of("index", "second").forEach(key -> catalogue.put(branch, key, 2));
        BucketChange last = merge(site, branch);
        for (int i = 0; i < undos; i++) {
            last = undo(site, last);
        }
        List.of("first", "second").forEach(key -> catalogue.delete(branch, key));

        merge(site, branch);

        assertThat(history.sizes(site)).isEqualTo(Map.of("index", 2L));
    }

    @Test
    void aPurgeRemovesMergedContentFromTheBranchAfterTheHistoryHasExpired() {
        BucketId bucket = history.bucket(Versioning.OFF);
        BucketId merged = history.branch(bucket);
        catalogue.put(merged, "key", 1);
        BucketId snapshot = history.snapshot(merged, "first");
        merge(bucket, merged);
        catalogue.put(merged, "key", 2);
        merge(bucket, merged);
        BucketId continued = history.branch(bucket);
        catalogue.put(continued, "other", 3);
        merge(bucket, continued);
        catalogue.put(continued, "key", 4);
        catalogue.put(bucket, "key", 5);
        catalogue.expiry.dropWhile(bucket, () -> true);

        assertThat(history.histories.purge(bucket, KEY, null)).isEqualTo(3);

        assertThat(List.of(snapshot, merged))
                .allSatisfy(state -> assertThat(history.sizes(state)).isEmpty());
        assertThat(history.sizes(continued)).isEqualTo(Map.of("key", 4L, "other", 3L));
    }

    @Test
    void aPurgeReachesContentThatWasMergedThroughTwoLevels() {
        BucketId bucket = history.bucket(Versioning.OFF);
        BucketId middle = history.branch(bucket);
        BucketId merged = history.branch(middle);
        BucketId late = history.branch(middle);
        catalogue.put(merged, "key", 1);
        catalogue.put(late, "key", 3);
        merge(middle, merged);
        merge(bucket, middle);
        catalogue.put(middle, "key", 2);
        merge(bucket, middle);
        history.run(ChangeRequest.merge(middle, late, true));
        List.of(bucket, middle).forEach(each -> catalogue.expiry.dropWhile(each, () -> true));

        history.histories.purge(bucket, KEY, null);

        assertThat(history.sizes(merged)).isEmpty();
        assertThat(List.of(late, middle))
                .as("branches with an object that has never reached the bucket")
                .allSatisfy(branch -> assertThat(history.sizes(branch)).isEqualTo(Map.of("key", 3L)));
    }

    @Test
    void aPurgeReachesTheContentOfAMergeThatWasUndone() {
        BucketId bucket = history.bucket(Versioning.OFF);
        BucketId branch = history.branch(bucket);
        catalogue.put(branch, "key", 1);
        undo(bucket, merge(bucket, branch));
        catalogue.expiry.dropWhile(bucket, () -> true);

        history.histories.purge(bucket, KEY, null);

        merge(bucket, branch);
        assertThat(history.sizes(bucket)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPurgeReachesAnObjectThatABranchHasCopiedOntoItself(boolean multipart) {
        BucketId bucket = history.bucket(Versioning.OFF);
        if (multipart) {
            history.putMultipart(bucket, "key", 1);
        } else {
            catalogue.put(bucket, "key", 1);
        }
        BucketId branch = history.branch(bucket);
        catalogue.commits.copy(RegionalCatalogue.copy(branch, "key", branch, "key"));
        catalogue.commits.copy(RegionalCatalogue.copy(branch, "key", branch, "other"));

        history.histories.purge(bucket, KEY, null);

        assertThat(history.sizes(branch)).containsOnlyKeys("other");
    }

    @ParameterizedTest
    @CsvSource({
        "same, SHA256, other, 1, true",
        "other, SHA256, same, 1, true",
        "other, SHA256, other, 1, false",
        "other, SHA256, same, 2, false",
        // All files that end with their own CRC have the same one.
        "other, CRC32, same, 1, false"
    })
    void aPurgeRemovesACopyWithOtherBytesOnDrivesOrNamesItsBranch(
            String etag, Checksum.Algorithm algorithm, String digest, long size, boolean removed) {
        BucketId bucket = history.bucket(Versioning.OFF);
        put(bucket, 1, "same", algorithm, "same");
        BucketId untouched = history.branch(bucket);
        BucketId branch = history.branch(untouched);
        put(branch, size, etag, algorithm, digest);
        BucketId snapshot = history.snapshot(branch, "copied");
        catalogue.delete(branch, "key");

        history.histories.purge(bucket, KEY, null);

        assertThat(history.sizes(snapshot)).isEqualTo(removed ? Map.of() : Map.of("key", size));
        assertThat(history.histories.branchesWithKey(bucket, KEY)).isEqualTo(removed ? List.of() : List.of(branch));
    }

    /** Commits an object as a gateway does after it has encrypted a copy again. */
    private void put(BucketId bucket, long size, String etag, Checksum.Algorithm algorithm, String digest) {
        Checksum checksum = new Checksum(
                algorithm,
                ByteBuffer.allocate(algorithm == Checksum.Algorithm.CRC32 ? 4 : 32)
                        .putInt(digest.hashCode())
                        .array());
        catalogue.commits.commit(new ObjectCommit(
                bucket,
                KEY,
                RegionalCatalogue.versionId(),
                new UncommittedContent(
                        size,
                        RegionalCatalogue.etag(etag),
                        List.of(StoredChecksum.ofFullObject(checksum)),
                        RegionalCatalogue.blob(size)),
                ObjectAttributes.NONE,
                WritePreconditions.NONE,
                null,
                null));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPurgeReachesTheContentOfMergesThatAreNoLongerListed(boolean undone) {
        BucketId bucket = history.bucket(Versioning.OFF);
        BucketId middle = history.branch(bucket);
        BucketId inner = history.branch(middle);
        catalogue.put(inner, "key", 1);
        BucketId snapshot = history.snapshot(inner, "first");
        merge(middle, inner);
        BucketChange first = merge(bucket, middle);
        catalogue.put(inner, "key", 2);
        merge(middle, inner);
        merge(bucket, middle);
        if (undone) {
            undo(bucket, first);
        }
        catalogue.put(inner, "key", 3);
        BucketId other = history.branch(bucket);
        for (int i = 0; i < 22; i++) {
            merge(middle, inner);
            merge(bucket, other);
        }
        List.of(bucket, middle).forEach(each -> catalogue.expiry.dropWhile(each, () -> true));

        history.histories.purge(bucket, KEY, null);

        assertThat(history.sizes(snapshot)).isEmpty();
        assertThat(history.histories.branchesWithKey(bucket, KEY))
                .as("branches with an object that has never reached the bucket")
                .containsExactly(middle, inner);
        for (BucketId each : List.of(bucket, middle)) {
            assertThat(history.changes.list(each)).hasSize(20);
            assertThat(history.count("select count(*) from bucket_change where bucket_id = '" + each.value() + "'"))
                    .isEqualTo(22);
        }
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aPurgedObjectDoesNotArriveWithARunningMerge(boolean inTarget, boolean staged) {
        BucketId bucket = history.bucket(Versioning.OFF);
        BucketId branch = history.branch(bucket);
        history.putMultipart(branch, "key", 1);
        catalogue.put(branch, "other", 2);
        UUID change = history.changes.start(ChangeRequest.merge(bucket, branch, false), null);
        if (staged) {
            history.changes.advance(change, 10, Duration.ZERO);
        }

        history.histories.purge(inTarget ? bucket : branch, KEY, null);

        history.changes.await(bucket, change, Duration.ofMinutes(1));
        assertThat(List.of(bucket, branch))
                .allSatisfy(state -> assertThat(history.sizes(state)).containsOnlyKeys("other"));
        assertThat(history.state(bucket, change).getAdded()).isEqualTo(1);
        assertThat(history.count("select count(*) from usage_delta where bucket_id = '" + change + "'"))
                .isZero();
    }

    @Test
    void aPurgedObjectDoesNotCountForTheQuotaOfARunningMerge() {
        BucketId bucket = history.bucket(Versioning.OFF);
        catalogue.put(bucket, "key", 1);
        BucketId branch = history.branch(bucket);
        catalogue.put(branch, "key", 10_000);
        catalogue.put(branch, "other", 2);
        UUID change = history.changes.start(ChangeRequest.merge(bucket, branch, false), null, new Quota(2_000L, null));
        history.changes.advance(change, 10, Duration.ZERO);

        history.histories.purge(bucket, KEY, null);
        BucketChange merged = history.changes.await(bucket, change, Duration.ofMinutes(1));

        assertThat(List.of(merged.getAdded(), merged.getReplaced(), merged.getBytes()))
                .containsExactly(1L, 0L, 2L);
        assertThat(history.sizes(bucket)).containsOnlyKeys("other");
    }

    @Test
    void aPurgeDoesNotBringBackWhatAVisibleRestoreOfABranchHasReplaced() {
        BucketId bucket = history.bucket(Versioning.OFF);
        catalogue.put(bucket, "key", 1);
        BucketId branch = history.branch(bucket);
        BucketId snapshot = history.snapshot(branch, "inherited");
        catalogue.put(branch, "key", 2);
        UUID change = history.changes.start(ChangeRequest.restore(branch, snapshot, "", false), null);
        history.advanceWhile(BucketChange.State.PREPARING, branch, change);
        assertThat(history.sizes(branch)).isEqualTo(Map.of("key", 1L));

        history.histories.purge(bucket, KEY, null);
        history.changes.await(branch, change, Duration.ofMinutes(1));

        assertThat(history.sizes(branch)).isEmpty();
    }

    @Test
    void aPurgedObjectDoesNotArriveWithARunningRestoreIntoAnotherBucket() {
        BucketId bucket = history.bucket(Versioning.OFF);
        BucketId target = history.bucket(Versioning.OFF);
        List.of("key", "other").forEach(key -> catalogue.put(bucket, key, 1));
        UUID change = history.changes.start(ChangeRequest.restore(target, bucket, "", false), null);
        history.changes.advance(change, 10, Duration.ZERO);

        history.histories.purge(bucket, KEY, null);

        history.changes.await(target, change, Duration.ofMinutes(1));
        assertThat(history.sizes(target)).containsOnlyKeys("other");
    }

    @Test
    void aMergeCanBeCancelledUntilItIsVisible() {
        BucketId bucket = history.bucket(Versioning.OFF);
        BucketId branch = history.branch(bucket);
        history.putMultipart(branch, "key", 1);
        ChangeRequest request = ChangeRequest.merge(bucket, branch, false);
        UUID cancelled = history.changes.start(request, null);
        history.changes.advance(cancelled, 10, Duration.ZERO);
        catalogue.put(bucket, "written", 2);
        assertThatExceptionOfType(ServiceFailure.class)
                .isThrownBy(() -> history.changes.cancel(branch, cancelled))
                .matches(failure -> failure.is(RefusalReason.NOT_FOUND));

        history.changes.cancel(bucket, cancelled);

        assertThatExceptionOfType(ServiceFailure.class)
                .isThrownBy(() -> history.changes.await(bucket, cancelled, Duration.ofMinutes(1)))
                .withMessageContaining("was cancelled");
        assertThat(history.sizes(bucket)).containsOnlyKeys("written");
        catalogue.expireHistory();
        assertThat(history.count("select count(*) from object_version where bucket_id = '" + cancelled + "'"))
                .isZero();

        UUID next = history.changes.start(request, null);
        // A repeated call does not affect the next change.
        history.changes.cancel(bucket, cancelled);
        history.advanceWhile(BucketChange.State.PREPARING, bucket, next);
        assertThatExceptionOfType(ServiceFailure.class)
                .isThrownBy(() -> history.changes.cancel(bucket, next))
                .withMessageContaining("visible already");
        history.advanceWhile(BucketChange.State.APPLYING, bucket, next);
        assertThat(history.sizes(bucket)).containsOnlyKeys("key", "written");
    }

    @Test
    void versioningCannotBeEnabledUntilARestoreHasEnded() {
        BucketId bucket = history.bucket(Versioning.OFF);
        catalogue.put(bucket, "key", 1);
        BucketId snapshot = history.snapshot(bucket, "first");
        catalogue.put(bucket, "key", 2);
        UUID change = history.changes.start(ChangeRequest.restore(bucket, snapshot, "", false), null);

        for (BucketChange.State state : List.of(BucketChange.State.PREPARING, BucketChange.State.APPLYING)) {
            assertThatExceptionOfType(ServiceFailure.class)
                    .isThrownBy(() -> catalogue.buckets.setVersioning(bucket, Versioning.ENABLED))
                    .matches(failure -> failure.is(RefusalReason.CONFLICT));
            history.advanceWhile(state, bucket, change);
        }

        assertThat(catalogue.buckets.setVersioning(bucket, Versioning.ENABLED)).isTrue();
        assertThat(catalogue.get(bucket, "key", VersionId.NULL).size()).isEqualTo(1);
    }

    @Test
    void aBranchWithManyDeletedObjectsCanBeDeletedOnceItIsEmpty() {
        BucketId bucket = history.bucket(Versioning.OFF);
        List.of("a", "z").forEach(key -> catalogue.put(bucket, key, 1));
        BucketId branch = history.branch(bucket);
        catalogue.delete(branch, "a");
        catalogue.database.update("""
                insert into object_version
                select copy.* from object_version marker, generate_series(1, 22000) as n,
                    jsonb_populate_record(marker, jsonb_build_object('key', 'k' || n)) as copy
                where marker.bucket_id = ?""", branch.value());
        assertThat(catalogue.buckets.markDeletedIfEmpty(branch)).isFalse();

        catalogue.delete(branch, "z");
        catalogue.put(branch, "b", 1);
        assertThat(catalogue.database.value(Boolean.class, "select close_bucket(?, 'y')", branch.value()))
                .as("deleted with an object that was written behind the search")
                .isFalse();

        catalogue.delete(branch, "b");
        assertThat(catalogue.database.value(Boolean.class, "select close_bucket(?, '')", branch.value()))
                .as("one statement has searched all delete markers")
                .isFalse();
        assertThat(catalogue.buckets.markDeletedIfEmpty(branch)).isTrue();
    }

    @Test
    void aPurgeInABranchDoesNotCancelTheDeletionOfAMergedObject() {
        BucketId bucket = history.bucket(Versioning.OFF);
        BucketId branch = history.branch(bucket);
        catalogue.put(branch, "key", 1);
        merge(bucket, branch);
        catalogue.delete(branch, "key");

        assertThatExceptionOfType(ServiceFailure.class)
                .isThrownBy(() -> history.histories.purge(branch, KEY, null))
                .withMessageContaining("purge it there first");

        merge(bucket, branch);
        assertThat(history.sizes(bucket)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUndeletionReturnsTheObjectThatWasWrittenWhileVersioningWasSuspended(boolean olderVersionRemains) {
        BucketId bucket = history.bucket(Versioning.ENABLED);
        catalogue.put(bucket, "key", 1);
        if (!olderVersionRemains) {
            catalogue.delete(bucket, "key", catalogue.get(bucket, "key").version());
        }
        catalogue.buckets.setVersioning(bucket, Versioning.SUSPENDED);
        catalogue.put(bucket, "key", 2);
        catalogue.delete(bucket, "key");
        catalogue.delete(bucket, "key");

        history.run(ChangeRequest.undelete(bucket, null, "", false));

        assertThat(history.sizes(bucket)).isEqualTo(Map.of("key", 2L));
    }

    @Test
    void anUndeletionFindsTheObjectBehindManyDeleteMarkersOfSuspendedVersioning() {
        BucketId bucket = history.bucket(Versioning.ENABLED);
        catalogue.put(bucket, "key", 1);
        catalogue.buckets.setVersioning(bucket, Versioning.SUSPENDED);
        catalogue.put(bucket, "key", 2);
        for (int i = 0; i < 1_100; i++) {
            catalogue.delete(bucket, "key");
        }

        history.run(ChangeRequest.undelete(bucket, null, "", false));

        assertThat(history.sizes(bucket)).isEqualTo(Map.of("key", 2L));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUndeletionReturnsTheOlderVersionIfItWasCurrentAgain(boolean markerFirst) {
        BucketId bucket = history.bucket(Versioning.ENABLED);
        catalogue.put(bucket, "key", 1);
        catalogue.buckets.setVersioning(bucket, Versioning.SUSPENDED);
        catalogue.put(bucket, "key", 2);
        if (markerFirst) {
            catalogue.delete(bucket, "key");
        }
        catalogue.delete(bucket, "key", VersionId.NULL);
        catalogue.delete(bucket, "key");

        history.run(ChangeRequest.undelete(bucket, null, "", false));

        assertThat(history.sizes(bucket)).isEqualTo(Map.of("key", 1L));
    }

    @Test
    void anUndeletionDoesNotReturnAnOlderObjectThatASnapshotKeeps() {
        BucketId bucket = history.bucket(Versioning.OFF);
        catalogue.put(bucket, "key", 1);
        history.snapshot(bucket, "january");

        assertThatAnExpiredObjectStaysDeleted(bucket);
    }

    @Test
    void anUndeletionDoesNotReturnAnInheritedObjectThatTheBranchHadOverwritten() {
        BucketId bucket = history.bucket(Versioning.OFF);
        catalogue.put(bucket, "key", 1);

        assertThatAnExpiredObjectStaysDeleted(history.branch(bucket));
    }

    @Test
    void anUndeletionDoesNotReturnTheVersionBeforeAnExpiredNullVersion() {
        BucketId bucket = history.bucket(Versioning.ENABLED);
        catalogue.put(bucket, "key", 1);
        catalogue.buckets.setVersioning(bucket, Versioning.SUSPENDED);

        assertThatAnExpiredObjectStaysDeleted(bucket);
    }

    private void assertThatAnExpiredObjectStaysDeleted(BucketId bucket) {
        catalogue.put(bucket, "key", 12);
        catalogue.delete(bucket, "key");
        history.histories.setRetention(bucket, Duration.ZERO);
        catalogue.expireHistory();
        catalogue.put(bucket, "recent", 3);
        catalogue.delete(bucket, "recent");

        history.run(ChangeRequest.undelete(bucket, null, "", false));

        assertThat(history.sizes(bucket)).isEqualTo(Map.of("recent", 3L));
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aPurgeDoesNotUncoverTheObjectThatACopyHadOverwritten(boolean inherited, boolean deleted) {
        BucketId bucket = history.bucket(Versioning.OFF);
        catalogue.put(bucket, "key", 1);
        BucketId middle = history.branch(bucket);
        catalogue.put(middle, "key", 2);
        BucketId branch = inherited ? history.branch(middle) : middle;
        BucketId before = history.snapshot(branch, "draft");
        catalogue.commits.copy(RegionalCatalogue.copy(bucket, "key", branch, "key"));
        BucketId after = history.snapshot(branch, "copied");
        if (deleted) {
            catalogue.delete(branch, "key");
        }

        history.histories.purge(bucket, KEY, null);
        history.run(ChangeRequest.undelete(branch, null, "", false));

        assertThat(List.of(branch, after))
                .allSatisfy(state -> assertThat(history.sizes(state)).isEmpty());
        assertThat(history.sizes(before)).isEqualTo(Map.of("key", 2L));
    }

    @Test
    void aRestoreWithSuspendedVersioningReplacesOnlyTheNullVersionAndCanBeUndone() {
        BucketId bucket = history.bucket(Versioning.ENABLED);
        catalogue.put(bucket, "key", 1);
        VersionId first = catalogue.get(bucket, "key").version();
        BucketId past = history.now(bucket);
        catalogue.buckets.setVersioning(bucket, Versioning.SUSPENDED);
        catalogue.put(bucket, "key", 2);

        BucketChange restore = history.run(ChangeRequest.restore(bucket, past, "", false));

        assertThat(catalogue.get(bucket, "key", VersionId.NULL).size()).isEqualTo(1);
        undo(bucket, restore);
        assertThat(catalogue.get(bucket, "key", VersionId.NULL).size()).isEqualTo(2);
        assertThat(catalogue.get(bucket, "key", first).size()).isEqualTo(1);
    }

    @Test
    void contentThatReturnsFromAnotherSiteIsNotReplacedByTheLostOneAgain() {
        BucketId bucket = history.bucket(Versioning.ENABLED);
        history.putMultipart(bucket, "key", 1);
        BucketId snapshot = history.snapshot(bucket, "untagged");
        history.tag(bucket, "key", "later");
        BucketId branch = history.branch(bucket);
        // Gives the branch a row of its own.
        history.tag(branch, "key", "later");
        BlobId replica = repair(bucket);

        merge(bucket, branch);
        BlobId merged = blobOf(bucket);
        history.run(ChangeRequest.restore(bucket, snapshot, "", false));

        assertThat(List.of(merged, blobOf(snapshot), blobOf(bucket))).containsOnly(replica);
        assertThat(catalogue.get(snapshot, "key").attributes().tags()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lockedSnapshotKeepsItsBlobsIfOnlyTheMd5OfARepairIsKnownToBeEqual(boolean ofBranch) {
        BucketId bucket = history.bucket(Versioning.ENABLED);
        history.putMultipart(bucket, "key", 1);
        BlobId former = blobOf(bucket);
        BucketId locked = ofBranch ? history.branch(bucket) : bucket;
        PointInTime.SnapshotName name = new PointInTime.SnapshotName("locked");
        history.snapshots.create(locked, name, Instant.now().plus(Duration.ofDays(1)));

        repair(bucket);
        // The SHA-256 of the first replica proves nothing about the former blob.
        BlobId replica = repair(bucket);

        assertThat(blobOf(bucket)).isEqualTo(replica);
        assertThat(blobOf(locked.at(name))).isEqualTo(former);
    }

    @Test
    void aReplicaWithTheTimeOfAnotherVersionNeverTakesItsPlaceInASnapshot() {
        BucketId bucket = history.bucket(Versioning.ENABLED);
        Instant time = Instant.parse("2020-01-01T00:00:00Z");
        VersionId shown = replicate(bucket, 1, time);
        replicate(bucket, 2, time);
        BucketId snapshot = history.snapshot(bucket, "before");

        catalogue.delete(bucket, "key", shown);
        replicate(bucket, 3, time.plusSeconds(1));
        catalogue.expiry.dropWhile(bucket, () -> true);

        assertThat(history.sizes(snapshot)).isEqualTo(Map.of("key", 1L));
    }

    @Test
    void aReplicaFromTheFutureNeverTakesThePlaceOfTheVersionNullInASnapshot() {
        BucketId bucket = history.bucket(Versioning.ENABLED);
        Instant future = Instant.parse("2100-01-01T00:00:00Z");
        replicate(bucket, 1, future);
        catalogue.buckets.setVersioning(bucket, Versioning.SUSPENDED);
        catalogue.put(bucket, "key", 2);
        BucketId snapshot = history.snapshot(bucket, "before");

        catalogue.buckets.setVersioning(bucket, Versioning.ENABLED);
        replicate(bucket, 3, future.plusSeconds(1));
        catalogue.delete(bucket, "key", VersionId.NULL);
        catalogue.expiry.dropWhile(bucket, () -> true);

        assertThat(history.sizes(snapshot)).isEqualTo(Map.of("key", 2L));
    }

    @Test
    void replicasWithTheSameTimeKeepTheirOrder() {
        BucketId bucket = history.bucket(Versioning.ENABLED);
        Instant time = Instant.parse("2020-01-01T00:00:00Z");
        List<VersionId> versions = List.of(1, 2, 3, 4).stream()
                .map(size -> replicate(bucket, size, time))
                .toList();

        for (VersionId version : versions) {
            assertThat(catalogue.get(bucket, "key").version()).isEqualTo(version);
            catalogue.delete(bucket, "key", version);
        }
    }

    /** The ids end with the same digits, so replicas with the same time claim the same place among the versions. */
    private VersionId replicate(BucketId bucket, long size, Instant modified) {
        var original = new Original(new VersionId("%027xfffff".formatted(size)), modified, false);
        catalogue.commits.commit(new ObjectCommit(
                bucket,
                KEY,
                RegionalCatalogue.versionId(),
                RegionalCatalogue.commit(bucket, "key", size).content(),
                ObjectAttributes.NONE,
                WritePreconditions.NONE,
                null,
                original));
        return original.id();
    }

    /** Sends the replica of an object with one part of one byte, and returns its blob. */
    private BlobId repair(BucketId bucket) {
        ObjectVersion lost = catalogue.get(bucket, "key");
        var original = new Original(lost.version(), lost.modified(), false, blobOf(bucket));
        UploadRef upload = new UploadRef(
                bucket,
                KEY,
                catalogue
                        .uploads
                        .create(new NewUpload(bucket, KEY, ObjectAttributes.NONE, null, false, null, original))
                        .id());
        BlobLayout replica = RegionalCatalogue.blob(1);
        var content = new UncommittedContent(
                1,
                RegionalCatalogue.etag(1L),
                List.of(),
                replica,
                new Checksum(Checksum.Algorithm.SHA256, new byte[32]));
        catalogue.uploads.commitPart(new PartCommit(upload, 1, content));
        catalogue.completions.complete(new UploadCompletion(
                upload,
                RegionalCatalogue.versionId(),
                List.of(new CompletedPart(1, content.etag(), List.of())),
                WritePreconditions.NONE,
                List.of(),
                OptionalLong.empty(),
                null,
                null));
        return replica.blob();
    }

    private BlobId blobOf(BucketId bucket) {
        return catalogue.get(bucket, "key").blobs().findFirst().orElseThrow();
    }

    private BucketChange merge(BucketId bucket, BucketId branch) {
        BucketChange change = history.run(ChangeRequest.merge(bucket, branch, false));
        assertThat(change.getState()).isEqualTo(BucketChange.State.DONE);
        return change;
    }

    private BucketChange undo(BucketId bucket, BucketChange change) {
        BucketId before = bucket.at(PointInTime.parse(change.getUndoAt()));
        return history.run(ChangeRequest.restore(bucket, before, "", false));
    }
}
