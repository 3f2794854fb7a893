package dev.anvil.metadata.object;

import static dev.anvil.metadata.RegionalCatalogue.blob;
import static dev.anvil.metadata.RegionalCatalogue.commit;
import static dev.anvil.metadata.RegionalCatalogue.copy;
import static dev.anvil.metadata.RegionalCatalogue.etag;
import static dev.anvil.metadata.RegionalCatalogue.versionId;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.DeleteMarker;
import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.DeletionSucceeded;
import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.ObjectCopyCommit;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.PartLayout;
import dev.anvil.catalogue.ResolvedVersion;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.attribute.StoredHttpHeader;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.Invariants;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.model.Author;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.BucketId;
import dev.anvil.model.ByteSelection;
import dev.anvil.model.Checksum;
import dev.anvil.model.ObjectBlobOffsets;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.ShardPlacement;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ObjectsIT {
    private static final RegionalCatalogue CATALOGUE = new RegionalCatalogue();

    @AfterEach
    void invariantsHold() {
        Invariants.hold(CATALOGUE);
    }

    @AfterAll
    static void close() {
        CATALOGUE.close();
    }

    @Test
    void committedVersionIsFound() {
        BucketId bucket = CATALOGUE.bucket(Versioning.OFF);
        ObjectAttributes attributes = ObjectAttributes.of(
                Map.of(
                        StoredHttpHeader.CONTENT_TYPE,
                        "text/plain",
                        StoredHttpHeader.CACHE_CONTROL,
                        "no-cache",
                        StoredHttpHeader.CONTENT_ENCODING,
                        "gzip",
                        StoredHttpHeader.CONTENT_LANGUAGE,
                        "de",
                        StoredHttpHeader.STORAGE_CLASS,
                        "REDUCED"),
                Map.of("colour", "grün", "a", "\"b\""),
                List.of(new Tag("k", "v")));
        StoredChecksum checksum =
                StoredChecksum.ofFullObject(new Checksum(Checksum.Algorithm.CRC32C, new byte[] {1, 2, 3, 4}));
        BlobLayout blob = blob(1234);
        ObjectCommit commit = new ObjectCommit(
                bucket,
                new ObjectKey("ein/Schlüssel +%\u0001\uD83D\uDE00"),
                versionId(),
                new UncommittedContent(1234, etag("x"), List.of(checksum), blob),
                attributes,
                WritePreconditions.NONE,
                Author.ANONYMOUS,
                null);

        CommittedVersion committed = CATALOGUE.commits.commit(commit);
        ResolvedVersion found = CATALOGUE.lookups.lookUp(bucket, commit.key(), null, ByteSelection.ALL);

        assertThat(committed.version()).isEqualTo(VersionId.NULL);
        assertThat(committed.versioned()).isFalse();
        assertThat(found)
                .isEqualTo(new ObjectVersion(
                        commit.key(),
                        VersionId.NULL,
                        true,
                        1234,
                        etag("x"),
                        committed.modified(),
                        List.of(checksum),
                        attributes,
                        List.of(new PartLayout(0, 0, blob)),
                        ObjectBlobOffsets.NONE,
                        0));
        assertThat(((ObjectVersion) CATALOGUE.lookups.lookUp(bucket, commit.key(), null, null)).parts())
                .isEmpty();
    }

    @Test
    void overwriteReleasesTheOldBlob() {
        BucketId bucket = CATALOGUE.bucket(Versioning.OFF);
        ObjectCommit first = commit(bucket, "k", 10);
        CATALOGUE.commits.commit(first);
        CATALOGUE.put(bucket, "k", 20);

        assertThat(CATALOGUE.get(bucket, "k").size()).isEqualTo(20);
        assertThat(versions(bucket)).isEqualTo(1);
        assertThat(CATALOGUE.reclaims()).contains(idOf(first));
    }

    @Test
    void repeatedCommitHasNoEffect() {
        BucketId bucket = CATALOGUE.bucket(Versioning.OFF);
        ObjectCommit first = commit(bucket, "k", 10, RegionalCatalogue.ifNoneMatch("*"));
        CommittedVersion answer = CATALOGUE.commits.commit(first);
        assertThat(CATALOGUE.commits.commit(first)).isEqualTo(answer);

        CATALOGUE.put(bucket, "k", 20);
        assertThat(CATALOGUE.commits.commit(first).version()).isEqualTo(answer.version());
        assertThat(CATALOGUE.get(bucket, "k").size()).isEqualTo(20);

        CATALOGUE.blobs.forgetShards(Map.of(
                idOf(first),
                Objects.requireNonNull(first.content().blob()).shards().values().stream()
                        .map(slot -> slot.shard())
                        .toList()));
        CATALOGUE.commits.commit(first);
        assertThat(CATALOGUE.get(bucket, "k").size()).isEqualTo(20);
    }

    @ParameterizedTest
    @EnumSource
    void repeatedCommitOfEmptyObjectsAndCopiesHasNoEffect(Versioning versioning) {
        BucketId bucket = CATALOGUE.bucket(versioning);
        CATALOGUE.put(bucket, "source", 5);
        ObjectCommit empty = commit(bucket, "k", 0);
        CommittedVersion answer = CATALOGUE.commits.commit(empty);
        CATALOGUE.put(bucket, "k", 20);
        assertThat(CATALOGUE.commits.commit(empty)).isEqualTo(answer);
        assertThat(CATALOGUE.get(bucket, "k").size()).isEqualTo(20);

        ObjectCopyCommit copy = copy(bucket, "source", bucket, "c");
        CommittedVersion copied = CATALOGUE.commits.copy(copy);
        assertThat(CATALOGUE.commits.copy(copy)).isEqualTo(copied);
        CATALOGUE.put(bucket, "c", 30);
        assertThat(CATALOGUE.commits.copy(copy)).isEqualTo(copied);
        assertThat(CATALOGUE.get(bucket, "c").size()).isEqualTo(30);
    }

    @Test
    void versioningKeepsEveryWrite() {
        BucketId bucket = CATALOGUE.bucket(Versioning.ENABLED);
        CommittedVersion first = CATALOGUE.put(bucket, "k", 1);
        CommittedVersion second = CATALOGUE.put(bucket, "k", 2);

        assertThat(first.versioned()).isTrue();
        assertThat(CATALOGUE.get(bucket, "k").version()).isEqualTo(second.version());
        ObjectVersion old = CATALOGUE.get(bucket, "k", first.version());
        assertThat(old.size()).isEqualTo(1);
        assertThat(old.latest()).isFalse();
    }

    @Test
    void suspendedVersioningReplacesTheNullVersion() {
        BucketId bucket = CATALOGUE.bucket(Versioning.OFF);
        CATALOGUE.put(bucket, "k", 1);
        CATALOGUE.buckets.setVersioning(bucket, Versioning.ENABLED);
        CommittedVersion kept = CATALOGUE.put(bucket, "k", 2);
        CATALOGUE.buckets.setVersioning(bucket, Versioning.SUSPENDED);
        CATALOGUE.put(bucket, "k", 3);
        CATALOGUE.put(bucket, "k", 4);

        assertThat(versions(bucket)).isEqualTo(2);
        assertThat(CATALOGUE.get(bucket, "k").version()).isEqualTo(VersionId.NULL);
        assertThat(CATALOGUE.get(bucket, "k").size()).isEqualTo(4);
        assertThat(CATALOGUE.get(bucket, "k", kept.version()).size()).isEqualTo(2);
    }

    @Test
    void deletionWithVersioningCreatesADeleteMarker() {
        BucketId bucket = CATALOGUE.bucket(Versioning.ENABLED);
        CommittedVersion object = CATALOGUE.put(bucket, "k", 1);
        DeletionSucceeded deleted = CATALOGUE.delete(bucket, "k");
        VersionId marker = Objects.requireNonNull(deleted.version());

        assertThat(deleted).isEqualTo(new DeletionSucceeded(marker, true, true, true));
        assertThat(CATALOGUE.find(bucket, "k")).isInstanceOf(DeleteMarker.class);
        assertThat(CATALOGUE.get(bucket, "k", object.version()).size()).isEqualTo(1);

        assertThat(CATALOGUE.delete(bucket, "k", marker)).isEqualTo(new DeletionSucceeded(marker, true, true, true));
        assertThat(CATALOGUE.get(bucket, "k").version()).isEqualTo(object.version());
        assertThat(CATALOGUE.delete(bucket, "k", object.version()).deleteMarker())
                .isFalse();
        refused("NO_SUCH_KEY", () -> CATALOGUE.get(bucket, "k"));
        refused("NO_SUCH_VERSION", () -> CATALOGUE.get(bucket, "k", object.version()));
    }

    @Test
    void deletionWithSuspendedVersioningReplacesTheNullVersion() {
        BucketId bucket = CATALOGUE.bucket(Versioning.ENABLED);
        CommittedVersion kept = CATALOGUE.put(bucket, "k", 1);
        CATALOGUE.buckets.setVersioning(bucket, Versioning.SUSPENDED);
        CATALOGUE.put(bucket, "k", 2);

        assertThat(CATALOGUE.delete(bucket, "k")).isEqualTo(new DeletionSucceeded(VersionId.NULL, true, true, true));
        assertThat(CATALOGUE.delete(bucket, "k")).isEqualTo(new DeletionSucceeded(VersionId.NULL, true, false, true));
        assertThat(versions(bucket)).isEqualTo(2);
        CATALOGUE.delete(bucket, "k", VersionId.NULL);
        assertThat(CATALOGUE.get(bucket, "k").version()).isEqualTo(kept.version());
    }

    @Test
    void deletingTheCurrentVersionRestoresThePreviousOne() {
        BucketId bucket = CATALOGUE.bucket(Versioning.ENABLED);
        List<CommittedVersion> written =
                List.of(CATALOGUE.put(bucket, "k", 1), CATALOGUE.put(bucket, "k", 2), CATALOGUE.put(bucket, "k", 3));
        CATALOGUE.delete(bucket, "k", written.get(1).version());
        CATALOGUE.delete(bucket, "k", written.get(2).version());
        assertThat(CATALOGUE.get(bucket, "k").version())
                .isEqualTo(written.get(0).version());
        assertThat(CATALOGUE.put(bucket, "k", 4).version())
                .isNotEqualTo(written.get(0).version());
    }

    @Test
    void deletionWithoutVersioningIsPermanentAndRepeatable() {
        BucketId bucket = CATALOGUE.bucket(Versioning.OFF);
        ObjectCommit commit = commit(bucket, "k", 1);
        CATALOGUE.commits.commit(commit);
        assertThat(CATALOGUE.delete(bucket, "k")).isEqualTo(new DeletionSucceeded(VersionId.NULL, false, true, false));
        assertThat(CATALOGUE.delete(bucket, "k").existed()).isFalse();
        assertThat(CATALOGUE.reclaims()).contains(idOf(commit));
        assertThat(versions(bucket)).isZero();
    }

    @Test
    void conditionsReferToTheCurrentVersion() {
        BucketId bucket = CATALOGUE.bucket(Versioning.ENABLED);
        refused("NO_SUCH_KEY", () -> putIf(bucket, RegionalCatalogue.ifMatch("*")));
        CommittedVersion first = putIf(bucket, RegionalCatalogue.ifNoneMatch("*"));
        refused("PRECONDITION_FAILED", () -> putIf(bucket, RegionalCatalogue.ifNoneMatch("*")));
        refused(
                "PRECONDITION_FAILED",
                () -> putIf(bucket, RegionalCatalogue.ifNoneMatch(first.etag().value())));
        refused("PRECONDITION_FAILED", () -> putIf(bucket, RegionalCatalogue.ifMatch("other")));
        CommittedVersion second =
                putIf(bucket, RegionalCatalogue.ifMatch(first.etag().value()));
        refused(
                "PRECONDITION_FAILED",
                () -> putIf(bucket, RegionalCatalogue.ifMatch(first.etag().value())));
        Instant before = second.modified().minusSeconds(60);
        refused("PRECONDITION_FAILED", () -> putIf(bucket, new WritePreconditions(null, null, null, before, null)));
        putIf(bucket, new WritePreconditions(null, null, null, second.modified(), null));
        CATALOGUE.delete(bucket, "k");
        refused(
                "NO_SUCH_KEY",
                () -> putIf(bucket, RegionalCatalogue.ifMatch(second.etag().value())));
        putIf(bucket, RegionalCatalogue.ifNoneMatch("*"));
    }

    @Test
    void conditionsApplyToDeletions() {
        BucketId bucket = CATALOGUE.bucket(Versioning.OFF);
        CommittedVersion object = CATALOGUE.put(bucket, "k", 7);
        Instant before = object.modified().minusSeconds(60);
        refused("PRECONDITION_FAILED", () -> deleteIf(bucket, RegionalCatalogue.ifMatch("other")));
        refused("PRECONDITION_FAILED", () -> deleteIf(bucket, new WritePreconditions(null, null, null, before, null)));
        refused("PRECONDITION_FAILED", () -> deleteIf(bucket, new WritePreconditions(null, null, null, null, 8L)));
        assertThat(deleteIf(bucket, new WritePreconditions(object.etag().value(), null, null, object.modified(), 7L))
                        .existed())
                .isTrue();
        assertThat(deleteIf(bucket, RegionalCatalogue.ifMatch("other")).existed())
                .isFalse();
    }

    /** Lifecycle deletes an object by entity tag and time, because the same content may have been written again. */
    @Test
    void allConditionsOfADeletionMustHold() {
        BucketId bucket = CATALOGUE.bucket(Versioning.OFF);
        CommittedVersion object = CATALOGUE.put(bucket, "k", 7);
        Instant before = object.modified().minusSeconds(60);
        refused(
                "PRECONDITION_FAILED",
                () -> deleteIf(bucket, new WritePreconditions(object.etag().value(), null, null, before, null)));
        assertThat(CATALOGUE.get(bucket, "k").size()).isEqualTo(7);
    }

    /** The null version can be a delete marker first and an object later, with the same version id. */
    @Test
    void conditionalDeletionOfADeleteMarker() {
        BucketId bucket = CATALOGUE.bucket(Versioning.SUSPENDED);
        CATALOGUE.delete(bucket, "k");
        deleteNullVersion(bucket, Instant.now());
        assertThat(versions(bucket)).isZero();

        CATALOGUE.delete(bucket, "k");
        CommittedVersion object = CATALOGUE.put(bucket, "k", 7);
        refused(
                "PRECONDITION_FAILED",
                () -> deleteNullVersion(bucket, object.modified().minusSeconds(60)));
        assertThat(CATALOGUE.get(bucket, "k").size()).isEqualTo(7);
    }

    private static void deleteNullVersion(BucketId bucket, Instant unmodifiedSince) {
        CATALOGUE.deletions.delete(
                bucket,
                new DeletionRequest(
                        new ObjectKey("k"),
                        VersionId.NULL,
                        new WritePreconditions(null, null, null, unmodifiedSince, null)));
    }

    @Test
    void tooOldShardsAreRefused() {
        BucketId bucket = CATALOGUE.bucket(Versioning.OFF);
        Instant old = Instant.now().minus(RegionalCatalogue.RULES.commitAge()).minusSeconds(1);
        refused("SHARD_TOO_OLD", () -> CATALOGUE.commits.commit(withBlob(commit(bucket, "k", 5), blob(5, old))));
        Instant future = Instant.now().plus(Duration.ofHours(1));
        refused("INVALID_ARGUMENT", () -> CATALOGUE.commits.commit(withBlob(commit(bucket, "k", 5), blob(5, future))));
        refused("NO_SUCH_KEY", () -> CATALOGUE.get(bucket, "k"));
    }

    @Test
    void missingShardsCreateARepairTask() {
        BucketId bucket = CATALOGUE.bucket(Versioning.OFF);
        BlobLayout whole = blob(5);
        Map<Integer, ShardPlacement> written = new HashMap<>(whole.shards());
        written.remove(3);
        BlobLayout incomplete =
                new BlobLayout(whole.blob(), whole.length(), whole.scheme(), whole.unitBytes(), written);
        ObjectCommit commit = withBlob(commit(bucket, "k", 5), incomplete);
        CATALOGUE.commits.commit(commit);
        assertThat(CATALOGUE.repairs()).contains(whole.blob());
    }

    @Test
    void copiesShareTheirBlob() {
        BucketId from = CATALOGUE.bucket(Versioning.OFF);
        BucketId to = CATALOGUE.bucket(Versioning.ENABLED);
        ObjectCommit commit = commit(from, "a", 9);
        CATALOGUE.commits.commit(commit);
        CommittedVersion copied = CATALOGUE.commits.copy(copy(from, "a", to, "b"));

        assertThat(copied.etag()).isEqualTo(commit.content().etag());
        CATALOGUE.delete(from, "a");
        assertThat(CATALOGUE.reclaims()).doesNotContain(idOf(commit));
        assertThat(CATALOGUE.get(to, "b").parts()).hasSize(1);
        CATALOGUE.delete(to, "b", copied.version());
        assertThat(CATALOGUE.reclaims()).contains(idOf(commit));
    }

    @Test
    void copyOntoItselfChangesTheAttributes() {
        BucketId bucket = CATALOGUE.bucket(Versioning.OFF);
        ObjectCommit commit = commit(bucket, "k", 9);
        CATALOGUE.commits.commit(commit);
        ObjectAttributes attributes = ObjectAttributes.of(
                Map.of(StoredHttpHeader.CONTENT_TYPE, "text/html"), Map.of("new", "yes"), List.of());
        ObjectCopyCommit copy = copy(bucket, "k", bucket, "k");
        CATALOGUE.commits.copy(new ObjectCopyCommit(
                copy.sourceBucket(),
                copy.sourceKey(),
                null,
                WritePreconditions.NONE,
                bucket,
                copy.key(),
                copy.version(),
                attributes,
                List.of(),
                WritePreconditions.NONE,
                null));
        assertThat(CATALOGUE.get(bucket, "k").attributes()).isEqualTo(attributes);
        assertThat(CATALOGUE.get(bucket, "k").parts())
                .extracting(blob -> blob.blob().blob())
                .containsExactly(idOf(commit));
        assertThat(CATALOGUE.reclaims()).doesNotContain(idOf(commit));
    }

    @Test
    void copyConditionsReferToTheSource() {
        BucketId bucket = CATALOGUE.bucket(Versioning.OFF);
        CommittedVersion source = CATALOGUE.put(bucket, "a", 9);
        refused("NO_SUCH_KEY", () -> CATALOGUE.commits.copy(copy(bucket, "none", bucket, "b")));
        refused("PRECONDITION_FAILED", () -> copyIf(bucket, RegionalCatalogue.ifMatch("other")));
        refused(
                "PRECONDITION_FAILED",
                () -> copyIf(bucket, RegionalCatalogue.ifNoneMatch(source.etag().value())));
        refused(
                "PRECONDITION_FAILED",
                () -> copyIf(
                        bucket,
                        new WritePreconditions(null, null, source.modified().plusSeconds(5), null, null)));
        copyIf(
                bucket,
                new WritePreconditions(
                        source.etag().value(), null, null, source.modified().minusSeconds(60), null));
    }

    @Test
    void deletedAndUnknownBucketsRefuseCommits() {
        BucketId bucket = CATALOGUE.bucket(Versioning.OFF);
        CATALOGUE.put(bucket, "k", 1);
        assertThat(CATALOGUE.buckets.markDeletedIfEmpty(bucket)).isFalse();
        CATALOGUE.delete(bucket, "k");
        assertThat(CATALOGUE.buckets.markDeletedIfEmpty(bucket)).isTrue();
        assertThat(CATALOGUE.buckets.markDeletedIfEmpty(bucket)).isTrue();
        assertThat(CATALOGUE.buckets.isDeleted(bucket)).isTrue();
        CATALOGUE.buckets.create(bucket, Versioning.OFF);
        refused("NO_SUCH_BUCKET", () -> CATALOGUE.put(bucket, "k", 1));
        refused("NO_SUCH_BUCKET", () -> CATALOGUE.get(bucket, "k"));
        refused("NO_SUCH_BUCKET", () -> CATALOGUE.put(BucketId.create(), "k", 1));
        assertThat(CATALOGUE.buckets.setVersioning(bucket, Versioning.ENABLED)).isFalse();
    }

    private static CommittedVersion putIf(BucketId bucket, WritePreconditions preconditions) {
        return CATALOGUE.commits.commit(commit(bucket, "k", 3, preconditions));
    }

    private static DeletionSucceeded deleteIf(BucketId bucket, WritePreconditions preconditions) {
        return CATALOGUE.deletions.delete(bucket, new DeletionRequest(new ObjectKey("k"), null, preconditions));
    }

    private static CommittedVersion copyIf(BucketId bucket, WritePreconditions preconditions) {
        ObjectCopyCommit copy = copy(bucket, "a", bucket, "b");
        return CATALOGUE.commits.copy(new ObjectCopyCommit(
                bucket,
                copy.sourceKey(),
                null,
                preconditions,
                bucket,
                copy.key(),
                copy.version(),
                null,
                null,
                WritePreconditions.NONE,
                null));
    }

    private static ObjectCommit withBlob(ObjectCommit commit, BlobLayout blob) {
        return RegionalCatalogue.commit(
                commit.bucket(),
                commit.key().value(),
                commit.version(),
                commit.content().size(),
                blob,
                WritePreconditions.NONE);
    }

    private static BlobId idOf(ObjectCommit commit) {
        return Objects.requireNonNull(commit.content().blob()).blob();
    }

    private static long versions(BucketId bucket) {
        return CATALOGUE
                .jdbc
                .sql("select count(*) from object_version where bucket_id = ?")
                .param(bucket.value())
                .query(Long.class)
                .single();
    }

    private static void refused(String reason, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        ServiceFailure.class,
                        failure -> assertThat(failure.reason()).isEqualTo(reason));
    }
}
