package dev.anvil.gateway.protocol.history;

import static dev.anvil.gateway.security.auth.ShortAction.BUCKET_BRANCH;
import static dev.anvil.gateway.security.auth.ShortAction.BUCKET_CREATE;
import static dev.anvil.gateway.security.auth.ShortAction.BUCKET_DELETE;
import static dev.anvil.gateway.security.auth.ShortAction.BUCKET_LIST;
import static dev.anvil.gateway.security.auth.ShortAction.BUCKET_MANAGE_HISTORY;
import static dev.anvil.gateway.security.auth.ShortAction.BUCKET_MERGE;
import static dev.anvil.gateway.security.auth.ShortAction.BUCKET_PURGE;
import static dev.anvil.gateway.security.auth.ShortAction.BUCKET_SNAPSHOT;
import static dev.anvil.gateway.security.auth.ShortAction.BUCKET_WRITE;
import static dev.anvil.gateway.security.auth.ShortAction.OBJECT_DELETE;
import static dev.anvil.gateway.security.auth.ShortAction.OBJECT_LIST;
import static dev.anvil.gateway.security.auth.ShortAction.OBJECT_READ;
import static dev.anvil.gateway.security.auth.ShortAction.OBJECT_RESTORE;
import static dev.anvil.gateway.security.auth.ShortAction.OBJECT_WRITE;
import static dev.anvil.runtime.failure.RequestArguments.read;

import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import dev.anvil.api.v1.Branch;
import dev.anvil.api.v1.BranchCredentials;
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
import dev.anvil.api.v1.HistoryServiceGrpc;
import dev.anvil.api.v1.HistoryServiceGrpc.HistoryServiceBlockingStub;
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
import dev.anvil.api.v1.SnapshotSchedule;
import dev.anvil.api.v1.UndeleteBucketRequest;
import dev.anvil.api.v1.UndeleteRequest;
import dev.anvil.api.v1.UndoRequest;
import dev.anvil.catalogue.attribute.RetentionMode;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.gateway.backend.cache.InvalidationListeners;
import dev.anvil.gateway.operation.bucket.BucketEncryption;
import dev.anvil.gateway.operation.bucket.BucketObjectLock;
import dev.anvil.gateway.protocol.grpc.ApiCaller;
import dev.anvil.gateway.protocol.grpc.AuthorizingBucketLookup;
import dev.anvil.gateway.protocol.sts.BranchCredentialIssuer;
import dev.anvil.gateway.security.admission.ClientIdentity;
import dev.anvil.gateway.security.admission.ListingLimiter;
import dev.anvil.gateway.security.auth.Authorizer;
import dev.anvil.gateway.security.auth.BucketAccessControl;
import dev.anvil.gateway.security.auth.HistoryPermission;
import dev.anvil.gateway.security.auth.RequiredPermission;
import dev.anvil.gateway.security.auth.Resource;
import dev.anvil.model.BucketName;
import dev.anvil.model.ObjectKey;
import dev.anvil.runtime.credential.AuditActorContext;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.message.ProtoTimestamps;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.springframework.stereotype.Component;

/**
 * The methods of {@code anvil.v1.HistoryService} with their permissions, which docs/operations/history-api.md lists.
 * The metadata service executes them, and authorizes nothing.
 */
@Component
final class HistoryApi {
    /** A change waits for another one in the same bucket, and then for its own first pages. */
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    private static final RequiredPermission DISABLE_ACLS =
            RequiredPermission.of(BUCKET_WRITE, "s3:PutBucketOwnershipControls");
    private static final RequiredPermission SET_ENCRYPTION =
            RequiredPermission.of(BUCKET_WRITE, "s3:PutEncryptionConfiguration");
    private static final RequiredPermission GET_ACL = RequiredPermission.of(OBJECT_READ, "s3:GetObjectAcl");
    private static final RequiredPermission SET_ACL = RequiredPermission.of(OBJECT_WRITE, "s3:PutObjectAcl");

    /** A method, and the function that authorizes and forwards its calls. */
    record HistoryMethod<Q extends Message, A extends Message>(
            MethodDescriptor<Q, A> descriptor, BiFunction<ApiCaller, Q, A> function) {
        Q emptyRequest() {
            return Objects.requireNonNull(
                    ((PrototypeMarshaller<Q>) descriptor.getRequestMarshaller()).getMessagePrototype());
        }

        /** Sets the tenant. Removes the fields of later releases, whose effect would not be authorized. */
        @SuppressWarnings("unchecked") // The builder of a message builds messages of the same type.
        A call(ApiCaller caller, Message request) {
            return function.apply(caller, (Q) request.toBuilder()
                    .setUnknownFields(UnknownFieldSet.getDefaultInstance())
                    .setField(
                            request.getDescriptorForType().findFieldByName("tenant_id"),
                            caller.user().tenant().id().toString())
                    .build());
        }
    }

    private final Map<String, HistoryMethod<?, ?>> methods = new LinkedHashMap<>();
    private final HistoryServiceBlockingStub metadata;
    private final AuthorizingBucketLookup buckets;
    private final Authorizer authorizer;
    private final InvalidationListeners listeners;
    private final BranchCredentialIssuer credentials;
    private final InstantSource clock;
    private final ListingLimiter listings;

    HistoryApi(
            Channel metadata,
            AuthorizingBucketLookup buckets,
            Authorizer authorizer,
            InvalidationListeners listeners,
            BranchCredentialIssuer credentials,
            InstantSource clock,
            ListingLimiter listings,
            ObjectSearch search) {
        this.metadata = HistoryServiceGrpc.newBlockingStub(metadata);
        this.buckets = buckets;
        this.authorizer = authorizer;
        this.listeners = listeners;
        this.credentials = credentials;
        this.clock = clock;
        this.listings = listings;
        add(HistoryServiceGrpc.getGetHistoryMethod(), listing(this::getHistory));
        add(HistoryServiceGrpc.getPutHistorySettingsMethod(), this::putHistorySettings);
        add(HistoryServiceGrpc.getRestoreMethod(), this::restore);
        add(HistoryServiceGrpc.getUndeleteMethod(), this::undelete);
        add(HistoryServiceGrpc.getUndoMethod(), this::undo);
        add(HistoryServiceGrpc.getListBurstsMethod(), listing(this::listBursts));
        add(HistoryServiceGrpc.getListEditsMethod(), listing(this::listEdits));
        add(HistoryServiceGrpc.getMergeMethod(), this::merge);
        add(HistoryServiceGrpc.getGetChangeMethod(), this::getChange);
        add(HistoryServiceGrpc.getCancelChangeMethod(), this::cancelChange);
        add(HistoryServiceGrpc.getDiffMethod(), listing(this::diff));
        add(HistoryServiceGrpc.getFindMethod(), search::find);
        add(HistoryServiceGrpc.getPurgeObjectMethod(), this::purgeObject);
        add(HistoryServiceGrpc.getCreateSnapshotMethod(), this::createSnapshot);
        add(HistoryServiceGrpc.getLockSnapshotMethod(), this::lockSnapshot);
        add(HistoryServiceGrpc.getListSnapshotsMethod(), listing(this::listSnapshots));
        add(HistoryServiceGrpc.getDeleteSnapshotMethod(), this::deleteSnapshot);
        add(HistoryServiceGrpc.getCreateBranchMethod(), this::createBranch);
        add(HistoryServiceGrpc.getListBranchesMethod(), listing(this::listBranches));
        add(HistoryServiceGrpc.getDeleteBranchMethod(), this::deleteBranch);
        add(HistoryServiceGrpc.getListDeletedBucketsMethod(), listing(this::listDeletedBuckets));
        add(HistoryServiceGrpc.getUndeleteBucketMethod(), this::undeleteBucket);
    }

    private <Q extends Message, A extends Message> void add(
            MethodDescriptor<Q, A> descriptor, BiFunction<ApiCaller, Q, A> function) {
        methods.put(descriptor.getBareMethodName(), new HistoryMethod<>(descriptor, function));
    }

    /** Searches are not wrapped like this, because the metadata service has a lower limit for them. */
    private <Q, A> BiFunction<ApiCaller, Q, A> listing(BiFunction<ApiCaller, Q, A> function) {
        return (caller, request) ->
                listings.run(ClientIdentity.of(caller.user().id()), () -> function.apply(caller, request));
    }

    Collection<HistoryMethod<?, ?>> all() {
        return List.copyOf(methods.values());
    }

    Optional<HistoryMethod<?, ?>> find(String name) {
        return Optional.ofNullable(methods.get(name));
    }

    private History getHistory(ApiCaller caller, GetHistoryRequest request) {
        Bucket bucket = describe(caller, request.getBucket());
        return visiblePart(caller, bucket, forward(caller, stub -> stub.getHistory(request)));
    }

    private History putHistorySettings(ApiCaller caller, PutHistorySettingsRequest request) {
        Bucket bucket = buckets.findOwn(caller, request.getBucket());
        require(caller, HistoryPermission.of(BUCKET_MANAGE_HISTORY, new Resource.OfBucket(bucket)));
        if (request.getSchedules().getSchedulesList().stream().anyMatch(SnapshotSchedule::getLocked)) {
            require(caller, HistoryPermission.of(HistoryPermission.LOCK_SNAPSHOT, new Resource.OfBucket(bucket)));
        }
        if (request.hasDefaultRetention()
                || (request.hasRetention()
                        && request.getRetention().getSeconds()
                                < historyOf(caller, bucket).getRetention().getSeconds())) {
            require(caller, HistoryPermission.toDestroy(allKeys(bucket)));
        }
        return visiblePart(caller, bucket, forward(caller, stub -> stub.putHistorySettings(request)));
    }

    private ChangeResponse restore(ApiCaller caller, RestoreRequest request) {
        Bucket source = buckets.findOwn(caller, request.getBucket());
        Bucket target =
                request.getTargetBucket().isEmpty() ? source : buckets.findOwn(caller, request.getTargetBucket());
        Selection selection = new Selection(request.getPrefix(), request.getSingleKey());
        boolean inPlace = target.name().equals(source.name());
        if (request.getOptions().getDryRun()) {
            require(caller, selection.toCompare(source));
            require(caller, inPlace ? List.of() : toList(target, selection.prefix(), false));
        } else {
            require(caller, selection.toBringBack(source, target));
            if (inPlace) {
                require(caller, HistoryPermission.of(OBJECT_DELETE, selection.in(target)));
            } else {
                requireObjectsOfOtherTenants(caller, source);
            }
        }
        ChangeOptions options = options(caller, request.getOptions(), target, selection);
        return forward(
                caller,
                stub -> stub.restore(request.toBuilder().setOptions(options).build()));
    }

    private ChangeResponse undelete(ApiCaller caller, UndeleteRequest request) {
        Bucket bucket = buckets.findOwn(caller, request.getBucket());
        Selection selection = new Selection(request.getPrefix(), request.getSingleKey());
        if (request.getOptions().getDryRun()) {
            require(caller, selection.toCompare(bucket));
        } else {
            require(caller, selection.toBringBack(bucket, bucket));
        }
        ChangeOptions options = options(caller, request.getOptions(), bucket, selection);
        return forward(
                caller,
                stub -> stub.undelete(request.toBuilder().setOptions(options).build()));
    }

    private ChangeResponse undo(ApiCaller caller, UndoRequest request) {
        Bucket bucket = buckets.findOwn(caller, request.getBucket());
        Selection selection = new Selection(request.getPrefix(), request.getSingleKey());
        // The result names the keys with conflicts, so the undo itself needs this too.
        require(caller, selection.toCompare(bucket));
        if (!request.getOptions().getDryRun()) {
            require(caller, selection.toBringBack(bucket, bucket));
            require(caller, HistoryPermission.of(OBJECT_DELETE, selection.in(bucket)));
        }
        ChangeOptions options = options(caller, request.getOptions(), bucket, selection);
        return forward(
                caller,
                stub -> stub.undo(request.toBuilder().setOptions(options).build()));
    }

    private ListBurstsResponse listBursts(ApiCaller caller, ListBurstsRequest request) {
        require(caller, toList(buckets.findOwn(caller, request.getBucket()), "", true));
        return forward(caller, stub -> stub.listBursts(request)).toBuilder()
                .setAccountId(caller.user().author().accountId())
                .build();
    }

    private ListEditsResponse listEdits(ApiCaller caller, ListEditsRequest request) {
        Bucket bucket = buckets.findOwn(caller, request.getBucket());
        require(caller, new Selection(request.getKey(), true).toCompare(bucket));
        return forward(caller, stub -> stub.listEdits(request));
    }

    private ChangeResponse merge(ApiCaller caller, MergeRequest request) {
        Bucket branch = buckets.findOwn(caller, request.getBucket());
        require(caller, toList(branch, "", false));
        Bucket target = buckets.findOwn(
                caller, request.getTargetBucket().isEmpty() ? baseOf(caller, branch) : request.getTargetBucket());
        require(caller, toList(target, "", false));
        if (!request.getOptions().getDryRun()) {
            require(caller, HistoryPermission.of(BUCKET_MERGE, new Resource.OfBucket(target)));
            require(caller, HistoryPermission.toRead(allKeys(branch)));
            requireObjectsOfOtherTenants(caller, branch);
            require(caller, HistoryPermission.toWrite(allKeys(target)));
            require(caller, HistoryPermission.of(OBJECT_DELETE, allKeys(target)));
        }
        ChangeOptions options = options(caller, request.getOptions(), target, new Selection("", false));
        return forward(
                caller,
                stub -> stub.merge(request.toBuilder()
                        .setTargetBucket(target.name().value())
                        .setOptions(options)
                        .build()));
    }

    private String baseOf(ApiCaller caller, Bucket branch) {
        History history = historyOf(caller, branch);
        if (!history.hasBranch()) {
            throw RefusalReason.INVALID_ARGUMENT.failure("bucket '" + branch.name() + "' is not a branch");
        }
        return history.getBranch().getBaseBucket();
    }

    /** Open to all callers that can start a change. Its id is known only to them. */
    private BucketChange getChange(ApiCaller caller, GetChangeRequest request) {
        Bucket bucket = buckets.findOwn(caller, request.getBucket());
        if (!caller.allows(authorizer, BUCKET_MERGE, new Resource.OfBucket(bucket))
                && !caller.allows(authorizer, OBJECT_RESTORE, new Resource.OfSomeKey(bucket))) {
            require(caller, HistoryPermission.toDescribe(bucket));
        }
        BucketChange change = forward(caller, stub -> stub.getChange(request));
        return caller.allows(authorizer, toList(bucket, change.getPrefix(), false))
                ? change
                : change.toBuilder().clearPrefix().clearConflicts().build();
    }

    /** Needs the action that starts such a change. A stolen key of a writer must not stop the repair by others. */
    private CancelChangeResponse cancelChange(ApiCaller caller, CancelChangeRequest request) {
        Bucket bucket = describe(caller, request.getBucket());
        BucketChange change = historyOf(caller, bucket).getChangesList().stream()
                .filter(listed -> listed.getChangeId().equals(request.getChangeId()))
                .findFirst()
                .orElseThrow(() -> RefusalReason.NOT_FOUND.failure("the bucket has no change with this id"));
        require(
                caller,
                change.getKind() == BucketChange.Kind.MERGE
                        ? HistoryPermission.of(BUCKET_MERGE, new Resource.OfBucket(bucket))
                        : HistoryPermission.of(OBJECT_RESTORE, new Resource.OfAllKeys(bucket, change.getPrefix())));
        if (!change.getAuthor().getId().equals(caller.user().author().id())) {
            require(caller, HistoryPermission.of(BUCKET_MANAGE_HISTORY, new Resource.OfBucket(bucket)));
        }
        return forward(caller, stub -> stub.cancelChange(request));
    }

    private Differences diff(ApiCaller caller, DiffRequest request) {
        Bucket first = buckets.findOwn(caller, request.getBucket());
        Bucket second = request.getOtherBucket().isEmpty() ? first : buckets.findOwn(caller, request.getOtherBucket());
        require(caller, toList(first, request.getPrefix(), !request.getAt().isEmpty()));
        require(
                caller,
                toList(second, request.getPrefix(), !request.getOtherAt().isEmpty()));
        return forward(
                caller,
                stub -> stub.diff(request.toBuilder()
                        .setOtherBucket(second.name().value())
                        .build()));
    }

    private PurgeObjectResponse purgeObject(ApiCaller caller, PurgeObjectRequest request) {
        Bucket bucket = buckets.findOwn(caller, request.getBucket());
        require(caller, HistoryPermission.of(BUCKET_PURGE, new Resource.OfBucket(bucket)));
        require(caller, HistoryPermission.toDestroy(new Selection(request.getKey(), true).in(bucket)));
        String author = caller.user().author().id();
        return forward(
                caller,
                stub -> stub.purgeObject(request.toBuilder().setAuthor(author).build()));
    }

    private Snapshot createSnapshot(ApiCaller caller, CreateSnapshotRequest request) {
        Resource bucket = new Resource.OfBucket(buckets.findOwn(caller, request.getBucket()));
        require(caller, HistoryPermission.of(BUCKET_SNAPSHOT, bucket));
        if (request.hasLockedUntil()) {
            require(caller, HistoryPermission.of(HistoryPermission.LOCK_SNAPSHOT, bucket));
        }
        return forward(caller, stub -> stub.createSnapshot(request));
    }

    private Snapshot lockSnapshot(ApiCaller caller, LockSnapshotRequest request) {
        Bucket bucket = buckets.findOwn(caller, request.getBucket());
        require(caller, HistoryPermission.of(HistoryPermission.LOCK_SNAPSHOT, new Resource.OfBucket(bucket)));
        return forward(caller, stub -> stub.lockSnapshot(request));
    }

    private ListSnapshotsResponse listSnapshots(ApiCaller caller, ListSnapshotsRequest request) {
        describe(caller, request.getBucket());
        return forward(caller, stub -> stub.listSnapshots(request));
    }

    private DeleteSnapshotResponse deleteSnapshot(ApiCaller caller, DeleteSnapshotRequest request) {
        Bucket bucket = buckets.findOwn(caller, request.getBucket());
        require(caller, HistoryPermission.of(HistoryPermission.DELETE_SNAPSHOT, new Resource.OfBucket(bucket)));
        require(caller, HistoryPermission.toDestroy(allKeys(bucket)));
        return forward(caller, stub -> stub.deleteSnapshot(request));
    }

    /** The branch has its own permissions, so this is authorized like a copy of the whole bucket. */
    private CreateBranchResponse createBranch(ApiCaller caller, CreateBranchRequest request) {
        Bucket base = buckets.findOwn(caller, request.getBucket());
        BucketName name = read(request.getBranch(), BucketName::new);
        boolean past = !request.getAt().isEmpty();
        require(caller, HistoryPermission.of(BUCKET_BRANCH, new Resource.OfBucket(base)));
        require(caller, HistoryPermission.of(BUCKET_CREATE, new Resource.NewBucket(name)));
        require(caller, toList(base, "", past));
        require(caller, HistoryPermission.toRead(allKeys(base)));
        require(caller, past ? HistoryPermission.toReadPast(base, allKeys(base)) : List.of());
        requireObjectsOfOtherTenants(caller, base);
        requireInheritedAcls(caller, base);
        if (request.getCredentials()) {
            if (!request.hasExpiresAfter()) {
                throw RefusalReason.INVALID_ARGUMENT.failure(
                        "credentials need a branch that expires: set expires_after");
            }
            require(caller, BranchCredentialIssuer.permissions(base, name));
            credentials.requirePossible(caller.user(), base);
        }
        CreateBranchResponse created = changeBucket(caller, name, stub -> stub.createBranch(request));
        return request.getCredentials() ? withCredentials(caller, created) : created;
    }

    private CreateBranchResponse withCredentials(ApiCaller caller, CreateBranchResponse created) {
        Branch branch = created.getBranch();
        BranchCredentialIssuer.Credentials issued = credentials.issue(
                caller.user(),
                buckets.findOwn(caller, branch.getName()),
                Instant.ofEpochSecond(branch.getExpires().getSeconds()));
        return created.toBuilder()
                .setCredentials(BranchCredentials.newBuilder()
                        .setAccessKeyId(issued.session().accessKeyId())
                        .setSecretAccessKey(issued.session().secret())
                        .setSessionToken(issued.token())
                        .setExpires(ProtoTimestamps.message(issued.session().expires())))
                .build();
    }

    private ListBranchesResponse listBranches(ApiCaller caller, ListBranchesRequest request) {
        describe(caller, request.getBucket());
        return forward(caller, stub -> stub.listBranches(request));
    }

    private DeleteBranchResponse deleteBranch(ApiCaller caller, DeleteBranchRequest request) {
        Bucket branch = buckets.findOwn(caller, request.getBucket());
        require(caller, HistoryPermission.of(BUCKET_DELETE, new Resource.OfBucket(branch)));
        require(caller, HistoryPermission.toDestroy(allKeys(branch)));
        require(caller, HistoryPermission.of(HistoryPermission.DELETE_BRANCH, new Resource.OfBucket(branch)));
        return changeBucket(caller, branch.name(), stub -> stub.deleteBranch(request));
    }

    private ListDeletedBucketsResponse listDeletedBuckets(ApiCaller caller, ListDeletedBucketsRequest request) {
        require(caller, HistoryPermission.of(BUCKET_LIST, new Resource.Account()));
        return ListDeletedBucketsResponse.newBuilder()
                .addAllBuckets(forward(caller, stub -> stub.listDeletedBuckets(request)).getBucketsList().stream()
                        .filter(bucket -> caller.allows(
                                authorizer, BUCKET_LIST, new Resource.NewBucket(new BucketName(bucket.getName()))))
                        .toList())
                .build();
    }

    private History undeleteBucket(ApiCaller caller, UndeleteBucketRequest request) {
        BucketName name = read(request.getBucket(), BucketName::new);
        require(caller, HistoryPermission.of(HistoryPermission.UNDELETE_BUCKET, new Resource.NewBucket(name)));
        require(caller, HistoryPermission.of(BUCKET_CREATE, new Resource.NewBucket(name)));
        History history = changeBucket(caller, name, stub -> stub.undeleteBucket(request));
        return visiblePart(caller, buckets.findOwn(caller, name.value()), history);
    }

    /** The objects with a prefix, or the one with exactly this key. */
    private record Selection(String prefix, boolean singleKey) {
        Selection {
            if (singleKey || !prefix.isEmpty()) {
                read(prefix, ObjectKey::new);
            }
        }

        Resource in(Bucket bucket) {
            return singleKey
                    ? new Resource.OfObject(bucket, new ObjectKey(prefix))
                    : new Resource.OfAllKeys(bucket, prefix);
        }

        List<HistoryPermission> toCompare(Bucket bucket) {
            return singleKey ? toReadPast(bucket) : toList(bucket, prefix, true);
        }

        List<HistoryPermission> toBringBack(Bucket source, Bucket target) {
            List<HistoryPermission> needed = new ArrayList<>(HistoryPermission.of(OBJECT_RESTORE, in(target)));
            needed.addAll(toReadPast(source));
            needed.addAll(HistoryPermission.toWrite(in(target)));
            if (!singleKey && !source.name().equals(target.name())) {
                needed.addAll(toList(source, prefix, true));
            }
            return needed;
        }

        private List<HistoryPermission> toReadPast(Bucket bucket) {
            List<HistoryPermission> needed = new ArrayList<>(HistoryPermission.toReadPast(bucket, in(bucket)));
            needed.addAll(HistoryPermission.toRead(in(bucket)));
            return needed;
        }
    }

    private static Resource allKeys(Bucket bucket) {
        return new Resource.OfAllKeys(bucket, "");
    }

    static List<HistoryPermission> toList(Bucket bucket, String prefix, boolean past) {
        List<HistoryPermission> needed =
                new ArrayList<>(HistoryPermission.of(OBJECT_LIST, new Resource.OfPrefix(bucket, prefix)));
        if (past) {
            needed.addAll(HistoryPermission.toListPast(bucket, prefix));
        }
        return needed;
    }

    private Bucket describe(ApiCaller caller, String name) {
        Bucket bucket = buckets.findOwn(caller, name);
        require(caller, HistoryPermission.toDescribe(bucket));
        return bucket;
    }

    /** A branch shows the access control lists of inherited objects if they are enabled there later. */
    private void requireInheritedAcls(ApiCaller caller, Bucket base) {
        if (!authorizer.accessControlOf(base).ignoresAcls()) {
            require(caller, HistoryPermission.of(GET_ACL, allKeys(base)));
        }
    }

    /** The owner of a bucket can read the objects of other tenants only after it has disabled access control lists. */
    private void requireObjectsOfOtherTenants(ApiCaller caller, Bucket source) {
        BucketAccessControl control = authorizer.accessControlOf(source);
        if (!control.ignoresAcls()
                && (!control.acl().isPrivate() || control.policy().mayAllow("s3:PutObject"))) {
            require(caller, HistoryPermission.of(DISABLE_ACLS, new Resource.OfBucket(source)));
        }
    }

    /** Removes what concerns keys that the caller may not list. */
    private History visiblePart(ApiCaller caller, Bucket bucket, History history) {
        if (caller.allows(authorizer, toList(bucket, "", true))) {
            return history;
        }
        return history.toBuilder()
                .clearHistoryBytes()
                .clearSnapshotBytes()
                .clearMassDeletion()
                .clearChanges()
                .addAllChanges(history.getChangesList().stream()
                        .filter(change -> caller.allows(authorizer, toList(bucket, change.getPrefix(), true)))
                        .toList())
                .build();
    }

    /** Refuses the options that would have no effect, among them those of later releases. */
    private static void requireOnlyOptionsOfClients(ChangeOptions requested) {
        ChangeOptions others = requested.toBuilder()
                .clearDryRun()
                .clearPageToken()
                .clearKeepEncryption()
                .build();
        if (!others.equals(ChangeOptions.getDefaultInstance())) {
            throw RefusalReason.INVALID_ARGUMENT.failure("the only options are dry_run, page_token and keep_encryption:"
                    + " the settings of the bucket determine the retention of the objects and all restrictions");
        }
        if (!requested.getDryRun() && !requested.getPageToken().isEmpty()) {
            throw RefusalReason.INVALID_ARGUMENT.failure("only a dry run has pages: set dry_run, or remove page_token");
        }
    }

    /** Adds what the settings of the target demand of new objects, because only gateways interpret these settings. */
    private ChangeOptions options(ApiCaller caller, ChangeOptions requested, Bucket target, Selection selection) {
        requireOnlyOptionsOfClients(requested);
        ChangeOptions.Builder options =
                requested.toBuilder().setAuthor(caller.user().author().id());
        if (requested.getKeepEncryption()) {
            // Such a caller could also remove the setting for the time of the change.
            require(caller, HistoryPermission.of(SET_ENCRYPTION, new Resource.OfBucket(target)));
        } else {
            if (BucketEncryption.defaultOf(target).isPresent()) {
                options.addRestrictions(ChangeOptions.Restriction.NO_PLAIN_TEXT);
            }
            if (BucketEncryption.blocksCustomerKeys(target)) {
                options.addRestrictions(ChangeOptions.Restriction.NO_CUSTOMER_KEYS);
            }
        }
        BucketAccessControl control = authorizer.accessControlOf(target);
        if (control.ignoresAcls()) {
            options.addRestrictions(ChangeOptions.Restriction.NO_ACLS);
        } else if (!caller.allows(authorizer, HistoryPermission.of(SET_ACL, selection.in(target)))) {
            // The former access control lists could make objects public again.
            options.addRestrictions(ChangeOptions.Restriction.NO_GRANTS);
        } else if (control.publicAccessBlock().blockPublicAcls()) {
            options.addRestrictions(ChangeOptions.Restriction.NO_PUBLIC_ACLS);
        }
        if (!caller.allows(authorizer, HistoryPermission.of(BUCKET_MANAGE_HISTORY, new Resource.OfBucket(target)))) {
            options.addRestrictions(ChangeOptions.Restriction.NO_SILENT_REMOVALS);
        }
        BucketObjectLock.of(target)
                .flatMap(lock -> lock.retention(target, clock.instant()))
                .ifPresent(retention -> options.setRetainUntil(ProtoTimestamps.message(retention.until()))
                        .setComplianceMode(retention.mode() == RetentionMode.COMPLIANCE));
        return options.build();
    }

    private History historyOf(ApiCaller caller, Bucket bucket) {
        return forward(
                caller,
                stub -> stub.getHistory(GetHistoryRequest.newBuilder()
                        .setBucket(bucket.name().value())
                        .setTenantId(bucket.tenant().toString())
                        .build()));
    }

    private void require(ApiCaller caller, List<HistoryPermission> needed) {
        caller.require(authorizer, needed);
    }

    /** Invalidates the cache also after a failure, because the call may have had its effect nevertheless. */
    private <A> A changeBucket(ApiCaller caller, BucketName bucket, Function<HistoryServiceBlockingStub, A> call) {
        try {
            return forward(caller, call);
        } finally {
            listeners.bucketChanged(bucket);
        }
    }

    private <A> A forward(ApiCaller caller, Function<HistoryServiceBlockingStub, A> call) {
        return CatalogueCallExecutor.callOnce(
                () -> call.apply(metadata.withInterceptors(AuditActorContext.clientInterceptor(caller.description()))
                        .withDeadlineAfter(DEADLINE.toSeconds(), TimeUnit.SECONDS)));
    }
}
