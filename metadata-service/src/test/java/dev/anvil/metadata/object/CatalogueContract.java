package dev.anvil.metadata.object;

import static dev.anvil.catalogue.WritePreconditions.NONE;
import static dev.anvil.metadata.RegionalCatalogue.ifMatch;
import static dev.anvil.metadata.RegionalCatalogue.ifNoneMatch;
import static dev.anvil.metadata.RegionalCatalogue.versionId;
import static dev.anvil.metadata.object.CatalogueUnderTest.MIN_PART_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.DeleteMarker;
import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.DeletionSucceeded;
import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.ObjectLockChange;
import dev.anvil.catalogue.ObjectPart;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.Original;
import dev.anvil.catalogue.PartLayout;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.AttributeChangeTimes;
import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.attribute.EncryptionContext;
import dev.anvil.catalogue.attribute.KmsKeyReference;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.Protection;
import dev.anvil.catalogue.attribute.Retention;
import dev.anvil.catalogue.attribute.RetentionMode;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.attribute.StoredHttpHeader;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.listing.CommonPrefix;
import dev.anvil.catalogue.listing.ListQuery;
import dev.anvil.catalogue.listing.ObjectPage;
import dev.anvil.catalogue.listing.ObjectSummary;
import dev.anvil.catalogue.listing.Upload;
import dev.anvil.catalogue.listing.UploadQuery;
import dev.anvil.catalogue.listing.VersionQuery;
import dev.anvil.catalogue.multipart.CompletedPart;
import dev.anvil.catalogue.multipart.NewUpload;
import dev.anvil.catalogue.multipart.Part;
import dev.anvil.catalogue.multipart.PartCommit;
import dev.anvil.catalogue.multipart.UploadCatalogue;
import dev.anvil.catalogue.multipart.UploadCompletion;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.BucketId;
import dev.anvil.model.ByteSelection;
import dev.anvil.model.Checksum;
import dev.anvil.model.ObjectBlobOffsets;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.TenantId;
import dev.anvil.model.UserId;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * What gateways can expect of {@link ObjectCatalogue} and {@link UploadCatalogue}, from the real catalogue as from the
 * fake of their tests. {@link RandomCalls} covers the combinations of these cases.
 */
abstract class CatalogueContract {
    private static final ObjectKey KEY = new ObjectKey("folder/größe");
    private static final Instant PAST = Instant.parse("2020-01-01T00:00:00.123Z");
    private static final Instant FUTURE = Instant.parse("2100-01-01T00:00:00Z");

    final CatalogueUnderTest catalogue;

    private final ObjectCatalogue objects;
    private final UploadCatalogue uploads;
    private BucketId bucket;

    CatalogueContract(CatalogueUnderTest catalogue) {
        this.catalogue = catalogue;
        this.objects = catalogue.objects();
        this.uploads = catalogue.uploads();
        this.bucket = catalogue.bucket(Versioning.OFF);
    }

    /** Commits without lock and encryption take the fast paths of {@code commit_objects}. */
    @ParameterizedTest
    @EnumSource
    void aCommitStoresEveryFieldAndKeepsNoneOfTheVersionBefore(Versioning versioning) {
        bucket = catalogue.bucket(versioning);
        Retention ended = new Retention(RetentionMode.GOVERNANCE, PAST);
        Encryption named = new Encryption.NamedKey(
                new KmsKeyReference(TenantId.create(), "name"), new EncryptionContext("{}"), true, "wrapped");
        for (Protection protection : List.of(
                Protection.NONE,
                new Protection(null, null, named),
                new Protection(ended, null, new Encryption.ServiceKey("id", "wrapped")),
                new Protection(null, false, new Encryption.CustomerKeyCheck("salt", "check")))) {
            requireStored(content(1), attributes("first").with(protection), versioning);
            objects.putTags(bucket, current(), List.of(new Tag("changed", "")), null);
            requireStored(content(2), attributes("second"), versioning);
            requireStored(RegionalCatalogue.commit(bucket, "k", 3).content(), ObjectAttributes.NONE, versioning);
        }
        complete(upload(attributes("parts"), 4), 1);
        requireStored(content(5), attributes("after parts"), versioning);
        requireStored(content(0), attributes("empty"), versioning);
        requireStored(content(6), attributes("after empty"), versioning);
    }

    private void requireStored(UncommittedContent content, ObjectAttributes attributes, Versioning versioning) {
        ObjectCommit commit = new ObjectCommit(bucket, KEY, versionId(), content, attributes, NONE, null, null);
        VersionId id = versioning == Versioning.ENABLED ? commit.version() : VersionId.NULL;
        long size = content.size();
        BlobLayout blob = content.blob();

        CommittedVersion committed = catalogue.commit(commit);

        Instant modified = committed.modified();
        assertThat(committed)
                .isEqualTo(new CommittedVersion(
                        id, modified, content.etag(), size, versioning.wasEnabled(), content.checksums()));
        assertThat(catalogue.commit(commit).version()).as("the repeated commit").isEqualTo(id);
        assertThat(current())
                .isEqualTo(objects.lookUp(bucket, KEY, id, ByteSelection.ALL))
                .isEqualTo(new ObjectVersion(
                        KEY,
                        id,
                        true,
                        size,
                        content.etag(),
                        modified,
                        content.checksums(),
                        attributes,
                        blob == null ? List.of() : List.of(new PartLayout(0, 0, blob)),
                        ObjectBlobOffsets.NONE,
                        0));
        assertThat(objects.list(new ListQuery(bucket, "", "", "", 10)).entries())
                .containsExactly(new ObjectSummary(
                        KEY,
                        id,
                        true,
                        false,
                        size,
                        content.etag(),
                        modified,
                        attributes.header(StoredHttpHeader.STORAGE_CLASS),
                        content.checksums().stream()
                                .map(sum -> sum.checksum().algorithm())
                                .toList(),
                        false));
    }

    @Test
    void aLateRepetitionOfACommitChangesNothing() {
        ObjectCommit first = commit(NONE, null);
        catalogue.commit(first);
        CommittedVersion second = put();

        catalogue.commit(first);

        assertThat(current().etag()).isEqualTo(second.etag());
    }

    @Test
    void aCommitRequiresItsConditions() {
        refused(RefusalReason.NO_SUCH_KEY, () -> catalogue.commit(commit(ifMatch("*"), null)));
        String etag = catalogue.commit(commit(ifNoneMatch("*"), null)).etag().value();
        for (WritePreconditions wrong :
                List.of(ifNoneMatch("*"), ifMatch("other"), new WritePreconditions(null, null, null, PAST, null))) {
            refused(RefusalReason.PRECONDITION_FAILED, () -> catalogue.commit(commit(wrong, null)));
        }
        assertThat(catalogue.commit(commit(ifMatch(etag), null)).etag())
                .isEqualTo(current().etag());
    }

    @Test
    void aDeleteMarkerHidesTheVersionsUntilItIsDeleted() {
        bucket = catalogue.bucket(Versioning.ENABLED);
        VersionId version = put().version();

        VersionId marker = delete(null).version();

        assertThat(objects.lookUp(bucket, KEY, null, null)).isInstanceOf(DeleteMarker.class);
        assertThat(objects.lookUp(bucket, KEY, version, null).latest()).isFalse();
        assertThat(objects.list(new ListQuery(bucket, "", "", "", 10)).entries())
                .isEmpty();
        assertThat(versions()).containsExactly(marker, version);
        assertThat(delete(marker)).isEqualTo(new DeletionSucceeded(marker, true, true, true));
        assertThat(current().version()).isEqualTo(version);
    }

    @Test
    void legalHoldsAndRetentionProtectAVersion() {
        bucket = catalogue.bucket(Versioning.ENABLED);
        VersionId version = put().version();
        DeletionRequest bypassing = new DeletionRequest(KEY, version, NONE).bypassingGovernance();
        objects.changeObjectLock(bucket, KEY, null, new ObjectLockChange.LegalHoldChange(true), null);
        refused(RefusalReason.OBJECT_LOCKED, () -> objects.delete(bucket, bypassing));
        objects.changeObjectLock(bucket, KEY, version, new ObjectLockChange.LegalHoldChange(false), null);
        retain(new Retention(RetentionMode.GOVERNANCE, FUTURE));

        refused(RefusalReason.OBJECT_LOCKED, () -> delete(version));
        refused(RefusalReason.OBJECT_LOCKED, () -> retain(null));

        assertThat(objects.deleteAll(bucket, List.of(bypassing)))
                .containsExactly(new DeletionSucceeded(version, false, true, true));
    }

    @Test
    void settingsChangeOnlyInTheVersionThatWasRead() {
        put();
        ObjectVersion read = current();
        List<Tag> tags = List.of(new Tag("a", "b"));
        objects.putTags(bucket, read, tags, null);
        objects.putAcl(bucket, read, "acl", null);
        objects.mergeReplica(
                bucket, read, attributes("older").with(new AttributeChangeTimes(PAST, null, null)), false, null);
        assertThat(current().attributes())
                .isEqualTo(read.attributes().withTags(tags).withAcl("acl"));

        put();

        refused(RefusalReason.CONFLICT, () -> objects.putTags(bucket, read, tags, null));
        refused(RefusalReason.CONFLICT, () -> objects.putAcl(bucket, read, null, null));
        refused(RefusalReason.CONFLICT, () -> objects.mergeReplica(bucket, read, ObjectAttributes.NONE, false, null));
    }

    @Test
    void aReplicaHasTheIdAndThePlaceOfItsOriginal() {
        Original original = new Original(versionId(), PAST, false);
        refused(RefusalReason.INVALID_BUCKET_STATE, () -> catalogue.commit(commit(NONE, original)));
        bucket = catalogue.bucket(Versioning.ENABLED);
        VersionId newer = put().version();

        assertThat(catalogue.commit(commit(NONE, original)).modified()).isEqualTo(PAST);

        assertThat(versions()).containsExactly(newer, original.id());
        refused(RefusalReason.CONFLICT, () -> catalogue.commit(commit(NONE, original)));
        delete(original.id());
        refused(RefusalReason.PRECONDITION_FAILED, () -> catalogue.commit(commit(NONE, original)));
    }

    @Test
    void aReplicaReplacesLostContent() {
        bucket = catalogue.bucket(Versioning.ENABLED);
        VersionId id = versionId();
        ObjectCommit first = commit(NONE, new Original(id, PAST, false));
        catalogue.commit(first);
        BlobId lost = current().blobs().findFirst().orElseThrow();
        Original returning = new Original(id, PAST, false, lost);
        refused(RefusalReason.PRECONDITION_FAILED, () -> catalogue.commit(commit(NONE, returning)));
        long size = first.content().size();
        UncommittedContent same =
                new UncommittedContent(size, first.content().etag(), List.of(), RegionalCatalogue.blob(size));

        catalogue.commit(new ObjectCommit(bucket, KEY, versionId(), same, attributes("new"), NONE, null, returning));

        assertThat(current().parts()).extracting(PartLayout::blob).containsExactly(same.blob());
        assertThat(current().attributes()).isEqualTo(first.attributes());
    }

    /** A letter stands for a digest or a data key, and nothing for none. */
    @ParameterizedTest
    @CsvSource({
        // held, stored SHA-256 and key, MD5, SHA-256 and key of the replica, repaired
        "true,  a, k, a, a, k, true",
        "false,  ,  , a, a,  , true",
        "false,  , k, b, b, k, false",
        "false,  ,  , a, a, k, false",
        "false,  , k, a, a,  , false",
        "false, a,  , a, b,  , false",
        "false, a,  , a,  ,  , false",
        "true,   ,  , a, a,  , false"
    })
    void aRepairNeedsTheSameContentAndKey(
            boolean held,
            @Nullable String storedSha256,
            @Nullable String storedKey,
            String md5,
            @Nullable String sha256,
            @Nullable String key,
            boolean repaired) {
        for (boolean inParts : List.of(false, true)) {
            bucket = catalogue.bucket(Versioning.ENABLED);
            VersionId id = versionId();
            store(inParts, digested("a", storedSha256), storedKey, new Original(id, PAST, false));
            retain(held ? new Retention(RetentionMode.COMPLIANCE, FUTURE) : null);
            ObjectVersion lost = current();
            Original repair =
                    new Original(id, PAST, false, lost.blobs().findFirst().orElseThrow());
            UncommittedContent replica = digested(md5, sha256);

            if (repaired) {
                store(inParts, replica, key, repair);
                assertThat(current().parts()).extracting(PartLayout::blob).containsExactly(replica.blob());
            } else {
                refused(RefusalReason.PRECONDITION_FAILED, () -> store(inParts, replica, key, repair));
                assertThat(current().parts()).isEqualTo(lost.parts());
            }
            assertThat(current().attributes()).isEqualTo(lost.attributes());
        }
    }

    /** The upload begins as a newer object from before versioning, and ends with the time of the stored one. */
    @Test
    void theTimeOfACompletionDoesNotTurnAnUploadIntoARepair() {
        bucket = catalogue.bucket(Versioning.ENABLED);
        catalogue.commit(commit(NONE, new Original(VersionId.NULL, PAST, false)));
        ObjectVersion stored = current();

        refused(
                RefusalReason.CONFLICT,
                () -> store(true, content(10), null, new Original(VersionId.NULL, FUTURE, false)));

        assertThat(current().parts()).isEqualTo(stored.parts());
    }

    private static UncommittedContent digested(String md5, @Nullable String sha256) {
        return new UncommittedContent(
                10,
                RegionalCatalogue.etag(md5),
                List.of(),
                RegionalCatalogue.blob(10),
                sha256 == null
                        ? null
                        : new Checksum(
                                Checksum.Algorithm.SHA256, sha256.repeat(32).getBytes(StandardCharsets.US_ASCII)));
    }

    /** An upload in parts is completed with the time {@link #PAST}. */
    private void store(boolean inParts, UncommittedContent content, @Nullable String key, Original original) {
        ObjectAttributes attributes = ObjectAttributes.NONE.with(
                new Protection(null, null, key == null ? null : new Encryption.ServiceKey("id", key)));
        if (!inParts) {
            catalogue.commit(new ObjectCommit(bucket, KEY, versionId(), content, attributes, NONE, null, original));
            return;
        }
        Upload created = uploads.create(new NewUpload(bucket, KEY, attributes, null, false, null, original));
        UploadRef upload = new UploadRef(bucket, KEY, created.id());
        uploads.commitPart(new PartCommit(upload, 1, content));
        uploads.complete(new UploadCompletion(
                upload, versionId(), completion(upload, 1).parts(), NONE, List.of(), OptionalLong.empty(), null, PAST));
    }

    @Test
    void aCopySharesTheBlobsOfItsSourceAndOutlivesIt() {
        complete(upload(attributes("source"), MIN_PART_BYTES, 7), 1, 2);
        ObjectVersion source = current();
        BucketId other = catalogue.bucket(Versioning.OFF);

        objects.copy(RegionalCatalogue.copy(bucket, KEY.value(), other, KEY.value()));
        delete(null);

        bucket = other;
        assertThat(current())
                .usingRecursiveComparison()
                .comparingOnlyFields("size", "etag", "partCount")
                .isEqualTo(source);
        assertThat(current().attributes()).isEqualTo(source.attributes());
        assertThat(objects.parts(bucket, KEY, null, 1, 10).parts())
                .extracting(ObjectPart::size)
                .containsExactly(7L);
        assertThat(objects.layouts(current().blobs().toList()).values())
                .hasOnlyElementsOfType(BlobStatus.Live.class)
                .extracting(BlobStatus.Known::layout)
                .containsExactlyInAnyOrderElementsOf(
                        source.parts().stream().map(PartLayout::blob).toList());
        assertThat(objects.layouts(List.of(BlobId.create(PAST)))).isEmpty();
    }

    @Test
    void listingsHaveTheOrderOfUtf8() {
        for (String key : List.of("\uD83D\uDE00", "\uFF21", "a/", "a/b", "a")) {
            catalogue.commit(RegionalCatalogue.commit(bucket, key, 1));
        }

        ObjectPage first = objects.list(new ListQuery(bucket, "", "/", "", 2));
        ObjectPage second = objects.list(new ListQuery(bucket, "", "/", first.nextAfter(), 2));

        assertThat(first.entries()).hasSize(2).endsWith(new CommonPrefix("a/"));
        assertThat(first.more()).isTrue();
        assertThat(second.entries()).extracting("key.value").containsExactly("\uFF21", "\uD83D\uDE00");
        assertThat(second.more()).isFalse();
    }

    @Test
    void anUploadBecomesAnObjectOfTheListedParts() {
        ObjectAttributes attributes = attributes("upload");
        UploadRef upload = upload(attributes, MIN_PART_BYTES, 1, 2);
        assertThat(uploads.list(new UploadQuery(bucket, "", "", "", "", 10)).entries())
                .containsExactly(uploads.lookUp(upload));
        refused(RefusalReason.INVALID_PART_ORDER, () -> complete(upload, 3, 1));
        refused(RefusalReason.PART_TOO_SMALL, () -> complete(upload, 2, 3));
        UploadCompletion completion = completion(upload, 1, 3);

        CommittedVersion committed = uploads.complete(completion);

        assertThat(uploads.complete(completion)).as("the repeated completion").isEqualTo(committed);
        assertThat(committed.size()).isEqualTo(MIN_PART_BYTES + 2);
        assertThat(committed.etag().value()).endsWith("-2");
        assertThat(committed.checksums()).singleElement().matches(StoredChecksum::composite);
        assertThat(current().attributes()).isEqualTo(attributes);
        assertThat(((ObjectVersion) objects.lookUp(bucket, KEY, null, ByteSelection.last(2))).parts())
                .singleElement()
                .matches(part -> part.number() == 3 && part.offset() == MIN_PART_BYTES);
        refused(RefusalReason.NO_SUCH_UPLOAD, () -> uploads.abort(upload));
    }

    @Test
    void anAbortCanBeRepeated() {
        UploadRef upload = upload(ObjectAttributes.NONE, 1);

        uploads.abort(upload);
        uploads.abort(upload);

        refused(RefusalReason.NO_SUCH_UPLOAD, () -> uploads.lookUp(upload));
    }

    @Test
    void aDeletedBucketRefusesCalls() {
        catalogue.deleteBucket().accept(bucket);

        for (ThrowingCallable call : List.<ThrowingCallable>of(
                this::put,
                this::current,
                this::versions,
                () -> delete(null),
                () -> upload(ObjectAttributes.NONE),
                () -> objects.list(new ListQuery(bucket, "", "", "", 10)))) {
            refused(RefusalReason.NO_SUCH_BUCKET, call);
        }
    }

    private static ObjectAttributes attributes(String text) {
        Map<StoredHttpHeader, String> headers = Arrays.stream(StoredHttpHeader.values())
                .collect(Collectors.toMap(header -> header, header -> header.storedName() + " " + text));
        return ObjectAttributes.of(headers, Map.of("colour", "grün " + text), List.of(new Tag("tag", text)))
                .withAcl("acl " + text);
    }

    /** The blob is longer than the content, as that of an encrypted object is. */
    private static UncommittedContent content(long size) {
        byte[] crc = ByteBuffer.allocate(Integer.BYTES).putInt((int) size).array();
        return new UncommittedContent(
                size,
                RegionalCatalogue.etag(versionId()),
                List.of(StoredChecksum.ofFullObject(new Checksum(Checksum.Algorithm.CRC32, crc))),
                size == 0 ? null : RegionalCatalogue.blob(size + 16));
    }

    private ObjectCommit commit(WritePreconditions conditions, @Nullable Original original) {
        return new ObjectCommit(bucket, KEY, versionId(), content(10), attributes("put"), conditions, null, original);
    }

    private CommittedVersion put() {
        return catalogue.commit(commit(NONE, null));
    }

    private ObjectVersion current() {
        return (ObjectVersion) objects.lookUp(bucket, KEY, null, ByteSelection.ALL);
    }

    private List<VersionId> versions() {
        return objects.listVersions(new VersionQuery(bucket, "", "", "", "", 10)).entries().stream()
                .map(entry -> ((ObjectSummary) entry).version())
                .toList();
    }

    private DeletionSucceeded delete(@Nullable VersionId version) {
        return objects.delete(bucket, new DeletionRequest(KEY, version, NONE));
    }

    private void retain(@Nullable Retention retention) {
        objects.changeObjectLock(bucket, KEY, null, new ObjectLockChange.RetentionChange(retention, false), null);
    }

    private UploadRef upload(ObjectAttributes attributes, long... sizes) {
        Upload created = uploads.create(
                new NewUpload(bucket, KEY, attributes, Checksum.Algorithm.CRC32, false, UserId.create(), null));
        UploadRef upload = new UploadRef(bucket, KEY, created.id());
        assertThat(uploads.lookUp(upload)).isEqualTo(created);
        for (int i = 0; i < sizes.length; i++) {
            uploads.commitPart(new PartCommit(upload, i + 1, content(sizes[i])));
        }
        return upload;
    }

    private UploadCompletion completion(UploadRef upload, int... numbers) {
        List<Part> parts = uploads.listParts(upload, 0, 10).parts();
        List<CompletedPart> listed = IntStream.of(numbers)
                .mapToObj(number ->
                        new CompletedPart(number, parts.get(number - 1).etag(), List.of()))
                .toList();
        return new UploadCompletion(upload, versionId(), listed, NONE, List.of(), OptionalLong.empty(), null, null);
    }

    private void complete(UploadRef upload, int... numbers) {
        uploads.complete(completion(upload, numbers));
    }

    private static void refused(RefusalReason reason, ThrowingCallable call) {
        assertThatExceptionOfType(ServiceFailure.class)
                .isThrownBy(call)
                .extracting(ServiceFailure::refusal)
                .isEqualTo(reason);
    }
}
