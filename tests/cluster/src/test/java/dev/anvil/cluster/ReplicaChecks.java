package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.testkit.Suite;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.Tag;

/** Stores replicas with requests like those of MinIO's bucket replication. */
final class ReplicaChecks {
    private static final String BUCKET = "replicas";
    private static final String KEY = "moved";

    /** Version ids of MinIO have hyphens. */
    private static final String FIRST = "15d230e1-51d3-4865-9b42-116b3de06d0a";

    private static final String SECOND = "52bdd4ba-121f-4f53-a6fa-5fe28dcd765c";
    private static final String MARKER = "01d1baf5-ef16-4b87-9c7c-15df0ef0e775";
    private static final Instant DAY = Instant.parse("2026-01-02T03:04:05.678Z");

    private final Suite suite;

    ReplicaChecks(Suite suite) {
        this.suite = suite;
    }

    void replicasKeepTheIdsAndTimesOfTheirOriginals() {
        try (S3Client s3 = suite.client()) {
            s3.createBucket(b -> b.bucket(BUCKET));
            s3.putBucketVersioning(b -> b.bucket(BUCKET).versioningConfiguration(v -> v.status("Enabled")));
            putInParts(s3);
            put(s3, FIRST, DAY, "first", "state=new");
            s3.deleteObject(b -> b.bucket(BUCKET)
                    .key(KEY)
                    .overrideConfiguration(original(MARKER, DAY.plusSeconds(2))
                            .putHeader("x-minio-source-deletemarker", "true")
                            .build()));
            // The version is sent again because its tags have changed, and then without tags.
            for (String tags : Arrays.asList("state=changed", null)) {
                assertThatThrownBy(() -> put(s3, FIRST, DAY, "first", tags))
                        .isInstanceOfSatisfying(
                                S3Exception.class,
                                refused -> assertThat(refused.statusCode()).isEqualTo(412));
            }
            assertThat(s3.getObjectTagging(b -> b.bucket(BUCKET).key(KEY).versionId(FIRST))
                            .tagSet())
                    .containsExactly(Tag.builder().key("state").value("changed").build());

            ListObjectVersionsResponse listed = s3.listObjectVersions(b -> b.bucket(BUCKET));
            assertThat(listed.deleteMarkers())
                    .singleElement()
                    .returns(true, DeleteMarkerEntry::isLatest)
                    .returns(MARKER.replace("-", ""), DeleteMarkerEntry::versionId);
            assertThat(listed.versions())
                    .extracting(ObjectVersion::versionId)
                    .containsExactly(SECOND.replace("-", ""), FIRST.replace("-", ""));
            assertThat(listed.versions())
                    .extracting(ObjectVersion::lastModified)
                    .containsExactly(DAY.plusSeconds(1), DAY);
            assertThat(s3.getObjectAsBytes(b -> b.bucket(BUCKET).key(KEY).versionId(FIRST))
                            .asUtf8String())
                    .isEqualTo("first");
            for (String version : List.of(FIRST, SECOND, MARKER)) {
                s3.deleteObject(b -> b.bucket(BUCKET).key(KEY).versionId(version));
            }
            s3.deleteBucket(b -> b.bucket(BUCKET));
        }
    }

    /** MinIO sends the id at the beginning of an upload and the time at its end. */
    private static void putInParts(S3Client s3) {
        String upload = s3.createMultipartUpload(b -> b.bucket(BUCKET)
                        .key(KEY)
                        .overrideConfiguration(
                                request -> request.putHeader("x-minio-source-replication-request", "true")
                                        .putRawQueryParameter("versionId", SECOND)))
                .uploadId();
        String etag = s3.uploadPart(
                        b -> b.bucket(BUCKET).key(KEY).uploadId(upload).partNumber(1), RequestBody.fromString("second"))
                .eTag();
        List<CompletedPart> parts =
                List.of(CompletedPart.builder().partNumber(1).eTag(etag).build());
        s3.completeMultipartUpload(b -> b.bucket(BUCKET)
                .key(KEY)
                .uploadId(upload)
                .multipartUpload(m -> m.parts(parts))
                .overrideConfiguration(request -> request.putHeader("x-minio-source-replication-request", "true")
                        .putHeader("x-minio-source-mtime", DAY.plusSeconds(1).toString())));
    }

    private static void put(S3Client s3, String version, Instant modified, String content, @Nullable String tags) {
        s3.putObject(
                b -> b.bucket(BUCKET)
                        .key(KEY)
                        .tagging(tags)
                        .overrideConfiguration(original(version, modified).build()),
                RequestBody.fromString(content));
    }

    private static AwsRequestOverrideConfiguration.Builder original(String version, Instant modified) {
        return AwsRequestOverrideConfiguration.builder()
                .putHeader("x-minio-source-replication-request", "true")
                .putHeader("x-minio-source-mtime", modified.toString())
                .putRawQueryParameter("versionId", version);
    }
}
