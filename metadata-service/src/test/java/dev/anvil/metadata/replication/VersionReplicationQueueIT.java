package dev.anvil.metadata.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.catalogue.DeleteMarker;
import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.ObjectLockChange;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.Original;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.listing.UploadId;
import dev.anvil.catalogue.multipart.CompletedPart;
import dev.anvil.catalogue.multipart.NewUpload;
import dev.anvil.catalogue.multipart.PartCommit;
import dev.anvil.catalogue.multipart.UploadCompletion;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.metadata.Invariants;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.database.LongPoll;
import dev.anvil.metadata.database.SqlRecord;
import dev.anvil.metadata.database.VersionUuidConverter;
import dev.anvil.metadata.v1.UnreplicatedVersion;
import dev.anvil.model.BlobId;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.testkit.Seed;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class VersionReplicationQueueIT {
    private static final RegionalCatalogue CATALOGUE = new RegionalCatalogue();
    private static final Duration LEASE = Duration.ofMinutes(1);

    private final VersionReplicationQueue versions = new VersionReplicationQueue(CATALOGUE.database);
    private final BucketId bucket = CATALOGUE.bucket(Versioning.ENABLED);

    @AfterEach
    void invariantsHold() {
        CATALOGUE.usage.aggregate();
        Invariants.hold(CATALOGUE);
        CATALOGUE.database.stopReplication(bucket.value());
    }

    @AfterAll
    static void close() {
        CATALOGUE.close();
    }

    @Test
    void versionsOfAKeyAreReturnedInTheirOrder() throws InterruptedException {
        VersionId existing = put("a");
        startReplication();
        VersionId second = put("a");
        VersionId marker = CATALOGUE.delete(bucket, "a").version();
        VersionId other = put("b");
        List<VersionId> copied = new ArrayList<>();
        List<UnreplicatedVersion> leased = lease();
        assertThat(leased).extracting(UnreplicatedVersion::getKey).doesNotHaveDuplicates();
        assertThat(lease()).as("while others are leased").isEmpty();
        for (UnreplicatedVersion first : leased) {
            for (Optional<UnreplicatedVersion> next = Optional.of(first);
                    next.isPresent();
                    next = versions.complete(next.get(), LEASE)) {
                copied.add(idOf(next.get()));
            }
        }
        assertThat(lease()).isEmpty();
        assertThat(copied).containsExactlyInAnyOrder(existing, second, marker, other);
        assertThat(copied).containsSubsequence(second, marker);
    }

    @Test
    void partlyDeletedQueueKeepsTheFirstVersionOfEachKey() {
        startReplication();
        VersionId first = put("a");
        put("a");
        CATALOGUE.database.stopReplication(bucket.value());

        assertThat(deleteEntries(1)).isEqualTo(1);

        assertThat(availableVersions()).containsExactly(first);
    }

    @Test
    void deletionOfTheQueueIncludesAnEntryThatIsUpdatedMeanwhile() {
        startReplication();
        put("a");
        CATALOGUE.database.stopReplication(bucket.value());

        List<VersionId> remaining = CATALOGUE.overlap(
                () -> execute("update unreplicated_version set last_error = 'timeout' where bucket_id = ?"), () -> {
                    versions.deleteQueue(bucket);
                    return availableVersions();
                });

        assertThat(remaining).isEmpty();
    }

    @Test
    void deletionOfTheQueueDoesNotOverlapWithANewStart() {
        startReplication();
        put("a");
        CATALOGUE.database.stopReplication(bucket.value());

        VersionId second = CATALOGUE.overlap(() -> deleteEntries(10), () -> {
            startReplication();
            return put("a");
        });

        assertThat(availableVersions()).containsExactly(second);
    }

    @Test
    void replicationsOfABucketDoNotWaitForEachOther() throws InterruptedException {
        setReplications(replication(1, "", true), replication(2, "", true));
        VersionId first = put("a");
        VersionId second = put("a");

        assertThat(copyAllExcept("store-1")).containsExactly(first, second);
        assertThat(versions.progress(bucket, 1).orElseThrow().getPending()).isEqualTo(2);

        versions.pause(lease().getFirst(), "connection refused");
        VersionId third = put("a");
        assertThat(versions.progress(bucket, 2).orElseThrow().getError()).isEmpty();
        assertThat(copyAllExcept("store-1")).containsExactly(third);
        assertThat(versions.progress(bucket, 1).orElseThrow().getError()).isEqualTo("connection refused");
    }

    @Test
    void filtersSelectExistingAndNewVersions() throws InterruptedException {
        for (int i = 0; i < 50; i++) {
            put("other/" + i);
        }
        VersionId folder = put("public/");
        VersionId existing = put("public/a");
        put("secret");
        setReplications(replication(1, "public/", false));
        VersionId later = put("public/b");
        put("publication");
        CATALOGUE.delete(bucket, "public/b");

        assertThat(copyAllExcept()).containsExactlyInAnyOrder(folder, existing, later);
        assertThat(versions.progress(bucket, 1).orElseThrow().getScanning()).isFalse();
    }

    @Test
    void stoppedReplicationLeavesTheQueueOfTheOther() throws InterruptedException {
        setReplications(replication(1, "", true), replication(2, "", true));
        VersionId version = put("a");
        setReplications(replication(1, "", true));
        versions.deleteQueue(bucket);

        assertThat(availableVersions()).containsExactly(version);
        assertThat(copyAllExcept()).containsExactly(version);
    }

    private static String replication(int id, String prefix, boolean deleteMarkers) {
        return """
                {"id": %d, "endpoint": "store-%d", "filters": [{"prefix": "%s", "deleteMarkers": %b}]}
                """.formatted(id, id, prefix, deleteMarkers);
    }

    private void setReplications(String... replications) {
        assertThat(versions.setReplications(bucket, List.of(replications).toString()))
                .isTrue();
        CATALOGUE.database.call(
                "select pg_sleep_until(max(started) + interval '2 ms') from replicated_bucket where bucket_id = ?",
                bucket.value());
    }

    private List<VersionId> copyAllExcept(String... endpoints) throws InterruptedException {
        List<VersionId> copied = new ArrayList<>();
        for (UnreplicatedVersion first :
                versions.lease(10, LEASE, List.of(endpoints), new LongPoll(Duration.ZERO, () -> true))) {
            for (var next = Optional.of(first); next.isPresent(); next = versions.complete(next.get(), LEASE)) {
                copied.add(idOf(next.get()));
            }
        }
        return copied;
    }

    private int deleteEntries(int limit) {
        return CATALOGUE.database.value(
                Integer.class, "select delete_unreplicated_versions(?, ?)", bucket.value(), limit);
    }

    private List<VersionId> availableVersions() {
        return CATALOGUE.database.list(
                (row, _) -> VersionUuidConverter.ofUuid(row.getObject(1, UUID.class)),
                "select version_id from unreplicated_version where bucket_id = ? and due < 'infinity'",
                bucket.value());
    }

    @Test
    void allExistingVersionsAreReturned() throws InterruptedException {
        List<VersionId> existing = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            existing.add(put("key-" + i % 100));
        }
        startReplication();
        List<VersionId> copied = new ArrayList<>();
        for (List<UnreplicatedVersion> leased = lease(7); !leased.isEmpty(); leased = lease(7)) {
            assertThat(leased).allMatch(UnreplicatedVersion::getExisting).hasSizeLessThanOrEqualTo(7);
            leased.forEach(version -> copied.add(idOf(version)));
            List<UnreplicatedVersion> next = leased.stream()
                    .flatMap(version -> versions.complete(version, Duration.ZERO).stream())
                    .toList();
            assertThat(next).allMatch(UnreplicatedVersion::getExisting);
        }
        assertThat(copied).containsExactlyInAnyOrderElementsOf(existing);
    }

    @Test
    void deletedVersionsReturnOnlyIfAnOperatorRequestsIt() throws InterruptedException {
        put("a");
        startReplication();
        UnreplicatedVersion existing = lease().getFirst();
        assertThat(existing).matches(UnreplicatedVersion::getExisting).matches(version -> !version.getRestores());
        versions.complete(existing, LEASE);
        versions.startReplication(bucket, 0, true);
        existing = lease().getFirst();
        assertThat(existing).matches(UnreplicatedVersion::getRestores);
        versions.complete(existing, LEASE);
        put("b");
        UnreplicatedVersion failing = lease().getFirst();
        for (int attempt = 1; attempt <= 5; attempt++) {
            versions.fail(attempt(failing, attempt), "403 AccessDenied");
        }
        execute("update unreplicated_version set due = now() where bucket_id = ?");
        assertThat(lease())
                .as("a new version that failed several times")
                .singleElement()
                .matches(UnreplicatedVersion::getExisting)
                .matches(version -> !version.getRestores());
    }

    /** Returns the version as leased for this attempt. */
    private static UnreplicatedVersion attempt(UnreplicatedVersion leased, int attempt) {
        return leased.toBuilder().setAttempts(attempt).build();
    }

    @Test
    void bucketsWithoutReplicationHaveNone() throws InterruptedException {
        put("a");
        assertThat(lease()).isEmpty();
        assertThat(versions.startReplication(CATALOGUE.bucket(Versioning.OFF), 0, false))
                .as("without versioning")
                .isFalse();
    }

    @Test
    void failedVersionsWaitAndOthersContinue() throws InterruptedException {
        startReplication();
        put("a");
        put("b");
        List<UnreplicatedVersion> leased = lease();
        versions.fail(leased.getFirst(), "400 InvalidArgument");
        assertThat(versions.complete(leased.getLast(), LEASE)).isEmpty();
        assertThat(lease()).isEmpty();
        assertThat(versions.progress(bucket, 0)).hasValueSatisfying(progress -> {
            assertThat(progress.getPending()).isEqualTo(1);
            assertThat(progress.getFailed()).isEqualTo(1);
            assertThat(progress.getError()).isEqualTo("400 InvalidArgument");
        });
    }

    @Test
    void laterVersionsDoNotWaitForOneThatCannotBeCopied() throws InterruptedException {
        startReplication();
        VersionId unreadable = put("a");
        VersionId second = put("a");
        UnreplicatedVersion first = lease().getFirst();
        assertThat(idOf(first)).isEqualTo(unreadable);
        for (int attempt = 1; attempt <= 5; attempt++) {
            assertThat(lease()).as("before attempt %d", attempt).isEmpty();
            versions.fail(attempt(first, attempt), "500 ObjectLost");
        }
        UnreplicatedVersion next = lease().getFirst();
        assertThat(idOf(next)).isEqualTo(second);
        VersionId third = put("a");
        UnreplicatedVersion last = versions.complete(next, LEASE).orElseThrow();
        assertThat(idOf(last)).isEqualTo(third);
        assertThat(versions.complete(first, LEASE))
                .as("the third version is leased")
                .isEmpty();
        List<VersionId> again = new ArrayList<>();
        for (Optional<UnreplicatedVersion> copied = versions.complete(last, LEASE);
                copied.isPresent();
                copied = versions.complete(copied.get(), LEASE)) {
            again.add(idOf(copied.get()));
        }
        assertThat(again).containsExactlyInAnyOrder(unreadable, third);
    }

    @Test
    void newerOfTwoNullVersionsIsKept() {
        BucketId former = CATALOGUE.bucket(Versioning.OFF);
        CATALOGUE.put(former, "a", 10);
        assertThat(CATALOGUE.buckets.setVersioning(former, Versioning.ENABLED)).isTrue();
        Original older = new Original(VersionId.NULL, Instant.now().minusSeconds(60), false);
        assertThatThrownBy(() -> CATALOGUE.commits.commit(replica(former, "a", older)))
                .isInstanceOf(ServiceFailure.class);
        Original newer =
                new Original(VersionId.NULL, Instant.now().plusSeconds(60).truncatedTo(ChronoUnit.MILLIS), false);
        CATALOGUE.commits.commit(replica(former, "a", newer));
        assertThat(CATALOGUE.get(former, "a").modified()).isEqualTo(newer.modified());
    }

    @Test
    void bucketPausesWhileTheOtherStoreIsDown() throws InterruptedException {
        startReplication();
        put("a");
        UnreplicatedVersion version = lease().getFirst();
        versions.pause(version, "connection refused");
        assertThat(versions.progress(bucket, 0).orElseThrow().getError()).isEqualTo("connection refused");
        List<UnreplicatedVersion> again =
                versions.lease(10, LEASE, List.of(), new LongPoll(Duration.ofSeconds(10), () -> true));
        assertThat(again).containsExactly(version);
        assertThat(versions.complete(version, LEASE)).isEmpty();
        assertThat(versions.progress(bucket, 0).orElseThrow().getError()).isEmpty();
    }

    @Test
    void replicasHaveTheOrderOfTheirOriginalsAndAreNotReplicated() throws InterruptedException {
        startReplication();
        assertThat(lease()).as("existing versions").isEmpty();
        Instant start = Instant.parse("2026-12-01T00:00:00Z");
        List<Original> originals = new ArrayList<>(Stream.iterate(0, i -> i + 1)
                .limit(20)
                .map(i -> new Original(VersionId.create(start.plusMillis(i)), start.plusMillis(i), false))
                .toList());
        List<Original> arrivals = new ArrayList<>(originals);
        Collections.shuffle(arrivals, Seed.random());
        for (Original original : arrivals) {
            if (originals.indexOf(original) % 5 == 3) {
                CATALOGUE.deletions.delete(
                        bucket,
                        new DeletionRequest(new ObjectKey("a"), null, WritePreconditions.NONE, false, original));
            } else {
                CATALOGUE.commits.commit(replica("a", original));
            }
        }
        List<Original> stored = CATALOGUE
                .jdbc
                .sql("select version_id, modified from object_version where bucket_id = ? order by ordinal")
                .param(bucket.value())
                .query((row, _) -> new Original(
                        VersionUuidConverter.ofUuid(row.getObject("version_id", UUID.class)),
                        row.getObject("modified", OffsetDateTime.class).toInstant(),
                        false))
                .list();
        assertThat(stored).isEqualTo(originals);
        assertThat(lease()).isEmpty();
    }

    @Test
    void replicaHasItsPlaceAlsoBesideAnObjectFromBeforeVersioning() {
        BucketId former = CATALOGUE.bucket(Versioning.OFF);
        CATALOGUE.put(former, "a", 10);
        assertThat(CATALOGUE.buckets.setVersioning(former, Versioning.ENABLED)).isTrue();
        Original older =
                new Original(RegionalCatalogue.versionId(), Instant.now().minusSeconds(60), false);
        CATALOGUE.commits.commit(replica(former, "a", older));
        assertThat(CATALOGUE.get(former, "a").version()).isEqualTo(VersionId.NULL);
        Original newer =
                new Original(RegionalCatalogue.versionId(), Instant.now().plusSeconds(60), false);
        CATALOGUE.commits.commit(replica(former, "a", newer));
        assertThat(CATALOGUE.get(former, "a").version()).isEqualTo(newer.id());
        VersionId newest = CATALOGUE.put(former, "a", 10).version();
        assertThat(CATALOGUE.get(former, "a").version()).isEqualTo(newest);
        for (VersionId version : List.of(newest, newer.id(), VersionId.NULL)) {
            CATALOGUE.delete(former, "a", version);
        }
        assertThat(CATALOGUE.get(former, "a").version()).isEqualTo(older.id());
    }

    @Test
    void replicaIsOlderThanALaterObjectFromBeforeVersioning() {
        BucketId former = CATALOGUE.bucket(Versioning.OFF);
        CATALOGUE.put(former, "a", 10);
        assertThat(CATALOGUE.buckets.setVersioning(former, Versioning.ENABLED)).isTrue();
        VersionId newest = CATALOGUE.put(former, "a", 10).version();
        Original older =
                new Original(RegionalCatalogue.versionId(), Instant.now().minusSeconds(60), false);
        CATALOGUE.commits.commit(replica(former, "a", older));
        for (VersionId version : List.of(newest, VersionId.NULL, older.id())) {
            assertThat(CATALOGUE.get(former, "a").version()).isEqualTo(version);
            CATALOGUE.delete(former, "a", version);
        }
    }

    @Test
    void fullDiskRefusesDeletionsThatOnlyAddRows() {
        VersionId version = put("a");
        assertThat(deleteWithFullDisk("missing", null)).isEqualTo("STORAGE_FULL");
        assertThat(deleteWithFullDisk("a", null)).isEqualTo("OK");
        assertThat(deleteWithFullDisk("a", null)).as("a second delete marker").isEqualTo("STORAGE_FULL");
        assertThat(deleteWithFullDisk("missing", version)).isEqualTo("OK");
        startReplication();
        assertThat(deleteWithFullDisk("missing", version))
                .as("a deletion that has to be remembered")
                .isEqualTo("STORAGE_FULL");
        assertThat(deleteWithFullDisk("a", version)).isEqualTo("OK");
    }

    private String deleteWithFullDisk(String key, @Nullable VersionId version) {
        return CATALOGUE.database.transaction(jdbc -> {
            jdbc.sql("set local anvil.disk_full = 'on'").update();
            SqlRecord deletion = new SqlRecord(SqlRecord.Type.DELETION)
                    .with("bucket_id", bucket.value())
                    .with("key", key)
                    .with("version_id", version == null ? null : VersionUuidConverter.toUuid(version))
                    .with("marker_id", VersionUuidConverter.toUuid(RegionalCatalogue.versionId()));
            return jdbc.sql("select outcome from delete_objects(array[?::deletion], '1 hour')")
                    .param(deletion.literal())
                    .query(String.class)
                    .single();
        });
    }

    @Test
    void changedSettingsAreReplicated() throws InterruptedException {
        startReplication();
        VersionId version = put("a");
        versions.complete(lease().getFirst(), LEASE);
        List<Tag> tags = List.of(new Tag("state", "new"));
        CATALOGUE.updates.putTags(bucket, new ObjectKey("a"), version, null, tags, null);
        assertThat(lease())
                .singleElement()
                .returns(version, VersionReplicationQueueIT::idOf)
                .matches(UnreplicatedVersion::getSettingsOnly);
        CATALOGUE.updates.putLock(
                bucket, new ObjectKey("a"), version, new ObjectLockChange.LegalHoldChange(true), null);
        assertThat(versions.progress(bucket, 0).orElseThrow().getPending())
                .as("the tags and the legal hold")
                .isEqualTo(2);
    }

    @Test
    void settingsOfAReplicaAreNotReplicatedAgain() throws InterruptedException {
        startReplication();
        VersionId version = put("a");
        versions.complete(lease().getFirst(), LEASE);
        ObjectAttributes replica = ObjectAttributes.NONE.withTags(List.of(new Tag("state", "new")));
        CATALOGUE.updates.mergeReplica(bucket, new ObjectKey("a"), version, null, replica, false, null);
        assertThat(CATALOGUE.get(bucket, "a").attributes().tags()).isEqualTo(replica.tags());
        assertThat(lease()).isEmpty();
    }

    @Test
    void storedReplicaIsRefused() {
        Original original = new Original(RegionalCatalogue.versionId(), Instant.now(), false);
        CATALOGUE.commits.commit(replica("a", original));
        assertRefused("CONFLICT", replica("a", original));
        assertRefused("CONFLICT", replica("a", new Original(original.id(), original.modified(), true)));
        assertThat(CATALOGUE.get(bucket, "a").version()).isEqualTo(original.id());
    }

    @Test
    void deletedVersionDoesNotReturn() {
        Original original = new Original(RegionalCatalogue.versionId(), Instant.now(), false);
        CATALOGUE.commits.commit(replica("a", original));
        CATALOGUE.delete(bucket, "a", original.id());
        assertRefused("PRECONDITION_FAILED", replica("a", original));
        Original restored = new Original(original.id(), original.modified(), true);
        CATALOGUE.commits.commit(replica("a", restored));
        assertThat(CATALOGUE.get(bucket, "a").version()).isEqualTo(original.id());
    }

    @Test
    void heldNullVersionIsNotReplaced() {
        Instant written = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        CATALOGUE.commits.commit(replica("a", new Original(VersionId.NULL, written, false)));
        CATALOGUE.updates.putLock(
                bucket, new ObjectKey("a"), VersionId.NULL, new ObjectLockChange.LegalHoldChange(true), null);
        assertRefused("OBJECT_LOCKED", replica("a", new Original(VersionId.NULL, written.plusMillis(1), false)));
    }

    @Test
    void versionThatWasDeletedOnAConditionDoesNotReturn() {
        Original original = new Original(RegionalCatalogue.versionId(), Instant.now(), false);
        String tag = CATALOGUE.commits.commit(replica("a", original)).etag().value();
        WritePreconditions unchanged = new WritePreconditions(
                tag, null, null, Instant.now().plusSeconds(1).truncatedTo(ChronoUnit.SECONDS), null);
        CATALOGUE.deletions.delete(bucket, new DeletionRequest(new ObjectKey("a"), original.id(), unchanged));
        assertRefused("PRECONDITION_FAILED", replica("a", original));
    }

    @Test
    void versionThatWasDeletedBeforeItArrivedIsRefused() {
        startReplication();
        Original original = new Original(RegionalCatalogue.versionId(), Instant.now(), false);
        CATALOGUE.delete(bucket, "a", original.id());
        assertRefused("PRECONDITION_FAILED", replica("a", original));
        CATALOGUE.delete(bucket, "a", VersionId.NULL);
        assertRefused("PRECONDITION_FAILED", replica("a", new Original(VersionId.NULL, original.modified(), false)));
        CATALOGUE.commits.commit(replica("b", new Original(VersionId.NULL, original.modified(), false)));
    }

    @Test
    void deletedMarkerReturnsOnlyIfItIsRestored() {
        put("a");
        Original original =
                new Original(RegionalCatalogue.versionId(), Instant.now().plusSeconds(1), false);
        deleteAsReplica(original);
        CATALOGUE.delete(bucket, "a", original.id());
        assertThatThrownBy(() -> deleteAsReplica(original)).isInstanceOf(ServiceFailure.class);
        assertThat(CATALOGUE.find(bucket, "a")).isInstanceOf(ObjectVersion.class);
        deleteAsReplica(new Original(original.id(), original.modified(), true));
        assertThat(CATALOGUE.find(bucket, "a")).isInstanceOf(DeleteMarker.class);
    }

    private void deleteAsReplica(Original original) {
        CATALOGUE.deletions.delete(
                bucket, new DeletionRequest(new ObjectKey("a"), null, WritePreconditions.NONE, false, original));
    }

    @Test
    void deletedNullVersionIsReplacedOnlyByANewerOne() {
        Instant written = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        Original original = new Original(VersionId.NULL, written, false);
        CATALOGUE.commits.commit(replica("a", original));
        CATALOGUE.delete(bucket, "a", VersionId.NULL);
        assertRefused("PRECONDITION_FAILED", replica("a", original));
        CATALOGUE.commits.commit(replica("b", original));
        CATALOGUE.commits.commit(replica("a", new Original(VersionId.NULL, written.plusMillis(1), false)));
    }

    @Test
    void onlyDeletionsByClientsInReplicatedBucketsAreRemembered() {
        CATALOGUE.delete(bucket, "a", put("a"));
        startReplication();
        VersionId expired = put("a");
        WritePreconditions ofLifecycle = new WritePreconditions(null, null, null, Instant.now(), null);
        CATALOGUE.deletions.delete(bucket, new DeletionRequest(new ObjectKey("a"), expired, ofLifecycle));
        assertThat(rememberedDeletions()).isZero();
        CATALOGUE.delete(bucket, "a", put("a"));
        assertThat(rememberedDeletions()).isEqualTo(1);
        CATALOGUE
                .jdbc
                .sql("select forget_deleted_versions(interval '0', 1000)")
                .query(Integer.class)
                .single();
        assertThat(rememberedDeletions()).isZero();
        VersionId copied = put("a");
        CATALOGUE.database.stopReplication(bucket.value());
        CATALOGUE.delete(bucket, "a", copied);
        assertThat(rememberedDeletions())
                .as("the other store still has the version")
                .isEqualTo(1);
    }

    private int rememberedDeletions() {
        return CATALOGUE
                .jdbc
                .sql("select count(*) from deleted_version where bucket_id = ?")
                .param(bucket.value())
                .query(Integer.class)
                .single();
    }

    private static void assertRefused(String reason, ObjectCommit commit) {
        assertRefused(reason, () -> CATALOGUE.commits.commit(commit));
    }

    private static void assertRefused(String reason, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        ServiceFailure.class,
                        refused -> assertThat(refused.reason()).isEqualTo(reason));
    }

    @Test
    void replicaBringsLostContentBack() {
        for (VersionId id : List.of(RegionalCatalogue.versionId(), VersionId.NULL)) {
            Original original = new Original(id, Instant.now().truncatedTo(ChronoUnit.MILLIS), false);
            CATALOGUE.commits.commit(replica("a", original));
            CATALOGUE.updates.putLock(
                    bucket, new ObjectKey("a"), id, new ObjectLockChange.LegalHoldChange(false), null);
            ObjectVersion lost = CATALOGUE.get(bucket, "a", id);
            put("a");
            ObjectCommit other = replica("a", new Original(id, original.modified(), false, blobOf(lost)));
            assertRefused("PRECONDITION_FAILED", other);
            UncommittedContent same = new UncommittedContent(
                    10, lost.etag(), List.of(), other.content().blob());
            CATALOGUE.commits.commit(new ObjectCommit(
                    bucket,
                    other.key(),
                    RegionalCatalogue.versionId(),
                    same,
                    other.attributes(),
                    other.preconditions(),
                    null,
                    other.original()));
            ObjectVersion restored = CATALOGUE.get(bucket, "a", id);
            assertThat(restored.parts()).isNotEqualTo(lost.parts()).hasSize(1);
            assertThat(restored.attributes()).isEqualTo(lost.attributes());
            assertThat(restored.modified()).isEqualTo(lost.modified());
        }
    }

    @Test
    void uploadDoesNotReplaceContentThatReturnedMeanwhile() {
        Original original =
                new Original(RegionalCatalogue.versionId(), Instant.now().truncatedTo(ChronoUnit.MILLIS), false);
        complete(upload(original));
        BlobId lost = blobOf(CATALOGUE.get(bucket, "a", original.id()));
        Original returning = new Original(original.id(), original.modified(), false, lost);
        UploadRef slow = upload(returning);
        complete(upload(returning));
        BlobId present = blobOf(CATALOGUE.get(bucket, "a", original.id()));
        assertThat(present).isNotEqualTo(lost);
        assertRefused("PRECONDITION_FAILED", () -> complete(slow));
        assertThat(blobOf(CATALOGUE.get(bucket, "a", original.id()))).isEqualTo(present);
        CATALOGUE.uploads.abort(slow);
    }

    private UploadRef upload(Original original) {
        ObjectKey key = new ObjectKey("a");
        UploadId id = CATALOGUE
                .uploads
                .create(new NewUpload(bucket, key, ObjectAttributes.NONE, null, false, null, original))
                .id();
        UploadRef upload = new UploadRef(bucket, key, id);
        UncommittedContent part =
                new UncommittedContent(10, RegionalCatalogue.etag("part"), List.of(), RegionalCatalogue.blob(10));
        CATALOGUE.uploads.commitPart(new PartCommit(upload, 1, part));
        return upload;
    }

    private static void complete(UploadRef upload) {
        CATALOGUE.completions.complete(new UploadCompletion(
                upload,
                RegionalCatalogue.versionId(),
                List.of(new CompletedPart(1, RegionalCatalogue.etag("part"), List.of())),
                WritePreconditions.NONE,
                List.of(),
                OptionalLong.empty(),
                null,
                null));
    }

    private static BlobId blobOf(ObjectVersion version) {
        return version.blobs().findFirst().orElseThrow();
    }

    @Test
    void clockThatWasAheadDelaysNoVersion() throws InterruptedException {
        VersionId early = put("early");
        execute("update object_version set modified = modified + interval '2 hours' where bucket_id = ?");
        startReplication();
        VersionId first = put("a");
        VersionId second = put("a");
        VersionId failed = put("b");
        execute("update unreplicated_version set due = due + interval '2 hours' where bucket_id = ?");
        execute("update unreplicated_version set added = added + interval '2 hours' where bucket_id = ? and key = 'a'");
        execute("update replicated_bucket set retry_at = now() + interval '2 hours' where bucket_id = ?");
        List<UnreplicatedVersion> leased = lease();
        assertThat(leased).extracting(VersionReplicationQueueIT::idOf).containsExactlyInAnyOrder(early, first, failed);
        assertThat(versions.progress(bucket, 0).orElseThrow().getOldestMillis())
                .isBetween(1L, Instant.now().toEpochMilli());
        UnreplicatedVersion copied = leased.stream()
                .filter(version -> idOf(version).equals(first))
                .findFirst()
                .orElseThrow();
        assertThat(versions.complete(copied, LEASE))
                .hasValueSatisfying(next -> assertThat(idOf(next)).isEqualTo(second));
    }

    private void execute(String change) {
        int _ = CATALOGUE.jdbc.sql(change).param(bucket.value()).update();
    }

    @Test
    void replicasRequireVersioning() {
        Original original = new Original(RegionalCatalogue.versionId(), Instant.now(), false);
        assertThat(CATALOGUE.buckets.receivesReplicas(bucket)).isFalse();
        CATALOGUE.commits.commit(replica("a", original));
        assertThat(CATALOGUE.buckets.receivesReplicas(bucket)).isTrue();
        for (Versioning versioning : List.of(Versioning.SUSPENDED, Versioning.OFF)) {
            BucketId other = CATALOGUE.bucket(versioning);
            CATALOGUE.put(other, "a", 10);
            assertRefused("INVALID_BUCKET_STATE", replica(other, "a", original));
            assertThatThrownBy(() -> CATALOGUE.deletions.delete(
                            other,
                            new DeletionRequest(new ObjectKey("a"), null, WritePreconditions.NONE, false, original)))
                    .isInstanceOfSatisfying(
                            ServiceFailure.class,
                            refused -> assertThat(refused.reason()).isEqualTo("INVALID_BUCKET_STATE"));
            assertThat(CATALOGUE.get(other, "a").size()).isEqualTo(10);
        }
    }

    @Test
    void newestReplicaWithoutIdIsKeptInABucketThatNeverHadVersioning() {
        BucketId plain = CATALOGUE.bucket(Versioning.OFF);
        Instant written = Instant.now().minusSeconds(60).truncatedTo(ChronoUnit.MILLIS);
        CATALOGUE.commits.commit(replica(plain, "a", new Original(VersionId.NULL, written, false)));
        assertThat(CATALOGUE.get(plain, "a").modified()).isEqualTo(written);
        assertThatThrownBy(() -> CATALOGUE.commits.commit(
                        replica(plain, "a", new Original(VersionId.NULL, written.minusSeconds(1), false))))
                .isInstanceOf(ServiceFailure.class);
        Instant later = written.plusSeconds(1);
        CATALOGUE.commits.commit(replica(plain, "a", new Original(VersionId.NULL, later, false)));
        assertThat(CATALOGUE.get(plain, "a").modified()).isEqualTo(later);
        CATALOGUE.put(plain, "a", 20);
        assertThatThrownBy(() -> CATALOGUE.commits.commit(
                        replica(plain, "a", new Original(VersionId.NULL, later.plusSeconds(1), false))))
                .as("older than the object of a client")
                .isInstanceOf(ServiceFailure.class);
        assertThat(CATALOGUE.get(plain, "a").size()).isEqualTo(20);
        CATALOGUE.delete(plain, "a");
        assertThat(CATALOGUE.buckets.receivesReplicas(plain)).isFalse();
    }

    @Test
    void copyOfAReplicaIsANewVersion() throws InterruptedException {
        Original original =
                new Original(RegionalCatalogue.versionId(), Instant.now().minusSeconds(60), false);
        startReplication();
        assertThat(lease()).as("existing versions").isEmpty();
        CATALOGUE.commits.commit(replica("a", original));
        VersionId copy = CATALOGUE
                .commits
                .copy(RegionalCatalogue.copy(bucket, "a", bucket, "b"))
                .version();
        assertThat(copy).isNotEqualTo(original.id());
        assertThat(lease()).extracting(VersionReplicationQueueIT::idOf).containsExactly(copy);
    }

    private ObjectCommit replica(String key, Original original) {
        return replica(bucket, key, original);
    }

    private static ObjectCommit replica(BucketId target, String key, Original original) {
        ObjectCommit commit = RegionalCatalogue.commit(target, key, 10);
        return new ObjectCommit(
                target,
                commit.key(),
                commit.version(),
                commit.content(),
                commit.attributes(),
                commit.preconditions(),
                null,
                original);
    }

    private VersionId put(String key) {
        return CATALOGUE.put(bucket, key, 10).version();
    }

    /** A version of the same millisecond as the start would also be queued as an existing one. */
    private void startReplication() {
        assertThat(versions.startReplication(bucket, 0, false)).isTrue();
        CATALOGUE.database.call(
                "select pg_sleep_until(started + interval '2 ms') from replicated_bucket where bucket_id = ?",
                bucket.value());
    }

    private List<UnreplicatedVersion> lease() throws InterruptedException {
        return lease(10);
    }

    private List<UnreplicatedVersion> lease(int limit) throws InterruptedException {
        return versions.lease(limit, LEASE, List.of(), new LongPoll(Duration.ZERO, () -> true));
    }

    private static VersionId idOf(UnreplicatedVersion version) {
        return new VersionId(version.getVersionId());
    }
}
