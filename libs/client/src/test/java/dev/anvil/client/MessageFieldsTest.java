package dev.anvil.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import dev.anvil.admin.v1.AuditEntry;
import dev.anvil.admin.v1.Bucket;
import dev.anvil.admin.v1.RebalancingStatus;
import dev.anvil.admin.v1.Replication;
import dev.anvil.admin.v1.ReplicationProgress;
import dev.anvil.admin.v1.Setting;
import dev.anvil.admin.v1.SweepState;
import dev.anvil.admin.v1.Task;
import dev.anvil.admin.v1.TaskState;
import dev.anvil.admin.v1.Tenant;
import dev.anvil.admin.v1.TenantReplicationTarget;
import dev.anvil.admin.v1.User;
import dev.anvil.admin.v1.UserWithSecret;
import dev.anvil.api.v1.BucketChange;
import dev.anvil.api.v1.History;
import dev.anvil.api.v1.ObjectSummary;
import dev.anvil.api.v1.ObjectVersionSummary;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessageFieldsTest {
    @Test
    void scriptsFindTheFieldsUnderTheirNames() {
        assertNames(
                User.getDefaultInstance(),
                "tenant name clientId role enabled policies created expires retiringSecrets");
        assertNames(UserWithSecret.getDefaultInstance(), "tenant name clientId clientSecret");
        assertNames(AuditEntry.getDefaultInstance(), "id at actor action subject detail");
        assertNames(Bucket.getDefaultInstance(), "name tenant region created quota tenantQuota settings");
        assertNames(
                BucketChange.getDefaultInstance(),
                "id kind state prefix started added replaced deleted bytes conflicts undoAt"
                        + " author publishedAt skipped");
        assertNames(
                ObjectSummary.getDefaultInstance(), "key size etag lastModified contentType metadata versionId region");
        assertNames(
                ObjectVersionSummary.getDefaultInstance(), "key versionId latest deleteMarker size etag lastModified");
        assertNames(
                RebalancingStatus.getDefaultInstance(),
                "state movedBytes remainingBytes remainingSeconds failedBlobs started keepsOldShards"
                        + " delayedDrives drainObstacle");
        assertNames(
                Replication.getDefaultInstance(),
                "bucket region target targetName targetRegion accessKey prefixes sameVersionIds progress");
        assertNames(
                ReplicationProgress.getDefaultInstance(),
                "pendingVersions oldestPending scanning failedVersions error");
        assertNames(SweepState.getDefaultInstance(), "halted epoch seenEpoch since");
        assertNames(
                Task.getDefaultInstance(), "taskId type priority state region subject attempts lastError due created");
        assertNames(
                Tenant.getDefaultInstance(),
                "name tenantId displayName email canonicalId accountId created quota retentionLimits");
        assertNames(TenantReplicationTarget.getDefaultInstance(), "tenant name url region accessKey");
    }

    @Test
    void valuesHaveTheFormsOfTheCommands() {
        Task task = Task.newBuilder()
                .setTaskId(7)
                .setState(TaskState.TASK_STATE_DEAD_LETTER)
                .setDueMillis(1_000)
                .build();
        History history = History.newBuilder()
                .setRetention(MessageTimes.message(Duration.ofDays(1)))
                .build();
        Setting setting =
                Setting.newBuilder().putFields("b", "2").putFields("a", "1").build();

        assertThat(Json.of(List.of(task, history, setting))
                        .replaceAll("\\s", "")
                        .replace('"', '\''))
                .contains("'taskId':7", "'state':'dead-letter'", "'due':'1970-01-01T00:00:01Z'", "'created':null")
                .contains("'retention':'PT24H'", "'branch':null", "'changes':[]", "'fields':{'a':'1','b':'2'}");
    }

    private static void assertNames(Message message, String names) {
        assertThat(MessageFields.of(message).keySet()).containsExactlyInAnyOrder(names.split(" ", -1));
    }
}
