package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;
import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.api.v1.Branch;
import dev.anvil.api.v1.BucketChange;
import dev.anvil.api.v1.CancelChangeRequest;
import dev.anvil.api.v1.CancelChangeResponse;
import dev.anvil.api.v1.ChangeOptions;
import dev.anvil.api.v1.ChangeResponse;
import dev.anvil.api.v1.CreateBranchRequest;
import dev.anvil.api.v1.CreateBranchResponse;
import dev.anvil.api.v1.CreateSnapshotRequest;
import dev.anvil.api.v1.DeleteBranchRequest;
import dev.anvil.api.v1.DeleteBranchResponse;
import dev.anvil.api.v1.DeleteSnapshotRequest;
import dev.anvil.api.v1.DeleteSnapshotResponse;
import dev.anvil.api.v1.DiffRequest;
import dev.anvil.api.v1.Differences;
import dev.anvil.api.v1.GetChangeRequest;
import dev.anvil.api.v1.GetHistoryRequest;
import dev.anvil.api.v1.History;
import dev.anvil.api.v1.HistoryServiceGrpc.HistoryServiceImplBase;
import dev.anvil.api.v1.ListBranchesRequest;
import dev.anvil.api.v1.ListBranchesResponse;
import dev.anvil.api.v1.ListBurstsRequest;
import dev.anvil.api.v1.ListBurstsResponse;
import dev.anvil.api.v1.ListDeletedBucketsRequest;
import dev.anvil.api.v1.ListDeletedBucketsResponse;
import dev.anvil.api.v1.ListEditsRequest;
import dev.anvil.api.v1.ListEditsResponse;
import dev.anvil.api.v1.ListSnapshotsRequest;
import dev.anvil.api.v1.ListSnapshotsResponse;
import dev.anvil.api.v1.LockSnapshotRequest;
import dev.anvil.api.v1.MergeRequest;
import dev.anvil.api.v1.PurgeObjectRequest;
import dev.anvil.api.v1.PurgeObjectResponse;
import dev.anvil.api.v1.PutHistorySettingsRequest;
import dev.anvil.api.v1.RestoreRequest;
import dev.anvil.api.v1.Snapshot;
import dev.anvil.api.v1.UndeleteBucketRequest;
import dev.anvil.api.v1.UndeleteRequest;
import dev.anvil.api.v1.UndoRequest;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.metadata.audit.AuditLog;
import dev.anvil.metadata.backup.PurgedContentFinder;
import dev.anvil.metadata.bucket.BucketStore;
import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.database.DatabaseSpaceGuard;
import dev.anvil.metadata.history.BranchStore;
import dev.anvil.metadata.history.BucketHistoryStore;
import dev.anvil.metadata.history.BucketSnapshotStore;
import dev.anvil.metadata.history.ChangeExecutor;
import dev.anvil.metadata.history.ChangeRequest;
import dev.anvil.metadata.history.HistoryExpiry;
import dev.anvil.metadata.history.HistoryQuotaEnforcer;
import dev.anvil.metadata.usage.BucketUsage;
import dev.anvil.metadata.usage.RegionalUsageStore;
import dev.anvil.model.Author;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.PointInTime;
import dev.anvil.model.TenantId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.message.ProtoTimestamps;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.grpc.server.service.GrpcService;

/** Executes the calls for the history of buckets that a gateway has authorized. */
@GrpcService
@ConditionalOnGlobalDatabase
@ConditionalOnRegionalDatabase
final class BucketHistoryService extends HistoryServiceImplBase {
    /** How long a call works on a change before it returns. */
    static final Duration CHANGE_WAIT = Duration.ofSeconds(2);

    private final BucketStore buckets;
    private final BucketHistoryStore histories;
    private final ChangeExecutor changes;
    private final BucketSnapshotStore snapshots;
    private final BranchStore branches;
    private final RegionalUsageStore usage;
    private final HistoryQuotaEnforcer quotas;
    private final HistoryExpiry expiry;
    private final InstantSource clock;
    private final AuditLog audit;
    private final DatabaseSpaceGuard space;
    private final PurgedContentFinder purgedContent;

    BucketHistoryService(
            BucketStore buckets,
            BucketHistoryStore histories,
            ChangeExecutor changes,
            BucketSnapshotStore snapshots,
            BranchStore branches,
            RegionalUsageStore usage,
            HistoryQuotaEnforcer quotas,
            HistoryExpiry expiry,
            InstantSource clock,
            AuditLog audit,
            DatabaseSpaceGuard space,
            PurgedContentFinder purgedContent) {
        this.buckets = buckets;
        this.histories = histories;
        this.changes = changes;
        this.snapshots = snapshots;
        this.branches = branches;
        this.usage = usage;
        this.quotas = quotas;
        this.expiry = expiry;
        this.clock = clock;
        this.audit = audit;
        this.space = space;
        this.purgedContent = purgedContent;
    }

    @Override
    public void getHistory(GetHistoryRequest request, StreamObserver<History> observer) {
        respond(
                observer,
                () -> describe(
                        bucket(request.getBucket(), request.getTenantId()).id()));
    }

    private History describe(BucketId bucket) {
        History.Builder history = histories.describe(bucket).toBuilder();
        BucketUsage used = usage.of(List.of(bucket));
        branches.describe(bucket).ifPresent(history::setBranch);
        return history.setHistoryBytes(used.historyBytes())
                .setSnapshotBytes(used.snapshotBytes())
                .addAllSchedules(snapshots.schedules(bucket))
                .addAllChanges(changes.list(bucket))
                .addAllUnreliablePeriods(histories.unreliablePeriods(bucket))
                .build();
    }

    @Override
    public void putHistorySettings(PutHistorySettingsRequest request, StreamObserver<History> observer) {
        respond(observer, () -> {
            Bucket bucket = bucket(request.getBucket(), request.getTenantId());
            Duration retention = request.hasRetention() ? HistoryArguments.duration(request.getRetention()) : null;
            BucketHistoryStore.requireValidRetention(retention);
            if (retention != null && !bucket.quotas().retention().allowsHistory(retention)) {
                throw ServiceFailure.invalid("the retention exceeds the limits of the tenant ("
                        + bucket.quotas().retention() + "): choose a shorter one, or ask an administrator");
            }
            if (request.hasSchedules()) {
                List<BucketSnapshotStore.Schedule> schedules = request.getSchedules().getSchedulesList().stream()
                        .map(schedule -> read(schedule, HistoryArguments::schedule))
                        .toList();
                schedules.stream()
                        .filter(BucketSnapshotStore.Schedule::locked)
                        .map(BucketSnapshotStore.Schedule::keep)
                        .max(Comparator.naturalOrder())
                        .ifPresent(keep ->
                                requireLockAllowed(bucket, clock.instant().plus(keep)));
                record(
                        "snapshot.schedule",
                        bucket,
                        schedules.size() + " schedules",
                        () -> snapshots.setSchedules(bucket.id(), schedules));
            }
            if (request.getDismissMassDeletion()) {
                record("history.dismiss", bucket, "mass deletion", () -> histories.dismissMassDeletion(bucket.id()));
            }
            if (request.hasRetention() || request.getDefaultRetention()) {
                String detail = retention == null ? "default" : retention.toSeconds() + " s";
                record("history.retention", bucket, detail, () -> histories.setRetention(bucket.id(), retention));
            }
            return describe(bucket.id());
        });
    }

    @Override
    public void restore(RestoreRequest request, StreamObserver<ChangeResponse> observer) {
        respond(observer, () -> {
            Bucket source = bucket(request.getBucket(), request.getTenantId());
            Bucket target = request.getTargetBucket().isEmpty()
                    ? source
                    : bucket(request.getTargetBucket(), request.getTenantId());
            PointInTime at = pointInTime(request.getAt());
            if (at == null && source.id().equals(target.id())) {
                throw ServiceFailure.invalid("a restore needs a time or a snapshot");
            }
            ChangeRequest change = ChangeRequest.restore(
                    target.id(),
                    new BucketId(source.id().value(), at),
                    prefix(request.getPrefix()),
                    request.getSingleKey());
            String detail =
                    source.name() + "/" + change.prefix() + " as it was at " + (at == null ? "the present" : at);
            if (request.getKeepNew()) {
                change = change.with(List.of(ChangeRequest.Restriction.NO_DELETIONS));
                detail += ", keeping new objects";
            }
            return execute(change, request.getOptions(), "bucket.restore", target, detail);
        });
    }

    @Override
    public void undelete(UndeleteRequest request, StreamObserver<ChangeResponse> observer) {
        respond(observer, () -> {
            Bucket bucket = bucket(request.getBucket(), request.getTenantId());
            ChangeRequest change = ChangeRequest.undelete(
                    bucket.id(),
                    pointInTime(request.getDeletedAfter()),
                    prefix(request.getPrefix()),
                    request.getSingleKey());
            String detail = bucket.name() + "/" + change.prefix();
            return execute(change, request.getOptions(), "object.undelete", bucket, detail);
        });
    }

    @Override
    public void undo(UndoRequest request, StreamObserver<ChangeResponse> observer) {
        respond(observer, () -> {
            Bucket bucket = bucket(request.getBucket(), request.getTenantId());
            ChangeRequest.UndoFilter filter = new ChangeRequest.UndoFilter(
                    request.getBy().isEmpty() ? null : read(request.getBy(), Author::requireFilter),
                    pointInTime(request.getSince()),
                    pointInTime(request.getUntil()));
            if (filter.by() == null && filter.since() == null) {
                throw ServiceFailure.invalid("an undo needs an author or a time: set by, since or both");
            }
            if (histories.describe(bucket.id()).getRetention().getSeconds() == 0) {
                throw RefusalReason.INVALID_BUCKET_STATE.failure(
                        "the bucket '" + bucket.name() + "' keeps no history, so nothing can be undone");
            }
            ChangeRequest change =
                    ChangeRequest.undo(bucket.id(), filter, prefix(request.getPrefix()), request.getSingleKey());
            String detail = bucket.name() + "/" + change.prefix() + " " + filter;
            if (request.getKeepNew()) {
                change = change.with(List.of(ChangeRequest.Restriction.NO_DELETIONS));
                detail += ", keeping new objects";
            }
            return execute(change, request.getOptions(), "bucket.undo", bucket, detail);
        });
    }

    @Override
    public void listBursts(ListBurstsRequest request, StreamObserver<ListBurstsResponse> observer) {
        respond(observer, () -> {
            Bucket bucket = bucket(request.getBucket(), request.getTenantId());
            return ListBurstsResponse.newBuilder()
                    .addAllBursts(changes.inTurn(() -> histories.bursts(bucket.id())))
                    .build();
        });
    }

    @Override
    public void listEdits(ListEditsRequest request, StreamObserver<ListEditsResponse> observer) {
        respond(observer, () -> {
            Bucket bucket = bucket(request.getBucket(), request.getTenantId());
            return ListEditsResponse.newBuilder()
                    .addAllEdits(histories.edits(bucket.id(), read(request.getKey(), ObjectKey::new)))
                    .build();
        });
    }

    @Override
    public void merge(MergeRequest request, StreamObserver<ChangeResponse> observer) {
        respond(observer, () -> {
            Bucket branch = bucket(request.getBucket(), request.getTenantId());
            Bucket target = bucket(request.getTargetBucket(), request.getTenantId());
            ChangeRequest change = ChangeRequest.merge(target.id(), branch.id(), request.getOverwrite());
            String detail = "started from " + branch.name() + (change.overwrite() ? ", overwriting conflicts" : "");
            return execute(change, request.getOptions(), "branch.merge", target, detail);
        });
    }

    private ChangeResponse execute(
            ChangeRequest request, ChangeOptions options, String action, Bucket target, String detail) {
        ChangeRequest change = request.with(read(options, HistoryArguments::restrictions))
                .by(HistoryArguments.author(options.getAuthor()));
        if (options.getDryRun()) {
            return ChangeResponse.newBuilder()
                    .setDryRun(changes.preview(change, options.getPageToken()))
                    .build();
        }
        space.requireForAddition();
        UUID id = audit.attempt(
                action,
                target.name().value(),
                options.getKeepEncryption() ? detail + ", keeping the encryption of the objects" : detail,
                () -> changes.start(change, HistoryArguments.retention(options), quotas.limitOf(target)));
        return ChangeResponse.newBuilder()
                .setChange(changes.await(target.id(), id, CHANGE_WAIT))
                .build();
    }

    @Override
    public void getChange(GetChangeRequest request, StreamObserver<BucketChange> observer) {
        respond(observer, () -> {
            Bucket bucket = bucket(request.getBucket(), request.getTenantId());
            UUID id = read(request.getChangeId(), UUID::fromString);
            return changes.await(bucket.id(), id, CHANGE_WAIT);
        });
    }

    @Override
    public void cancelChange(CancelChangeRequest request, StreamObserver<CancelChangeResponse> observer) {
        respond(observer, () -> {
            Bucket bucket = bucket(request.getBucket(), request.getTenantId());
            UUID id = read(request.getChangeId(), UUID::fromString);
            record("change.cancel", bucket, id.toString(), () -> changes.cancel(bucket.id(), id));
            return CancelChangeResponse.getDefaultInstance();
        });
    }

    /** The differences between two states are those that a restore of the second one would make to the first one. */
    @Override
    public void diff(DiffRequest request, StreamObserver<Differences> observer) {
        respond(observer, () -> {
            Bucket first = bucket(request.getBucket(), request.getTenantId());
            Bucket second = request.getOtherBucket().isEmpty()
                    ? first
                    : bucket(request.getOtherBucket(), request.getTenantId());
            ChangeRequest change = ChangeRequest.restore(
                    new BucketId(first.id().value(), pointInTime(request.getAt())),
                    new BucketId(second.id().value(), pointInTime(request.getOtherAt())),
                    prefix(request.getPrefix()),
                    false);
            return changes.preview(change, request.getPageToken());
        });
    }

    @Override
    public void purgeObject(PurgeObjectRequest request, StreamObserver<PurgeObjectResponse> observer) {
        respond(observer, () -> {
            Bucket bucket = bucket(request.getBucket(), request.getTenantId());
            ObjectKey key = read(request.getKey(), ObjectKey::new);
            Author author = HistoryArguments.author(request.getAuthor());
            if (request.getDryRun()) {
                return PurgeObjectResponse.newBuilder()
                        .setVersions(histories.previewPurge(bucket.id(), key))
                        .build();
            }
            long versions = audit.attempt(
                    "object.purge",
                    bucket.name().value(),
                    key.value(),
                    () -> histories.purge(bucket.id(), key, author));
            List<BucketId> remaining = histories.branchesWithKey(bucket.id(), key);
            PurgeObjectResponse.Builder response = PurgeObjectResponse.newBuilder();
            histories.wipeDeadline().ifPresent(time -> response.setWipedBy(ProtoTimestamps.message(time)));
            List<PurgedContentFinder.Holder> holders = purgedContent.find(bucket.id(), key);
            holders.forEach(holder -> response.addBackups(holder.backup()));
            if (holders.stream().allMatch(holder -> holder.until() != null)) {
                holders.stream()
                        .map(PurgedContentFinder.Holder::until)
                        .max(Comparator.naturalOrder())
                        .ifPresent(time -> response.setBackupsUntil(ProtoTimestamps.message(time)));
            }
            return response.setVersions(versions)
                    .addAllRemainingBranches(buckets.find(remaining).stream()
                            .sorted(Comparator.comparingInt(branch -> remaining.indexOf(branch.id())))
                            .map(branch -> branch.name().value())
                            .toList())
                    .build();
        });
    }

    @Override
    public void createSnapshot(CreateSnapshotRequest request, StreamObserver<Snapshot> observer) {
        respond(observer, () -> {
            Bucket bucket = bucket(request.getBucket(), request.getTenantId());
            PointInTime.SnapshotName name =
                    request.getName().isEmpty() ? snapshots.defaultName() : snapshotName(request.getName());
            Instant lock = request.hasLockedUntil() ? HistoryArguments.instant(request.getLockedUntil()) : null;
            if (lock != null) {
                requireLockAllowed(bucket, lock);
            }
            if (request.getWithCursor()) {
                snapshots.startFeed(bucket.id());
            }
            String detail = lock == null ? name.value() : name + ", locked until " + lock;
            Snapshot created = audit.attempt(
                    "snapshot.create", bucket.name().value(), detail, () -> snapshots.create(bucket.id(), name, lock));
            return withBucketName(created, bucket.name());
        });
    }

    @Override
    public void lockSnapshot(LockSnapshotRequest request, StreamObserver<Snapshot> observer) {
        respond(observer, () -> {
            Bucket bucket = bucket(request.getBucket(), request.getTenantId());
            PointInTime.SnapshotName name = snapshotName(request.getName());
            Instant until = HistoryArguments.instant(request.getLockedUntil());
            requireLockAllowed(bucket, until);
            Snapshot locked = audit.attempt(
                    "snapshot.lock",
                    bucket.name().value(),
                    name + " until " + until,
                    () -> snapshots.lock(bucket.id(), name, until));
            return withBucketName(locked, bucket.name());
        });
    }

    /** Adds the name under which S3 clients read the snapshot, if it has one. */
    private static Snapshot withBucketName(Snapshot snapshot, BucketName bucket) {
        return new PointInTime.SnapshotName(snapshot.getName())
                .nameOf(bucket)
                .map(name -> snapshot.toBuilder().setBucketName(name.value()).build())
                .orElse(snapshot);
    }

    private void requireLockAllowed(Bucket bucket, Instant until) {
        bucket.quotas().requireLockAllowed(until, clock.instant());
        quotas.requireWithinQuota(bucket, "locking a snapshot");
    }

    @Override
    public void listSnapshots(ListSnapshotsRequest request, StreamObserver<ListSnapshotsResponse> observer) {
        respond(observer, () -> {
            Bucket bucket = bucket(request.getBucket(), request.getTenantId());
            ListSnapshotsResponse.Builder response = ListSnapshotsResponse.newBuilder();
            snapshots.list(bucket.id()).forEach(one -> response.addSnapshots(withBucketName(one, bucket.name())));
            return response.build();
        });
    }

    @Override
    public void deleteSnapshot(DeleteSnapshotRequest request, StreamObserver<DeleteSnapshotResponse> observer) {
        respond(observer, () -> {
            Bucket bucket = bucket(request.getBucket(), request.getTenantId());
            PointInTime.SnapshotName name = snapshotName(request.getName());
            record("snapshot.delete", bucket, name.value(), () -> snapshots.delete(bucket.id(), name));
            expiry.reviewHolds(bucket.id());
            return DeleteSnapshotResponse.getDefaultInstance();
        });
    }

    @Override
    public void createBranch(CreateBranchRequest request, StreamObserver<CreateBranchResponse> observer) {
        respond(observer, () -> {
            space.requireForAddition();
            Bucket base = bucket(request.getBucket(), request.getTenantId());
            BucketName name = read(request.getBranch(), BucketName::new);
            PointInTime at = pointInTime(request.getAt());
            Duration lifetime = request.hasExpiresAfter() ? HistoryArguments.duration(request.getExpiresAfter()) : null;
            Long quota = request.hasQuotaBytes() ? request.getQuotaBytes() : null;
            Branch branch = audit.attempt(
                    "branch.create",
                    name.value(),
                    "from " + base.name(),
                    () -> at instanceof PointInTime.Time
                            ? withinQuota(base, check -> branches.create(base, at, name, lifetime, quota, check))
                            : branches.create(base, at, name, lifetime, quota, () -> {}));
            return CreateBranchResponse.newBuilder().setBranch(branch).build();
        });
    }

    /**
     * A branch of an earlier time makes history count. How much is known only afterwards, and the second check also
     * sees the branches that were created at the same time.
     */
    private Branch withinQuota(Bucket base, Function<Runnable, Branch> creation) {
        quotas.requireWithinQuota(base, "a branch of an earlier time");
        try {
            return creation.apply(() -> {
                expiry.reviewHolds(base.id());
                quotas.requireWithinQuota(base, "keeping the objects of that time in a branch");
            });
        } catch (ServiceFailure refusal) {
            expiry.reviewHolds(base.id());
            throw refusal;
        }
    }

    @Override
    public void listBranches(ListBranchesRequest request, StreamObserver<ListBranchesResponse> observer) {
        respond(observer, () -> {
            Bucket base = bucket(request.getBucket(), request.getTenantId());
            return ListBranchesResponse.newBuilder()
                    .addAllBranches(branches.list(base.id()))
                    .build();
        });
    }

    @Override
    public void deleteBranch(DeleteBranchRequest request, StreamObserver<DeleteBranchResponse> observer) {
        respond(observer, () -> {
            Bucket branch = bucket(request.getBucket(), request.getTenantId());
            record("branch.delete", branch, "deleted", () -> branches.delete(branch.id()));
            return DeleteBranchResponse.getDefaultInstance();
        });
    }

    @Override
    public void listDeletedBuckets(
            ListDeletedBucketsRequest request, StreamObserver<ListDeletedBucketsResponse> observer) {
        respond(
                observer,
                () -> ListDeletedBucketsResponse.newBuilder()
                        .addAllBuckets(buckets.listDeleted(read(request.getTenantId(), TenantId::parse)))
                        .build());
    }

    @Override
    public void undeleteBucket(UndeleteBucketRequest request, StreamObserver<History> observer) {
        respond(observer, () -> {
            BucketName name = read(request.getBucket(), BucketName::new);
            TenantId tenant = read(request.getTenantId(), TenantId::parse);
            Bucket bucket = audit.attempt(
                    "bucket.undelete", name.value(), "brought back", () -> buckets.undelete(name, tenant));
            return describe(bucket.id());
        });
    }

    private Bucket bucket(String name, String tenant) {
        return buckets.getLocal(read(name, BucketName::new), read(tenant, TenantId::parse));
    }

    private void record(String action, Bucket bucket, String detail, Runnable change) {
        boolean _ = audit.attempt(action, bucket.name().value(), detail, () -> {
            change.run();
            return true;
        });
    }

    private static @Nullable PointInTime pointInTime(String text) {
        return text.isEmpty() ? null : read(text, PointInTime::parse);
    }

    private static PointInTime.SnapshotName snapshotName(String text) {
        return read(text, PointInTime.SnapshotName::new);
    }

    /** A prefix is as long as a key at most. */
    private static String prefix(String text) {
        return text.isEmpty() ? text : read(text, ObjectKey::new).value();
    }
}
