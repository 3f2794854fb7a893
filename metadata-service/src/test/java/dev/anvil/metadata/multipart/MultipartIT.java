package dev.anvil.metadata.multipart;

import static dev.anvil.metadata.RegionalCatalogue.blob;
import static dev.anvil.metadata.RegionalCatalogue.copy;
import static dev.anvil.metadata.RegionalCatalogue.etag;
import static dev.anvil.metadata.RegionalCatalogue.versionId;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.anvil.admin.v1.FindObjectsOfBlobsResponse;
import dev.anvil.admin.v1.ObjectOfBlobs;
import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.ObjectPart;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.attribute.StoredHttpHeader;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.catalogue.listing.CommonPrefix;
import dev.anvil.catalogue.listing.Upload;
import dev.anvil.catalogue.listing.UploadEntry;
import dev.anvil.catalogue.listing.UploadId;
import dev.anvil.catalogue.listing.UploadPage;
import dev.anvil.catalogue.listing.UploadQuery;
import dev.anvil.catalogue.multipart.CompletedPart;
import dev.anvil.catalogue.multipart.NewUpload;
import dev.anvil.catalogue.multipart.Part;
import dev.anvil.catalogue.multipart.PartCommit;
import dev.anvil.catalogue.multipart.UploadCompletion;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.metadata.Invariants;
import dev.anvil.metadata.Page;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.blob.BlobReferenceFinder;
import dev.anvil.metadata.object.ObjectPartLister;
import dev.anvil.metadata.usage.BucketUsage;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.BucketId;
import dev.anvil.model.Checksum;
import dev.anvil.model.ETag;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

class MultipartIT {
    private static final RegionalCatalogue CATALOGUE = new RegionalCatalogue();
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final long LARGE = CompletedPartsValidator.MIN_BYTES;
    private static final ObjectAttributes ATTRIBUTES = ObjectAttributes.of(
            Map.of(StoredHttpHeader.CONTENT_TYPE, "video/mp4"), Map.of("a", "b"), List.of(new Tag("t", "v")));

    private final BucketId bucket = CATALOGUE.bucket(Versioning.OFF);
    private UploadRef upload = begin("k");

    @AfterEach
    void invariantsHold() {
        Invariants.hold(CATALOGUE);
    }

    @AfterAll
    static void close() {
        CATALOGUE.close();
    }

    @Test
    void completionCreatesAnObjectFromTheListedParts() {
        BlobLayout first = part(1, LARGE);
        BlobLayout third = part(3, LARGE + 1);
        part(7, 5);
        BlobLayout ninth = part(9, 6);
        assertThat(CATALOGUE.usage.of(List.of(bucket)))
                .extracting(BucketUsage::objects, BucketUsage::bytes, BucketUsage::pendingBytes)
                .containsExactly(0L, 0L, 2L * LARGE + 12);

        CommittedVersion committed = complete(1, 3, 9);

        ObjectVersion object = CATALOGUE.get(bucket, "k");
        assertThat(committed.version()).isEqualTo(VersionId.NULL);
        assertThat(object.size()).isEqualTo(2 * LARGE + 7);
        assertThat(object.etag()).isEqualTo(committed.etag());
        assertThat(committed.etag().value()).endsWith("-3");
        assertThat(object.attributes()).isEqualTo(ATTRIBUTES);
        assertThat(object.attributes().tags()).containsExactly(new Tag("t", "v"));
        assertThat(object.partCount()).isEqualTo(3);
        assertThat(object.parts())
                .extracting(piece -> piece.blob().blob())
                .containsExactly(first.blob(), third.blob(), ninth.blob());
        assertThat(object.parts()).extracting(piece -> piece.offset()).containsExactly(0L, LARGE, 2 * LARGE + 1);
        assertThat(object.parts()).extracting(piece -> piece.number()).containsExactly(1, 3, 9);
        assertThat(CATALOGUE.usage.of(List.of(bucket)))
                .extracting(BucketUsage::objects, BucketUsage::bytes, BucketUsage::pendingBytes)
                .containsExactly(1L, 2L * LARGE + 7, 0L);
    }

    @Test
    void pagesOfUploadsWithLargeAttributesEndAtASize() {
        BucketId other = CATALOGUE.bucket(Versioning.OFF);
        ObjectAttributes large = ObjectAttributes.of(
                Map.of(StoredHttpHeader.CONTENT_TYPE, "x".repeat(Page.MAX_BYTES / 16)), Map.of(), List.of());
        List<String> keys = IntStream.range(10, 50).mapToObj(String::valueOf).toList();
        keys.forEach(key ->
                CATALOGUE.uploads.create(new NewUpload(other, new ObjectKey(key), large, null, false, null, null)));
        assertThat(CATALOGUE
                        .uploads
                        .list(new UploadQuery(other, "", "", "", "", 1_000))
                        .entries())
                .hasSize(16);
        assertThat(walk(other, "", 1_000)).isEqualTo(keys);
    }

    @Test
    void completedObjectListsItsParts() {
        ObjectPartLister parts = new ObjectPartLister(CATALOGUE.database, RegionalCatalogue.DIGESTS);
        part(2, LARGE);
        part(5, 6);
        assertThat(parts.list(bucket, new ObjectKey("k"), null, 0, 1_000).parts())
                .isEmpty();
        complete(2, 5);
        assertThat(parts.list(bucket, new ObjectKey("k"), VersionId.NULL, 0, 1_000)
                        .parts())
                .extracting(ObjectPart::number, ObjectPart::size)
                .containsExactly(tuple(2, LARGE), tuple(5, 6L));
        assertThat(parts.list(bucket, new ObjectKey("other"), null, 0, 1_000).parts())
                .isEmpty();
    }

    @Test
    void entityTagMatchesS3() {
        // The entity tag that S3 returns for an upload of one empty part.
        ETag one = new ETag("d41d8cd98f00b204e9800998ecf8427e");
        Part part = new Part(1, 1, one, Instant.EPOCH, List.of());
        assertThat(MultipartChecksum.etag(List.of(part)).value()).isEqualTo("59adb24ef3cdbe0297f05b395827453f-1");
    }

    @Test
    void repeatedCompletionReturnsTheSameVersion() {
        part(1, 5);
        CommittedVersion first = complete(1);
        assertThat(complete(1)).isEqualTo(first);
        CATALOGUE.delete(bucket, "k");
        assertThat(complete(1)).isEqualTo(first);
        refused("NO_SUCH_KEY", () -> CATALOGUE.get(bucket, "k"));
        refused("NO_SUCH_UPLOAD", () -> CATALOGUE.uploads.abort(upload));
        refused("NO_SUCH_UPLOAD", () -> part(2, 5));
        refused("NO_SUCH_UPLOAD", () -> CATALOGUE.uploads.lookUp(upload));
    }

    @Test
    void replacedPartReleasesItsBlob() {
        BlobLayout old = part(1, 5);
        Instant replaced = CATALOGUE.uploads.commitPart(partCommit(1, 7, blob(7)));
        assertThat(CATALOGUE.reclaims()).contains(old.blob());
        assertThat(CATALOGUE.uploads.parts(upload, 0, 10).parts())
                .singleElement()
                .satisfies(part -> {
                    assertThat(part.size()).isEqualTo(7);
                    assertThat(part.modified()).isEqualTo(replaced);
                });
    }

    @Test
    void repeatedPartCommitHasNoEffect() {
        PartCommit commit = partCommit(1, 5, blob(5));
        Instant modified = CATALOGUE.uploads.commitPart(commit);
        assertThat(CATALOGUE.uploads.commitPart(commit)).isEqualTo(modified);
        part(1, 9);
        CATALOGUE.uploads.commitPart(commit);
        assertThat(CATALOGUE.uploads.parts(upload, 0, 10).parts())
                .extracting(Part::size)
                .containsExactly(9L);
        refused(
                "SHARD_TOO_OLD",
                () -> CATALOGUE.uploads.commitPart(partCommit(
                        2,
                        5,
                        blob(
                                5,
                                Instant.now()
                                        .minus(RegionalCatalogue.RULES.commitAge())
                                        .minusSeconds(5)))));
    }

    @Test
    void abortReleasesTheBlobsOfAllParts() {
        BlobId one = part(1, 5).blob();
        BlobId two = part(2, 5).blob();
        CATALOGUE.uploads.abort(upload);
        assertThat(CATALOGUE.reclaims()).contains(one, two);
        refused("NO_SUCH_UPLOAD", () -> complete(1));
        assertThat(CATALOGUE.usage.of(List.of(bucket))).isEqualTo(BucketUsage.ZERO);
    }

    @Test
    void invalidPartsAreRefusedAtCompletion() {
        part(1, LARGE - 1);
        part(2, LARGE);
        part(3, 5);
        refused("INVALID_PART_ORDER", () -> complete(2, 1));
        refused("INVALID_PART_ORDER", () -> complete(2, 2));
        refused("INVALID_PART", () -> complete(2, 4));
        refused(
                "INVALID_PART",
                () -> CATALOGUE.completions.complete(new UploadCompletion(
                        upload,
                        versionId(),
                        List.of(new CompletedPart(2, etag("other"), List.of())),
                        WritePreconditions.NONE,
                        List.of(),
                        OptionalLong.empty(),
                        null,
                        null)));
        refused("PART_TOO_SMALL", () -> complete(1, 2));
        complete(2, 3);
    }

    @Test
    void multipartObjectHasACrc64NvmeByDefault() {
        Checksum nothing = new Checksum(Checksum.Algorithm.CRC64NVME, new byte[8]);
        CATALOGUE.uploads.commitPart(new PartCommit(
                upload, 1, new UncommittedContent(5, etag(1), List.of(StoredChecksum.ofFullObject(nothing)), blob(5))));
        assertThat(complete(1).checksums()).containsExactly(StoredChecksum.ofFullObject(nothing));
    }

    @Test
    void completionVerifiesTheExpectedSize() {
        part(1, 5);
        refused("WRONG_SIZE", () -> completeWithSize(4));
        completeWithSize(5);
    }

    private CommittedVersion completeWithSize(long size) {
        return CATALOGUE.completions.complete(new UploadCompletion(
                upload,
                versionId(),
                List.of(new CompletedPart(1, etag(1), List.of())),
                WritePreconditions.NONE,
                List.of(),
                OptionalLong.of(size),
                null,
                null));
    }

    @Test
    void conditionsAreEvaluatedAtCompletion() {
        part(1, 5);
        CATALOGUE.put(bucket, "k", 1);
        refused("PRECONDITION_FAILED", () -> complete(RegionalCatalogue.ifNoneMatch("*"), 1));
        complete(RegionalCatalogue.ifMatch("*"), 1);
    }

    @Test
    void conditionsOfTheCreationAreEvaluatedAtCompletion() {
        createWith(RegionalCatalogue.ifNoneMatch("*"));
        CATALOGUE.put(bucket, "k", 1);
        refused("PRECONDITION_FAILED", () -> complete(1));

        createWith(RegionalCatalogue.ifMatch("0".repeat(32)));
        refused("PRECONDITION_FAILED", () -> complete(1));

        createWith(new WritePreconditions(null, null, null, Instant.EPOCH, null));
        refused("PRECONDITION_FAILED", () -> complete(1));

        createWith(RegionalCatalogue.ifMatch(CATALOGUE.get(bucket, "k").etag().value()));
        assertThat(complete(1).size()).isEqualTo(5);
    }

    private void createWith(WritePreconditions conditions) {
        Upload created = CATALOGUE.uploads.create(
                new NewUpload(bucket, upload.key(), ATTRIBUTES, null, false, null, null, conditions));
        upload = new UploadRef(bucket, upload.key(), created.id());
        part(1, 5);
    }

    @Test
    void findsTheVersionsAndUploadsThatReferToABlob() {
        BlobId part = part(1, 5).blob();
        BlobReferenceFinder owners = new BlobReferenceFinder(CATALOGUE.database);
        assertThat(owners(owners, part)).singleElement().satisfies(owner -> {
            assertThat(owner.getUploadId()).isEqualTo(upload.id().value());
            assertThat(owner.getVersionId()).isEmpty();
        });
        complete(1);
        CATALOGUE.put(bucket, "whole", 7);
        BlobId whole = CATALOGUE.get(bucket, "whole").parts().getFirst().blob().blob();
        CATALOGUE.commits.copy(RegionalCatalogue.copy(bucket, "whole", bucket, "copied"));
        assertThat(owners(owners, part, whole))
                .extracting(ObjectOfBlobs::getKey, owner -> IdBytesConverter.blobs(owner.getBlobIdsList()))
                .containsExactlyInAnyOrder(
                        tuple("k", List.of(part)), tuple("whole", List.of(whole)), tuple("copied", List.of(whole)));
        assertThat(owners(owners, blob(1).blob())).isEmpty();
    }

    private static List<ObjectOfBlobs> owners(BlobReferenceFinder catalogue, BlobId... blobs) {
        List<ObjectOfBlobs> found = new ArrayList<>();
        FindObjectsOfBlobsResponse page = catalogue.find(List.of(blobs), "");
        found.addAll(page.getObjectsList());
        while (!page.getNext().isEmpty()) {
            page = catalogue.find(List.of(blobs), page.getNext());
            found.addAll(page.getObjectsList());
        }
        return found;
    }

    @Test
    void repeatedAbortSucceeds() {
        part(1, 5);
        CATALOGUE.uploads.abort(upload);
        CATALOGUE.uploads.abort(upload);
        refused("NO_SUCH_UPLOAD", () -> CATALOGUE.uploads.lookUp(upload));
    }

    @Test
    void abortOfAnUnknownUploadIsRefused() {
        String almost = upload.id().value().replaceFirst("..$", "zz");
        for (String id : List.of("56788", "0".repeat(32), almost)) {
            refused(
                    "NO_SUCH_UPLOAD",
                    () -> CATALOGUE.uploads.abort(new UploadRef(bucket, upload.key(), new UploadId(id))));
        }
    }

    @Test
    void uploadIdOfAnotherKeyIsRefused() {
        UploadRef other = new UploadRef(bucket, new ObjectKey("other"), upload.id());
        refused("NO_SUCH_UPLOAD", () -> CATALOGUE.uploads.lookUp(other));
        refused("NO_SUCH_UPLOAD", () -> CATALOGUE.uploads.abort(other));
    }

    @Test
    void completionVerifiesTheChecksumsOfPartsAndObject() {
        Upload begun = CATALOGUE.uploads.create(
                new NewUpload(bucket, new ObjectKey("sum"), ATTRIBUTES, Checksum.Algorithm.CRC32C, true, null, null));
        UploadRef ref = new UploadRef(bucket, new ObjectKey("sum"), begun.id());
        byte[] crc = CrcCombiner.over(Checksum.Algorithm.CRC32C, new byte[] {1, 2, 3});
        StoredChecksum right = StoredChecksum.ofFullObject(new Checksum(Checksum.Algorithm.CRC32C, crc));
        StoredChecksum wrong = StoredChecksum.ofFullObject(new Checksum(Checksum.Algorithm.CRC32C, new byte[4]));
        CATALOGUE.uploads.commitPart(
                new PartCommit(ref, 1, new UncommittedContent(3, etag(1), List.of(right), blob(3))));
        refused("INVALID_PART", () -> CATALOGUE.completions.complete(sum(ref, List.of(wrong), List.of())));
        refused("INVALID_CHECKSUM", () -> CATALOGUE.completions.complete(sum(ref, List.of(right), List.of(wrong))));
        CommittedVersion committed = CATALOGUE.completions.complete(sum(ref, List.of(right), List.of(right)));
        assertThat(committed.checksums()).containsExactly(right);
        assertThat(CATALOGUE.get(bucket, "sum").checksums()).containsExactly(right);
    }

    @Test
    void copyOfAMultipartObjectSharesItsBlobs() {
        part(1, LARGE);
        part(2, 5);
        complete(1, 2);
        CATALOGUE.commits.copy(copy(bucket, "k", bucket, "copy"));
        ObjectVersion original = CATALOGUE.get(bucket, "k");
        CATALOGUE.delete(bucket, "k");
        assertThat(CATALOGUE.get(bucket, "copy").parts()).isEqualTo(original.parts());
        CATALOGUE.delete(bucket, "copy");
        assertThat(CATALOGUE.reclaims())
                .contains(
                        original.parts().get(0).blob().blob(),
                        original.parts().get(1).blob().blob());
    }

    @Test
    void listsUploadsByKeyAndAgeWithCommonPrefixes() {
        BucketId other = CATALOGUE.bucket(Versioning.OFF);
        List<UploadRef> begun = new ArrayList<>();
        for (String key : new String[] {"a/1", "a/2", "b", "b", "c/1"}) {
            begun.add(begin(other, key));
        }
        assertThat(walk(other, "", 2)).containsExactly("a/1", "a/2", "b", "b", "c/1");
        assertThat(walk(other, "/", 1)).containsExactly("*a/", "b", "b", "*c/");
        UploadPage page = CATALOGUE.uploads.list(new UploadQuery(other, "", "", "b", "", 10));
        assertThat(page.entries()).hasSize(1);
        // The order of two uploads that began in the same millisecond is undefined.
        String older = Stream.of(begun.get(2), begun.get(3))
                .map(upload -> upload.id().value())
                .min(Comparator.naturalOrder())
                .orElseThrow();
        page = CATALOGUE.uploads.list(new UploadQuery(other, "", "", "b", older, 10));
        assertThat(page.entries()).hasSize(2);
    }

    @Test
    void deletingABucketAbortsItsUploads() {
        BlobId blob = part(1, 5).blob();
        assertThat(CATALOGUE.buckets.markDeletedIfEmpty(bucket)).isTrue();
        assertThat(CATALOGUE.reclaims()).contains(blob);
        refused("NO_SUCH_BUCKET", () -> part(2, 5));
        refused("NO_SUCH_BUCKET", () -> begin("k"));
    }

    @Test
    void uploadsOfADeletedBucketAreAbortedInSmallTransactions() {
        for (int i = 0; i < 3; i++) {
            CATALOGUE.uploads.commitPart(
                    new PartCommit(begin("k" + i), 1, new UncommittedContent(5, etag(1), List.of(), blob(5))));
        }
        assertThat(abortUploadsWithTwoParts()).isTrue();
        assertThat(CATALOGUE
                        .jdbc
                        .sql("select key from upload where bucket_id = ?")
                        .param(bucket.value())
                        .query(String.class)
                        .list())
                .containsExactly("k2");
        assertThat(abortUploadsWithTwoParts()).isTrue();
        assertThat(abortUploadsWithTwoParts()).isFalse();
    }

    private boolean abortUploadsWithTwoParts() {
        return CATALOGUE
                .jdbc
                .sql("select abort_uploads(?, '1 hour', 2)")
                .param(bucket.value())
                .query(Boolean.class)
                .single();
    }

    @Test
    void interruptedDeletionOfABucketIsContinued() {
        BlobId blob = part(1, 5).blob();
        CATALOGUE
                .jdbc
                .sql("select close_bucket(?, '')")
                .param(bucket.value())
                .query(Boolean.class)
                .single();
        assertThat(CATALOGUE.reclaims()).doesNotContain(blob);
        refused("NO_SUCH_BUCKET", () -> part(2, 5));
        refused("NO_SUCH_BUCKET", () -> complete(1));
        refused("NO_SUCH_BUCKET", () -> begin("k"));

        assertThat(CATALOGUE.buckets.markDeletedIfEmpty(bucket)).isTrue();
        assertThat(CATALOGUE.reclaims()).contains(blob);
    }

    @Test
    void completionsThatWaitForEachOtherOccupyOneConnection() throws InterruptedException {
        part(1, 5);
        List<Thread> completions = CATALOGUE.database.transaction(jdbc -> {
            jdbc.sql("select from pg_advisory_xact_lock(name_hash(?, ?))")
                    .params(bucket.value(), upload.key().value())
                    .query()
                    .listOfRows();
            List<Thread> started = Stream.generate(() -> Thread.startVirtualThread(() -> complete(1)))
                    .limit(2 * RegionalCatalogue.CONNECTIONS)
                    .toList();
            long limit = System.nanoTime() + TIMEOUT.toNanos();
            while (waitingStatements(jdbc) == 0 || !started.stream().allMatch(MultipartIT::isWaiting)) {
                assertThat(System.nanoTime())
                        .as("time until all completions wait")
                        .isLessThan(limit);
            }
            assertThat(waitingStatements(jdbc)).isEqualTo(1);
            return started;
        });
        for (Thread completion : completions) {
            completion.join();
        }
        assertThat(CATALOGUE.get(bucket, "k").size()).isEqualTo(5);
    }

    private static boolean isWaiting(Thread thread) {
        return thread.getState() == Thread.State.WAITING || thread.getState() == Thread.State.TIMED_WAITING;
    }

    private static int waitingStatements(JdbcClient jdbc) {
        return jdbc.sql("""
            select count(*) from pg_locks
            where not granted and database = (select oid from pg_database where datname = current_database())\
            """).query(Integer.class).single();
    }

    private UploadRef begin(String key) {
        return begin(bucket, key);
    }

    private static UploadRef begin(BucketId bucket, String key) {
        Upload begun = CATALOGUE.uploads.create(
                new NewUpload(bucket, new ObjectKey(key), ATTRIBUTES, null, false, null, null));
        UploadRef ref = new UploadRef(bucket, new ObjectKey(key), begun.id());
        assertThat(CATALOGUE.uploads.lookUp(ref)).isEqualTo(begun);
        return ref;
    }

    private BlobLayout part(int number, long size) {
        BlobLayout blob = blob(size);
        CATALOGUE.uploads.commitPart(partCommit(number, size, blob));
        return blob;
    }

    private PartCommit partCommit(int number, long size, BlobLayout blob) {
        return new PartCommit(upload, number, new UncommittedContent(size, etag(number), List.of(), blob));
    }

    private CommittedVersion complete(int... numbers) {
        return complete(WritePreconditions.NONE, numbers);
    }

    private CommittedVersion complete(WritePreconditions preconditions, int... numbers) {
        List<CompletedPart> parts = new ArrayList<>();
        for (int number : numbers) {
            parts.add(new CompletedPart(number, etag(number), List.of()));
        }
        return CATALOGUE.completions.complete(new UploadCompletion(
                upload, versionId(), parts, preconditions, List.of(), OptionalLong.empty(), null, null));
    }

    private static UploadCompletion sum(UploadRef ref, List<StoredChecksum> part, List<StoredChecksum> whole) {
        return new UploadCompletion(
                ref,
                versionId(),
                List.of(new CompletedPart(
                        1, etag(1), part.stream().map(StoredChecksum::checksum).toList())),
                WritePreconditions.NONE,
                whole,
                OptionalLong.empty(),
                null,
                null);
    }

    private static List<String> walk(BucketId bucket, String delimiter, int limit) {
        List<String> all = new ArrayList<>();
        String key = "";
        String uploadMarker = "";
        while (true) {
            UploadPage page = CATALOGUE.uploads.list(new UploadQuery(bucket, "", delimiter, key, uploadMarker, limit));
            for (UploadEntry entry : page.entries()) {
                all.add(
                        switch (entry) {
                            case Upload one -> one.key().value();
                            case CommonPrefix prefix -> "*" + prefix.prefix();
                        });
            }
            if (!page.more()) {
                return all;
            }
            key = page.nextKeyMarker();
            uploadMarker = page.nextUploadMarker();
        }
    }

    private static void refused(String reason, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        ServiceFailure.class,
                        failure -> assertThat(failure.reason()).isEqualTo(reason));
    }
}
