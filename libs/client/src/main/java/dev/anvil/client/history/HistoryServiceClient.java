package dev.anvil.client.history;

import dev.anvil.api.v1.CancelChangeRequest;
import dev.anvil.api.v1.CreateBranchRequest;
import dev.anvil.api.v1.CreateSnapshotRequest;
import dev.anvil.api.v1.DeleteBranchRequest;
import dev.anvil.api.v1.DeleteSnapshotRequest;
import dev.anvil.api.v1.DiffRequest;
import dev.anvil.api.v1.GetChangeRequest;
import dev.anvil.api.v1.GetHistoryRequest;
import dev.anvil.api.v1.HistoryServiceGrpc.HistoryServiceBlockingStub;
import dev.anvil.api.v1.ListBranchesRequest;
import dev.anvil.api.v1.ListDeletedBucketsRequest;
import dev.anvil.api.v1.ListSnapshotsRequest;
import dev.anvil.api.v1.LockSnapshotRequest;
import dev.anvil.api.v1.MergeRequest;
import dev.anvil.api.v1.PurgeObjectRequest;
import dev.anvil.api.v1.PutHistorySettingsRequest;
import dev.anvil.api.v1.RestoreRequest;
import dev.anvil.api.v1.SnapshotSchedules;
import dev.anvil.api.v1.UndeleteBucketRequest;
import dev.anvil.api.v1.UndeleteRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Calls for the past of buckets. A parameter named {@code at} is a point in time: the name of a snapshot, a time as in
 * RFC 3339, or empty for the present.
 */
public final class HistoryServiceClient {
    private static final long DEADLINE_SECONDS = 60;

    private final HistoryServiceBlockingStub stub;

    public HistoryServiceClient(HistoryServiceBlockingStub stub) {
        this.stub = stub;
    }

    public BucketHistory describe(String bucket) {
        return BucketHistory.of(withDeadline()
                .getHistory(GetHistoryRequest.newBuilder().setBucket(bucket).build()));
    }

    /** A retention of zero switches the history off. */
    public BucketHistory setRetention(String bucket, Duration retention) {
        return put(bucket, PutHistorySettingsRequest.newBuilder().setRetention(TimeProtoConverter.message(retention)));
    }

    public BucketHistory useDefaultRetention(String bucket) {
        return put(bucket, PutHistorySettingsRequest.newBuilder().setDefaultRetention(true));
    }

    /** Replaces all schedules of the bucket. */
    public BucketHistory setSchedules(String bucket, List<SnapshotSchedule> schedules) {
        return put(
                bucket,
                PutHistorySettingsRequest.newBuilder()
                        .setSchedules(SnapshotSchedules.newBuilder()
                                .addAllSchedules(schedules.stream()
                                        .map(SnapshotSchedule::message)
                                        .toList())));
    }

    private BucketHistory put(String bucket, PutHistorySettingsRequest.Builder settings) {
        return BucketHistory.of(
                withDeadline().putHistorySettings(settings.setBucket(bucket).build()));
    }

    /** Puts objects back to their state at a point in time. Objects that did not exist then are deleted. */
    public PendingBucketChange restore(ObjectSelection objects, String at) {
        return restoreInto(objects, at, objects.bucket());
    }

    /** With {@code keepNew}, the objects that did not exist at that time are not deleted. */
    public PendingBucketChange restore(ObjectSelection objects, String at, boolean keepNew) {
        return restoring(objects, at, objects.bucket(), keepNew);
    }

    /** Restores into another bucket, which must have no objects with the prefix. */
    public PendingBucketChange restoreInto(ObjectSelection objects, String at, String target) {
        return restoring(objects, at, target, false);
    }

    private PendingBucketChange restoring(ObjectSelection objects, String at, String target, boolean keepNew) {
        RestoreRequest request = RestoreRequest.newBuilder()
                .setKeepNew(keepNew)
                .setBucket(objects.bucket())
                .setPrefix(objects.prefix())
                .setSingleKey(objects.singleKey())
                .setAt(at)
                .setTargetBucket(target.equals(objects.bucket()) ? "" : target)
                .build();
        return new PendingBucketChange(
                options -> withDeadline()
                        .restore(request.toBuilder().setOptions(options).build()),
                id -> change(target, id));
    }

    /**
     * Brings deleted objects back, and changes no others.
     *
     * @param deletedAfter a point in time, or empty for all objects that are still kept
     */
    public PendingBucketChange undelete(ObjectSelection objects, String deletedAfter) {
        UndeleteRequest request = UndeleteRequest.newBuilder()
                .setBucket(objects.bucket())
                .setPrefix(objects.prefix())
                .setSingleKey(objects.singleKey())
                .setDeletedAfter(deletedAfter)
                .build();
        return new PendingBucketChange(
                options -> withDeadline()
                        .undelete(request.toBuilder().setOptions(options).build()),
                id -> change(objects.bucket(), id));
    }

    /** With {@code overwrite} the objects of the branch resolve conflicts, which otherwise stop the merge. */
    public PendingBucketChange merge(Branch branch, boolean overwrite) {
        MergeRequest request = MergeRequest.newBuilder()
                .setBucket(branch.name())
                .setTargetBucket(branch.baseBucket())
                .setOverwrite(overwrite)
                .build();
        return new PendingBucketChange(
                options -> withDeadline()
                        .merge(request.toBuilder().setOptions(options).build()),
                id -> change(branch.baseBucket(), id));
    }

    /** Ends a change that is still prepared, so that it changes nothing. */
    public void cancel(String bucket, String changeId) {
        var _ = withDeadline()
                .cancelChange(CancelChangeRequest.newBuilder()
                        .setBucket(bucket)
                        .setChangeId(changeId)
                        .build());
    }

    private BucketChangeInfo change(String bucket, String id) {
        return BucketChangeInfo.of(withDeadline()
                .getChange(GetChangeRequest.newBuilder()
                        .setBucket(bucket)
                        .setChangeId(id)
                        .build()));
    }

    /** Compares two buckets of one tenant, or two points in time of one bucket. */
    public DifferencePages diff(String bucket, String at, String otherBucket, String otherAt, String prefix) {
        DiffRequest request = DiffRequest.newBuilder()
                .setBucket(bucket)
                .setAt(at)
                .setOtherBucket(otherBucket)
                .setOtherAt(otherAt)
                .setPrefix(prefix)
                .build();
        return new DifferencePages(token ->
                withDeadline().diff(request.toBuilder().setPageToken(token).build()));
    }

    /** Deletes an object for good, also in snapshots and branches. */
    public PurgeResult purge(String bucket, String key) {
        var response = withDeadline()
                .purgeObject(PurgeObjectRequest.newBuilder()
                        .setBucket(bucket)
                        .setKey(key)
                        .build());
        return new PurgeResult(
                response.getVersions(),
                response.getRemainingBranchesList(),
                TimeProtoConverter.instantIf(response.hasWipedBy(), response.getWipedBy()));
    }

    /** With an empty name, the snapshot is named after the time. */
    public Snapshot createSnapshot(String bucket, String name, @Nullable Instant lockedUntil) {
        var request = CreateSnapshotRequest.newBuilder().setBucket(bucket).setName(name);
        if (lockedUntil != null) {
            request.setLockedUntil(TimeProtoConverter.message(lockedUntil));
        }
        return Snapshot.of(withDeadline().createSnapshot(request.build()));
    }

    /** A lock can only be extended. */
    public Snapshot lockSnapshot(String bucket, String name, Instant until) {
        return Snapshot.of(withDeadline()
                .lockSnapshot(LockSnapshotRequest.newBuilder()
                        .setBucket(bucket)
                        .setName(name)
                        .setLockedUntil(TimeProtoConverter.message(until))
                        .build()));
    }

    /** Returns the newest first. */
    public List<Snapshot> snapshots(String bucket) {
        return withDeadline()
                .listSnapshots(
                        ListSnapshotsRequest.newBuilder().setBucket(bucket).build())
                .getSnapshotsList()
                .stream()
                .map(Snapshot::of)
                .toList();
    }

    public void deleteSnapshot(String bucket, String name) {
        var _ = withDeadline()
                .deleteSnapshot(DeleteSnapshotRequest.newBuilder()
                        .setBucket(bucket)
                        .setName(name)
                        .build());
    }

    public CreatedBranch createBranch(String bucket, String branch, BranchOptions options) {
        var request = CreateBranchRequest.newBuilder()
                .setBucket(bucket)
                .setBranch(branch)
                .setAt(options.at())
                .setCredentials(options.credentials());
        if (options.expiresAfter() != null) {
            request.setExpiresAfter(TimeProtoConverter.message(options.expiresAfter()));
        }
        options.quotaBytes().ifPresent(request::setQuotaBytes);
        return CreatedBranch.of(withDeadline().createBranch(request.build()));
    }

    public List<Branch> branches(String bucket) {
        return withDeadline()
                .listBranches(ListBranchesRequest.newBuilder().setBucket(bucket).build())
                .getBranchesList()
                .stream()
                .map(Branch::of)
                .toList();
    }

    /** Deletes a branch with all its changes. This cannot be undone. */
    public void deleteBranch(String branch) {
        var _ = withDeadline()
                .deleteBranch(DeleteBranchRequest.newBuilder().setBucket(branch).build());
    }

    /** Returns the newest first. */
    public List<DeletedBucketInfo> deletedBuckets() {
        return withDeadline()
                .listDeletedBuckets(ListDeletedBucketsRequest.getDefaultInstance())
                .getBucketsList()
                .stream()
                .map(DeletedBucketInfo::of)
                .toList();
    }

    /** Brings a bucket back with its settings and its history. It is empty until its objects are restored. */
    public BucketHistory undeleteBucket(String bucket) {
        return BucketHistory.of(withDeadline()
                .undeleteBucket(
                        UndeleteBucketRequest.newBuilder().setBucket(bucket).build()));
    }

    private HistoryServiceBlockingStub withDeadline() {
        return stub.withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS);
    }
}
