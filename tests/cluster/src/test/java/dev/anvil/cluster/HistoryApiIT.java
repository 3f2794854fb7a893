package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.anvil.api.v1.AuthServiceGrpc;
import dev.anvil.api.v1.CreateSnapshotRequest;
import dev.anvil.api.v1.GetAccessTokenRequest;
import dev.anvil.api.v1.HistoryServiceGrpc;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.SharedInstance;
import dev.anvil.testkit.Tool;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectAttributes;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The history of buckets as SDKs use it: names with a point in time, the HTTP API, branches and archives. */
@Timeout(1_200)
@ExtendWith(SharedInstance.class)
@RunsIn(Level.CI)
class HistoryApiIT {
    @TempDir
    static Path folder;

    private static Instance suite;
    private static S3Client s3;
    private static HttpClient http;

    @BeforeAll
    static void start(Instance shared) {
        suite = shared;
        s3 = suite.client();
        http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    }

    @AfterAll
    static void stop() {
        http.close();
        s3.close();
    }

    @Test
    void sdkReadsASnapshotLikeABucket() throws Exception {
        s3.createBucket(b -> b.bucket("photos"));
        s3.putObject(b -> b.bucket("photos").key("cat").tagging("age=3"), RequestBody.fromString("meow"));
        put("photos", "dog", "woof");
        String past = createSnapshotByGrpc("photos", "daily");
        put("photos", "cat", "purr");
        s3.deleteObject(b -> b.bucket("photos").key("dog"));

        assertThat(past).isEqualTo("photos--at-daily");
        s3.headBucket(b -> b.bucket(past));
        s3.getBucketLocation(b -> b.bucket(past));
        assertThat(keys(past)).containsExactly("cat", "dog");
        assertThat(s3.listObjects(b -> b.bucket(past)).name()).isEqualTo(past);
        assertThat(s3.listObjectVersions(b -> b.bucket(past)).versions()).hasSize(2);
        assertThat(get(past, "cat")).isEqualTo("meow");
        assertThat(get("photos", "cat")).isEqualTo("purr");
        assertThat(s3.getObjectAsBytes(b -> b.bucket(past).key("dog").range("bytes=1-2"))
                        .asUtf8String())
                .isEqualTo("oo");
        assertThat(s3.getObjectTagging(b -> b.bucket(past).key("cat")).tagSet()).hasSize(1);
        assertThat(s3.getObjectAttributes(b -> b.bucket(past).key("dog").objectAttributes(ObjectAttributes.OBJECT_SIZE))
                        .objectSize())
                .isEqualTo(4);
        assertThat(s3.getObjectAsBytes(b -> b.bucket("photos")
                                .key("cat")
                                .overrideConfiguration(o -> o.putHeader("x-anvil-at", "daily")))
                        .asUtf8String())
                .isEqualTo("meow");
        assertThat(post("/" + past + "/dog?select&select-type=2", """
                        <SelectObjectContentRequest><Expression>select * from S3Object</Expression>
                        <ExpressionType>SQL</ExpressionType><InputSerialization><CSV/></InputSerialization>
                        <OutputSerialization><CSV/></OutputSerialization></SelectObjectContentRequest>""").body()).contains("woof");
        assertThat(status(() -> put(past, "cat", "hiss"))).isEqualTo(405);
        assertThat(status(() -> get("photos--at-weekly", "cat"))).isEqualTo(404);
        assertThat(status(() -> s3.headBucket(b -> b.bucket("photos--at-weekly"))))
                .isEqualTo(404);

        assertThat(send(presigned(past, "cat")).body()).isEqualTo("meow");
        assertThat(send(presigned("photos", "cat").header("x-anvil-at", "daily"))
                        .statusCode())
                .as("a presigned URL of the present with an unsigned header")
                .isEqualTo(403);

        s3.copyObject(b -> b.sourceBucket(past)
                .sourceKey("cat")
                .destinationBucket("photos")
                .destinationKey("cat"));
        assertThat(get("photos", "cat")).isEqualTo("meow");
    }

    @Test
    void encryptedObjectsStayReadableInSnapshotsBranchesAndAfterAMerge() throws Exception {
        s3.createBucket(b -> b.bucket("vault"));
        putEncrypted("vault", "first");
        String past = createSnapshotByGrpc("vault", "daily");
        call("vault", "CreateBranch", "{'branch':'vault-next'}");
        assertEncrypted("vault-next", "first");

        putEncrypted("vault-next", "second");
        change("vault-next", "vault", "Merge", "");
        call("vault-next", "DeleteBranch", "");
        assertEncrypted("vault", "second");
        assertEncrypted(past, "first");

        change("vault", "vault", "Restore", "{'at':'daily'}");
        assertEncrypted("vault", "first");
    }

    private static void putEncrypted(String bucket, String content) {
        s3.putObject(
                b -> b.bucket(bucket).key("secret").serverSideEncryption(ServerSideEncryption.AES256),
                RequestBody.fromString(content));
    }

    private static void assertEncrypted(String bucket, String content) {
        ResponseBytes<GetObjectResponse> object =
                s3.getObjectAsBytes(b -> b.bucket(bucket).key("secret"));
        assertThat(object.asUtf8String()).isEqualTo(content);
        assertThat(object.response().serverSideEncryption()).isEqualTo(ServerSideEncryption.AES256);
    }

    @Test
    void httpApiUndoesDeletions() throws Exception {
        s3.createBucket(b -> b.bucket("notes"));
        put("notes", "a/1", "one");
        put("notes", "b/2", "two");
        String before = call("notes", "GetHistory", "").path("now").asString();
        List.of("a/1", "b/2")
                .forEach(key -> s3.deleteObject(b -> b.bucket("notes").key(key)));

        JsonNode plan = call("notes", "Restore", "{'at':'" + before + "','options':{'dryRun':true}}");
        assertThat(plan.at("/dryRun/differences").findValuesAsString("key")).containsExactly("a/1", "b/2");
        change("notes", "notes", "Undelete", "{'prefix':'a/'}");
        assertThat(keys("notes")).containsExactly("a/1");

        s3.deleteObject(b -> b.bucket("notes").key("a/1"));
        s3.deleteBucket(b -> b.bucket("notes"));
        assertThat(call("", "ListDeletedBuckets", "").findValuesAsString("name"))
                .contains("notes");
        call("", "UndeleteBucket", "{'bucket':'notes'}");
        change("notes", "notes", "Restore", "{'at':'" + before + "'}");
        assertThat(get("notes", "b/2")).isEqualTo("two");

        assertThat(post("/notes?anvil-history=Restore", "{\"prefx\":\"a/\"}").body())
                .contains("InvalidRequest", "prefx");
        assertThat(post("/notes?anvil-history=GetHistory", "{\"bucket\":\"other\"}")
                        .statusCode())
                .isEqualTo(400);
        assertThat(post("/notes?anvil-history=DeleteSnapshot", "{\"name\":\"none\"}")
                        .statusCode())
                .isEqualTo(404);
    }

    @Test
    void credentialsOfABranchWriteOnlyThereAndEndWithIt() throws Exception {
        s3.createBucket(b -> b.bucket("docs"));
        put("docs", "old", "1");
        JsonNode issued = call(
                        "docs", "CreateBranch", "{'branch':'docs-agent','expiresAfter':'3600s','credentials':true}")
                .path("credentials");
        AwsSessionCredentials credentials = AwsSessionCredentials.create(
                issued.path("accessKeyId").asString(),
                issued.path("secretAccessKey").asString(),
                issued.path("sessionToken").asString());

        putWith(credentials, "docs-agent");
        assertThat(status(() -> putWith(credentials, "docs"))).isEqualTo(403);
        assertThat(keys("docs-agent")).containsExactly("new", "old");
        assertThat(keys("docs")).containsExactly("old");

        change("docs-agent", "docs", "Merge", "");
        assertThat(keys("docs")).containsExactly("new", "old");
        call("docs-agent", "DeleteBranch", "");
        s3.createBucket(b -> b.bucket("docs-agent"));
        assertThat(status(() -> putWith(credentials, "docs-agent"))).isEqualTo(403);
    }

    @Test
    void archiveOfTarIsPublishedAsAWholeOrNotAtAll() throws IOException {
        s3.createBucket(b -> b.bucket("site"));
        Path files = Files.createDirectories(folder.resolve("site/pages"));
        for (int i = 0; i < 100; i++) {
            Files.writeString(files.resolve(i + ".html"), "page " + i);
        }
        Path archive = folder.resolve("site.tar.gz");
        new Tool(folder, Map.of())
                .run(
                        "tar",
                        "czf",
                        archive.toString(),
                        "-C",
                        folder.resolve("site").toString(),
                        ".")
                .succeeded();
        Map<String, String> extract = Map.of("snowball-auto-extract", "true");

        assertThat(status(() -> s3.putObject(
                        b -> b.bucket("site")
                                .key("site.tar.gz")
                                .metadata(extract)
                                .checksumCRC32("AAAAAA=="),
                        archive)))
                .isEqualTo(400);
        assertThat(keys("site")).isEmpty();

        s3.putObject(b -> b.bucket("site").key("site.tar.gz").metadata(extract).tagging("release=1"), archive);
        assertThat(keys("site")).hasSize(100);
        assertThat(get("site", "pages/7.html")).isEqualTo("page 7");
        assertThat(s3.headObject(b -> b.bucket("site").key("pages/7.html")).contentType())
                .isEqualTo("text/html");
        assertThat(s3.getObjectTagging(b -> b.bucket("site").key("pages/7.html"))
                        .tagSet())
                .hasSize(1);
    }

    private static String createSnapshotByGrpc(String bucket, String name) {
        URI api = suite.apiEndpoint();
        ManagedChannel channel = ManagedChannelBuilder.forAddress(api.getHost(), api.getPort())
                .usePlaintext()
                .build();
        try {
            CreateSnapshotRequest request = CreateSnapshotRequest.newBuilder()
                    .setBucket(bucket)
                    .setName(name)
                    .build();
            HistoryServiceGrpc.HistoryServiceBlockingStub history = HistoryServiceGrpc.newBlockingStub(channel);
            assertThat(catchThrowableOfType(StatusRuntimeException.class, () -> history.createSnapshot(request)))
                    .hasMessageContaining("UNAUTHENTICATED");
            String token = AuthServiceGrpc.newBlockingStub(channel)
                    .getAccessToken(GetAccessTokenRequest.newBuilder()
                            .setClientId(suite.keys().id())
                            .setClientSecret(suite.keys().secret())
                            .build())
                    .getAccessToken();
            Metadata headers = new Metadata();
            headers.put(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), "Bearer " + token);
            return history.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                    .createSnapshot(request)
                    .getBucketName();
        } finally {
            channel.shutdownNow();
        }
    }

    /** Returns when the change is complete. */
    private static void change(String bucket, String target, String method, String json) throws Exception {
        JsonNode change = call(bucket, method, json).path("change");
        while (List.of("PREPARING", "APPLYING").contains(change.path("state").asString())) {
            change = call(
                    target,
                    "GetChange",
                    "{'changeId':'" + change.path("changeId").asString() + "'}");
        }
        assertThat(change.path("state").asString()).isEqualTo("DONE");
    }

    private static JsonNode call(String bucket, String method, String json) throws Exception {
        HttpResponse<String> response = post("/" + bucket + "?anvil-history=" + method, json.replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JsonMapper.shared().readTree(response.body());
    }

    private static HttpResponse<String> post(String path, String body) throws Exception {
        URI uri = suite.s3Endpoint().resolve(path);
        SdkHttpRequest signed = AwsV4HttpSigner.create()
                .sign(r -> r.identity(AwsBasicCredentials.create(
                                suite.keys().id(), suite.keys().secret()))
                        .request(SdkHttpRequest.builder()
                                .method(SdkHttpMethod.POST)
                                .uri(uri)
                                .build())
                        .payload(ContentStreamProvider.fromUtf8String(body))
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "s3")
                        .putProperty(AwsV4HttpSigner.REGION_NAME, suite.region()))
                .request();
        HttpRequest.Builder request = HttpRequest.newBuilder(uri).POST(HttpRequest.BodyPublishers.ofString(body));
        signed.forEachHeader((name, values) -> {
            if (!name.equalsIgnoreCase("host")) {
                request.header(name, values.getFirst());
            }
        });
        return send(request);
    }

    private static HttpRequest.Builder presigned(String bucket, String key) {
        try (S3Presigner presigner = suite.presigner()) {
            return HttpRequest.newBuilder(URI.create(presigner
                    .presignGetObject(p -> p.signatureDuration(Duration.ofMinutes(5))
                            .getObjectRequest(b -> b.bucket(bucket).key(key)))
                    .url()
                    .toString()));
        }
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static void putWith(AwsSessionCredentials credentials, String bucket) {
        s3.putObject(
                b -> b.bucket(bucket).key("new").overrideConfiguration(o -> o.credentialsProvider(() -> credentials)),
                RequestBody.fromString("2"));
    }

    private static void put(String bucket, String key, String content) {
        s3.putObject(b -> b.bucket(bucket).key(key), RequestBody.fromString(content));
    }

    private static String get(String bucket, String key) {
        return s3.getObjectAsBytes(b -> b.bucket(bucket).key(key)).asUtf8String();
    }

    private static List<String> keys(String bucket) {
        return s3.listObjectsV2(b -> b.bucket(bucket)).contents().stream()
                .map(S3Object::key)
                .toList();
    }

    private static int status(ThrowingCallable request) {
        S3Exception refusal = catchThrowableOfType(S3Exception.class, request);
        assertThat(refusal).as("the refusal").isNotNull();
        return refusal.statusCode();
    }
}
