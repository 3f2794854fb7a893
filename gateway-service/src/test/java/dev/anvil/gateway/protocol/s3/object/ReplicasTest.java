package dev.anvil.gateway.protocol.s3.object;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.memory.Reply;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests with which another store sends replicas. */
final class ReplicasTest {
    private static final String VERSION = "0198f0f0aaaa7000800000000000000a";

    private final MemoryGateway gateway = new MemoryGateway();
    private Instant tagsChanged = Instant.parse("2026-11-19T10:05:00.123456789Z");

    @BeforeEach
    void createBucket() {
        gateway.send("PUT", "/photos");
        setVersioning("Enabled");
    }

    @AfterEach
    void close() {
        gateway.close();
    }

    private void setVersioning(String status) {
        gateway.send(
                "PUT",
                "/photos?versioning",
                "<VersioningConfiguration><Status>" + status + "</Status></VersioningConfiguration>");
    }

    private Reply replicate(String... headers) {
        List<String> all = new ArrayList<>(List.of(
                "meow", "x-minio-source-replication-request", "true", "x-minio-source-mtime", "2026-11-19T10:00:00Z"));
        all.addAll(List.of(headers));
        return gateway.send("PUT", "/photos/cat?versionId=" + VERSION, all.toArray(String[]::new));
    }

    @Test
    void settingsOfAStoredVersionAreUpdatedWithoutItsContent() {
        assertThat(replicate("x-amz-tagging", "pet=cat").status()).isEqualTo(200);
        gateway.beforeNextBody(() -> {
            throw new IllegalStateException("the content is not needed");
        });
        assertThat(replicate("x-amz-tagging", "pet=lion").status()).isEqualTo(412);
        assertThat(replicate().status()).as("without tags").isEqualTo(412);
        assertThat(gateway.send("GET", "/photos/cat?tagging").text()).contains("<Value>lion</Value>");
    }

    /** For example after a restore of the catalogue: the drives work, but have deleted the shards. */
    @Test
    void replicaIsAcceptedIfTheShardsOfTheStoredVersionAreLost() {
        replicate();
        gateway.drives.loseEverything();
        assertThat(gateway.send("GET", "/photos/cat").code()).isEqualTo("ObjectLost");
        assertThat(replicate().status()).isEqualTo(200);
        assertThat(gateway.send("GET", "/photos/cat").text()).isEqualTo("meow");
    }

    /** The two texts differ in one letter and have the same MD5 (Marc Stevens, 2024). */
    @Test
    void lockedVersionIsRepairedOnlyByItsOwnContentAndKeepsItsEncryption() {
        String text = "TEXTCOLLBYfGiJUETHQ4hAcKSMd5zYpgqf1YRDhkmxHkhPWptrkoyz28wnI9V0aHeAuaKnak";
        String forged = text.replace("4hAc", "4hEc");
        String encryption = "x-amz-server-side-encryption";
        String replica = "x-minio-source-replication-request";
        gateway.send("PUT", "/locked", "x-amz-bucket-object-lock-enabled", "true");
        Reply stored =
                gateway.send("PUT", "/locked/cat", text, encryption, "AES256", "x-amz-object-lock-legal-hold", "ON");
        assertThat(gateway.send("PUT", "/photos/forged", forged).header("ETag")).isEqualTo(stored.header("ETag"));
        String version = "/locked/cat?versionId=" + stored.header("x-amz-version-id");
        gateway.drives.loseEverything();

        for (String other : List.of(forged, "x".repeat(text.length()))) {
            assertThat(gateway.send("PUT", version, other, replica, "true").status())
                    .isEqualTo(412);
        }
        assertThat(gateway.send("PUT", version, text, replica, "true").status()).isEqualTo(200);

        Reply repaired = gateway.send("GET", version, "x-amz-checksum-mode", "ENABLED");
        assertThat(repaired.text()).isEqualTo(text);
        assertThat(repaired.header(encryption)).isEqualTo("AES256");
        assertThat(repaired.header("x-amz-checksum-sha256")).isEmpty();
    }

    @Test
    void onlyReplicasHaveAReplicationStatus() {
        String status = "x-amz-replication-status";
        replicate();
        assertThat(gateway.send("HEAD", "/photos/cat").header(status)).isEqualTo("REPLICA");
        gateway.send("PUT", "/photos/copy", "", "x-amz-copy-source", "photos/cat");
        gateway.send("PUT", "/photos/claimed", "meow", status, "REPLICA");
        for (String key : List.of("copy", "claimed")) {
            Reply head = gateway.send("HEAD", "/photos/" + key);
            assertThat(head.status()).isEqualTo(200);
            assertThat(head.header(status)).as(key).isEmpty();
        }
    }

    @Test
    void changedSettingsDoNotBringADeletedVersionBack() {
        assertThat(replicate("x-amz-anvil-settings-only", "true").status()).isEqualTo(412);
        assertThat(gateway.send(
                                "POST",
                                "/photos/cat?uploads&versionId=" + VERSION,
                                "",
                                "x-minio-source-replication-request",
                                "true",
                                "x-amz-anvil-settings-only",
                                "true")
                        .status())
                .as("in parts")
                .isEqualTo(412);
        assertThat(gateway.send("GET", "/photos/cat").status()).isEqualTo(404);
    }

    @Test
    void bucketWithoutVersioningTakesNoReplicas() {
        gateway.send("PUT", "/photos/cat", "newest");
        setVersioning("Suspended");
        Reply refused = replicate();
        assertThat(refused.code()).isEqualTo("InvalidBucketState");
        assertThat(refused.text()).contains("versioning");
        assertThat(gateway.send(
                                "DELETE",
                                "/photos/cat?versionId=" + VERSION,
                                "x-minio-source-replication-request",
                                "true",
                                "x-minio-source-deletemarker",
                                "true")
                        .code())
                .isEqualTo("InvalidBucketState");
        assertThat(gateway.send("GET", "/photos/cat").text()).isEqualTo("newest");
    }

    @Test
    void bucketThatNeverHadVersioningTakesObjectsWithTheirTimes() {
        gateway.send("PUT", "/plain");
        String[] headers = {
            "meow", "x-minio-source-replication-request", "true", "x-minio-source-mtime", "2026-11-19T10:00:00Z"
        };
        assertThat(gateway.send("PUT", "/plain/cat?versionId=null", headers).status())
                .isEqualTo(200);
        assertThat(gateway.send("HEAD", "/plain/cat").header("last-modified"))
                .isEqualTo("Thu, 19 Nov 2026 10:00:00 GMT");
        assertThat(gateway.send("PUT", "/plain/cat?versionId=" + VERSION, headers)
                        .code())
                .isEqualTo("InvalidBucketState");
    }

    @Test
    void versionFromAClockThatWasAheadIsAccepted() {
        assertThat(replicate("x-minio-source-mtime", "2026-11-20T12:00:00Z").status())
                .isEqualTo(200);
        assertThat(replicate("x-minio-source-mtime", "2250-01-01T00:00:00Z").code())
                .isEqualTo("InvalidArgument");
    }

    /** MinIO before August 2025 states the checksum of the original and its type, but not the algorithm. */
    @Test
    void originalInPartsMayHaveAChecksum() {
        Reply created = gateway.send(
                "POST",
                "/photos/cat?uploads=&versionId=" + VERSION,
                "",
                "x-minio-source-replication-request",
                "true",
                "x-minio-source-etag",
                "17d7d9f4bbd1b6d1cf1bd6cd30a0d6e7-1",
                "x-amz-checksum-crc32",
                "epF2BQ==-1",
                "x-amz-checksum-type",
                "COMPOSITE");
        assertThat(created.header("x-amz-checksum-algorithm")).isEqualTo("CRC32");
        assertThat(created.header("x-amz-checksum-type")).isEqualTo("COMPOSITE");
        String upload = created.element("UploadId");
        String etag = gateway.send(
                        "PUT",
                        "/photos/cat?partNumber=1&uploadId=" + upload,
                        "meow",
                        "x-minio-source-replication-request",
                        "true",
                        "x-amz-checksum-crc32",
                        "ihBq/g==",
                        "x-amz-checksum-type",
                        "COMPOSITE")
                .header("etag");
        Reply completed = gateway.send(
                "POST",
                "/photos/cat?uploadId=" + upload,
                "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>" + etag.replace("\"", "")
                        + "</ETag><ChecksumCRC32>ihBq/g==</ChecksumCRC32></Part></CompleteMultipartUpload>",
                "x-minio-source-replication-request",
                "true",
                "x-minio-source-mtime",
                "2026-11-19T10:00:00.123456789Z");
        assertThat(completed.status()).as(completed.text()).isEqualTo(200);
        assertThat(gateway.send("GET", "/photos/cat").text()).isEqualTo("meow");
    }

    @Test
    void originalMayHaveAChecksum() {
        assertThat(replicate("x-amz-checksum-crc32", "ihBq/g==", "x-amz-checksum-type", "COMPOSITE")
                        .status())
                .isEqualTo(200);
    }

    @Test
    void originalInPartsMayHaveAnAlgorithmAndAChecksum() {
        assertThat(gateway.send(
                                "POST",
                                "/photos/cat?uploads&versionId=" + VERSION,
                                "",
                                "x-minio-source-replication-request",
                                "true",
                                "x-amz-checksum-algorithm",
                                "CRC32",
                                "x-amz-checksum-crc32",
                                "epF2BQ==-1")
                        .header("x-amz-checksum-algorithm"))
                .isEqualTo("CRC32");
    }

    @Test
    void typeOfAMissingChecksumIsIgnored() {
        assertThat(gateway.send(
                                "POST",
                                "/photos/cat?uploads&versionId=" + VERSION,
                                "",
                                "x-minio-source-replication-request",
                                "true",
                                "x-amz-checksum-type",
                                "COMPOSITE")
                        .status())
                .isEqualTo(200);
        assertThat(gateway.send("POST", "/photos/cat?uploads", "", "x-amz-checksum-type", "COMPOSITE")
                        .code())
                .as("not a replica")
                .isEqualTo("InvalidRequest");
    }

    /** Each copy has later tags than the one before. */
    private Reply copyOntoItself(String source, String... headers) {
        tagsChanged = tagsChanged.plusSeconds(1);
        List<String> all = new ArrayList<>(List.of(
                "",
                "x-amz-copy-source",
                source,
                "x-amz-tagging-directive",
                "REPLACE",
                "x-minio-source-replication-request",
                "true",
                "x-minio-source-mtime",
                "2026-11-19T10:00:00.123456789Z",
                "x-minio-source-replication-tagging-timestamp",
                tagsChanged.toString()));
        all.addAll(List.of(headers));
        return gateway.send("PUT", "/photos/cat?versionId=null", all.toArray(String[]::new));
    }

    /** MinIO sends them in this way for versions from before versioning. */
    @Test
    void copyOntoItselfChangesTheSettingsOfTheStoredVersion() {
        gateway.send(
                "PUT",
                "/photos/cat?versionId=null",
                "meow",
                "x-minio-source-replication-request",
                "true",
                "x-minio-source-mtime",
                "2026-11-19T10:00:00.123456789Z");
        Reply copied = copyOntoItself("photos/cat?versionId=null", "x-amz-tagging", "pet=lion");
        assertThat(copied.status()).as(copied.text()).isEqualTo(200);
        assertThat(copied.element("LastModified")).isEqualTo("2026-11-19T10:00:00.123Z");
        assertThat(gateway.send("GET", "/photos/cat?tagging&versionId=null").text())
                .contains("<Value>lion</Value>");
        assertThat(copyOntoItself("photos/cat?versionId=null").status()).isEqualTo(200);
        assertThat(gateway.send("GET", "/photos/cat?tagging&versionId=null").text())
                .as("removed tags")
                .doesNotContain("<Tag>");
        assertThat(gateway.send("GET", "/photos?versions").text()).containsOnlyOnce("<Version>");
    }

    @Test
    void settingsOfAnotherObjectAreNotChanged() {
        gateway.send("PUT", "/photos/dog", "woof");
        assertThat(copyOntoItself("photos/dog", "x-amz-tagging", "pet=dog").code())
                .isEqualTo("InvalidArgument");
        assertThat(copyOntoItself("photos/cat?versionId=null", "x-amz-tagging", "pet=cat")
                        .status())
                .as("a missing version")
                .isEqualTo(404);
        gateway.send(
                "PUT",
                "/photos/cat?versionId=null",
                "newer",
                "x-minio-source-replication-request",
                "true",
                "x-minio-source-mtime",
                "2026-11-20T10:00:00Z");
        assertThat(copyOntoItself("photos/cat?versionId=null", "x-amz-tagging", "pet=cat")
                        .status())
                .as("a newer object")
                .isEqualTo(412);
        assertThat(gateway.send("GET", "/photos/cat?tagging&versionId=null").text())
                .doesNotContain("<Tag>");
    }
}
