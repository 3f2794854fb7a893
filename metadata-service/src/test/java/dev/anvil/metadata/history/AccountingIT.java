package dev.anvil.metadata.history;

import static dev.anvil.runtime.message.ProtoTimestamps.instant;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Timestamp;
import dev.anvil.api.v1.CreateBranchRequest;
import dev.anvil.api.v1.CreateSnapshotRequest;
import dev.anvil.api.v1.DeleteSnapshotRequest;
import dev.anvil.api.v1.HistoryServiceGrpc;
import dev.anvil.api.v1.PutHistorySettingsRequest;
import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.NewBucket;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.bucket.BucketStore;
import dev.anvil.metadata.bucket.HistorySettings;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.object.ObjectVersionCommitter;
import dev.anvil.metadata.object.ObjectVersionDeleter;
import dev.anvil.metadata.object.ObjectVersionUpdater;
import dev.anvil.metadata.rpc.RunningService;
import dev.anvil.metadata.tenant.TenantDetails;
import dev.anvil.metadata.tenant.TenantName;
import dev.anvil.metadata.tenant.TenantStore;
import dev.anvil.metadata.usage.BucketUsage;
import dev.anvil.metadata.usage.GlobalUsageReader;
import dev.anvil.metadata.usage.RegionalUsageStore;
import dev.anvil.metadata.usage.ReportedUsageRows;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.PointInTime;
import dev.anvil.model.Quota;
import dev.anvil.model.RegionName;
import dev.anvil.model.RetentionLimits;
import dev.anvil.model.VersionId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Everything that a tenant makes the store keep counts for that tenant. */
class AccountingIT {
    private static final long MB = 1_000_000;

    /** The metadata of an object with a key of one character. */
    private static final long ROW = 1_025;

    private final RunningService service = RunningService.shared();
    private final HistoryServiceGrpc.HistoryServiceBlockingStub history =
            HistoryServiceGrpc.newBlockingStub(service.channel());
    private final TenantStore tenants = service.bean(TenantStore.class);
    private final BucketStore buckets = service.bean(BucketStore.class);
    private final BucketHistoryStore histories = service.bean(BucketHistoryStore.class);
    private final RegionalDatabase database = service.bean(RegionalDatabase.class);
    private final TenantDetails tenant = newTenant();
    private final Bucket bucket = newBucket(tenant);

    @Test
    void aDeletionGivesRoomAtOnce() {
        put(bucket.id(), "k", MB);
        assertThat(usage().bytesForQuota()).isEqualTo(MB + ROW);

        delete(bucket, "k");

        assertThat(usage().bytesForQuota()).isZero();
    }

    @Test
    void deletedBucketsCountForTheirTenantAndAreShortenedToItsQuota() {
        for (int i = 0; i < 3; i++) {
            Bucket deleted = newBucket(tenant);
            putAndDelete(deleted, 9 * MB);
            buckets.delete(deleted.name(), tenant.id());
        }
        assertThat(usage().historyBytes()).isEqualTo(27 * MB);

        setQuota(10 * MB);
        runBackgroundWork();

        assertThat(usage().historyBytes()).isLessThan(10 * MB);
    }

    @Test
    void historyEndsWithItsTenant() {
        putAndDelete(bucket, MB);
        buckets.delete(bucket.name(), tenant.id());
        runBackgroundWork();
        assertThat(historyBytes(bucket)).isEqualTo(MB);

        tenants.delete(tenant.name());

        awaitEndOfHistory();
    }

    @Test
    void theTenantWithMostHistoryLosesItFirstAlsoIfItsBucketsAreSmallerAndNewer() {
        // Larger than the history that other tests leave.
        long size = 1L << 40;
        putAndDelete(bucket, 2 * size);
        TenantDetails greedy = newTenant();
        for (int i = 0; i < 5; i++) {
            Bucket deleted = newBucket(greedy);
            putAndDelete(deleted, size);
            buckets.delete(deleted.name(), greedy.id());
        }

        runBackgroundWork();

        assertThat(service.bean(HistoryEviction.class).dropOldest(3 * size)).isEqualTo(3 * size);

        assertThat(historyBytes(bucket)).isEqualTo(2 * size);
    }

    @Test
    void historyBeyondAQuotaGivesWayBeforeALargerOneOfAnotherTenant() {
        Bucket other = newBucket(newTenant());
        putAndDelete(other, 100 * MB);
        putAndDelete(bucket, 9 * MB);
        putAndDelete(bucket, 9 * MB);
        setQuota(10 * MB);

        var _ = service.bean(HistoryEviction.class).dropOldest(MB);

        assertThat(historyBytes(bucket)).isEqualTo(9 * MB);
    }

    @Test
    void whatASnapshotHoldsCountsFromItsDeletionUntilThatOfTheSnapshot() {
        put(bucket.id(), "a", MB);
        put(bucket.id(), "b", 2 * MB);
        history.createSnapshot(snapshot().build());

        delete(bucket, "a");
        put(bucket.id(), "b", 1);
        delete(bucket, "b");
        assertThat(usage().bytesForQuota()).isEqualTo(3 * MB + 2 * ROW);

        history.deleteSnapshot(DeleteSnapshotRequest.newBuilder()
                .setBucket(bucket.name().value())
                .setTenantId(tenant.id().toString())
                .setName("kept")
                .build());
        assertThat(usage().bytesForQuota()).isZero();
        assertThat(usage().historyBytes())
                .as("the history within its retention")
                .isEqualTo(3 * MB + 1);
    }

    @Test
    void aSnapshotHoldsNoVersionThatItCannotShow() {
        buckets.putSetting(bucket.name(), "versioning", "Enabled");
        List<VersionId> versions =
                List.of(put(bucket.id(), "k", MB), put(bucket.id(), "k", MB), put(bucket.id(), "k", 1));
        history.createSnapshot(snapshot().build());

        for (int index : List.of(1, 2, 0)) {
            service.bean(ObjectVersionDeleter.class)
                    .delete(
                            bucket.id(),
                            new DeletionRequest(new ObjectKey("k"), versions.get(index), WritePreconditions.NONE));
        }
        service.bean(HistoryExpiry.class).dropWhile(bucket.id(), () -> true);

        assertThat(usage()).isEqualTo(new BucketUsage(0, 0, 0, 0, 1, 1, ROW, 0));
    }

    @Test
    void aBranchOfThePastCountsAtOnceAndNothingIsLockedBeyondTheQuota() {
        put(bucket.id(), "k", 2 * MB);
        CreateBranchRequest.Builder branch = CreateBranchRequest.newBuilder()
                .setBucket(bucket.name().value())
                .setTenantId(tenant.id().toString())
                .setAt(new PointInTime.Time(
                                instant(histories.describe(bucket.id()).getNow()))
                        .toString());
        delete(bucket, "k");

        history.createBranch(branch.setBranch(RunningService.fresh("past")).build());

        assertThat(usage().snapshotBytes()).isEqualTo(2 * MB);
        setQuota(MB);
        assertRefused(
                "used: 2001025",
                () -> history.createBranch(branch.setBranch("another-past").build()));
        assertRefused("used: 2001025", () -> lockSnapshot(Duration.ofDays(1)));
    }

    @Test
    void aBranchOfThePastThatDoesNotFitIsNotKept() {
        put(bucket.id(), "k", 2 * MB);
        CreateBranchRequest branch = CreateBranchRequest.newBuilder()
                .setBucket(bucket.name().value())
                .setTenantId(tenant.id().toString())
                .setAt(new PointInTime.Time(
                                instant(histories.describe(bucket.id()).getNow()))
                        .toString())
                .setBranch(RunningService.fresh("past"))
                .build();
        delete(bucket, "k");
        setQuota(MB);

        assertRefused("keeping the objects of that time", () -> history.createBranch(branch));

        assertThat(usage().snapshotBytes()).isZero();
    }

    @Test
    void theHistoryOfEmptyObjectsIsShortenedToTheQuota() {
        for (int i = 0; i < 20; i++) {
            put(bucket.id(), "k", 0);
        }
        assertThat(usage().totalBytes()).isEqualTo(20 * ROW);

        setQuota(10 * ROW);
        runBackgroundWork();

        assertThat(usage().totalBytes()).isLessThanOrEqualTo(10 * ROW);
    }

    @Test
    void rowsWithoutContentAreRefusedWhileTheMetadataAloneExceedsTheQuota() {
        buckets.putSetting(bucket.name(), "versioning", "Enabled");
        put(bucket.id(), "k", 0);
        delete(bucket, "x");
        setQuota(ROW);
        runBackgroundWork();

        assertRefused("quota", () -> delete(bucket, "y"));
        assertRefused(
                "metadata alone",
                () -> service.bean(ObjectVersionUpdater.class)
                        .putTags(bucket.id(), new ObjectKey("k"), null, null, List.of(new Tag("t", "v")), null));
        assertRefused("metadata alone", () -> startUndeletion(bucket));
        delete(bucket, "k");

        setQuota(MB);
        runBackgroundWork();
        delete(bucket, "y");
    }

    @Test
    void simultaneousRestoresCannotUseTheSameFreeSpace() {
        put(bucket.id(), "k", 4 * MB);
        setQuota(10 * MB);
        ChangeExecutor changes = service.bean(ChangeExecutor.class);
        List<BucketId> targets =
                List.of(newBucket(tenant).id(), newBucket(tenant).id());
        Quota free = service.bean(HistoryQuotaEnforcer.class).limitOf(targets.getFirst());

        Map<BucketId, UUID> started = new HashMap<>();
        targets.forEach(target ->
                started.put(target, changes.start(ChangeRequest.restore(target, bucket.id(), "", false), null, free)));
        await().until(() -> !changes.continueRunning());

        assertThatThrownBy(() -> started.forEach((target, id) -> changes.await(target, id, Duration.ZERO)))
                .hasMessageContaining("quota");
        assertThat(usage().bytesForQuota()).isLessThan(10 * MB);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aChangeDoesNotDisplaceTheHistoryThatItBringsBack(boolean undeletion) {
        List<String> keys = List.of("d", "c", "b", "a");
        keys.forEach(key -> put(bucket.id(), key, MB));
        BucketId past = bucket.id()
                .at(new PointInTime.Time(instant(histories.describe(bucket.id()).getNow())));
        keys.forEach(key -> delete(bucket, key));
        long quota = 4 * (MB + ROW);
        setQuota(quota);
        buckets.setQuota(bucket.name(), _ -> new Quota(quota, null));
        ChangeExecutor changes = service.bean(ChangeExecutor.class);
        ChangeRequest request = undeletion
                ? ChangeRequest.undelete(bucket.id(), null, "", false)
                : ChangeRequest.restore(bucket.id(), past, "", false);

        UUID change = changes.start(request, null, new Quota(quota, null));
        finishDuringBackgroundWork(changes, change);

        assertThat(usage().objects()).as("the objects of %s", usage()).isEqualTo(keys.size());
    }

    @Test
    void aWriteToAFullBucketDoesNotDisplaceTheStateThatIsBeingRestored() {
        List<String> keys = List.of("d", "c", "b", "a");
        keys.forEach(key -> put(bucket.id(), key, MB));
        BucketId past = bucket.id()
                .at(new PointInTime.Time(instant(histories.describe(bucket.id()).getNow())));
        keys.forEach(key -> delete(bucket, key));
        put(bucket.id(), "unwanted", MB);
        long quota = 5 * MB + MB / 10;
        setQuota(quota);
        ChangeExecutor changes = service.bean(ChangeExecutor.class);
        UUID change = changes.start(ChangeRequest.restore(bucket.id(), past, "", false), null, new Quota(quota, null));
        put(bucket.id(), "new", MB / 5);
        runBackgroundWork();
        finishDuringBackgroundWork(changes, change);
        assertThat(usage().objects()).isEqualTo(keys.size() + 1);
    }

    @Test
    void theFilesOfAnArchiveCountUntilTheirLeaseEnds() {
        BranchStore branches = service.bean(BranchStore.class);
        BucketId staging = branches.createStagingBucket(bucket.id());
        put(staging, "k", MB);
        Runnable threeMinutesPass = () -> database.update(
                "update bucket set expires = expires - interval '3 minutes' where bucket_id = ?", staging.value());

        threeMinutesPass.run();
        branches.renewStagingBucket(staging);
        threeMinutesPass.run();
        assertThat(usage()).isEqualTo(new BucketUsage(1, 0, 0, MB, 0, 0, ROW, 0));

        threeMinutesPass.run();
        branches.renewStagingBucket(staging);
        assertThat(usage()).isEqualTo(BucketUsage.ZERO);
        await().until(() -> {
            branches.deleteExpired();
            service.bean(HistoryExpiry.class).deleteDiscardedRows();
            return database.value(
                            Long.class, "select count(*) from object_version where bucket_id = ?", staging.value())
                    == 0;
        });
    }

    @Test
    void aLimitOfTheHistoryAppliesToNewAndToExistingSettings() {
        setRetention(Duration.ofDays(3_000));
        putAndDelete(bucket, MB);
        buckets.delete(newBucket(tenant).name(), tenant.id());

        tenants.update(tenant.name(), stored -> stored.withLimits(stored.quota(), RetentionLimits.ofSeconds(0L, null)));

        assertRefused("history: 0d", () -> setRetention(Duration.ofHours(1)));
        awaitEndOfHistory();
        assertThat(histories.describe(bucket.id()).getRetention().getSeconds()).isZero();
        assertThat(buckets.listDeleted(tenant.id())).isEmpty();
    }

    @Test
    void aLimitOfLocksAppliesToNewSnapshotsAndShortensNoLock() {
        BucketSnapshotStore snapshots = service.bean(BucketSnapshotStore.class);
        lockSnapshot(Duration.ofDays(30));

        tenants.update(
                tenant.name(), stored -> stored.withLimits(stored.quota(), RetentionLimits.ofSeconds(null, 3_600L)));
        runBackgroundWork();

        assertRefused("locks: 1h", () -> lockSnapshot(Duration.ofHours(2)));
        // Like a schedule from before the limit.
        snapshots.setSchedules(
                bucket.id(), List.of(new BucketSnapshotStore.Schedule(Duration.ofDays(1), Duration.ofDays(30), true)));
        await().until(() ->
                !snapshots.followSchedules() && snapshots.list(bucket.id()).size() > 1);
        Instant now = Instant.now();
        assertThat(instant(snapshots.list(bucket.id()).getFirst().getLockedUntil()))
                .isBetween(now, now.plusSeconds(3_600));
        assertThat(instant(snapshots.list(bucket.id()).getLast().getLockedUntil()))
                .isAfter(now.plus(Duration.ofDays(29)));
    }

    private void finishDuringBackgroundWork(ChangeExecutor changes, UUID change) {
        while (changes.list(bucket.id()).stream().anyMatch(ChangeExecutor::isRunning)) {
            changes.advance(change, 1, Duration.ZERO);
            runBackgroundWork();
        }
    }

    private void runBackgroundWork() {
        RegionalUsageStore usage = service.bean(RegionalUsageStore.class);
        usage.aggregate();
        service.bean(ReportedUsageRows.class).report(usage);
        service.bean(HistoryQuotaEnforcer.class).enforce();
        service.bean(TenantLimitSynchronizer.class).synchronize();
        new HistoryExpiry(database, service.bean(HistorySettings.class), RegionalCatalogue.RULES).expire();
    }

    private void awaitEndOfHistory() {
        await().untilAsserted(() -> {
            runBackgroundWork();
            assertThat(historyBytes(bucket)).isZero();
        });
    }

    private static void assertRefused(String reason, ThrowingCallable call) {
        assertThatThrownBy(call).hasMessageContaining(reason);
    }

    private BucketUsage usage() {
        return service.bean(GlobalUsageReader.class).of(tenant.id());
    }

    private long historyBytes(Bucket of) {
        return service.bean(RegionalUsageStore.class).of(List.of(of.id())).historyBytes();
    }

    private void setQuota(long bytes) {
        tenants.update(tenant.name(), stored -> stored.withLimits(new Quota(bytes, null), stored.retentionLimits()));
    }

    private void setRetention(Duration retention) {
        history.putHistorySettings(PutHistorySettingsRequest.newBuilder()
                .setBucket(bucket.name().value())
                .setTenantId(tenant.id().toString())
                .setRetention(com.google.protobuf.Duration.newBuilder().setSeconds(retention.toSeconds()))
                .build());
    }

    private CreateSnapshotRequest.Builder snapshot() {
        return CreateSnapshotRequest.newBuilder()
                .setBucket(bucket.name().value())
                .setTenantId(tenant.id().toString())
                .setName("kept");
    }

    private void lockSnapshot(Duration time) {
        history.createSnapshot(snapshot()
                .setLockedUntil(Timestamp.newBuilder()
                        .setSeconds(Instant.now().plus(time).getEpochSecond()))
                .build());
    }

    private void startUndeletion(Bucket in) {
        service.bean(ChangeExecutor.class).start(ChangeRequest.undelete(in.id(), null, "", false), null);
    }

    private VersionId put(BucketId into, String key, long size) {
        ObjectCommit commit = RegionalCatalogue.commit(into, key, size);
        return service.bean(ObjectVersionCommitter.class).commit(commit).version();
    }

    private void delete(Bucket from, String key) {
        service.bean(ObjectVersionDeleter.class)
                .delete(from.id(), new DeletionRequest(new ObjectKey(key), null, WritePreconditions.NONE));
    }

    private void putAndDelete(Bucket in, long size) {
        put(in.id(), "k", size);
        delete(in, "k");
    }

    private TenantDetails newTenant() {
        return tenants.create(new TenantName(RunningService.fresh("counted")), "", "");
    }

    private Bucket newBucket(TenantDetails owner) {
        return buckets.create(new NewBucket(
                new BucketName(RunningService.fresh("counted")), owner.id(), service.bean(RegionName.class), Map.of()));
    }
}
