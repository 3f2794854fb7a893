package dev.anvil.gateway.protocol.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.anvil.admin.v1.Usage;
import dev.anvil.api.v1.AuthServiceGrpc;
import dev.anvil.api.v1.BeginUploadRequest;
import dev.anvil.api.v1.CompleteUploadRequest;
import dev.anvil.api.v1.CopyObjectRequest;
import dev.anvil.api.v1.DeleteObjectRequest;
import dev.anvil.api.v1.GetAccessTokenRequest;
import dev.anvil.api.v1.GetObjectRequest;
import dev.anvil.api.v1.ObjectMetadata;
import dev.anvil.api.v1.ObjectServiceGrpc;
import dev.anvil.api.v1.PutObjectRequest;
import dev.anvil.api.v1.PutObjectResponse;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.memory.Reply;
import dev.anvil.gateway.protocol.s3.ServiceFailureConverter;
import dev.anvil.metadata.v1.DropOldestHistoryResponse;
import dev.anvil.metadata.v1.HistoryCatalogueGrpc;
import dev.anvil.model.AdminRole;
import dev.anvil.model.BucketName;
import dev.anvil.model.NodeId;
import dev.anvil.model.Quota;
import dev.anvil.model.ShortPolicy;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.GrpcStatusConverter;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.s3.error.S3ErrorCode;
import io.grpc.Metadata;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.MetadataUtils;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules for objects are the same through every protocol. */
final class SameRulesTest {
    private static final String CONTENT = "meow";
    private static final String DONE = "";

    /** The ways to create the object {@code photos/cat}. */
    enum Write {
        PUT,
        FORM,
        ARCHIVE,
        REPLICA,
        COPY,
        MULTIPART,
        GRPC_PUT,
        GRPC_COPY,
        GRPC_COPY_IN_PARTS,
        GRPC_MULTIPART
    }

    private final MemoryApi api = new MemoryApi();
    private final MemoryGateway gateway = api.gateway;
    private final ObjectServiceGrpc.ObjectServiceBlockingV2Stub objects = signIn();

    @BeforeEach
    void createBuckets() {
        prepare("/sources", "");
        prepare("/sources/cat", CONTENT, "x-amz-tagging", "kind=pet", "x-amz-storage-class", "STANDARD_IA");
        // The form has no signature.
        prepare("/photos", "x-amz-bucket-object-lock-enabled", "true", "x-amz-acl", "public-read-write");
    }

    @AfterEach
    void close() {
        api.close();
    }

    @ParameterizedTest
    @EnumSource
    void objectGetsTheDefaultEncryptionAndAChecksum(Write way) throws Exception {
        prepare("/photos?encryption", """
                <ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault>
                <SSEAlgorithm>AES256</SSEAlgorithm>
                </ApplyServerSideEncryptionByDefault></Rule></ServerSideEncryptionConfiguration>""");

        assertThat(write(way)).isEqualTo(DONE);

        Reply read = gateway.send("GET", "/photos/cat", "x-amz-checksum-mode", "ENABLED");
        assertThat(read.text()).isEqualTo(CONTENT);
        assertThat(read.headers())
                .containsEntry("x-amz-server-side-encryption", "AES256")
                .containsKey("x-amz-checksum-crc64nvme")
                .doesNotContainKey("x-amz-storage-class");
    }

    @ParameterizedTest
    @EnumSource
    void objectGetsTheDefaultRetention(Write way) throws Exception {
        lockFor30Days();

        assertThat(write(way)).isEqualTo(DONE);

        assertThat(gateway.send("HEAD", "/photos/cat").header("x-amz-object-lock-mode"))
                .isEqualTo("GOVERNANCE");
    }

    @ParameterizedTest
    @EnumSource
    void bucketPolicyDeniesAWrite(Write way) throws Exception {
        deny("photos", "s3:PutObject");

        assertRefused(way, "AccessDenied");
    }

    @ParameterizedTest
    @EnumSource
    void quotaRefusesAWrite(Write way) throws Exception {
        gateway.metadata.usage = Usage.newBuilder().setObjects(3).setBytes(0).build();
        gateway.buckets.limit(new BucketName("photos"), new Bucket.Quotas(new Quota(null, 3L), Quota.NONE));

        assertRefused(way, "QuotaExceeded");
    }

    @ParameterizedTest
    @EnumSource
    void fullCatalogueRefusesAWriteButFreesTheDrivesOfItsCopies(Write way) throws Exception {
        gateway.catalogueFull = true;
        List<DriveView> full = gateway.drives.ids.stream()
                .map(id -> new DriveView(id, 1_000, 1_000, false, true))
                .toList();
        NodeView node = new NodeView(
                NodeId.create(), NodeRole.STORAGE, new HostPort("a", 1), "", NodeState.UP, Instant.EPOCH, full, false);
        gateway.cluster = ClusterView.of(1, false, List.of(node));
        AtomicBoolean freed = new AtomicBoolean();
        gateway.metadata.channel.on(HistoryCatalogueGrpc.getDropOldestHistoryMethod(), _ -> {
            freed.set(true);
            return DropOldestHistoryResponse.getDefaultInstance();
        });

        assertRefused(way, S3ErrorCode.INSUFFICIENT_STORAGE.code());
        assertThat(freed).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"sources, s3:GetObject", "sources, s3:GetObjectTagging", "photos, s3:PutObjectTagging"})
    void copyNeedsThePermissionsForItsSourceAndItsTags(String bucket, String action) throws Exception {
        deny(bucket, action);

        assertRefused(Write.COPY, "AccessDenied");
        assertRefused(Write.GRPC_COPY, "AccessDenied");
        assertRefused(Write.GRPC_COPY_IN_PARTS, "AccessDenied");
    }

    @ParameterizedTest
    @ValueSource(strings = {"s3:PutObject", "s3:PutObjectTagging"})
    void uploadCannotTakeForbiddenTagsFromASource(String action) throws Exception {
        denyIf(action, "s3:RequestObjectTag/kind", "pet");

        assertRefused(Write.GRPC_COPY_IN_PARTS, "AccessDenied");
        assertThat(write(Write.GRPC_MULTIPART)).isEqualTo(DONE);
    }

    @ParameterizedTest
    @EnumSource(names = {"COPY", "GRPC_COPY", "GRPC_COPY_IN_PARTS"})
    void bucketPolicyDeniesASourceOfCopies(Write way) throws Exception {
        denyIf("s3:PutObject", "s3:x-amz-copy-source", "*sources/*");

        assertRefused(way, "AccessDenied");
        assertThat(write(Write.GRPC_PUT)).isEqualTo(DONE);
    }

    private void denyIf(String action, String key, String pattern) {
        prepare("/photos?policy", """
                {"Version": "2012-10-17", "Statement": [{"Effect": "Deny", "Principal": "*", "Action": "%s",
                "Resource": "arn:aws:s3:::photos/*", "Condition": {"StringLike": {"%s": "%s"}}}]}""".formatted(action, key, pattern));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10_001})
    void invalidPartNumberIsRefusedBeforeThePartIsWritten(int number) throws Exception {
        String id = objects.beginUpload(BeginUploadRequest.newBuilder()
                        .setBucketName("photos")
                        .setObjectKey("cat")
                        .build())
                .getUploadId();

        assertThatThrownBy(() -> objects.copyObject(
                        copyOfCat().setUploadId(id).setPartNumber(number).build()))
                .hasMessageStartingWith("INVALID_ARGUMENT: a part number");
    }

    @Test
    void partOfAnOverwrittenSourceIsNotCopied() throws Exception {
        String etag = gateway.send("HEAD", "/sources/cat").header("etag").replace("\"", "");
        assertThat(codeOf(() -> grpcCopyInParts(copyOfCat().setSourceIfMatch(etag))))
                .isEqualTo(DONE);

        prepare("/sources/cat", "woof");

        assertThat(codeOf(() -> grpcCopyInParts(copyOfCat().setSourceIfMatch(etag))))
                .isEqualTo("PreconditionFailed");
    }

    @Test
    void declaredLengthBeyondTheLimitIsRefusedBeforeTheContent() throws Exception {
        assertThat(codeOf(() -> grpcPut(ObjectMetadata.newBuilder().setContentLength(6L << 30))))
                .isEqualTo("EntityTooLarge");
    }

    @ParameterizedTest
    @CsvSource({"s3:GetObject, ''", "s3:GetObjectVersion, AccessDenied"})
    void readOfAVersionHasItsOwnPermission(String denied, String expected) throws Exception {
        String version = gateway.send("PUT", "/photos/cat", CONTENT).header("x-amz-version-id");
        deny("photos", denied);
        GetObjectRequest request = GetObjectRequest.newBuilder()
                .setBucketName("photos")
                .setObjectKey("cat")
                .setVersionId(version)
                .build();

        assertThat(gateway.send("GET", "/photos/cat?versionId=" + version).code())
                .isEqualTo(expected);
        assertThat(codeOf(() -> objects.getObject(request).read())).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"s3:DeleteObject, ''", "s3:DeleteObjectVersion, AccessDenied"})
    void deletionOfAVersionHasItsOwnPermission(String denied, String expected) throws Exception {
        deny("photos", denied);

        assertThat(deleteNewVersion()).containsOnly(expected);
    }

    @Test
    void deletionDoesNotBypassRetentionUnasked() throws Exception {
        lockFor30Days();

        assertThat(deleteNewVersion()).containsOnly("AccessDenied");
    }

    private List<String> deleteNewVersion() throws Exception {
        String version = gateway.send("PUT", "/photos/cat", CONTENT).header("x-amz-version-id");
        DeleteObjectRequest request = DeleteObjectRequest.newBuilder()
                .setBucketName("photos")
                .setObjectKey("cat")
                .setVersionId(version)
                .build();
        return List.of(
                codeOf(() -> objects.deleteObject(request)),
                gateway.send("DELETE", "/photos/cat?versionId=" + version).code());
    }

    private void assertRefused(Write way, String code) throws Exception {
        assertThat(write(way)).isEqualTo(code);
        assertThat(gateway.send("HEAD", "/photos/cat").status()).isEqualTo(404);
    }

    /** Returns the error code of S3. */
    private String write(Write way) throws Exception {
        return switch (way) {
            case PUT -> gateway.send("PUT", "/photos/cat", CONTENT).code();
            case FORM ->
                gateway.send("POST", "/photos", form(), "content-type", "multipart/form-data; boundary=b")
                        .code();
            case ARCHIVE ->
                gateway.send("PUT", "/photos/all.tar", tar(), "x-amz-meta-snowball-auto-extract", "true")
                        .code();
            case REPLICA ->
                gateway.send(
                                "PUT",
                                "/photos/cat?versionId="
                                        + VersionId.create(MemoryGateway.START).value(),
                                CONTENT,
                                "x-minio-source-replication-request",
                                "true",
                                "x-minio-source-mtime",
                                MemoryGateway.START.toString())
                        .code();
            case COPY ->
                gateway.send("PUT", "/photos/cat", "x-amz-copy-source", "sources/cat")
                        .code();
            case MULTIPART -> multipart();
            case GRPC_PUT -> codeOf(() -> grpcPut(ObjectMetadata.newBuilder()));
            case GRPC_COPY -> codeOf(() -> objects.copyObject(copyOfCat().build()));
            case GRPC_COPY_IN_PARTS -> codeOf(() -> grpcCopyInParts(copyOfCat()));
            case GRPC_MULTIPART -> codeOf(this::grpcMultipart);
        };
    }

    private static String form() {
        return """
                --b\r
                Content-Disposition: form-data; name="key"\r
                \r
                cat\r
                --b\r
                Content-Disposition: form-data; name="file"; filename="cat"\r
                \r
                %s\r
                --b--""".formatted(CONTENT);
    }

    private static byte[] tar() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
            TarArchiveEntry entry = new TarArchiveEntry("cat");
            entry.setSize(CONTENT.length());
            tar.putArchiveEntry(entry);
            tar.write(CONTENT.getBytes(StandardCharsets.UTF_8));
            tar.closeArchiveEntry();
        }
        return bytes.toByteArray();
    }

    private String multipart() {
        Reply begun = gateway.send("POST", "/photos/cat?uploads");
        if (!begun.code().equals(DONE)) {
            return begun.code();
        }
        String upload = "/photos/cat?uploadId=" + begun.element("UploadId");
        String etag = gateway.send("PUT", upload + "&partNumber=1", CONTENT).header("etag");
        String part = "<Part><PartNumber>1</PartNumber><ETag>" + etag + "</ETag></Part>";
        return gateway.send("POST", upload, "<CompleteMultipartUpload>" + part + "</CompleteMultipartUpload>")
                .code();
    }

    private PutObjectResponse grpcPut(ObjectMetadata.Builder metadata) throws StatusException, InterruptedException {
        BlockingClientCall<PutObjectRequest, PutObjectResponse> call = objects.putObject();
        call.write(PutObjectRequest.newBuilder()
                .setMetadata(metadata.setBucketName("photos").setObjectKey("cat"))
                .build());
        call.write(PutObjectRequest.newBuilder()
                .setChunk(ByteString.copyFromUtf8(CONTENT))
                .build());
        call.halfClose();
        return call.read();
    }

    private PutObjectResponse grpcMultipart() throws StatusException, InterruptedException {
        String id = objects.beginUpload(BeginUploadRequest.newBuilder()
                        .setBucketName("photos")
                        .setObjectKey("cat")
                        .build())
                .getUploadId();
        String etag = grpcPut(ObjectMetadata.newBuilder().setUploadId(id).setPartNumber(1))
                .getEtag();
        return grpcComplete(id, etag);
    }

    private static CopyObjectRequest.Builder copyOfCat() {
        return CopyObjectRequest.newBuilder()
                .setSourceBucket("sources")
                .setSourceKey("cat")
                .setBucketName("photos")
                .setObjectKey("cat");
    }

    private PutObjectResponse grpcCopyInParts(CopyObjectRequest.Builder copy) throws StatusException {
        String id = objects.beginUpload(BeginUploadRequest.newBuilder()
                        .setBucketName("photos")
                        .setObjectKey("cat")
                        .setSourceBucket("sources")
                        .setSourceKey("cat")
                        .build())
                .getUploadId();
        return grpcComplete(
                id,
                objects.copyObject(copy.setUploadId(id).setPartNumber(1).build())
                        .getEtag());
    }

    private PutObjectResponse grpcComplete(String id, String etag) throws StatusException {
        CompleteUploadRequest.Builder request = CompleteUploadRequest.newBuilder()
                .setBucketName("photos")
                .setObjectKey("cat")
                .setUploadId(id);
        request.addPartsBuilder().setPartNumber(1).setEtag(etag);
        return objects.completeUpload(request.build());
    }

    private static String codeOf(Callable<?> call) throws Exception {
        try {
            call.call();
            return DONE;
        } catch (StatusException e) {
            return ServiceFailureConverter.translate(
                            GrpcStatusConverter.fromStatus(e.getStatus().asRuntimeException(e.getTrailers())))
                    .code()
                    .code();
        }
    }

    private void lockFor30Days() {
        prepare("/photos?object-lock", """
                <ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule><DefaultRetention>
                <Mode>GOVERNANCE</Mode><Days>30</Days></DefaultRetention></Rule></ObjectLockConfiguration>""");
    }

    private void deny(String bucket, String action) {
        String policy = """
                {"Statement":[{"Effect":"Deny","Principal":"*","Action":"%s","Resource":"arn:aws:s3:::%s/cat"}]}""".formatted(action, bucket);
        prepare("/" + bucket + "?policy", policy);
    }

    private void prepare(String path, String... bodyAndHeaders) {
        assertThat(gateway.send("PUT", path, bodyAndHeaders).code()).isEqualTo(DONE);
    }

    private ObjectServiceGrpc.ObjectServiceBlockingV2Stub signIn() {
        String key = "APPAPPAPPAPPAPPAPPAP";
        api.credentials.put(key, MemoryGateway.credential("acme", key, AdminRole.NONE, new ShortPolicy("*", "*")));
        String token = AuthServiceGrpc.newBlockingStub(api.channel)
                .getAccessToken(GetAccessTokenRequest.newBuilder()
                        .setClientId(key)
                        .setClientSecret("secret")
                        .build())
                .getAccessToken();
        Metadata headers = new Metadata();
        headers.put(BearerInterceptor.AUTHORIZATION, "Bearer " + token);
        return ObjectServiceGrpc.newBlockingV2Stub(api.channel)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }
}
