package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.gateway.protocol.minio.MinioAdminClient;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.SharedInstance;
import dev.anvil.testkit.Suite;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Bucket;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.ChecksumAlgorithm;
import software.amazon.awssdk.services.s3.model.ChecksumMode;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.ReplicationRule;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.s3.model.Tag;

/** Moves from each MinIO on the PATH to Anvil. {@code .ci/install} installs two versions. */
@ExtendWith(SharedInstance.class)
@RunsIn(Level.OPERATIONS)
class MinioImportIT {
    private static final int PART = 5 << 20;

    /** Unique names, because the versions of MinIO are imported to the same instance. */
    private final String run = Long.toString(System.nanoTime(), 36);

    private final String plain = "plain-" + run;
    private final String versioned = "versioned-" + run;
    private final String locked = "locked-" + run;

    @TempDir
    private Path folder;

    static Stream<Path> installed() {
        return MinioProcess.installed();
    }

    @ParameterizedTest
    @MethodSource("installed")
    void everythingIsMovedAndChangesAreFollowed(Path program, Instance up) throws Exception {
        try (MinioProcess minio = MinioProcess.start(program, folder);
                S3Client from = minio.s3();
                S3Client to = up.client()) {
            fill(from);
            createUser(minio);
            Tool.Outcome first = importMinio(up, minio);
            assertThat(first.status()).as(first.output()).isZero();
            assertThat(first.output()).contains("admin:*");
            assertSameVersions(from, to);

            from.putObject(put -> put.bucket(plain).key("a"), RequestBody.fromString("changed"));
            from.deleteObject(delete -> delete.bucket(plain).key("b c+/é~"));
            from.deleteObject(delete -> delete.bucket(versioned).key("a"));
            from.deleteObjectTagging(delete -> delete.bucket(versioned).key("tagged"));
            from.putObjectLegalHold(hold ->
                    hold.bucket(locked).key("held").legalHold(status -> status.status(ObjectLockLegalHoldStatus.OFF)));
            Tool.Outcome last = importMinio(up, minio, "--finish");
            assertThat(last.output()).contains("All versions in these buckets are in Anvil");
            assertThat(last.status()).as(last.output()).isZero();
            assertSameVersions(from, to);
            assertThat(to.getBucketTagging(get -> get.bucket(plain)).tagSet())
                    .containsExactly(Tag.builder().key("team").value("pets").build());
            requirePermissionsOfTheUser(up);

            to.putObject(put -> put.bucket(plain).key("later"), RequestBody.fromString("later"));
            to.putObject(put -> put.bucket(versioned).key("later"), RequestBody.fromString("later"));
            Tool.Outcome repeated = importMinio(up, minio);
            assertThat(repeated.output()).contains("it is in use in Anvil");
            assertThat(repeated.status()).isEqualTo(1);
            assertThat(to.getObjectAsBytes(get -> get.bucket(plain).key("later"))
                            .asUtf8String())
                    .as("after a repetition by mistake")
                    .isEqualTo("later");

            Tool.Outcome back = importMinio(up, minio, "--back", "--bucket", plain, "--bucket", versioned);
            assertThat(back.status()).as(back.output()).isZero();
            assertSameVersions(from, to);

            String removal = "remove-user?accessKey=user-" + run;
            assertThat(minio.administrator().send(SdkHttpMethod.DELETE, removal, ""))
                    .isEqualTo("200");
            Tool.Outcome withoutUser = importMinio(up, minio, "--again", "--bucket", locked);
            to.deleteBucketTagging(delete -> delete.bucket(locked));
            assertThat(last.output()).doesNotContain("user-" + run);
            assertThat(withoutUser.output()).contains("aws iam delete-access-key --user-name user-" + run);
        }
    }

    @ParameterizedTest
    @MethodSource("installed")
    void unusualObjectsAndChangesAreMoved(Path program, Instance up) throws Exception {
        try (MinioProcess minio = MinioProcess.start(program, folder);
                S3Client from = minio.s3();
                S3Client to = up.client()) {
            String empty = "empty-" + run;
            String dropped = "dropped-" + run;
            String hidden = "hidden-" + run;
            for (String bucket : List.of(plain, versioned, empty, dropped, hidden)) {
                from.createBucket(create -> create.bucket(bucket));
            }
            setVersioning(from, versioned, "Enabled");
            setVersioning(from, hidden, "Enabled");
            putPartsWithGaps(from);
            from.putObject(
                    put -> put.bucket(plain).key("secret").serverSideEncryption("AES256"), RequestBody.fromString("s"));
            put(from, versioned, "described");
            put(from, hidden, "a/deleted");
            put(from, hidden, "a/tagged");
            putInOneMillisecond(from, 3);
            putInOneMillisecond(from, 1);
            Tool.Outcome first = importMinio(up, minio);
            assertThat(first.status()).as(first.output()).isZero();
            assertThat(versions(to, plain)).isEqualTo(versions(from, plain));
            assertThat(ids(to, "busy")).isEqualTo(ids(from, "busy"));

            putInOneMillisecond(from, 2);
            // Without versioning, MinIO changes the metadata of the current version instead of creating one.
            setVersioning(from, versioned, "Suspended");
            from.copyObject(copy -> copy.sourceBucket(versioned)
                    .sourceKey("described")
                    .destinationBucket(versioned)
                    .destinationKey("described")
                    .metadataDirective("REPLACE")
                    .metadata(Map.of("state", "new")));
            setVersioning(from, versioned, "Enabled");
            put(from, hidden, "a");
            from.deleteObject(delete -> delete.bucket(hidden).key("a/deleted"));
            Tag tag = Tag.builder().key("state").value("new").build();
            from.putObjectTagging(put -> put.bucket(hidden).key("a/tagged").tagging(tags -> tags.tagSet(tag)));
            from.deleteBucket(delete -> delete.bucket(dropped));
            put(to, plain, "too-early");
            Tool.Outcome last = importMinio(up, minio, "--finish", "--without-missing");
            assertThat(last.output())
                    .contains("too-early: it was written to Anvil", dropped + ": it was imported, but MinIO no longer");
            to.deleteBucket(delete -> delete.bucket(dropped));
            assertThat(keys(to, plain)).contains("too-early");
            assertThat(ids(to, "busy")).hasSize(3).isEqualTo(ids(from, "busy"));
            assertThat(to.headObject(get -> get.bucket(versioned).key("described"))
                            .metadata())
                    .containsEntry("state", "new");
            assertThat(keys(to, hidden)).containsExactly("a", "a/tagged");
            assertThat(to.getObjectTagging(get -> get.bucket(hidden).key("a/tagged"))
                            .tagSet())
                    .containsExactly(tag);

            assertThat(importMinio(up, minio).output()).contains(empty + ": it is in use in Anvil");
            Tool.Outcome again = importMinio(up, minio, "--again", "--bucket", plain);
            assertThat(again.status()).as(again.output()).isZero();
            assertThat(versions(to, plain)).isEqualTo(versions(from, plain));
            to.deleteBucketTagging(delete -> delete.bucket(plain));
        }
    }

    @Test
    void usersGetNoMorePermissionsThanInMinio(Instance up) throws Exception {
        Optional<Path> program = installed().findFirst();
        assumeTrue(program.isPresent(), "MinIO is not installed");
        try (MinioProcess minio = MinioProcess.start(program.get(), folder);
                S3Client from = minio.s3()) {
            from.createBucket(create -> create.bucket(plain));
            put(from, plain, "open");
            put(from, plain, "secret");
            String denial = statement("Deny", "secret");
            putPolicy(minio, "readonly", statement("Allow", "open"));
            putPolicy(minio, "denial-" + run, denial);
            putPolicy(minio, "large-" + run, denial + "," + statement("Deny", "x".repeat(7_000)));
            putPolicy(minio, "changed-" + run, statement("Allow", "*"));
            addUser(minio, "narrowed", "readonly");
            addUser(minio, "denied", "readwrite,denial-" + run);
            addUser(minio, "large", "readwrite,large-" + run);
            addUser(minio, "changed", "changed-" + run);
            assertThat(importMinio(up, minio).output()).contains("access key large-" + run + ": it is inactive");
            putPolicy(minio, "changed-" + run, statement("Allow", "open"));

            Tool.Outcome last = importMinio(up, minio, "--finish");

            assertThat(last.output())
                    .contains("access key changed-" + run + ": it is inactive", "another text")
                    .doesNotContain("policy consoleAdmin");
            assertThat(last.status()).isEqualTo(1);
            for (URI store : List.of(URI.create(minio.endpoint()), up.s3Endpoint())) {
                for (String name : List.of("narrowed", "denied", "large", "changed")) {
                    try (S3Client user =
                            up.client(store, new Suite.Keys(name + "-" + run, "user-secret"), up.region())) {
                        assertThatThrownBy(() -> user.getObjectAsBytes(
                                        get -> get.bucket(plain).key("secret")))
                                .hasMessageContaining("403");
                        assertThatThrownBy(() -> user.getObjectAsBytes(
                                        get -> get.bucket(plain).key("secret").versionId("null")))
                                .hasMessageContaining("403");
                        if (name.equals("narrowed") || name.equals("denied")) {
                            user.headObject(head -> head.bucket(plain).key("open"));
                        }
                    }
                }
            }
            // Other tests of this instance expect the predefined policy under this name.
            MinioAdminClient anvil = new MinioAdminClient(
                    up.s3Endpoint().toString(), up.keys().id(), up.keys().secret());
            for (String removal :
                    List.of("remove-user?accessKey=narrowed-" + run, "remove-canned-policy?name=readonly")) {
                assertThat(anvil.send(SdkHttpMethod.DELETE, removal, "")).isEqualTo("200");
            }
        }
    }

    private String statement(String effect, String key) {
        return "{\"Effect\":\"%s\",\"Action\":[\"s3:GetObject\"],\"Resource\":[\"arn:aws:s3:::%s/%s\"]}"
                .formatted(effect, plain, key);
    }

    private static void putPolicy(MinioProcess minio, String name, String statements)
            throws IOException, InterruptedException {
        String document = "{\"Version\":\"2012-10-17\",\"Statement\":[" + statements + "]}";
        assertThat(minio.administrator().send(SdkHttpMethod.PUT, "add-canned-policy?name=" + name, document))
                .isEqualTo("200");
    }

    private static void put(S3Client store, String bucket, String key) {
        store.putObject(put -> put.bucket(bucket).key(key), RequestBody.fromString(key));
    }

    private static void setVersioning(S3Client store, String bucket, String status) {
        store.putBucketVersioning(
                put -> put.bucket(bucket).versioningConfiguration(versioning -> versioning.status(status)));
    }

    private static List<String> keys(S3Client store, String bucket) {
        return store.listObjectsV2(list -> list.bucket(bucket)).contents().stream()
                .map(S3Object::key)
                .toList();
    }

    private List<String> ids(S3Client store, String key) {
        return store.listObjectVersions(list -> list.bucket(versioned).prefix(key)).versions().stream()
                .map(version -> version.versionId().replace("-", ""))
                .toList();
    }

    /** Later versions get lower ids, so that their order follows neither from the milliseconds nor from the ids. */
    private void putInOneMillisecond(S3Client minio, int microsecond) {
        minio.putObject(
                put -> put.bucket(versioned)
                        .key("busy")
                        .overrideConfiguration(request -> request.putRawQueryParameter(
                                        "versionId", "15d230e1-51d3-4865-9b42-116b3de00" + (9 - microsecond) + "00")
                                .putHeader("x-minio-source-mtime", "2026-01-02T03:04:05.67800" + microsecond + "Z")),
                RequestBody.fromString("busy " + microsecond));
    }

    private void putPartsWithGaps(S3Client minio) {
        String upload = minio.createMultipartUpload(
                        create -> create.bucket(plain).key("gaps"))
                .uploadId();
        List<CompletedPart> parts = Stream.of(1, 3)
                .map(number -> CompletedPart.builder()
                        .partNumber(number)
                        .eTag(minio.uploadPart(
                                        put -> put.bucket(plain)
                                                .key("gaps")
                                                .uploadId(upload)
                                                .partNumber(number),
                                        RequestBody.fromBytes(new byte[number == 1 ? PART : 3]))
                                .eTag())
                        .build())
                .toList();
        minio.completeMultipartUpload(complete ->
                complete.bucket(plain).key("gaps").uploadId(upload).multipartUpload(all -> all.parts(parts)));
    }

    private void fill(S3Client minio) throws IOException {
        minio.createBucket(create -> create.bucket(plain));
        minio.putBucketTagging(put -> put.bucket(plain)
                .tagging(tags ->
                        tags.tagSet(Tag.builder().key("team").value("pets").build())));
        minio.createBucket(create -> create.bucket(versioned));
        minio.putBucketVersioning(put -> put.bucket(versioned)
                .versioningConfiguration(versioning -> versioning.status(BucketVersioningStatus.ENABLED)));
        minio.createBucket(create -> create.bucket(locked).objectLockEnabledForBucket(true));
        for (String bucket : List.of(plain, versioned)) {
            for (String key : List.of("a", "a", "a-b", "b c+/é~", "folder/")) {
                minio.putObject(
                        put -> put.bucket(bucket).key(key).metadata(Map.of("name", "x")), RequestBody.fromString(key));
            }
            minio.putObject(put -> put.bucket(bucket).key("empty"), RequestBody.empty());
            minio.putObject(
                    put -> put.bucket(bucket).key("tagged").tagging("pet=cat+1&x="), RequestBody.fromString("tagged"));
            putParts(minio, bucket);
        }
        minio.deleteObject(delete -> delete.bucket(versioned).key("a-b"));
        minio.putObject(
                put -> put.bucket(locked)
                        .key("held")
                        .objectLockMode(ObjectLockMode.GOVERNANCE)
                        .objectLockRetainUntilDate(
                                Instant.now().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.SECONDS))
                        .objectLockLegalHoldStatus(ObjectLockLegalHoldStatus.ON),
                RequestBody.fromString("held"));
    }

    /** Like the AWS CLI and the SDKs, which send a checksum with each part. */
    private static void putParts(S3Client minio, String bucket) {
        String upload = minio.createMultipartUpload(
                        create -> create.bucket(bucket).key("parts").checksumAlgorithm(ChecksumAlgorithm.CRC32))
                .uploadId();
        List<CompletedPart> parts = new ArrayList<>();
        for (int number = 1; number <= 2; number++) {
            int part = number;
            var stored = minio.uploadPart(
                    put -> put.bucket(bucket)
                            .key("parts")
                            .uploadId(upload)
                            .partNumber(part)
                            .checksumAlgorithm(ChecksumAlgorithm.CRC32),
                    RequestBody.fromBytes(new byte[part == 1 ? PART : 3]));
            parts.add(CompletedPart.builder()
                    .partNumber(part)
                    .eTag(stored.eTag())
                    .checksumCRC32(stored.checksumCRC32())
                    .build());
        }
        minio.completeMultipartUpload(complete ->
                complete.bucket(bucket).key("parts").uploadId(upload).multipartUpload(all -> all.parts(parts)));
    }

    private void createUser(MinioProcess minio) throws IOException, InterruptedException {
        putPolicy(minio, "policy-" + run, """
                {"Effect":"Allow","Action":["admin:*"]},
                {"Effect":"Allow","Action":["s3:GetObject","s3:ListBucket"],
                "Resource":["arn:aws:s3:::%1$s","arn:aws:s3:::%1$s/*"]}""".formatted(plain));
        addUser(minio, "user", "policy-" + run);
    }

    private void addUser(MinioProcess minio, String name, String policies) throws IOException, InterruptedException {
        MinioAdminClient admin = minio.administrator();
        String user = name + "-" + run;
        assertThat(admin.sendEncrypted(
                        SdkHttpMethod.PUT,
                        "add-user?accessKey=" + user,
                        "{\"secretKey\":\"user-secret\",\"status\":\"enabled\"}"))
                .isEqualTo("200");
        assertThat(admin.send(
                        SdkHttpMethod.PUT,
                        "set-user-or-group-policy?isGroup=false&policyName=" + policies + "&userOrGroup=" + user,
                        ""))
                .isEqualTo("200");
    }

    private void requirePermissionsOfTheUser(Instance up) throws IOException {
        try (S3Client user = S3Client.builder()
                .endpointOverride(URI.create(up.value("ANVIL_S3_ENDPOINT")))
                .region(Region.of(up.value("AWS_DEFAULT_REGION")))
                .credentialsProvider(
                        StaticCredentialsProvider.create(AwsBasicCredentials.create("user-" + run, "user-secret")))
                .httpClient(UrlConnectionHttpClient.create())
                .forcePathStyle(true)
                .build()) {
            assertThat(user.listBuckets().buckets()).extracting(Bucket::name).containsExactly(plain);
            assertThat(user.getObjectAsBytes(get -> get.bucket(plain).key("a")).asUtf8String())
                    .isEqualTo("changed");
        }
    }

    private static Tool.Outcome importMinio(Instance up, MinioProcess minio, String... options)
            throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of("admin", "import-minio", minio.endpoint()));
        arguments.addAll(List.of(options));
        return up.anvil(
                Map.of("MINIO_ROOT_USER", MinioProcess.USER, "MINIO_ROOT_PASSWORD", MinioProcess.PASSWORD),
                arguments.toArray(String[]::new));
    }

    private void assertSameVersions(S3Client from, S3Client to) {
        for (String bucket : List.of(plain, versioned, locked)) {
            assertThat(versions(to, bucket))
                    .as(bucket)
                    .isNotEmpty()
                    .containsExactlyInAnyOrderElementsOf(versions(from, bucket));
        }
    }

    private static List<String> versions(S3Client store, String bucket) {
        ListObjectVersionsResponse listing = store.listObjectVersions(list -> list.bucket(bucket));
        List<String> versions = new ArrayList<>();
        for (ObjectVersion version : listing.versions()) {
            HeadObjectResponse head = store.headObject(get -> get.bucket(bucket)
                    .key(version.key())
                    .versionId(version.versionId())
                    .checksumMode(ChecksumMode.ENABLED));
            versions.add(String.join(
                    " ",
                    version.key(),
                    version.versionId().replace("-", ""),
                    version.isLatest().toString(),
                    version.lastModified().truncatedTo(ChronoUnit.MILLIS).toString(),
                    version.eTag(),
                    version.size().toString(),
                    head.metadata().toString(),
                    String.valueOf(head.checksumCRC32()),
                    String.valueOf(head.serverSideEncryption()),
                    String.valueOf(head.objectLockMode()),
                    String.valueOf(head.objectLockRetainUntilDate()),
                    String.valueOf(head.objectLockLegalHoldStatusAsString()).replace("OFF", "null"),
                    store.getObjectTagging(
                                    get -> get.bucket(bucket).key(version.key()).versionId(version.versionId()))
                            .tagSet()
                            .toString()));
        }
        for (DeleteMarkerEntry marker : listing.deleteMarkers()) {
            versions.add(marker.key() + " " + marker.versionId().replace("-", "") + " marker "
                    + marker.lastModified().truncatedTo(ChronoUnit.MILLIS) + " " + marker.isLatest());
        }
        return versions;
    }

    /** MinIO copies the objects itself, as to a second site, and Anvil copies objects to MinIO. */
    @ParameterizedTest
    @MethodSource("installed")
    void bothStoresReplicateToEachOther(Path program, Instance up) throws Exception {
        try (MinioProcess minio = MinioProcess.start(program, folder);
                S3Client there = minio.s3();
                S3Client here = up.client()) {
            for (S3Client store : List.of(there, here)) {
                store.createBucket(create -> create.bucket(versioned));
            }
            there.putObject(put -> put.bucket(versioned).key("before"), RequestBody.fromString("before"));
            for (S3Client store : List.of(there, here)) {
                store.putBucketVersioning(put -> put.bucket(versioned)
                        .versioningConfiguration(versioning -> versioning.status(BucketVersioningStatus.ENABLED)));
            }
            String address = URI.create(up.value("ANVIL_S3_ENDPOINT")).getAuthority();
            String target = minio.administrator()
                    .sendEncrypted(SdkHttpMethod.PUT, "set-remote-target?bucket=" + versioned, """
                            {"sourcebucket":"%1$s","endpoint":"%2$s",\
                            "credentials":{"accessKey":"%3$s","secretKey":"%4$s"},\
                            "targetbucket":"%1$s","secure":false,"path":"auto","api":"s3v4",\
                            "type":"replication"}""".formatted(
                            versioned, address, up.value("AWS_ACCESS_KEY_ID"), up.value("AWS_SECRET_ACCESS_KEY")));
            assertThat(target).startsWith("200\"arn:minio:replication");
            String arn = target.substring(4, target.lastIndexOf('"'));
            there.putBucketReplication(put -> put.bucket(versioned)
                    .replicationConfiguration(replication -> replication
                            .role(arn)
                            .rules(ReplicationRule.builder()
                                    .id("anvil")
                                    .priority(1)
                                    .status("Enabled")
                                    .filter(filter -> filter.prefix(""))
                                    .deleteMarkerReplication(markers -> markers.status("Enabled"))
                                    .destination(destination -> destination.bucket(arn))
                                    .build())));
            putParts(there, versioned);
            there.putObject(put -> put.bucket(versioned).key("small"), RequestBody.fromString("small"));
            await(() -> here.headObject(get -> get.bucket(versioned).key("parts"))
                    .eTag()
                    .equals(there.headObject(get -> get.bucket(versioned).key("parts"))
                            .eTag()));
            await(() -> here.getObjectAsBytes(get -> get.bucket(versioned).key("small"))
                    .asUtf8String()
                    .equals("small"));

            // The first change sends the object, and further ones only the tags.
            for (String value : List.of("1", "2")) {
                there.putObjectTagging(put -> put.bucket(versioned)
                        .key("before")
                        .tagging(tags ->
                                tags.tagSet(Tag.builder().key("x").value(value).build())));
                await(() -> here.getObjectTagging(get -> get.bucket(versioned).key("before")).tagSet().stream()
                        .anyMatch(tag -> tag.value().equals(value)));
            }

            Tool.Outcome replication = up.anvil(
                    Map.of("REPLICATION_SECRET_KEY", MinioProcess.PASSWORD),
                    "admin",
                    "replications",
                    "create",
                    versioned,
                    "--to",
                    minio.endpoint(),
                    "--access-key",
                    MinioProcess.USER);
            assertThat(replication.status()).as(replication.output()).isZero();
            here.putObject(put -> put.bucket(versioned).key("back"), RequestBody.fromString("back"));
            await(() -> there.getObjectAsBytes(get -> get.bucket(versioned).key("back"))
                    .asUtf8String()
                    .equals("back"));
            up.anvil("admin", "replications", "delete", versioned).succeeded();
        }
    }

    private interface Condition {
        boolean holds();
    }

    private static void await(Condition condition) throws InterruptedException {
        long end = System.nanoTime() + Duration.ofSeconds(60).toNanos();
        while (true) {
            try {
                if (condition.holds()) {
                    return;
                }
                assertThat(System.nanoTime())
                        .as("the object was not copied in time")
                        .isLessThan(end);
            } catch (SdkException e) {
                if (System.nanoTime() > end) {
                    throw e;
                }
            }
            Thread.sleep(200);
        }
    }
}
