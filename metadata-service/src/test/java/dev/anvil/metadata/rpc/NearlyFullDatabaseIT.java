package dev.anvil.metadata.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.anvil.admin.v1.CreateTenantRequest;
import dev.anvil.metadata.database.Schema;
import dev.anvil.metadata.database.TestPostgres;
import dev.anvil.metadata.v1.BucketCatalogueGrpc;
import dev.anvil.metadata.v1.CatalogueHealthGrpc;
import dev.anvil.metadata.v1.CheckDatabasesRequest;
import dev.anvil.metadata.v1.CommitObjectRequest;
import dev.anvil.metadata.v1.CommitPartRequest;
import dev.anvil.metadata.v1.CompleteUploadRequest;
import dev.anvil.metadata.v1.CopyObjectRequest;
import dev.anvil.metadata.v1.CreateBucketRequest;
import dev.anvil.metadata.v1.CreateUploadRequest;
import dev.anvil.metadata.v1.DeleteObjectRequest;
import dev.anvil.metadata.v1.ObjectCatalogueGrpc;
import dev.anvil.metadata.v1.PutBucketSettingRequest;
import dev.anvil.metadata.v1.TenantCatalogueGrpc;
import dev.anvil.metadata.v1.UpdateObjectRequest;
import dev.anvil.metadata.v1.UploadCatalogueGrpc;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.time.Instant;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

@RunsIn(Level.CI)
class NearlyFullDatabaseIT {
    private final TestPostgres regional = TestPostgres.empty();

    @Test
    void additionsAreRefusedAndDeletionsAccepted() {
        try (RunningService service = RunningService.start(TestPostgres.empty(), regional)) {
            var buckets = BucketCatalogueGrpc.newBlockingStub(service.channel());
            var objects = ObjectCatalogueGrpc.newBlockingStub(service.channel());
            var uploads = UploadCatalogueGrpc.newBlockingStub(service.channel());
            String tenant = TenantCatalogueGrpc.newBlockingStub(service.channel())
                    .createTenant(
                            CreateTenantRequest.newBuilder().setName("owner").build())
                    .getTenantId();
            ByteString bucket = buckets.createBucket(CreateBucketRequest.newBuilder()
                            .setName("full")
                            .setTenantId(tenant)
                            .build())
                    .getBucketId();
            PutBucketSettingRequest.Builder setting =
                    PutBucketSettingRequest.newBuilder().setName("full").setSetting("cors");
            var _ = buckets.putBucketSetting(setting.setDocument("<Cors/>").build());
            var _ = objects.commitObject(commit(bucket));

            report(service, "on");
            List<ThrowingCallable> additions = List.of(
                    () -> objects.commitObject(commit(bucket)),
                    () -> objects.copyObject(CopyObjectRequest.getDefaultInstance()),
                    () -> objects.updateObject(UpdateObjectRequest.getDefaultInstance()),
                    () -> uploads.createUpload(CreateUploadRequest.getDefaultInstance()),
                    () -> uploads.commitPart(CommitPartRequest.getDefaultInstance()),
                    () -> uploads.completeUpload(CompleteUploadRequest.getDefaultInstance()),
                    () -> buckets.createBucket(CreateBucketRequest.getDefaultInstance()),
                    () -> buckets.putBucketSetting(setting.build()));
            assertThat(additions)
                    .allSatisfy(addition ->
                            assertThat(Refusals.of(addition).refusal()).isEqualTo(RefusalReason.STORAGE_FULL));
            assertThat(buckets.putBucketSetting(setting.clearDocument().build()).getSettingsMap())
                    .isEmpty();
            assertThat(objects.deleteObject(DeleteObjectRequest.newBuilder()
                                    .setBucketId(bucket)
                                    .setKey("key")
                                    .build())
                            .getExisted())
                    .isTrue();

            report(service, "off");
            assertThat(objects.commitObject(commit(bucket)).getVersionId()).isNotEmpty();
        }
    }

    /** Changes the setting as the server does, and waits until the service has noticed it. */
    private void report(RunningService service, String full) {
        String database = regional.url().substring(regional.url().lastIndexOf('/') + 1);
        service.database(Schema.REGIONAL)
                .sql("alter database " + database + " set anvil.disk_full = '" + full + "'")
                .update();
        // Existing connections keep the setting with which they were opened.
        service.database(Schema.REGIONAL).sql("""
                        select pg_terminate_backend(pid) from pg_stat_activity
                        where datname = current_database() and application_name = 'anvil-metadata-pulse'
                        """).query(Boolean.class).list();
        var health = CatalogueHealthGrpc.newBlockingStub(service.channel());
        await("the service knows that the disk is full: " + full)
                .until(() -> health.checkDatabases(CheckDatabasesRequest.getDefaultInstance())
                                .getFull()
                        == full.equals("on"));
    }

    private static CommitObjectRequest commit(ByteString bucket) {
        return CommitObjectRequest.newBuilder()
                .setBucketId(bucket)
                .setKey("key")
                .setVersionId(VersionId.create(Instant.now()).value())
                .setEtag("d41d8cd98f00b204e9800998ecf8427e")
                .build();
    }
}
