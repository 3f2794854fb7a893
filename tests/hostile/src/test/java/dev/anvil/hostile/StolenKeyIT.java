package dev.anvil.hostile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.admin.v1.AddDriveRequest;
import dev.anvil.admin.v1.NodeState;
import dev.anvil.admin.v1.ResumeSweepRequest;
import dev.anvil.admin.v1.SetNodeStateRequest;
import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.client.AdminClient;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.Listings;
import dev.anvil.model.crypto.LossConfirmation;
import dev.anvil.status.NodeInfo;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.SharedInstance;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** An attacker has the access key of an administrator, but no access to the machine. */
@ExtendWith(SharedInstance.class)
@RunsIn(Level.CI)
class StolenKeyIT {
    private static final String KEY = "ledger";
    private static final String REPLICA = "x-minio-source-replication-request";
    private static final String MODIFIED = "x-minio-source-mtime";

    @Test
    void lockedDataCannotBeGivenUp(Instance up) {
        try (S3Client s3 = up.client();
                GatewayConnection server = ConnectionOptions.to(up.data()).open()) {
            s3.createBucket(create -> create.bucket("stolen-lock").objectLockEnabledForBucket(true));
            AdminClient admin = server.administration();
            String node = Listings.nodes(admin).getFirst().nodeId();
            String guessed = LossConfirmation.withSecret(up.keys().secret()).create(node, Instant.now());

            for (String confirmation : List.of("", guessed)) {
                assertThatThrownBy(() -> admin.nodes()
                                .setNodeState(SetNodeStateRequest.newBuilder()
                                        .setNodeId(node)
                                        .setState(NodeState.NODE_STATE_DECOMMISSIONED)
                                        .setAcceptLoss(true)
                                        .setLossConfirmation(confirmation)
                                        .build()))
                        .hasMessageContaining("ANVIL_CLUSTER_SECRET");
                assertThatThrownBy(() -> admin.tasks()
                                .resumeSweep(ResumeSweepRequest.newBuilder()
                                        .setLossConfirmation(confirmation)
                                        .build()))
                        .hasMessageContaining("ANVIL_CLUSTER_SECRET");
            }

            assertThat(Listings.nodes(admin)).noneMatch(NodeInfo::isDecommissioned);
            up.anvil("admin", "sweep", "resume").succeeded();
            s3.deleteBucket(delete -> delete.bucket("stolen-lock"));
        }
    }

    /** The upload begins as the replica of a newer object, and ends with the time of the stored one. */
    @Test
    void replicaCannotReplaceTheContentOfALockedSnapshot(Instance up) {
        String bucket = "stolen-snapshot";
        try (S3Client s3 = up.client();
                GatewayConnection server = ConnectionOptions.to(up.data()).open()) {
            s3.createBucket(create -> create.bucket(bucket));
            s3.putObject(put -> put.bucket(bucket).key(KEY), RequestBody.fromString("good"));
            up.anvil("snapshot", "create", bucket, "clean", "--lock-until", "1d")
                    .succeeded();
            s3.putBucketVersioning(put -> put.bucket(bucket).versioningConfiguration(to -> to.status("Enabled")));
            Instant written = s3.listObjectVersions(list -> list.bucket(bucket))
                    .versions()
                    .getFirst()
                    .lastModified();
            String upload = s3.createMultipartUpload(create ->
                            create.bucket(bucket).key(KEY).overrideConfiguration(replicaOf(written.plusSeconds(1))))
                    .uploadId();
            String etag = s3.uploadPart(
                            part -> part.bucket(bucket)
                                    .key(KEY)
                                    .uploadId(upload)
                                    .partNumber(1),
                            RequestBody.fromString("EVIL"))
                    .eTag();
            CompletedPart part =
                    CompletedPart.builder().partNumber(1).eTag(etag).build();

            assertThatThrownBy(() -> s3.completeMultipartUpload(complete -> complete.bucket(bucket)
                            .key(KEY)
                            .uploadId(upload)
                            .multipartUpload(all -> all.parts(part))
                            .overrideConfiguration(replicaOf(written))))
                    .isInstanceOf(S3Exception.class);

            assertThat(s3.getObjectAsBytes(
                                    get -> get.bucket(bucket + "--at-clean").key(KEY))
                            .asUtf8String())
                    .isEqualTo("good");
            assertThatThrownBy(
                            () -> server.administration().tasks().resumeSweep(ResumeSweepRequest.getDefaultInstance()))
                    .hasMessageContaining("locked snapshots");
        }
    }

    private static AwsRequestOverrideConfiguration replicaOf(Instant modified) {
        return AwsRequestOverrideConfiguration.builder()
                .putHeader(REPLICA, "true")
                .putHeader(MODIFIED, modified.toString())
                .build();
    }

    @Test
    void denyingBucketPolicyIsRemovedOnlyByTheAdministrationApi(Instance up) {
        String bucket = "stolen-policy";
        try (S3Client s3 = up.client()) {
            s3.createBucket(create -> create.bucket(bucket));
            s3.putBucketPolicy(put -> put.bucket(bucket).policy("""
                    {"Statement":{"Effect":"Deny","Principal":"*","Action":"s3:*","Resource":"*"}}"""));

            assertThatThrownBy(() -> s3.deleteBucketPolicy(delete -> delete.bucket(bucket)))
                    .hasMessageContaining("403");

            up.anvil("admin", "buckets", "delete-policy", "--name", bucket).succeeded();
            s3.deleteBucket(delete -> delete.bucket(bucket));
        }
    }

    @Test
    void accessKeyCannotChooseOrExploreFolders(Instance up, @TempDir Path empty) {
        try (GatewayConnection server = ConnectionOptions.to(up.data()).open()) {
            AdminClient admin = server.administration();
            NodeInfo node = Listings.nodes(admin).getFirst();
            for (String path : List.of(
                    empty.toString(), "/etc/passwd", "/no/such/folder", "/dev/shm", up.data() + "/drives/drive-1/..")) {
                String guessed = LossConfirmation.withSecret(up.keys().secret()).create(path, Instant.now());
                assertThatThrownBy(() -> admin.nodes()
                                .addDrive(AddDriveRequest.newBuilder()
                                        .setNodeId(node.nodeId())
                                        .setPath(path)
                                        .setConfirmation(guessed)
                                        .build())
                                .getDriveId())
                        .hasMessageContaining("no local disk is mounted");
            }
            assertThatThrownBy(() -> admin.nodes()
                            .addDrive(AddDriveRequest.newBuilder()
                                    .setNodeId(node.nodeId())
                                    .setPath("/a\ndrive /etc")
                                    .build())
                            .getDriveId())
                    .hasMessageContaining("absolute path");
            assertThat(empty).isEmptyDirectory();
        }
    }
}
