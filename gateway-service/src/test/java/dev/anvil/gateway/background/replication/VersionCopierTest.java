package dev.anvil.gateway.background.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.catalogue.DeleteMarker;
import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.ObjectPart;
import dev.anvil.catalogue.ObjectPartPage;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.ResolvedVersion;
import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.Protection;
import dev.anvil.catalogue.attribute.StoredHttpHeader;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.catalogue.bucket.ReplicationTarget;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.metadata.v1.UnreplicatedVersion;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.ETag;
import dev.anvil.model.ObjectBlobOffsets;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.s3.http.ReplicaHeaders;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.awscore.AwsRequest;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.AbortMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.AbortMultipartUploadResponse;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadResponse;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.CreateMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.CreateMultipartUploadResponse;
import software.amazon.awssdk.services.s3.model.DeleteObjectRequest;
import software.amazon.awssdk.services.s3.model.DeleteObjectResponse;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.UploadPartRequest;
import software.amazon.awssdk.services.s3.model.UploadPartResponse;

class VersionCopierTest {
    private static final Instant NOW = Instant.parse("2026-06-01T12:00:00Z");
    private static final ObjectKey KEY = new ObjectKey("cat.jpg");
    private static final byte[] CONTENT = "abcdefghij".getBytes(StandardCharsets.US_ASCII);

    private final VersionId id = VersionId.create(NOW);
    private final RecordingStore store = new RecordingStore();
    private @Nullable ResolvedVersion stored;

    @Test
    void sendsContentAndAttributesWithTheIdOfTheOriginal() throws IOException {
        stored = version(
                ObjectAttributes.of(
                        Map.of(StoredHttpHeader.STORAGE_CLASS, "GLACIER"),
                        Map.of("color", "red"),
                        List.of(new Tag("a b", "c"))),
                true,
                0,
                NOW);

        copy(true, false);

        assertThat(store.requests).containsExactly("put abcdefghij");
        assertThat(store.headers)
                .containsEntry("x-amz-meta-color", List.of("red"))
                .containsEntry("x-amz-tagging", List.of("a%20b=c"))
                .containsEntry("x-amz-storage-class", List.of("GLACIER"))
                .containsEntry(ReplicaHeaders.MODIFIED, List.of(NOW.toString()));
        assertThat(store.parameters).containsEntry("versionId", List.of(id.hyphenated()));
    }

    @Test
    void otherStoresGetNeitherIdNorStorageClass() throws IOException {
        stored = version(
                ObjectAttributes.of(Map.of(StoredHttpHeader.STORAGE_CLASS, "GLACIER"), Map.of(), List.of()),
                true,
                0,
                NOW);

        copy(false, false);

        assertThat(store.requests).containsExactly("put abcdefghij");
        assertThat(store.headers).doesNotContainKeys("x-amz-storage-class", ReplicaHeaders.MODIFIED);
        assertThat(store.parameters).isEmpty();
    }

    @Test
    void earlierNoncurrentVersionsAreCopiedOnlyToStoresThatKeepTimes() throws IOException {
        stored = version(ObjectAttributes.NONE, false, 0, NOW);

        copy(false, true);
        assertThat(store.requests).isEmpty();

        copy(true, true);
        assertThat(store.requests).containsExactly("put abcdefghij");
    }

    @Test
    void skipsDeletedVersionsAndThoseWithKeysOfClients() throws IOException {
        copy(true, false);
        stored = version(
                ObjectAttributes.NONE.with(Protection.NONE.with(new Encryption.CustomerKeyCheck("salt", "check"))),
                true,
                0,
                NOW);
        copy(true, false);

        assertThat(store.requests).isEmpty();
    }

    @Test
    void aReplicaPassesOnTheRetentionOfAClientButNotTheDefaultOfItsBucket() throws IOException {
        String mode = "x-amz-object-lock-mode";
        String replica = "/locked/" + KEY.value() + "?versionId=" + id.hyphenated();
        try (MemoryGateway site = new MemoryGateway()) {
            site.send("PUT", "/locked", "x-amz-bucket-object-lock-enabled", "true");
            site.send("PUT", "/locked?object-lock", """
                    <ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule><DefaultRetention>
                    <Mode>COMPLIANCE</Mode><Days>1</Days></DefaultRetention></Rule></ObjectLockConfiguration>""");
            BucketId bucket =
                    site.buckets.find(new BucketName("locked")).orElseThrow().id();
            site.send("PUT", replica, "abcdefghij", "x-minio-source-replication-request", "true");
            assertThat(site.send("HEAD", replica).header(mode)).isEqualTo("COMPLIANCE");

            stored = site.objects.lookUp(bucket, KEY, id, null);
            copy(true, true);
            assertThat(store.requests).hasSize(1);
            assertThat(store.headers).doesNotContainKeys(mode, ReplicaHeaders.RETENTION_CHANGED);

            site.send("PUT", replica + "&retention", """
                    <Retention><Mode>COMPLIANCE</Mode>
                    <RetainUntilDate>2027-01-01T00:00:00Z</RetainUntilDate></Retention>""");
            stored = site.objects.lookUp(bucket, KEY, id, null);
            copy(true, true);
            assertThat(store.headers).containsKeys(mode, ReplicaHeaders.RETENTION_CHANGED);
        }
    }

    @Test
    void aDeleteMarkerIsADeletion() throws IOException {
        stored = new DeleteMarker(KEY, id, true, NOW);

        copy(true, false);

        assertThat(store.requests).containsExactly("delete");
        assertThat(store.headers)
                .containsKeys(ReplicaHeaders.ofDeleteMarker().keySet().toArray(String[]::new));
    }

    @Test
    void aFailedPreconditionMeansCopiedOnlyIfTheStoreKeepsIds() throws IOException {
        stored = version(ObjectAttributes.NONE, true, 0, NOW);
        store.afterContent = () -> {
            throw S3Exception.builder().statusCode(412).build();
        };

        copy(true, false);
        assertThatThrownBy(() -> copy(false, false)).isInstanceOf(S3Exception.class);
    }

    @Test
    void uploadsTheSameParts() throws IOException {
        stored = version(ObjectAttributes.NONE, true, 2, NOW);

        copy(true, false);

        assertThat(store.requests).containsExactly("create", "part 1 abcdef", "part 2 ghij", "complete [1, 2]");
    }

    @Test
    void abortsTheUploadIfTheVersionIsOverwrittenBetweenParts() {
        stored = version(ObjectAttributes.NONE, true, 2, NOW);
        store.afterContent = () -> stored = version(ObjectAttributes.NONE, true, 2, NOW.plusSeconds(1));

        assertThatThrownBy(() -> copy(true, false)).hasMessageContaining("replaced while it was copied");
        assertThat(store.requests).containsExactly("create", "part 1 abcdef", "abort");
    }

    private ObjectVersion version(ObjectAttributes attributes, boolean latest, int parts, Instant modified) {
        return new ObjectVersion(
                KEY,
                id,
                latest,
                CONTENT.length,
                new ETag("0".repeat(32)),
                modified,
                List.of(),
                attributes,
                List.of(),
                ObjectBlobOffsets.NONE,
                parts);
    }

    private void copy(boolean sameVersionIds, boolean existing) throws IOException {
        VersionCopier copier = new VersionCopier(
                catalogue(),
                (_, range) -> new ByteArrayInputStream(CONTENT, (int) range.offset(), (int) range.length()),
                InstantSource.fixed(NOW));
        ReplicationTarget target =
                new ReplicationTarget(URI.create("http://other"), "copies", "eu", "key", "secret", sameVersionIds);
        copier.copy(
                UnreplicatedVersion.newBuilder()
                        .setBucketId(IdBytesConverter.of(BucketId.create()))
                        .setKey(KEY.value())
                        .setVersionId(id.value())
                        .setExisting(existing)
                        .build(),
                new NamedReplicationTarget("photos", target),
                store);
    }

    /** Has only the two methods that read a version. */
    private ObjectCatalogue catalogue() {
        return (ObjectCatalogue) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ObjectCatalogue.class},
                (_, method, _) -> switch (method.getName()) {
                    case "lookUp" -> Optional.ofNullable(stored).orElseThrow(RefusalReason.NO_SUCH_VERSION::failure);
                    case "parts" ->
                        new ObjectPartPage(
                                List.of(new ObjectPart(1, 6, List.of()), new ObjectPart(2, 4, List.of())), false);
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    private static final class RecordingStore implements S3Client {
        final List<String> requests = new ArrayList<>();
        final Map<String, List<String>> headers = new HashMap<>();
        final Map<String, List<String>> parameters = new HashMap<>();
        Runnable afterContent = () -> {};

        @Override
        public PutObjectResponse putObject(PutObjectRequest request, RequestBody body) {
            record(request, "put " + text(body));
            afterContent.run();
            return PutObjectResponse.builder().build();
        }

        @Override
        public DeleteObjectResponse deleteObject(DeleteObjectRequest request) {
            record(request, "delete");
            return DeleteObjectResponse.builder().build();
        }

        @Override
        public CreateMultipartUploadResponse createMultipartUpload(CreateMultipartUploadRequest request) {
            record(request, "create");
            return CreateMultipartUploadResponse.builder().uploadId("upload").build();
        }

        @Override
        public UploadPartResponse uploadPart(UploadPartRequest request, RequestBody body) {
            record(request, "part " + request.partNumber() + " " + text(body));
            afterContent.run();
            return UploadPartResponse.builder().eTag("tag").build();
        }

        @Override
        public CompleteMultipartUploadResponse completeMultipartUpload(CompleteMultipartUploadRequest request) {
            record(
                    request,
                    "complete "
                            + request.multipartUpload().parts().stream()
                                    .map(CompletedPart::partNumber)
                                    .toList());
            return CompleteMultipartUploadResponse.builder().build();
        }

        @Override
        public AbortMultipartUploadResponse abortMultipartUpload(AbortMultipartUploadRequest request) {
            record(request, "abort");
            return AbortMultipartUploadResponse.builder().build();
        }

        private void record(AwsRequest request, String text) {
            requests.add(text);
            request.overrideConfiguration().ifPresent(added -> {
                headers.putAll(added.headers());
                parameters.putAll(added.rawQueryParameters());
            });
        }

        private static String text(RequestBody body) {
            try {
                return new String(body.contentStreamProvider().newStream().readAllBytes(), StandardCharsets.US_ASCII);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public String serviceName() {
            return SERVICE_NAME;
        }

        @Override
        public void close() {}
    }
}
