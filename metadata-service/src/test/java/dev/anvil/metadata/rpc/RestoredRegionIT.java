package dev.anvil.metadata.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.anvil.admin.v1.Bucket;
import dev.anvil.admin.v1.CreateTenantRequest;
import dev.anvil.metadata.database.Schema;
import dev.anvil.metadata.database.TestPostgres;
import dev.anvil.metadata.v1.BucketCatalogueGrpc;
import dev.anvil.metadata.v1.CommitObjectRequest;
import dev.anvil.metadata.v1.CreateBucketRequest;
import dev.anvil.metadata.v1.ObjectCatalogueGrpc;
import dev.anvil.metadata.v1.PutBucketSettingRequest;
import dev.anvil.metadata.v1.TenantCatalogueGrpc;
import dev.anvil.model.VersionId;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.time.Instant;
import org.junit.jupiter.api.Test;

@RunsIn(Level.CI)
class RestoredRegionIT {
    @Test
    void firstWriteAfterARestoreOfTheRegionKeepsVersions() {
        TestPostgres global = TestPostgres.empty();
        ByteString bucket;
        try (RunningService service = RunningService.start(global, TestPostgres.empty())) {
            bucket = createVersionedBucket(service).getBucketId();
            assertThat(commit(service, bucket)).isTrue();
        }
        // The backup is older than the bucket.
        try (RunningService service = RunningService.start(global, TestPostgres.migrated(Schema.REGIONAL))) {
            assertThat(commit(service, bucket)).as("the new version has an id").isTrue();
        }
    }

    private static Bucket createVersionedBucket(RunningService service) {
        String tenant = TenantCatalogueGrpc.newBlockingStub(service.channel())
                .createTenant(CreateTenantRequest.newBuilder().setName("owner").build())
                .getTenantId();
        var buckets = BucketCatalogueGrpc.newBlockingStub(service.channel());
        Bucket created = buckets.createBucket(CreateBucketRequest.newBuilder()
                .setName("versioned")
                .setTenantId(tenant)
                .build());
        return buckets.putBucketSetting(PutBucketSettingRequest.newBuilder()
                .setName(created.getName())
                .setSetting("versioning")
                .setDocument("Enabled")
                .build());
    }

    private static boolean commit(RunningService service, ByteString bucket) {
        return ObjectCatalogueGrpc.newBlockingStub(service.channel())
                .commitObject(CommitObjectRequest.newBuilder()
                        .setBucketId(bucket)
                        .setKey("key")
                        .setVersionId(VersionId.create(Instant.now()).value())
                        .setEtag("d41d8cd98f00b204e9800998ecf8427e")
                        .build())
                .getVersioned();
    }
}
