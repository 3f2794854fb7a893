package dev.anvil.gateway.protocol.s3;

import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.operation.object.Requester;
import dev.anvil.gateway.security.acl.AclJsonCodec;
import dev.anvil.gateway.security.auth.AuthorizationDecision;
import dev.anvil.gateway.security.auth.AuthorizationRequest;
import dev.anvil.gateway.security.auth.AuthorizationResult;
import dev.anvil.gateway.security.auth.Authorizer;
import dev.anvil.gateway.security.auth.BucketAccessControl;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.gateway.security.auth.Denial;
import dev.anvil.gateway.security.auth.HistoryPermission;
import dev.anvil.gateway.security.auth.ObjectLookupState;
import dev.anvil.gateway.security.auth.RequiredAclPermission;
import dev.anvil.gateway.security.auth.RequiredPermission;
import dev.anvil.gateway.security.auth.Resource;
import dev.anvil.gateway.security.auth.ShortAction;
import dev.anvil.model.Author;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.UserId;
import dev.anvil.policy.CachedConditionKeys;
import dev.anvil.policy.ConditionContext;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.CpuTimeSlicer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Authorizes requests with the {@link Authorizer}: first before the handler is called, and again by the handler if the
 * decision depends on the object. Reading an object therefore needs only one look-up.
 */
@Component
public final class S3RequestAuthorizer {
    private static final RequiredPermission LIST_BUCKET =
            new RequiredPermission(ShortAction.OBJECT_LIST, "s3:ListBucket", RequiredAclPermission.BUCKET_READ, false);

    private final Authorizer authorizer;

    public S3RequestAuthorizer(Authorizer authorizer) {
        this.authorizer = authorizer;
    }

    /** Called before the body is read. Postpones decisions that depend on the object. */
    public void authorize(S3Request request) {
        S3RequestContext context = request.context();
        OperationPermission permission = context.operation().permission();
        permission.action().ifPresent(action -> {
            switch (permission.scope()) {
                case TARGET -> {
                    AuthorizationRequest authorization = authorizationRequest(context, action, targetOf(request));
                    if (context.operation() == S3Operation.LIST_BUCKETS && !Authorizer.isDenied(authorization)) {
                        // Without the permission for all buckets, BucketOperations lists those that the caller may
                        // use.
                        return;
                    }
                    refuseIfDenied(authorization);
                    if (request instanceof S3Request.OfObject object) {
                        for (RequiredPermission requirement :
                                AdditionalPermissions.of(context, object.bucket(), hasVersionId(context))) {
                            refuseIfDenied(authorization.withRequirement(requirement));
                        }
                    }
                }
                case PREFIX -> refuseIfDenied(authorizationRequest(context, action, prefixOf(request)));
                case EACH_KEY -> requireAllowedForSomeKey(request, action);
                case BY_METHOD -> {
                    Caller.User user = context.user();
                    if (request instanceof S3Request.OfBucket target
                            && !Authorizer.isBucketOwner(user, target.bucket())) {
                        throw new S3ErrorException(S3ErrorCode.ACCESS_DENIED);
                    }
                }
                case IN_FORM -> {
                    // The handler authorizes the request after it has read the form.
                }
                case NONE ->
                    throw new IllegalStateException(context.operation() + " needs " + action + " without a resource");
            }
        });
    }

    /**
     * Requires what a read of the past needs in addition to the same read of the present. The object may have got other
     * tags since, so the permission to read it must not depend on them.
     */
    public void authorizePast(S3RequestContext context, Bucket present, ObjectKey key) {
        if (context.operation() != S3Operation.PREFLIGHT_OBJECT) {
            Resource object = new Resource.OfObject(present, key);
            require(context, HistoryPermission.toReadPast(present, object));
            require(context, HistoryPermission.of(ShortAction.OBJECT_READ, object));
        }
    }

    void authorizePast(S3Request.OfBucket present) {
        S3RequestContext context = present.context();
        if (context.operation().isListing()) {
            require(
                    context,
                    HistoryPermission.toListPast(
                            present.bucket(), context.parameter("prefix").orElse("")));
        } else if (context.operation() != S3Operation.PREFLIGHT_BUCKET) {
            require(context, HistoryPermission.toDescribe(present.bucket()));
        }
    }

    private void require(S3RequestContext context, List<HistoryPermission> needed) {
        for (HistoryPermission permission : needed) {
            ConditionContext conditionKeys = permission.conditionKeys(RequestConditionKeys.of(context));
            if (!authorizer.allows(context.caller(), permission.permission(), permission.resource(), conditionKeys)) {
                Denial denial = authorizer.denial(
                        context.caller(), permission.permission(), permission.resource(), conditionKeys);
                throw new S3ErrorException(
                        S3ErrorCode.ACCESS_DENIED, "Access Denied: " + permission.denial(), denial.asCause());
            }
        }
    }

    /**
     * Called when the tags that a request of S3 Control changes are known. A denial of {@code s3:PutBucketTagging}
     * applies as well, because it protects the same tags, on which permissions can depend.
     */
    public void authorizeTagChange(S3Request.OfBucket request, ConditionContext tagKeys) {
        S3RequestContext context = request.context();
        AuthorizationRequest authorization = new AuthorizationRequest(
                context.caller(),
                context.operation().permission().requirement(ShortAction.BUCKET_WRITE, false),
                new Resource.OfBucket(request.bucket()),
                tagKeys.and(RequestConditionKeys.of(context)));
        refuseIfDenied(authorization);
        AuthorizationRequest replacement = authorization.withRequirement(
                S3Operation.PUT_BUCKET_TAGGING.permission().requirement(ShortAction.BUCKET_WRITE, false));
        AuthorizationResult result = authorizer.explain(replacement);
        if (result.isExplicitDenial()) {
            throw authorizer.denial(replacement, result).toError();
        }
    }

    /**
     * Called when the document of a request that changes a retention or a legal hold was read.
     *
     * @return the request with this lock in its headers, from which policy conditions read it
     */
    public S3RequestContext authorizeLockChange(S3Request.OfObject request, Map<String, String> lockHeaders) {
        S3RequestContext sent = request.context();
        S3RequestContext context = sent.withHeaders(
                sent.headers().withoutPrefix("x-amz-object-lock-").with(lockHeaders));
        refuseIfDenied(authorizationRequest(context, ShortAction.OBJECT_WRITE, request.resource())
                .withObject(new ObjectLookupState.Absent(), RequestConditionKeys.of(context)));
        return context;
    }

    /** Returns whether the caller may replace the policy of the bucket, which only callers of its account can. */
    public boolean mayReplacePolicy(S3RequestContext context, Bucket bucket) {
        return authorizer.allows(
                context.caller(),
                S3Operation.PUT_BUCKET_POLICY.permission().requirement(ShortAction.BUCKET_WRITE, false),
                new Resource.OfBucket(bucket),
                RequestConditionKeys.of(context));
    }

    /** Returns whether the caller may list all buckets. Other callers see only those that they may use. */
    public boolean mayListAllBuckets(S3RequestContext context) {
        return authorizer.allows(
                context.caller(),
                RequiredPermission.of(ShortAction.BUCKET_LIST),
                new Resource.Account(),
                RequestConditionKeys.of(context));
    }

    /**
     * Returns the buckets that a listing of all buckets contains: those that the caller may list, or without the
     * permission for all buckets those whose keys the caller may list or whose region it may read, as in MinIO.
     */
    public Predicate<Bucket> visibleBuckets(S3RequestContext context, boolean all) {
        RequestConditionKeys conditionKeys = RequestConditionKeys.of(context);
        // Comparing thousands of buckets with all patterns of large policies takes seconds.
        CpuTimeSlicer slice = new CpuTimeSlicer();
        return bucket -> {
            slice.pauseIfOver();
            return all ? isListed(context, bucket, conditionKeys) : mayUse(context, bucket, conditionKeys);
        };
    }

    private boolean mayUse(S3RequestContext context, Bucket bucket, RequestConditionKeys conditionKeys) {
        return context.caller() instanceof Caller.User user
                && (authorizer.callerPoliciesAllow(user, LIST_BUCKET, new Resource.OfPrefix(bucket, ""), conditionKeys)
                        || authorizer.callerPoliciesAllow(
                                user,
                                RequiredPermission.of(ShortAction.BUCKET_READ),
                                new Resource.OfBucket(bucket),
                                conditionKeys));
    }

    private boolean isListed(S3RequestContext context, Bucket bucket, RequestConditionKeys conditionKeys) {
        return authorizer.allows(
                context.caller(),
                RequiredPermission.of(ShortAction.BUCKET_LIST),
                new Resource.OfBucket(bucket),
                conditionKeys);
    }

    /** Decides about a version that a listing has found. */
    void authorize(S3Request.OfObject request, ObjectVersion found) {
        requester(request).confirm(permissionOf(request.context()), request.bucket(), found);
        confirmAdditional(request, found);
    }

    /** Decides about the {@link AdditionalPermissions} after the object was looked up. */
    public void confirmAdditional(S3Request.OfObject request, ObjectVersion found) {
        S3RequestContext context = request.context();
        for (RequiredPermission permission :
                AdditionalPermissions.of(context, request.bucket(), hasVersionId(context))) {
            requester(request).confirm(permission, request.bucket(), found);
        }
    }

    /** Returns the permission in {@link S3Operation} that the request needs. */
    public static RequiredPermission permissionOf(S3RequestContext context) {
        OperationPermission permission = context.operation().permission();
        return permission.requirement(permission.action().orElseThrow(), hasVersionId(context));
    }

    /** Returns the caller of a request that has passed {@link #authorize}, for the operations on objects. */
    public Requester requester(S3Request.WithBucket authorized) {
        return new S3Requester(authorized);
    }

    /** Returns the settings of the bucket that affect authorization. */
    public BucketAccessControl accessControlOf(Bucket bucket) {
        return authorizer.accessControlOf(bucket);
    }

    private void refuseIfDenied(AuthorizationRequest authorization) {
        AuthorizationResult result = authorizer.explain(authorization);
        AuthorizationDecision decision = result.decision();
        boolean mayProceed = decision == AuthorizationDecision.ALLOWED
                || decision == AuthorizationDecision.DEPENDS_ON_OBJECT
                        && authorization.requirement().dependsOnObject();
        if (!mayProceed) {
            throw authorizer.denial(authorization, result).toError();
        }
    }

    /** If the caller may not do this with any key of the bucket, the body is not read. */
    private void requireAllowedForSomeKey(S3Request request, ShortAction action) {
        if (request instanceof S3Request.OfBucket bucketRequest) {
            OperationPermission permission = bucketRequest.context().operation().permission();
            CachedConditionKeys conditionKeys = authorizer.conditionKeysOf(
                    bucketRequest.bucket(), RequestConditionKeys.of(bucketRequest.context()));
            Resource someKey = new Resource.OfSomeKey(bucketRequest.bucket());
            boolean possible = Stream.of(false, true)
                    .map(hasVersionId -> new AuthorizationRequest(
                            bucketRequest.context().caller(),
                            permission.requirement(action, hasVersionId),
                            someKey,
                            conditionKeys))
                    .anyMatch(authorization -> authorizer.evaluate(authorization) == AuthorizationDecision.ALLOWED);
            if (!possible) {
                AuthorizationRequest denied = new AuthorizationRequest(
                        bucketRequest.context().caller(),
                        permission.requirement(action, false),
                        someKey,
                        conditionKeys);
                throw authorizer.denial(denied, authorizer.explain(denied)).toError();
            }
        }
    }

    private static AuthorizationRequest authorizationRequest(
            S3RequestContext context, ShortAction action, Resource resource) {
        RequiredPermission requirement = context.operation().permission().requirement(action, hasVersionId(context));
        return new AuthorizationRequest(context.caller(), requirement, resource, RequestConditionKeys.of(context));
    }

    private static boolean hasVersionId(S3RequestContext context) {
        String id = context.parameters().get("versionId");
        return id != null && !id.isEmpty();
    }

    private static Resource targetOf(S3Request request) {
        return switch (request) {
            case S3Request.OfAccount _ -> new Resource.Account();
            case S3Request.OfNewBucket newBucket -> new Resource.NewBucket(newBucket.name());
            case S3Request.OfBucket bucketRequest -> new Resource.OfBucket(bucketRequest.bucket());
            case S3Request.OfObject object -> object.resource();
        };
    }

    private static Resource prefixOf(S3Request request) {
        return request instanceof S3Request.OfBucket bucketRequest
                ? new Resource.OfPrefix(
                        bucketRequest.bucket(),
                        bucketRequest.context().parameter("prefix").orElse(""))
                : targetOf(request);
    }

    private final class S3Requester implements Requester {
        private final S3Request.WithBucket request;
        private final S3RequestContext context;

        /** The conditions are evaluated once for all keys in the body of a request. */
        private final Map<BucketId, CachedConditionKeys> cachedKeys = new HashMap<>();

        S3Requester(S3Request.WithBucket request) {
            this.request = request;
            this.context = request.context();
        }

        @Override
        public @Nullable UserId id() {
            return context.caller() instanceof Caller.User user ? user.id() : null;
        }

        @Override
        public Author author() {
            return context.caller().author();
        }

        @Override
        public void require(RequiredPermission permission, Bucket bucket, ObjectKey key) {
            boolean decided = request instanceof S3Request.OfObject own
                    && own.bucket().id().equals(bucket.id())
                    && own.key().equals(key)
                    && permissionOf(context).equals(permission);
            if (!decided) {
                refuseIfDenied(new AuthorizationRequest(
                        context.caller(),
                        permission,
                        new Resource.OfObject(bucket, key),
                        RequestConditionKeys.of(context)));
            }
        }

        @Override
        public void confirm(RequiredPermission permission, Bucket bucket, ObjectVersion found) {
            AuthorizationRequest authorization = new AuthorizationRequest(
                    context.caller(),
                    permission,
                    new Resource.OfObject(bucket, found.key()),
                    RequestConditionKeys.of(context).withTags(found.attributes().tags()),
                    new ObjectLookupState.Present(AclJsonCodec.ofObject(found.attributes())));
            AuthorizationResult result = authorizer.explain(authorization);
            if (result.decision() != AuthorizationDecision.ALLOWED) {
                throw authorizer.denial(authorization, result).toError();
            }
        }

        @Override
        public boolean allows(RequiredPermission permission, Bucket bucket, ObjectKey key) {
            CachedConditionKeys conditionKeys = cachedKeys.computeIfAbsent(
                    bucket.id(), _ -> authorizer.conditionKeysOf(bucket, RequestConditionKeys.of(context)));
            Resource object = new Resource.OfObject(bucket, key);
            return authorizer.evaluate(new AuthorizationRequest(context.caller(), permission, object, conditionKeys))
                    == AuthorizationDecision.ALLOWED;
        }

        /** As on AWS, only callers that may list the key learn that it does not exist. */
        @Override
        public S3ErrorException notFound(Bucket bucket, ObjectKey key, S3ErrorException error) {
            RequestConditionKeys conditionKeys =
                    RequestConditionKeys.of(context).asListing(key.value());
            AuthorizationRequest listing = new AuthorizationRequest(
                    context.caller(), LIST_BUCKET, new Resource.OfPrefix(bucket, key.value()), conditionKeys);
            AuthorizationResult result = authorizer.explain(listing);
            if (result.decision() == AuthorizationDecision.ALLOWED) {
                return error;
            }
            return authorizer
                    .denial(listing, result)
                    .withReason("the object does not exist, and only callers that may list it get 404")
                    .toError();
        }
    }
}
