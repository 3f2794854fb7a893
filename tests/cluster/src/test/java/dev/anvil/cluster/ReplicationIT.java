package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.testkit.FreePorts;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.StorageClass;
import software.amazon.awssdk.services.s3.model.Tag;

/** A second site gets the objects of the first one, and gives them back. */
@RunsIn(Level.SITES)
class ReplicationIT {
    private static final String BUCKET = "shared";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String FIRST_ADDRESS = "127.0.0.1:" + FreePorts.one();
    private static final String SECOND_ADDRESS = "127.0.0.1:" + FreePorts.one();

    @TempDir
    static Path folder;

    private static Instance first;
    private static Instance second;
    private static S3Client inFirst;
    private static S3Client inSecond;

    /** A version or delete marker, as clients see it. */
    private record Version(String key, String id, String modified, boolean latest, String etag) {}

    @BeforeAll
    static void startSites() {
        first = start("first", FIRST_ADDRESS);
        inFirst = first.client();
        second = start("second", SECOND_ADDRESS);
        inSecond = second.client();
    }

    @AfterAll
    static void stopSites() {
        inSecond.close();
        second.close();
        inFirst.close();
        first.close();
    }

    private static Instance start(String site, String address) {
        return Instance.up(folder.resolve(site), Map.of(), "--s3", address);
    }

    @Test
    void existingObjectsAreCopiedWithTheirMetadata() {
        inFirst.createBucket(b -> b.bucket(BUCKET));
        inFirst.putBucketVersioning(b -> b.bucket(BUCKET).versioningConfiguration(v -> v.status("Enabled")));
        putMultipartObject(inFirst, BUCKET);
        replicate(BUCKET, first, second);
        awaitSameVersions(BUCKET);
        assertSameObject(inFirst, inSecond);
    }

    @Test
    void deletedVersionsReturnOnlyOnRequest() {
        String bucket = "deleted";
        createReplicatedBucket(bucket);
        String version = inFirst.putObject(b -> b.bucket(bucket).key("a"), RequestBody.fromString("a"))
                .versionId();
        awaitSameVersions(bucket);
        inSecond.deleteObject(b -> b.bucket(bucket).key("a").versionId(version));
        tag(inFirst, bucket, "a", "changed");
        awaitCopies(bucket, first);
        replicate(bucket, first, second);
        awaitCopies(bucket, first);
        assertThat(versions(bucket, inSecond)).isEmpty();
        replicate(bucket, first, second, "--restore-deleted");
        awaitSameVersions(bucket);
        assertThat(tags(inSecond, bucket, "a")).isEqualTo("changed");
    }

    @Test
    void defaultRetentionOfAReplicaNeverLocksItsOriginal() {
        String bucket = "retained";
        for (S3Client site : List.of(inFirst, inSecond)) {
            site.createBucket(b -> b.bucket(bucket).objectLockEnabledForBucket(true));
        }
        inSecond.putObjectLockConfiguration(b -> b.bucket(bucket)
                .objectLockConfiguration(lock -> lock.objectLockEnabled("Enabled")
                        .rule(rule -> rule.defaultRetention(
                                retention -> retention.mode("COMPLIANCE").days(1)))));
        inFirst.putObject(b -> b.bucket(bucket).key("small"), RequestBody.fromString("a"));
        putMultipartObject(inFirst, bucket);
        List<String> keys = List.of("small", "large");
        replicate(bucket, first, second);
        awaitSameVersions(bucket);
        assertThat(keys).allMatch(key -> retainedUntil(inSecond, bucket, key).isPresent());

        replicate(bucket, second, first);
        awaitCopies(bucket, second);
        assertThat(keys)
                .as("after the existing replicas were sent back")
                .allMatch(key -> retainedUntil(inFirst, bucket, key).isEmpty());

        keys.forEach(key -> tag(inSecond, bucket, key, "changed"));
        awaitCopies(bucket, second);
        assertThat(keys).allMatch(key -> tags(inFirst, bucket, key).equals("changed"));
        assertThat(keys).allMatch(key -> retainedUntil(inFirst, bucket, key).isEmpty());

        Instant chosen = retainedUntil(inSecond, bucket, "small").orElseThrow().plusSeconds(60);
        inSecond.putObjectRetention(b -> b.bucket(bucket)
                .key("small")
                .retention(retention -> retention.mode("COMPLIANCE").retainUntilDate(chosen)));
        awaitCopies(bucket, second);
        assertThat(retainedUntil(inFirst, bucket, "small")).contains(chosen);
    }

    private static Optional<Instant> retainedUntil(S3Client site, String bucket, String key) {
        return Optional.ofNullable(
                site.headObject(b -> b.bucket(bucket).key(key)).objectLockRetainUntilDate());
    }

    @Test
    void versioningOfATargetCannotBeSuspended() {
        String bucket = "suspended";
        createReplicatedBucket(bucket);
        inFirst.putObject(b -> b.bucket(bucket).key("a"), RequestBody.fromString("a"));
        awaitSameVersions(bucket);
        assertThatThrownBy(() -> inSecond.putBucketVersioning(
                        b -> b.bucket(bucket).versioningConfiguration(v -> v.status("Suspended"))))
                .hasMessageContaining("another store replicates to bucket");
    }

    @Test
    void otherSiteGivesLostContentBack() {
        String bucket = "lost";
        createReplicatedBucket(bucket);
        for (int size : new int[] {10, 100_000, 3_000_000}) {
            inFirst.putObject(
                    b -> b.bucket(bucket).key("size-" + size), RequestBody.fromBytes(RandomBytes.of(size, size)));
        }
        awaitSameVersions(bucket);
        first.kill();
        DriveFolders drives = new DriveFolders(folder.resolve("first/drives"));
        for (int drive = 1; drive <= 3; drive++) {
            drives.pull(drive);
        }
        first = start("first", FIRST_ADDRESS);
        assertThat(isReadable(inFirst, bucket, "size-3000000")).isFalse();
        replicate(bucket, second, first);
        for (int size : new int[] {10, 100_000, 3_000_000}) {
            Waiting.until("size " + size + " is back", TIMEOUT, () -> isReadable(inFirst, bucket, "size-" + size));
        }
    }

    private static boolean isReadable(S3Client site, String bucket, String key) {
        try {
            var _ = site.getObjectAsBytes(b -> b.bucket(bucket).key(key));
            return true;
        } catch (SdkException _) {
            return false;
        }
    }

    private static void createReplicatedBucket(String bucket) {
        inFirst.createBucket(b -> b.bucket(bucket));
        inFirst.putBucketVersioning(b -> b.bucket(bucket).versioningConfiguration(v -> v.status("Enabled")));
        replicate(bucket, first, second);
    }

    private static void tag(S3Client site, String bucket, String key, String state) {
        site.putObjectTagging(b -> b.bucket(bucket)
                .key(key)
                .tagging(tags ->
                        tags.tagSet(Tag.builder().key("state").value(state).build())));
    }

    private static String tags(S3Client site, String bucket, String key) {
        return site.getObjectTagging(b -> b.bucket(bucket).key(key)).tagSet().stream()
                .map(Tag::value)
                .collect(Collectors.joining());
    }

    private static void awaitSameVersions(String bucket) {
        assertThat(versions(bucket, inFirst)).isNotEmpty();
        Waiting.until(
                "both sites have the same versions of " + bucket,
                TIMEOUT,
                () -> versions(bucket, inFirst).equals(versions(bucket, inSecond)));
    }

    /** Waits until a site lists a replication of this bucket that has nothing to copy. */
    private static void awaitCopies(String bucket, Instance from) {
        Waiting.until(
                "everything is copied from " + bucket,
                TIMEOUT,
                () -> from.anvil("admin", "replications", "list")
                        .succeeded()
                        .output()
                        .lines()
                        .anyMatch(line -> line.startsWith(bucket + " ") && line.contains("up to date")));
    }

    private static void replicate(String bucket, Instance from, Instance to, String... options) {
        List<String> command = new ArrayList<>(List.of("admin", "replications", "create", bucket));
        command.addAll(List.of(
                "--to", to.s3Endpoint().toString(), "--access-key", to.keys().id()));
        command.addAll(List.of(options));
        from.anvil(Map.of("REPLICATION_SECRET_KEY", to.keys().secret()), command.toArray(String[]::new))
                .succeeded();
    }

    private static void putMultipartObject(S3Client s3, String bucket) {
        String upload = s3.createMultipartUpload(b -> b.bucket(bucket)
                        .key("large")
                        .contentType("video/mp4")
                        .cacheControl("no-cache")
                        .metadata(Map.of("camera", "north"))
                        .tagging("place=a%20b&year=2026")
                        .storageClass(StorageClass.STANDARD_IA))
                .uploadId();
        List<CompletedPart> parts = Stream.of(1, 2, 3)
                .map(number -> CompletedPart.builder()
                        .partNumber(number)
                        .eTag(s3.uploadPart(
                                        b -> b.bucket(bucket)
                                                .key("large")
                                                .uploadId(upload)
                                                .partNumber(number),
                                        RequestBody.fromBytes(RandomBytes.of(number, 6 << 20)))
                                .eTag())
                        .build())
                .toList();
        s3.completeMultipartUpload(
                b -> b.bucket(bucket).key("large").uploadId(upload).multipartUpload(m -> m.parts(parts)));
    }

    private static List<Version> versions(String bucket, S3Client s3) {
        return s3.listObjectVersionsPaginator(b -> b.bucket(bucket)).stream()
                .flatMap(page -> Stream.concat(
                        page.versions().stream()
                                .map(version -> new Version(
                                        version.key(),
                                        version.versionId(),
                                        version.lastModified().toString(),
                                        version.isLatest(),
                                        version.eTag())),
                        page.deleteMarkers().stream()
                                .map(marker -> new Version(
                                        marker.key(),
                                        marker.versionId(),
                                        marker.lastModified().toString(),
                                        marker.isLatest(),
                                        ""))))
                .toList();
    }

    private static void assertSameObject(S3Client first, S3Client second) {
        var original = first.getObjectAsBytes(b -> b.bucket(BUCKET).key("large"));
        var replica = second.getObjectAsBytes(b -> b.bucket(BUCKET).key("large"));
        assertThat(replica.asByteArrayUnsafe()).isEqualTo(original.asByteArrayUnsafe());
        // The ids of the requests are part of the responses, but not of their text.
        assertThat(replica.response())
                .hasToString(original.response().toBuilder()
                        .replicationStatus("REPLICA")
                        .build()
                        .toString());
        assertThat(second.getObjectTagging(b -> b.bucket(BUCKET).key("large")).tagSet())
                .isEqualTo(first.getObjectTagging(b -> b.bucket(BUCKET).key("large"))
                        .tagSet());
    }
}
