package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Duration;
import dev.anvil.admin.v1.Bucket;
import dev.anvil.admin.v1.CreateTenantRequest;
import dev.anvil.admin.v1.LookUpBucketRequest;
import dev.anvil.api.v1.Branch;
import dev.anvil.api.v1.BucketChange;
import dev.anvil.api.v1.CreateBranchRequest;
import dev.anvil.api.v1.CreateSnapshotRequest;
import dev.anvil.api.v1.DeleteBranchRequest;
import dev.anvil.api.v1.DeletedBucket;
import dev.anvil.api.v1.GetChangeRequest;
import dev.anvil.api.v1.GetHistoryRequest;
import dev.anvil.api.v1.HistoryServiceGrpc;
import dev.anvil.api.v1.ListBranchesRequest;
import dev.anvil.api.v1.ListDeletedBucketsRequest;
import dev.anvil.api.v1.PutHistorySettingsRequest;
import dev.anvil.api.v1.UndeleteBucketRequest;
import dev.anvil.api.v1.UndeleteRequest;
import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.bucket.BucketStore;
import dev.anvil.metadata.database.Schema;
import dev.anvil.metadata.history.HistoryQuotaEnforcer;
import dev.anvil.metadata.object.ObjectVersionCommitter;
import dev.anvil.metadata.object.ObjectVersionDeleter;
import dev.anvil.metadata.usage.RegionalUsageStore;
import dev.anvil.metadata.usage.ReportedUsageRows;
import dev.anvil.metadata.v1.BucketCatalogueGrpc;
import dev.anvil.metadata.v1.CreateBucketRequest;
import dev.anvil.metadata.v1.DeleteBucketRequest;
import dev.anvil.metadata.v1.PutBucketSettingRequest;
import dev.anvil.metadata.v1.TenantCatalogueGrpc;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.Quota;
import dev.anvil.model.TenantId;
import dev.anvil.runtime.failure.RefusalReason;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Branches and deleted buckets, which concern both databases. */
class BucketHistoryIT {
    /** The metadata of an object with a key of one character. */
    private static final long ROW = 1_025;

    private final RunningService service = RunningService.shared();
    private final HistoryServiceGrpc.HistoryServiceBlockingStub history =
            HistoryServiceGrpc.newBlockingStub(service.channel());
    private final BucketCatalogueGrpc.BucketCatalogueBlockingStub buckets =
            BucketCatalogueGrpc.newBlockingStub(service.channel());
    private final String tenant = newTenant();
    private final String name = RunningService.fresh("bucket");
    private final String branch = name + "-branch";
    private final Bucket bucket = create(name);

    @Test
    void aDeletedBucketReturnsWithItsIdItsSettingsAndItsObjects() {
        putSetting(name, "tagging", "<Tagging/>");
        BucketId id = IdBytesConverter.bucket(bucket.getBucketId());
        service.bean(ObjectVersionCommitter.class).commit(RegionalCatalogue.commit(id, "k", 5));
        service.bean(ObjectVersionDeleter.class)
                .delete(id, new DeletionRequest(new ObjectKey("k"), null, WritePreconditions.NONE));
        Bucket before = lookUp(name);
        delete(name);
        assertThat(deletedBuckets()).containsExactly(name);
        assertRefused(RefusalReason.NO_SUCH_BUCKET, () -> undelete(newTenant()));

        undelete(tenant);

        assertThat(lookUp(name)).isEqualTo(before);
        assertThat(deletedBuckets()).isEmpty();
        UndeleteRequest objects =
                UndeleteRequest.newBuilder().setBucket(name).setTenantId(tenant).build();
        assertThat(history.undelete(objects).getChange().getAdded()).isEqualTo(1);
    }

    @Test
    void aDeletedBucketWaitsWhileItsNameIsInUse() {
        delete(name);
        create(name);

        assertRefused(RefusalReason.BUCKET_EXISTS, () -> undelete(tenant));
        assertThat(deletedBuckets()).containsExactly(name);
    }

    @Test
    void aBucketWithoutHistoryIsDeletedForGood() {
        history.putHistorySettings(PutHistorySettingsRequest.newBuilder()
                .setBucket(name)
                .setTenantId(tenant)
                .setRetention(Duration.getDefaultInstance())
                .build());
        delete(name);

        assertThat(deletedBuckets()).isEmpty();
    }

    @Test
    void aBranchIsAPrivateBucketWithoutVersioning() {
        putSetting(name, "policy", "{}");

        Branch created =
                history.createBranch(branchRequest().setQuotaBytes(100).build()).getBranch();

        assertThat(created.hasExpires()).isFalse();
        assertThat(branches()).containsExactly(created);
        assertThat(lookUp(branch).getSettingsMap()).containsOnlyKeys("ownership");
        assertThat(lookUp(branch).getQuota().getBytes()).isEqualTo(100);
        assertThat(Refusals.of(() -> putSetting(branch, "versioning", "Enabled"))
                        .refusal())
                .isEqualTo(RefusalReason.INVALID_BUCKET_STATE);
        assertRefused(RefusalReason.BUCKET_NOT_EMPTY, () -> delete(name));
        assertThat(Refusals.of(() -> deleteBranch(name)).refusal()).isEqualTo(RefusalReason.INVALID_BUCKET_STATE);

        deleteBranch(branch);

        assertRefused(RefusalReason.NO_SUCH_BUCKET, () -> lookUp(branch));
        assertThat(deletedBuckets()).isEmpty();
        delete(name);
    }

    @Test
    void anExpiredBranchIsDeletedWithItsName() {
        history.createBranch(branchRequest()
                .setExpiresAfter(Duration.newBuilder().setSeconds(1))
                .build());

        await("the name of the branch is free")
                .until(() -> service.database(Schema.GLOBAL)
                        .sql("select not exists (select from bucket where name = ?)")
                        .param(branch)
                        .query(Boolean.class)
                        .single());
        delete(name);
    }

    @Test
    void historyIsShortenedToTheQuota() {
        BucketId id = IdBytesConverter.bucket(bucket.getBucketId());
        for (int i = 0; i < 5; i++) {
            service.bean(ObjectVersionCommitter.class).commit(RegionalCatalogue.commit(id, "k", 100));
        }
        service.bean(BucketStore.class).setQuota(new BucketName(name), _ -> new Quota(450 + 4 * ROW, null));
        RegionalUsageStore usage = service.bean(RegionalUsageStore.class);
        usage.aggregate();
        service.bean(ReportedUsageRows.class).report(usage);

        // The background task and writes that need space can do this at the same time.
        HistoryQuotaEnforcer enforcer = service.bean(HistoryQuotaEnforcer.class);
        Stream.generate(() -> CompletableFuture.runAsync(enforcer::enforce, Thread::startVirtualThread))
                .limit(4)
                .toList()
                .forEach(CompletableFuture::join);

        assertThat(history.getHistory(GetHistoryRequest.newBuilder()
                                .setBucket(name)
                                .setTenantId(tenant)
                                .build())
                        .getHistoryBytes())
                .isEqualTo(300);
    }

    @Test
    void anUndeletionKeepsToTheQuotasOfTheBucketAndOfItsTenant() {
        BucketId id = IdBytesConverter.bucket(bucket.getBucketId());
        BucketId other = IdBytesConverter.bucket(create(branch).getBucketId());
        service.bean(ObjectVersionCommitter.class).commit(RegionalCatalogue.commit(other, "k", 50));
        service.bean(ObjectVersionCommitter.class).commit(RegionalCatalogue.commit(id, "k", 100));
        // A quota that is too small for the undeletion is also too small for the history, which the background would
        // then shorten. A snapshot keeps the object, and takes its size from both quotas.
        history.createSnapshot(CreateSnapshotRequest.newBuilder()
                .setBucket(name)
                .setTenantId(tenant)
                .setName("before")
                .build());
        long held = 100 + ROW;
        service.bean(ObjectVersionDeleter.class)
                .delete(id, new DeletionRequest(new ObjectKey("k"), null, WritePreconditions.NONE));
        UndeleteRequest request =
                UndeleteRequest.newBuilder().setBucket(name).setTenantId(tenant).build();

        setQuotas(held + 99 + ROW, held + 150 + 2 * ROW);
        assertThat(Refusals.of(() -> undeleteObjects(request)).message()).contains("with metadata: 1125, free: 1124");
        setQuotas(held + 100 + ROW, held + 148 + 2 * ROW);
        assertThat(Refusals.of(() -> undeleteObjects(request)).message()).contains("with metadata: 1125, free: 1123");
        setQuotas(held + 100 + ROW, held + 150 + 2 * ROW);
        assertThat(undeleteObjects(request).getAdded()).isEqualTo(1);
    }

    private BucketChange undeleteObjects(UndeleteRequest request) {
        BucketChange change = history.undelete(request).getChange();
        while (change.getState() == BucketChange.State.PREPARING) {
            change = history.getChange(GetChangeRequest.newBuilder()
                    .setBucket(name)
                    .setTenantId(tenant)
                    .setChangeId(change.getChangeId())
                    .build());
        }
        return change;
    }

    private void setQuotas(long ofBucket, long ofTenant) {
        service.bean(BucketStore.class).setQuota(new BucketName(name), _ -> new Quota(ofBucket, null));
        service.database(Schema.GLOBAL)
                .sql("update tenant set quota_bytes = ? where tenant_id = ?")
                .params(ofTenant, TenantId.parse(tenant).value())
                .update();
    }

    @Test
    void otherTenantsAndReservedNamesAreRefused() {
        String other = newTenant();

        assertRefused(
                RefusalReason.NO_SUCH_BUCKET,
                () -> history.createBranch(branchRequest().setTenantId(other).build()));
        assertRefused(RefusalReason.INVALID_ARGUMENT, () -> create(name + "--at-daily"));
    }

    private CreateBranchRequest.Builder branchRequest() {
        return CreateBranchRequest.newBuilder()
                .setBucket(name)
                .setBranch(branch)
                .setTenantId(tenant);
    }

    private List<Branch> branches() {
        return history.listBranches(ListBranchesRequest.newBuilder()
                        .setBucket(name)
                        .setTenantId(tenant)
                        .build())
                .getBranchesList();
    }

    private void deleteBranch(String bucket) {
        history.deleteBranch(DeleteBranchRequest.newBuilder()
                .setBucket(bucket)
                .setTenantId(tenant)
                .build());
    }

    private List<String> deletedBuckets() {
        return history
                .listDeletedBuckets(ListDeletedBucketsRequest.newBuilder()
                        .setTenantId(tenant)
                        .build())
                .getBucketsList()
                .stream()
                .map(DeletedBucket::getName)
                .toList();
    }

    private void undelete(String owner) {
        history.undeleteBucket(UndeleteBucketRequest.newBuilder()
                .setBucket(name)
                .setTenantId(owner)
                .build());
    }

    private Bucket create(String bucket) {
        return buckets.createBucket(CreateBucketRequest.newBuilder()
                .setName(bucket)
                .setTenantId(tenant)
                .build());
    }

    private Bucket lookUp(String bucket) {
        return buckets.lookUpBucket(
                LookUpBucketRequest.newBuilder().setName(bucket).build());
    }

    private void putSetting(String bucket, String setting, String document) {
        buckets.putBucketSetting(PutBucketSettingRequest.newBuilder()
                .setName(bucket)
                .setSetting(setting)
                .setDocument(document)
                .build());
    }

    private void delete(String bucket) {
        buckets.deleteBucket(DeleteBucketRequest.newBuilder()
                .setName(bucket)
                .setTenantId(tenant)
                .build());
    }

    private String newTenant() {
        return TenantCatalogueGrpc.newBlockingStub(service.channel())
                .createTenant(CreateTenantRequest.newBuilder()
                        .setName(RunningService.fresh("owner"))
                        .build())
                .getTenantId();
    }
}
