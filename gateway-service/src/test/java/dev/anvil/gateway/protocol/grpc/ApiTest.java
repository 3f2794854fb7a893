package dev.anvil.gateway.protocol.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.anvil.admin.v1.CallIamRequest;
import dev.anvil.admin.v1.CreateRegionRequest;
import dev.anvil.admin.v1.CreateTenantRequest;
import dev.anvil.admin.v1.GetTrafficRequest;
import dev.anvil.admin.v1.IamAdminGrpc;
import dev.anvil.admin.v1.ListRegionsRequest;
import dev.anvil.admin.v1.ListTenantRequestsRequest;
import dev.anvil.admin.v1.PutReplicationRequest;
import dev.anvil.admin.v1.PutSettingRequest;
import dev.anvil.admin.v1.RegionAdminGrpc;
import dev.anvil.admin.v1.ReplicationAdminGrpc;
import dev.anvil.admin.v1.Setting;
import dev.anvil.admin.v1.SettingAdminGrpc;
import dev.anvil.admin.v1.TenantAdminGrpc;
import dev.anvil.admin.v1.TrafficAdminGrpc;
import dev.anvil.admin.v1.UpdateRegionRequest;
import dev.anvil.admin.v1.Usage;
import dev.anvil.api.v1.AuthServiceGrpc;
import dev.anvil.api.v1.BeginUploadRequest;
import dev.anvil.api.v1.BucketServiceGrpc;
import dev.anvil.api.v1.CompleteUploadRequest;
import dev.anvil.api.v1.CopyObjectRequest;
import dev.anvil.api.v1.CreateBucketRequest;
import dev.anvil.api.v1.DeleteBucketRequest;
import dev.anvil.api.v1.DeleteObjectRequest;
import dev.anvil.api.v1.DescribeBucketRequest;
import dev.anvil.api.v1.DescribeBucketResponse;
import dev.anvil.api.v1.GetAccessTokenRequest;
import dev.anvil.api.v1.GetAccessTokenResponse;
import dev.anvil.api.v1.GetObjectRequest;
import dev.anvil.api.v1.GetObjectResponse;
import dev.anvil.api.v1.HeadObjectRequest;
import dev.anvil.api.v1.ListAllowedFoldersRequest;
import dev.anvil.api.v1.ListBucketsRequest;
import dev.anvil.api.v1.ListBucketsResponse;
import dev.anvil.api.v1.ListObjectsRequest;
import dev.anvil.api.v1.ListObjectsResponse;
import dev.anvil.api.v1.ListPartsRequest;
import dev.anvil.api.v1.ListPartsResponse;
import dev.anvil.api.v1.ListRequestsRequest;
import dev.anvil.api.v1.ObjectInfo;
import dev.anvil.api.v1.ObjectMetadata;
import dev.anvil.api.v1.ObjectServiceGrpc;
import dev.anvil.api.v1.PutObjectRequest;
import dev.anvil.api.v1.PutObjectResponse;
import dev.anvil.api.v1.Range;
import dev.anvil.api.v1.RequestServiceGrpc;
import dev.anvil.api.v1.UploadedPart;
import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.memory.Reply;
import dev.anvil.gateway.security.admission.Admission;
import dev.anvil.gateway.security.admission.ClientIdentity;
import dev.anvil.gateway.security.admission.Demand;
import dev.anvil.gateway.security.admission.SlowTransferDetector;
import dev.anvil.model.AdminRole;
import dev.anvil.model.ShortPolicy;
import dev.anvil.model.UserId;
import dev.anvil.testkit.Seed;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ApiTest {
    private final MemoryApi api = new MemoryApi();
    private final MemoryGateway gateway = api.gateway;
    private final Map<String, Credential> credentials = api.credentials;
    private final Admission admission = api.admission;
    private final ManagedChannel channel = api.channel;

    @BeforeEach
    void makeUser() {
        addUser("APPAPPAPPAPPAPPAPPAP", AdminRole.NONE, new ShortPolicy("*", "*"));
    }

    @AfterEach
    void stop() {
        api.close();
    }

    private void addUser(String clientId, AdminRole role, ShortPolicy... grants) {
        credentials.put(clientId, MemoryGateway.credential("acme", clientId, role, grants));
    }

    private GetAccessTokenResponse token(String clientId, String secret, String... scopes) {
        return AuthServiceGrpc.newBlockingStub(channel)
                .getAccessToken(GetAccessTokenRequest.newBuilder()
                        .setClientId(clientId)
                        .setClientSecret(secret)
                        .addAllScopes(List.of(scopes))
                        .build());
    }

    private <S extends AbstractStub<S>> S as(S stub, String clientId, String... scopes) {
        return withToken(stub, token(clientId, "secret", scopes).getAccessToken());
    }

    private static <S extends AbstractStub<S>> S withToken(S stub, String token) {
        Metadata headers = new Metadata();
        headers.put(BearerInterceptor.AUTHORIZATION, "Bearer " + token);
        return stub.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private <S extends AbstractStub<S>> S allowed(S stub) {
        return as(stub, "APPAPPAPPAPPAPPAPPAP");
    }

    private static void assertRefused(Status.Code code, Runnable call) {
        assertThatThrownBy(call::run)
                .isInstanceOfSatisfying(
                        StatusRuntimeException.class,
                        refused -> assertThat(refused.getStatus().getCode())
                                .as(refused.getMessage())
                                .isEqualTo(code));
    }

    private void createBucket(String name) {
        allowed(BucketServiceGrpc.newBlockingStub(channel))
                .createBucket(
                        CreateBucketRequest.newBuilder().setBucketName(name).build());
    }

    @Test
    void tokenRequiresClientIdAndSecret() {
        assertThat(token("APPAPPAPPAPPAPPAPPAP", "secret").getExpiresIn()).isEqualTo(3600);
        assertRefused(Status.Code.UNAUTHENTICATED, () -> token("APPAPPAPPAPPAPPAPPAP", "guess"));
        assertRefused(Status.Code.UNAUTHENTICATED, () -> token("UNKNOWN", "secret"));
        assertRefused(Status.Code.INVALID_ARGUMENT, () -> token("APPAPPAPPAPPAPPAPPAP", "secret", "everything"));
    }

    @Test
    void refusesCallsWithoutAValidToken() {
        var buckets = BucketServiceGrpc.newBlockingStub(channel);
        ListBucketsRequest request = ListBucketsRequest.getDefaultInstance();
        assertRefused(Status.Code.UNAUTHENTICATED, () -> buckets.listBuckets(request));
        String token = token("APPAPPAPPAPPAPPAPPAP", "secret").getAccessToken();
        assertThat(withToken(buckets, token).listBuckets(request).getBucketsCount())
                .isZero();
        assertRefused(
                Status.Code.UNAUTHENTICATED,
                () -> withToken(buckets, token.substring(0, token.length() - 3) + "abc")
                        .listBuckets(request));
        credentials.remove("APPAPPAPPAPPAPPAPPAP");
        assertRefused(
                Status.Code.UNAUTHENTICATED, () -> withToken(buckets, token).listBuckets(request));
    }

    @Test
    void createsAndListsBuckets() {
        createBucket("photos");
        createBucket("films");
        ListBucketsResponse page = allowed(BucketServiceGrpc.newBlockingStub(channel))
                .listBuckets(ListBucketsRequest.newBuilder().setPageSize(1).build());
        assertThat(page.getBuckets(0).getName()).isEqualTo("films");
        assertThat(page.getBuckets(0).getRegion()).isEqualTo("eu-west-1");
        assertThat(allowed(BucketServiceGrpc.newBlockingStub(channel))
                        .listBuckets(ListBucketsRequest.newBuilder()
                                .setPageToken(page.getNextPageToken())
                                .build())
                        .getBucketsList())
                .hasSize(1);
        assertRefused(Status.Code.ABORTED, () -> createBucket("films"));
        assertRefused(Status.Code.INVALID_ARGUMENT, () -> createBucket("No Bucket"));
    }

    @Test
    void describesABucketWithThePermissionsOfTheCaller() {
        createBucket("photos");
        gateway.metadata.usage =
                Usage.newBuilder().setObjects(3).setBytes(5_000).build();
        DescribeBucketResponse found = allowed(BucketServiceGrpc.newBlockingStub(channel))
                .describeBucket(DescribeBucketRequest.newBuilder()
                        .setBucketName("photos")
                        .build());
        assertThat(found.getObjects()).isEqualTo(3);
        assertThat(found.getBytes()).isEqualTo(5_000);
        assertThat(found.getPublic()).isFalse();
        assertThat(found.getAllowedActionsList()).contains("object:write", "bucket:delete");
        addUser("READERREADERREADERRE", AdminRole.NONE, new ShortPolicy("object:*", "photos/2026/*"));
        assertThat(as(BucketServiceGrpc.newBlockingStub(channel), "READERREADERREADERRE")
                        .describeBucket(DescribeBucketRequest.newBuilder()
                                .setBucketName("photos")
                                .setPrefix("2026/")
                                .build())
                        .getAllowedActionsList())
                .contains("object:write")
                .doesNotContain("bucket:delete");
        addUser("DOWNLOADDOWNLOADDOWN", AdminRole.NONE, new ShortPolicy("object:read", "photos/*"));
        DescribeBucketResponse withoutList = as(BucketServiceGrpc.newBlockingStub(channel), "DOWNLOADDOWNLOADDOWN")
                .describeBucket(DescribeBucketRequest.newBuilder()
                        .setBucketName("photos")
                        .build());
        assertThat(withoutList.getAllowedActionsList()).containsExactly("object:read");
        assertThat(withoutList.getObjects()).isZero();
        assertRefused(
                Status.Code.NOT_FOUND,
                () -> allowed(BucketServiceGrpc.newBlockingStub(channel))
                        .describeBucket(DescribeBucketRequest.newBuilder()
                                .setBucketName("films")
                                .build()));
    }

    @Test
    void putsAndGetsAnObjectInChunks() throws Exception {
        createBucket("photos");
        byte[] bytes = new byte[5_000_000];
        Seed.random().nextBytes(bytes);
        PutObjectResponse put = put("photos", "cat", bytes, 300_000, null).get(30, TimeUnit.SECONDS);
        assertThat(put.getEtag()).hasSize(32);
        assertThat(put.getVersionId()).isEqualTo("null");
        assertThat(get(GetObjectRequest.newBuilder().setBucketName("photos").setObjectKey("cat")))
                .isEqualTo(bytes);
        assertThat(get(GetObjectRequest.newBuilder()
                        .setBucketName("photos")
                        .setObjectKey("cat")
                        .setRange(Range.newBuilder().setOffset(4_999_990).setLength(100))))
                .isEqualTo(Arrays.copyOfRange(bytes, 4_999_990, 5_000_000));

        var objects = allowed(ObjectServiceGrpc.newBlockingStub(channel));
        ObjectInfo info = objects.headObject(HeadObjectRequest.newBuilder()
                .setBucketName("photos")
                .setObjectKey("cat")
                .build());
        assertThat(info.getContentLength()).isEqualTo(5_000_000);
        assertThat(info.getContentType()).isEqualTo("image/jpeg");
        assertThat(info.getUserMetadataMap()).containsEntry("mood", "lazy");
        ListObjectsResponse page = objects.listObjects(
                ListObjectsRequest.newBuilder().setBucketName("photos").build());
        assertThat(page.getObjects(0).getKey()).isEqualTo("cat");
        objects.deleteObject(DeleteObjectRequest.newBuilder()
                .setBucketName("photos")
                .setObjectKey("cat")
                .build());
        assertRefused(
                Status.Code.NOT_FOUND,
                () -> objects.headObject(HeadObjectRequest.newBuilder()
                        .setBucketName("photos")
                        .setObjectKey("cat")
                        .build()));
    }

    @Test
    void invalidOrInterruptedUploadLeavesNothing() throws Exception {
        createBucket("photos");
        assertThatThrownBy(() -> put("photos", "cat", new byte[10], 10, 11L).get(30, TimeUnit.SECONDS))
                .hasMessageContaining("10 bytes received, but 11 were declared");
        assertThatThrownBy(() -> put("photos", "cat", new byte[12], 6, 11L).get(30, TimeUnit.SECONDS))
                .hasMessageContaining("received more than the declared 11 bytes");
        assertThatThrownBy(() -> put("none", "cat", new byte[12], 6, null).get(30, TimeUnit.SECONDS))
                .hasMessageContaining("NOT_FOUND");
        assertThat(gateway.drives.shards()).isZero();
    }

    @Test
    void listingsCountForTheLimitOfTheirUser() {
        createBucket("photos");
        UserId user =
                Objects.requireNonNull(credentials.get("APPAPPAPPAPPAPPAPPAP")).user();

        gateway.duringListingsOf(UserId.create(), this::listPhotos);
        gateway.duringListingsOf(user, () -> assertRefused(Status.Code.UNAVAILABLE, this::listPhotos));
    }

    @Test
    void transfersWaitForAdmissionAndAreThenRefused() throws Exception {
        createBucket("photos");
        put("photos", "cat", new byte[12], 6, null).get(30, TimeUnit.SECONDS);
        GetObjectRequest.Builder cat =
                GetObjectRequest.newBuilder().setBucketName("photos").setObjectKey("cat");
        UserId other = UserId.create();
        Admission.Permit one = admission.enter(
                ClientIdentity.of(other), Demand.REQUEST, admission.transfer(SlowTransferDetector.Connection.NONE));
        Admission.Permit two = admission.enter(
                ClientIdentity.of(other), twoPermits(), admission.transfer(SlowTransferDetector.Connection.NONE));
        assertThatThrownBy(() -> put("photos", "dog", new byte[12], 6, null).get(30, TimeUnit.SECONDS))
                .hasMessageContaining("UNAVAILABLE");
        assertRefused(Status.Code.UNAVAILABLE, () -> get(cat));
        assertRefused(Status.Code.UNAVAILABLE, this::listPhotos);
        two.close();
        put("photos", "dog", new byte[12], 6, null).get(30, TimeUnit.SECONDS);
        assertThat(get(cat)).hasSize(12);
        assertThat(admission.permitsInUse()).isEqualTo(1);
        one.close();
    }

    @Test
    void aLargeResponseNeedsPermitsForItsSize() {
        addUser("operator", AdminRole.READ_ONLY_VIEWER);
        var admin = as(RegionAdminGrpc.newBlockingStub(channel), "operator");
        ListRegionsRequest request = ListRegionsRequest.getDefaultInstance();
        api.regionEndpoint = "x".repeat(Admission.RESPONSE_BYTES_PER_PERMIT);

        try (var _ = admission.enter(
                ClientIdentity.of(UserId.create()),
                twoPermits(),
                admission.transfer(SlowTransferDetector.Connection.NONE))) {
            assertRefused(Status.Code.UNAVAILABLE, () -> admin.listRegions(request));
        }

        assertThat(admin.listRegions(request).getRegionsCount()).isEqualTo(1);
        assertThat(admission.permitsInUse()).isZero();
    }

    @Test
    void administratorsCannotSetLocalAddresses() {
        addUser("operator", AdminRole.SUPER_ADMIN);
        var settings = as(SettingAdminGrpc.newBlockingStub(channel), "operator");
        var replications = as(ReplicationAdminGrpc.newBlockingStub(channel), "operator");
        var regions = as(RegionAdminGrpc.newBlockingStub(channel), "operator");
        String url = "http://169.254.169.254";
        Function<String, PutSettingRequest> setting = field -> PutSettingRequest.newBuilder()
                .setSetting(Setting.newBuilder().setName("hook").putFields(field, url))
                .build();
        PutReplicationRequest.Builder replication = PutReplicationRequest.newBuilder();
        replication.getTargetBuilder().setEndpoint(url);
        List<Supplier<?>> calls = List.of(
                () -> settings.putSetting(setting.apply("url")),
                () -> settings.putSetting(setting.apply("issuer")),
                () -> replications.putReplication(replication.build()),
                () -> regions.createRegion(
                        CreateRegionRequest.newBuilder().setEndpoint(url).build()),
                () -> regions.updateRegion(
                        UpdateRegionRequest.newBuilder().setEndpoint(url).build()));

        for (Supplier<?> call : calls) {
            assertThatThrownBy(call::get)
                    .hasMessageContainingAll("INVALID_ARGUMENT", "169.254.169.254", "ANVIL_ALLOWED_LOCAL_HOSTS");
        }
    }

    @Test
    void putsAnEmptyObject() throws Exception {
        createBucket("photos");
        put("photos", "empty", new byte[0], 1, 0L).get(30, TimeUnit.SECONDS);
        assertThat(get(GetObjectRequest.newBuilder().setBucketName("photos").setObjectKey("empty")))
                .isEmpty();
    }

    @Test
    void completesAMultipartUploadWithReplacedAndCopiedParts() throws Exception {
        createBucket("photos");
        ObjectServiceGrpc.ObjectServiceBlockingStub objects = allowed(ObjectServiceGrpc.newBlockingStub(channel));
        String upload = objects.beginUpload(BeginUploadRequest.newBuilder()
                        .setBucketName("photos")
                        .setObjectKey("large")
                        .setContentType("text/plain")
                        .build())
                .getUploadId();
        byte[] first = new byte[5 << 20];
        byte[] second = new byte[1000];
        putPart(upload, 2, second);
        putPart(upload, 1, first);
        putPart(upload, 1, first);
        ListPartsResponse parts = objects.listParts(ListPartsRequest.newBuilder()
                .setBucketName("photos")
                .setObjectKey("large")
                .setUploadId(upload)
                .build());
        assertThat(parts.getPartsList()).extracting(UploadedPart::getPartNumber).containsExactly(1, 2);
        PutObjectResponse done = objects.completeUpload(CompleteUploadRequest.newBuilder()
                .setBucketName("photos")
                .setObjectKey("large")
                .setUploadId(upload)
                .addAllParts(parts.getPartsList())
                .build());
        assertThat(done.getEtag()).endsWith("-2");
        var _ = objects.copyObject(CopyObjectRequest.newBuilder()
                .setSourceBucket("photos")
                .setSourceKey("large")
                .setBucketName("photos")
                .setObjectKey("copy")
                .build());
        ObjectInfo copy = objects.headObject(HeadObjectRequest.newBuilder()
                .setBucketName("photos")
                .setObjectKey("copy")
                .build());
        assertThat(copy.getContentLength()).isEqualTo(first.length + second.length);
        assertThat(copy.getContentType()).isEqualTo("text/plain");
    }

    /** The copy gets the attributes of its source, which must belong to the same version as the content. */
    @Test
    void copyIsConsistentIfItsSourceIsOverwritten() {
        gateway.send("PUT", "/kept", "", "x-amz-bucket-object-lock-enabled", "true");
        gateway.send("PUT", "/kept?object-lock", """
                <ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule><DefaultRetention>
                <Mode>GOVERNANCE</Mode><Days>1</Days></DefaultRetention></Rule></ObjectLockConfiguration>""");
        gateway.send("PUT", "/plain", "");
        for (String source : List.of("kept", "plain")) {
            String path = "/" + source + "/source";
            gateway.send("PUT", path, "meow", "content-type", "text/cat");
            gateway.objects.afterLookUp(() -> gateway.send("PUT", path, "woof", "content-type", "text/dog"));
            var _ = allowed(ObjectServiceGrpc.newBlockingStub(channel))
                    .copyObject(CopyObjectRequest.newBuilder()
                            .setSourceBucket(source)
                            .setSourceKey("source")
                            .setBucketName("kept")
                            .setObjectKey("copy-of-" + source)
                            .build());
        }
        // With versioning the version that was looked up still exists.
        Reply versioned = gateway.send("GET", "/kept/copy-of-kept");
        assertThat(versioned.text()).isEqualTo("meow");
        assertThat(versioned.headers())
                .containsEntry("content-type", "text/cat")
                .containsEntry("x-amz-object-lock-mode", "GOVERNANCE");
        // Without versioning it was overwritten.
        Reply unversioned = gateway.send("GET", "/kept/copy-of-plain");
        assertThat(unversioned.text()).isEqualTo("woof");
        assertThat(unversioned.headers())
                .containsEntry("content-type", "text/dog")
                .containsEntry("x-amz-object-lock-mode", "GOVERNANCE");
    }

    @Test
    void bucketPolicyCanDenyTagsAndVersionsSeparately() {
        gateway.send("PUT", "/photos", "");
        gateway.send("PUT", "/photos/tagged", "meow", "x-amz-tagging", "a=b");
        gateway.send("PUT", "/photos/plain", "meow");
        ObjectServiceGrpc.ObjectServiceBlockingStub objects = allowed(ObjectServiceGrpc.newBlockingStub(channel));
        CopyObjectRequest.Builder copy = CopyObjectRequest.newBuilder()
                .setSourceBucket("photos")
                .setBucketName("photos")
                .setObjectKey("copy");
        for (String action : List.of("s3:GetObjectTagging", "s3:PutObjectTagging")) {
            deny("photos", action);
            assertRefused(
                    Status.Code.PERMISSION_DENIED,
                    () -> objects.copyObject(copy.setSourceKey("tagged").build()));
            assertThat(objects.copyObject(copy.setSourceKey("plain").build()).getEtag())
                    .isNotEmpty();
        }
        deny("photos", "s3:DeleteObjectVersion");
        DeleteObjectRequest.Builder delete =
                DeleteObjectRequest.newBuilder().setBucketName("photos").setObjectKey("plain");
        assertRefused(
                Status.Code.PERMISSION_DENIED,
                () -> objects.deleteObject(delete.setVersionId("null").build()));
        assertThat(objects.deleteObject(delete.clearVersionId().build()).getDeleteMarker())
                .isFalse();
    }

    private void deny(String bucket, String action) {
        assertThat(gateway.send("PUT", "/" + bucket + "?policy", """
                        {"Statement":[{"Effect":"Deny","Principal":"*","Action":"%s","Resource":"arn:aws:s3:::%s/*"}]}""".formatted(action, bucket))
                        .status())
                .isBetween(200, 204);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'Bool': {'aws:SecureTransport': 'false'}",
                "'IpAddress': {'aws:SourceIp': '127.0.0.0/8'}",
                "'DateGreaterThan': {'aws:CurrentTime': '2026-01-01T00:00:00Z'}",
                "'NumericGreaterThan': {'aws:EpochTime': '1'}",
                "'StringLike': {'aws:UserAgent': 'grpc-java*'}",
            })
    void denialsThatDependOnTheCallApply(String condition) {
        createBucket("photos");
        gateway.send("PUT", "/photos/cat", "meow");
        denyPhotosIf(condition);
        assertObjectCallsAreRefused();
        assertRefused(Status.Code.PERMISSION_DENIED, this::listPhotos);
    }

    @Test
    void denialsThatDependOnOtherCallsDoNotApply() {
        createBucket("photos");
        gateway.send("PUT", "/photos/cat", "meow");
        denyPhotosIf("'IpAddress': {'aws:SourceIp': '10.0.0.0/8'}, 'Bool': {'aws:SecureTransport': 'false'}");
        assertThat(get(GetObjectRequest.newBuilder().setBucketName("photos").setObjectKey("cat")))
                .hasSize(4);
        assertThat(listPhotos().getObjectsCount()).isOne();
    }

    /** The tags of an object are unknown when a call is authorized. Listings do not depend on them, as in S3. */
    @Test
    void denialsThatDependOnTagsApplyToAllReads() throws Exception {
        createBucket("photos");
        gateway.send("PUT", "/photos/cat", "meow");
        denyPhotosIf("'StringEquals': {'s3:ExistingObjectTag/secret': 'yes'}");
        assertGetIsRefused();
        put("photos", "dog", new byte[12], 6, null).get(30, TimeUnit.SECONDS);
        assertThat(listPhotos().getObjectsCount()).isEqualTo(2);
    }

    private void denyPhotosIf(String condition) {
        String policy = """
                {'Statement': [{'Effect': 'Deny', 'Principal': '*', 'Action': ['s3:*Object', 's3:ListBucket'],
                'Resource': ['arn:aws:s3:::photos', 'arn:aws:s3:::photos/*'], 'Condition': {%s}}]}""";
        assertThat(gateway.send(
                                "PUT",
                                "/photos?policy",
                                policy.formatted(condition).replace('\'', '"'))
                        .status())
                .isBetween(200, 204);
    }

    private void assertGetIsRefused() {
        assertRefused(
                Status.Code.PERMISSION_DENIED,
                () -> get(GetObjectRequest.newBuilder().setBucketName("photos").setObjectKey("cat")));
    }

    private void assertObjectCallsAreRefused() {
        assertGetIsRefused();
        assertThatThrownBy(() -> put("photos", "dog", new byte[12], 6, null).get(30, TimeUnit.SECONDS))
                .hasMessageContaining("PERMISSION_DENIED");
    }

    private ListObjectsResponse listPhotos() {
        return allowed(ObjectServiceGrpc.newBlockingStub(channel))
                .listObjects(
                        ListObjectsRequest.newBuilder().setBucketName("photos").build());
    }

    @Test
    void copyFollowsTheDefaultsOfItsBucket() {
        gateway.send("PUT", "/open", "", "x-amz-object-ownership", "ObjectWriter");
        gateway.send("PUT", "/open/source", "meow", "x-amz-acl", "public-read", "content-type", "text/cat");
        gateway.send("PUT", "/sealed", "");
        gateway.send("PUT", "/sealed?encryption", """
                <ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault><SSEAlgorithm>AES256</SSEAlgorithm>
                </ApplyServerSideEncryptionByDefault></Rule></ServerSideEncryptionConfiguration>""");
        var _ = allowed(ObjectServiceGrpc.newBlockingStub(channel))
                .copyObject(CopyObjectRequest.newBuilder()
                        .setSourceBucket("open")
                        .setSourceKey("source")
                        .setBucketName("sealed")
                        .setObjectKey("copy")
                        .build());
        Reply copy = gateway.send("GET", "/sealed/copy");
        assertThat(copy.text()).isEqualTo("meow");
        assertThat(copy.headers())
                .containsEntry("content-type", "text/cat")
                .containsEntry("x-amz-server-side-encryption", "AES256");
        assertThat(gateway.send("GET", "/open/source?acl").text()).contains("AllUsers");
        assertThat(gateway.send("GET", "/sealed/copy?acl").text())
                .contains("FULL_CONTROL")
                .doesNotContain("AllUsers");
    }

    @Test
    void scopesRestrictAToken() {
        createBucket("photos");
        var reader = as(ObjectServiceGrpc.newBlockingStub(channel), "APPAPPAPPAPPAPPAPPAP", "object:read|photos/*");
        assertRefused(
                Status.Code.NOT_FOUND,
                () -> reader.headObject(HeadObjectRequest.newBuilder()
                        .setBucketName("photos")
                        .setObjectKey("cat")
                        .build()));
        assertRefused(
                Status.Code.PERMISSION_DENIED,
                () -> reader.deleteObject(DeleteObjectRequest.newBuilder()
                        .setBucketName("photos")
                        .setObjectKey("cat")
                        .build()));
    }

    @Test
    void tenantListsOnlyItsOwnRequestsAndNeedsAPermission() {
        addUser(
                "READERREADERREADERRE",
                AdminRole.NONE,
                new ShortPolicy("object:*", "*"),
                new ShortPolicy("bucket:*", "*"));
        var requests = RequestServiceGrpc.newBlockingStub(channel);
        ListRequestsRequest all = ListRequestsRequest.getDefaultInstance();

        assertThat(allowed(requests).listRequests(all).getRequests(0).getTenant())
                .isEqualTo(MemoryGateway.user("acme").tenant().id().toString());
        assertRefused(
                Status.Code.PERMISSION_DENIED,
                () -> as(requests, "READERREADERREADERRE").listRequests(all));
        assertRefused(
                Status.Code.PERMISSION_DENIED,
                () -> allowed(TrafficAdminGrpc.newBlockingStub(channel))
                        .listRequests(ListTenantRequestsRequest.getDefaultInstance()));
    }

    @Test
    void deniedCallIsKeptWithTheMissingPermission() {
        createBucket("photos");
        addUser("READERREADERREADERRE", AdminRole.NONE, new ShortPolicy("object:read", "*"));

        assertRefused(
                Status.Code.PERMISSION_DENIED,
                () -> as(BucketServiceGrpc.newBlockingStub(channel), "READERREADERREADERRE")
                        .deleteBucket(DeleteBucketRequest.newBuilder()
                                .setBucketName("photos")
                                .build()));

        assertThat(api.recent.lastDenied())
                .isNotNull()
                .extracting(request -> request.entry().denial())
                .extracting("action", "allowable")
                .containsExactly("s3:DeleteBucket", true);
    }

    @Test
    void onlySuperAdminsChangeTheUsersOfAnyTenant() {
        addUser("VIEWERVIEWERVIEWERVI", AdminRole.READ_ONLY_VIEWER);
        addUser("ADMINADMINADMINADMIN", AdminRole.SUPER_ADMIN);
        var admin = IamAdminGrpc.newBlockingStub(channel);
        CallIamRequest list = CallIamRequest.newBuilder()
                .setTenant("other")
                .setAction("ListUsers")
                .build();
        CallIamRequest create = list.toBuilder().setAction("CreateUser").build();

        assertThat(as(admin, "VIEWERVIEWERVIEWERVI").callIam(list).getResult()).isEqualTo("other ListUsers");
        assertThat(as(admin, "ADMINADMINADMINADMIN").callIam(create).getResult())
                .isEqualTo("other CreateUser");
        assertRefused(
                Status.Code.PERMISSION_DENIED,
                () -> as(admin, "VIEWERVIEWERVIEWERVI").callIam(create));
        assertRefused(Status.Code.PERMISSION_DENIED, () -> allowed(admin).callIam(list));
    }

    @Test
    void callerFindsTheFoldersThatItsPoliciesName() {
        createBucket("photos");
        createBucket("inbox");
        addUser(
                "CARLACARLACARLACARLA",
                AdminRole.NONE,
                new ShortPolicy("object:*", "photos/carla/*"),
                new ShortPolicy("object:*", "photos/carla/2026/*"),
                new ShortPolicy("object:write", "inbox/*"),
                new ShortPolicy("object:read", "photos/unlisted/*"),
                new ShortPolicy("object:*", "missing/*"));

        assertThat(as(BucketServiceGrpc.newBlockingStub(channel), "CARLACARLACARLACARLA")
                        .listAllowedFolders(ListAllowedFoldersRequest.getDefaultInstance())
                        .getFoldersList())
                .extracting(folder -> folder.getBucketName() + "/" + folder.getPrefix() + " " + folder.getMayList())
                .containsExactly("inbox/ false", "photos/carla/ true");
    }

    @Test
    void administrationRequiresARoleAndATokenWithoutScopes() {
        addUser("ADMINADMINADMINADMIN", AdminRole.SUPER_ADMIN);
        addUser("VIEWERVIEWERVIEWERVI", AdminRole.READ_ONLY_VIEWER);
        var admin = RegionAdminGrpc.newBlockingStub(channel);
        ListRegionsRequest look = ListRegionsRequest.getDefaultInstance();
        assertThat(as(admin, "ADMINADMINADMINADMIN").listRegions(look).getRegionsCount())
                .isOne();
        assertThat(as(admin, "VIEWERVIEWERVIEWERVI").listRegions(look).getRegionsCount())
                .isOne();
        assertRefused(Status.Code.PERMISSION_DENIED, () -> allowed(admin).listRegions(look));
        assertRefused(
                Status.Code.PERMISSION_DENIED,
                () -> as(admin, "ADMINADMINADMINADMIN", "*|*").listRegions(look));
        assertRefused(
                Status.Code.PERMISSION_DENIED,
                () -> as(TenantAdminGrpc.newBlockingStub(channel), "VIEWERVIEWERVIEWERVI")
                        .createTenant(CreateTenantRequest.getDefaultInstance()));
        assertRefused(
                Status.Code.UNIMPLEMENTED,
                () -> as(TenantAdminGrpc.newBlockingStub(channel), "ADMINADMINADMINADMIN")
                        .createTenant(CreateTenantRequest.getDefaultInstance()));
        // The metadata service of this test does not implement the call, so the viewer's request reached it.
        assertRefused(
                Status.Code.UNIMPLEMENTED,
                () -> as(TrafficAdminGrpc.newBlockingStub(channel), "VIEWERVIEWERVIEWERVI")
                        .getTraffic(GetTrafficRequest.getDefaultInstance()));
    }

    private void putPart(String upload, int number, byte[] bytes) throws Exception {
        PutObjectResponse answer = put(
                        bytes,
                        1 << 20,
                        ObjectMetadata.newBuilder()
                                .setBucketName("photos")
                                .setObjectKey("large")
                                .setUploadId(upload)
                                .setPartNumber(number))
                .get(30, TimeUnit.SECONDS);
        assertThat(answer.getEtag()).hasSize(32);
    }

    private CompletableFuture<PutObjectResponse> put(
            String bucket, String key, byte[] bytes, int chunk, @Nullable Long declared) {
        ObjectMetadata.Builder metadata = ObjectMetadata.newBuilder()
                .setBucketName(bucket)
                .setObjectKey(key)
                .setContentType("image/jpeg")
                .putUserMetadata("Mood", "lazy");
        if (declared != null) {
            metadata.setContentLength(declared);
        }
        return put(bytes, chunk, metadata);
    }

    private CompletableFuture<PutObjectResponse> put(byte[] bytes, int chunk, ObjectMetadata.Builder metadata) {
        CompletableFuture<PutObjectResponse> answer = new CompletableFuture<>();
        StreamObserver<PutObjectRequest> request = allowed(ObjectServiceGrpc.newStub(channel))
                .putObject(new StreamObserver<>() {
                    @Override
                    public void onNext(PutObjectResponse response) {
                        answer.complete(response);
                    }

                    @Override
                    public void onError(Throwable failure) {
                        answer.completeExceptionally(failure);
                    }

                    @Override
                    public void onCompleted() {}
                });
        request.onNext(PutObjectRequest.newBuilder().setMetadata(metadata).build());
        for (int at = 0; at < bytes.length; at += chunk) {
            request.onNext(PutObjectRequest.newBuilder()
                    .setChunk(ByteString.copyFrom(bytes, at, Math.min(chunk, bytes.length - at)))
                    .build());
        }
        request.onCompleted();
        return answer;
    }

    private byte[] get(GetObjectRequest.Builder request) {
        Iterator<GetObjectResponse> answers =
                allowed(ObjectServiceGrpc.newBlockingStub(channel)).getObject(request.build());
        assertThat(answers.next().hasMetadata()).isTrue();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        answers.forEachRemaining(answer -> bytes.writeBytes(answer.getChunk().toByteArray()));
        return bytes.toByteArray();
    }

    private static Demand twoPermits() {
        return new Demand(2, Demand.Holding.REQUEST_DATA, null);
    }
}
