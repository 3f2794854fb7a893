package dev.anvil.gateway.security.auth;

import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.backend.cache.ParsedSettings;
import dev.anvil.gateway.security.acl.Acl;
import dev.anvil.gateway.security.acl.AclPermission;
import dev.anvil.model.BucketId;
import dev.anvil.policy.CachedConditionKeys;
import dev.anvil.policy.ConditionContext;
import dev.anvil.policy.DecisionReason;
import dev.anvil.policy.EffectivePermissions;
import dev.anvil.policy.Policy;
import dev.anvil.policy.PolicyDecision;
import dev.anvil.policy.PolicyKind;
import dev.anvil.policy.PolicyRequest;
import dev.anvil.policy.PolicyResult;
import dev.anvil.policy.RequestPrincipal;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Authorizes requests by all policies and access control lists, with the evaluation logic of AWS: an explicit denial of
 * any policy applies first. In the bucket's own account, either the caller's policies or the bucket policy must allow
 * an action, for callers of other accounts both. Permissions boundaries and session policies limit the caller's
 * policies. Otherwise access control lists decide. Everything else is denied, and also everything that the policy of
 * the access key does not allow. Only the root user of an account can change a bucket policy that denies it.
 */
@Component
public final class Authorizer {
    private static final DecisionReason NOT_PUBLIC =
            DecisionReason.of("the request has no signature, and the bucket does not allow this to everyone");
    private static final RequiredPermission DELETE_POLICY =
            RequiredPermission.of(ShortAction.BUCKET_WRITE, "s3:DeleteBucketPolicy");

    private final ParsedSettings<BucketAccessControl> accessControls = new ParsedSettings<>(BucketAccessControl::of);

    public AuthorizationDecision evaluate(AuthorizationRequest request) {
        return explain(request).decision();
    }

    public AuthorizationResult explain(AuthorizationRequest request) {
        Bucket bucket = bucketOf(request.resource());
        return bucket == null ? evaluateCallerPolicies(request) : evaluateInBucket(request, bucket);
    }

    /** Describes a request that {@link #explain} has not allowed. */
    public Denial denial(AuthorizationRequest request, AuthorizationResult result) {
        String action = request.requirement().policyAction();
        DecisionReason reason = result.reason();
        boolean implicit = reason.equals(PolicyResult.NO_MATCH.reason());
        if (!(request.caller() instanceof Caller.User user)) {
            return new Denial(action, request.resource(), implicit ? NOT_PUBLIC : reason, false);
        }
        if (!isWithinTenant(user, request.resource())) {
            return new Denial(action, request.resource(), reason, false);
        }
        if (implicit
                && !user.permissions()
                        .limitsAllow(policyRequest(request, CachedConditionKeys.of(request.conditionKeys())))) {
            return new Denial(action, request.resource(), PolicyResult.OUTSIDE_LIMITS.reason(), false);
        }
        return new Denial(action, request.resource(), reason, implicit, lockOutAdvice(user, request, reason));
    }

    /**
     * Returns the way out for a caller who could delete the bucket policy if this policy did not deny it. Requests for
     * objects get none, because their error must not reveal whether the object exists.
     */
    private @Nullable String lockOutAdvice(Caller.User user, AuthorizationRequest request, DecisionReason reason) {
        Bucket bucket = bucketOf(request.resource());
        if (bucket == null || reason.kind() != PolicyKind.BUCKET || request.resource() instanceof Resource.OfObject) {
            return null;
        }
        Resource target = new Resource.OfBucket(bucket);
        if (!callerPoliciesAllow(user, DELETE_POLICY, target, request.conditionKeys())
                || allows(user, DELETE_POLICY, target, request.conditionKeys())) {
            return null;
        }
        return "The bucket policy denies this, and also its own deletion. A super-admin can delete it with"
                + " 'anvil admin buckets delete-policy " + bucket.name() + "'";
    }

    /** Describes an action that {@link #allows(Caller, RequiredPermission, Resource, ConditionContext)} has refused. */
    public Denial denial(
            Caller caller, RequiredPermission requirement, Resource resource, ConditionContext conditionKeys) {
        AuthorizationRequest request = new AuthorizationRequest(
                caller,
                requirement,
                resource,
                caller instanceof Caller.User user ? conditions(user, resource, conditionKeys) : conditionKeys);
        AuthorizationResult result = explain(request);
        return denial(
                request,
                result.decision() == AuthorizationDecision.ALLOWED ? AuthorizationResult.NO_PERMISSION : result);
    }

    /**
     * Evaluates the policies of the caller for an action of another service, such as {@code iam:CreateUser}.
     *
     * @param resource the ARN of the resource
     * @param conditionKeys the condition keys of the request, without those of the caller
     */
    public static AuthorizationResult explain(
            Caller.User caller, String action, String resource, ConditionContext conditionKeys) {
        return toResult(caller.permissions()
                .evaluate(new PolicyRequest(
                        caller.principal(), action, resource, withCallerKeys(caller, conditionKeys))));
    }

    /**
     * Returns whether the policies of the caller allow an action of another service.
     *
     * @param resource an ARN; with an asterisk at the end, the action must be allowed for some ARN with this prefix
     * @param conditionKeys the condition keys of the request, without those of the caller
     */
    public static boolean allows(Caller.User caller, String action, String resource, ConditionContext conditionKeys) {
        boolean isPrefix = resource.endsWith("*");
        PolicyRequest policyRequest = new PolicyRequest(
                caller.principal(),
                action,
                isPrefix ? resource.substring(0, resource.length() - 1) : resource,
                isPrefix ? PolicyRequest.Keys.SOME : PolicyRequest.Keys.EXACT,
                CachedConditionKeys.of(withCallerKeys(caller, conditionKeys)));
        return toResult(caller.permissions().evaluate(policyRequest)).decision() == AuthorizationDecision.ALLOWED;
    }

    /** Returns whether a policy denies the caller an action of another service, or its key or session excludes it. */
    public static boolean denies(Caller.User caller, String action, String resource, ConditionContext conditionKeys) {
        PolicyRequest request =
                new PolicyRequest(caller.principal(), action, resource, withCallerKeys(caller, conditionKeys));
        return caller.permissions().evaluate(request).decision() == PolicyDecision.DENIED;
    }

    /** Returns whether the policies of a caller and the policy of a resource together allow an action. */
    public static boolean isAllowed(
            EffectivePermissions permissions, Policy resourcePolicy, boolean sameAccount, PolicyRequest policyRequest) {
        PolicyDecision callerDecision = permissions.evaluate(policyRequest).decision();
        return callerDecision != PolicyDecision.DENIED
                && isAllowed(
                        permissions,
                        callerDecision != PolicyDecision.NO_MATCH,
                        resourcePolicy.decide(policyRequest),
                        sameAccount,
                        policyRequest);
    }

    /** In the same account, the policy of the resource can allow an action without a policy of the caller. */
    private static boolean isAllowed(
            EffectivePermissions permissions,
            boolean callerAllowed,
            PolicyDecision resourceDecision,
            boolean sameAccount,
            PolicyRequest policyRequest) {
        return switch (resourceDecision) {
            case DENIED, NO_MATCH -> false;
            case ALLOWED_TO_ACCOUNT -> callerAllowed;
            case ALLOWED -> callerAllowed || sameAccount && permissions.limitsAllow(policyRequest);
            case ALLOWED_TO_CALLER -> callerAllowed || sameAccount;
        };
    }

    /**
     * For APIs that do not give access to buckets of other tenants: the caller's policies must allow the action, and
     * the bucket policy can deny it.
     *
     * @param conditionKeys the condition keys of the request, without those of the caller
     */
    public boolean allows(
            Caller caller, RequiredPermission requirement, Resource resource, ConditionContext conditionKeys) {
        if (!(caller instanceof Caller.User user) || !isWithinTenant(user, resource)) {
            return false;
        }
        return evaluate(new AuthorizationRequest(
                        user, requirement, resource, conditions(user, resource, conditionKeys)))
                == AuthorizationDecision.ALLOWED;
    }

    /** Returns whether the caller has no credentials, or a policy that denies the action explicitly. */
    public static boolean isDenied(AuthorizationRequest request) {
        return !(request.caller() instanceof Caller.User user)
                || user.permissions()
                                .evaluate(policyRequest(request, CachedConditionKeys.of(request.conditionKeys())))
                                .decision()
                        == PolicyDecision.DENIED;
    }

    /** For an action that needs no grant of its own: whether a statement of the caller or the bucket denies it. */
    public boolean deniesExplicitly(
            Caller.User user,
            RequiredPermission requirement,
            Resource.OfPrefix listing,
            ConditionContext conditionKeys) {
        Bucket bucket = listing.bucket();
        CachedConditionKeys keys = conditionKeysOf(bucket, conditions(user, listing, conditionKeys));
        PolicyRequest request = policyRequest(new AuthorizationRequest(user, requirement, listing, keys), keys);
        return user.permissions().denyExplicitly(request)
                || accessControls.of(bucket).policy().decide(request) == PolicyDecision.DENIED;
    }

    /** Evaluates only the policies of the caller. */
    public boolean callerPoliciesAllow(
            Caller.User user, RequiredPermission requirement, Resource resource, ConditionContext conditionKeys) {
        return isWithinTenant(user, resource)
                && evaluateCallerPolicies(new AuthorizationRequest(
                                        user, requirement, resource, conditions(user, resource, conditionKeys)))
                                .decision()
                        == AuthorizationDecision.ALLOWED;
    }

    private static ConditionContext conditions(Caller.User user, Resource resource, ConditionContext conditionKeys) {
        ConditionContext allKeys = withCallerKeys(user, conditionKeys);
        return switch (resource) {
            case Resource.OfPrefix listing ->
                key -> key.equalsIgnoreCase("s3:prefix") ? List.of(listing.prefix()) : allKeys.of(key);
            default -> allKeys;
        };
    }

    private static ConditionContext withCallerKeys(Caller.User caller, ConditionContext conditionKeys) {
        ConditionContext callerKeys = new CallerConditionKeys(caller);
        return key -> {
            List<String> values = conditionKeys.of(key);
            return values.isEmpty() ? callerKeys.of(key) : values;
        };
    }

    public BucketAccessControl accessControlOf(Bucket bucket) {
        return accessControls.of(bucket);
    }

    /**
     * Adds the condition keys of the bucket. The result caches the values of conditions, so it should be used for all
     * decisions about one request.
     */
    public CachedConditionKeys conditionKeysOf(Bucket bucket, ConditionContext conditionKeys) {
        return conditionKeys instanceof CachedConditionKeys cached
                ? cached
                : CachedConditionKeys.of(
                        new BucketConditionKeys(bucket.id(), accessControls.of(bucket), conditionKeys));
    }

    public static boolean isBucketOwner(Caller caller, Bucket bucket) {
        return caller instanceof Caller.User user
                && bucket.isOwnedBy(user.tenant().id());
    }

    private static boolean isRoot(Caller caller) {
        return caller instanceof Caller.User user && user.root();
    }

    private static boolean isWithinTenant(Caller.User user, Resource resource) {
        Bucket bucket = bucketOf(resource);
        return bucket == null || isBucketOwner(user, bucket);
    }

    static @Nullable Bucket bucketOf(Resource resource) {
        return switch (resource) {
            case Resource.Account _, Resource.NewBucket _ -> null;
            case Resource.OfBucket target -> target.bucket();
            case Resource.OfPrefix prefix -> prefix.bucket();
            case Resource.OfObject object -> object.bucket();
            case Resource.OfSomeKey someKey -> someKey.bucket();
            case Resource.OfAllKeys keys -> keys.bucket();
            case Resource.OfPrefixAsKey prefix -> prefix.bucket();
        };
    }

    static String arnOf(Resource resource) {
        return switch (resource) {
            case Resource.Account _ -> Resource.ARN + "*";
            case Resource.NewBucket newBucket -> Resource.ARN + newBucket.name().value();
            case Resource.OfBucket target ->
                Resource.ARN + target.bucket().name().value();
            case Resource.OfPrefix prefix ->
                Resource.ARN + prefix.bucket().name().value();
            case Resource.OfObject object ->
                Resource.ARN + object.bucket().name().value() + "/"
                        + object.key().value();
            case Resource.OfSomeKey someKey ->
                Resource.ARN + someKey.bucket().name().value() + "/";
            case Resource.OfAllKeys keys -> Resource.ARN + keys.bucket().name() + "/" + keys.prefix();
            case Resource.OfPrefixAsKey prefix -> Resource.ARN + prefix.bucket().name() + "/" + prefix.prefix();
        };
    }

    private static AuthorizationResult evaluateCallerPolicies(AuthorizationRequest request) {
        return request.caller() instanceof Caller.User user
                ? toResult(user.permissions()
                        .evaluate(policyRequest(request, CachedConditionKeys.of(request.conditionKeys()))))
                : AuthorizationResult.NO_PERMISSION;
    }

    private static PolicyRequest policyRequest(AuthorizationRequest request, CachedConditionKeys conditionKeys) {
        return new PolicyRequest(
                request.caller() instanceof Caller.User user ? user.principal() : RequestPrincipal.ANONYMOUS,
                request.requirement().policyAction(),
                arnOf(request.resource()),
                switch (request.resource()) {
                    case Resource.OfSomeKey _ -> PolicyRequest.Keys.SOME;
                    case Resource.OfAllKeys _ -> PolicyRequest.Keys.ALL;
                    default -> PolicyRequest.Keys.EXACT;
                },
                conditionKeys);
    }

    private static AuthorizationResult toResult(PolicyResult result) {
        return switch (result.decision()) {
            case DENIED, NO_MATCH -> AuthorizationResult.denied(result.reason());
            case ALLOWED, ALLOWED_TO_CALLER, ALLOWED_TO_ACCOUNT -> AuthorizationResult.allowed(result.reason());
        };
    }

    private AuthorizationResult evaluateInBucket(AuthorizationRequest request, Bucket bucket) {
        BucketAccessControl accessControl = accessControls.of(bucket);
        RequiredPermission requirement = request.requirement();
        boolean sameAccount = isBucketOwner(request.caller(), bucket);
        EffectivePermissions permissions =
                request.caller() instanceof Caller.User user ? user.permissions() : EffectivePermissions.NONE;
        if (requirement.dependsOnObject()
                && request.object() instanceof ObjectLookupState.NotLookedUp
                && (accessControl.policy().dependsOnObjectOrBody() || permissions.dependsOnObjectOrBody())) {
            return AuthorizationResult.DEPENDS;
        }
        PolicyRequest policyRequest = policyRequest(request, conditionKeysOf(bucket, request.conditionKeys()));
        PolicyResult callerResult = permissions.evaluate(policyRequest);
        if (callerResult.decision() == PolicyDecision.DENIED) {
            return AuthorizationResult.denied(callerResult.reason());
        }
        boolean callerAllowed = callerResult.decision() != PolicyDecision.NO_MATCH;
        if (sameAccount && callerAllowed && isRoot(request.caller()) && requirement.isBucketPolicyAction()) {
            return AuthorizationResult.allowed(callerResult.reason());
        }
        if (requirement.action().concernsHistory()
                && (!sameAccount || (!callerAllowed && accessControl.policy().isPublic()))) {
            return AuthorizationResult.HISTORY_IS_PRIVATE;
        }
        PolicyResult bucketResult = accessControl.evaluate(policyRequest, sameAccount);
        boolean allowed = bucketResult.decision() != PolicyDecision.NO_MATCH
                && bucketResult.decision() != PolicyDecision.DENIED
                && (request.caller() instanceof Caller.Anonymous
                        || isAllowed(permissions, callerAllowed, bucketResult.decision(), sameAccount, policyRequest));
        if (allowed || bucketResult.decision() == PolicyDecision.DENIED) {
            return new AuthorizationResult(
                    allowed ? AuthorizationDecision.ALLOWED : AuthorizationDecision.DENIED, bucketResult.reason());
        }
        if (sameAccount && callerAllowed) {
            return evaluateForBucketOwner(request, accessControl, bucket, callerResult.reason());
        }
        boolean otherAccountWithoutPolicy = request.caller() instanceof Caller.User && !sameAccount && !callerAllowed;
        AuthorizationResult aclResult = otherAccountWithoutPolicy || accessControl.ignoresAcls()
                ? AuthorizationResult.NO_PERMISSION
                : evaluateAcls(request, accessControl, sameAccount);
        if (aclResult.decision() != AuthorizationDecision.DENIED) {
            return aclResult;
        }
        return callerAllowed
                ? AuthorizationResult.NOT_ALLOWED_BY_BUCKET
                : AuthorizationResult.denied(callerResult.reason());
    }

    /** The bucket's owner does not own objects that other tenants have written, unless the bucket's settings say so. */
    private static AuthorizationResult evaluateForBucketOwner(
            AuthorizationRequest request, BucketAccessControl accessControl, Bucket bucket, DecisionReason reason) {
        AclPermission permission = request.requirement().acl().permission();
        if (!request.requirement().acl().usesObjectAcl() || accessControl.ignoresAcls() || permission == null) {
            return AuthorizationResult.allowed(reason);
        }
        return switch (request.object()) {
            case ObjectLookupState.NotLookedUp _ -> AuthorizationResult.DEPENDS;
            case ObjectLookupState.Absent _ -> AuthorizationResult.allowed(reason);
            case ObjectLookupState.Present present -> {
                Acl acl = present.acl();
                boolean allowed = acl == null
                        || acl.isOwnedBy(bucket.ownerId())
                        || acl.allows(bucket.ownerId(), permission, accessControl.allowsPublicGrants());
                yield allowed ? AuthorizationResult.allowed(reason) : AuthorizationResult.OBJECT_OF_OTHER_ACCOUNT;
            }
        };
    }

    /** For callers of the bucket's own account, only grants to all users apply. */
    private static AuthorizationResult evaluateAcls(
            AuthorizationRequest request, BucketAccessControl accessControl, boolean sameAccount) {
        AclPermission permission = request.requirement().acl().permission();
        if (permission == null) {
            return AuthorizationResult.NO_PERMISSION;
        }
        String canonicalId = sameAccount ? null : canonicalId(request.caller());
        if (!request.requirement().acl().usesObjectAcl()) {
            return aclResult(accessControl.acl().allows(canonicalId, permission, accessControl.allowsPublicGrants()));
        }
        return switch (request.object()) {
            case ObjectLookupState.NotLookedUp _ -> AuthorizationResult.DEPENDS;
            case ObjectLookupState.Absent _ -> AuthorizationResult.NO_PERMISSION;
            case ObjectLookupState.Present present -> {
                Acl acl = present.acl();
                yield aclResult(acl != null
                        && (canonicalId != null && acl.isOwnedBy(canonicalId) && permission != AclPermission.READ
                                || acl.allows(canonicalId, permission, accessControl.allowsPublicGrants())));
            }
        };
    }

    private static AuthorizationResult aclResult(boolean allowed) {
        return allowed ? AuthorizationResult.ALLOWED_BY_ACL : AuthorizationResult.NO_PERMISSION;
    }

    private static @Nullable String canonicalId(Caller caller) {
        return caller instanceof Caller.User user ? user.tenant().canonicalId() : null;
    }

    /** Adds the condition keys for the id and the tags of a bucket. */
    private record BucketConditionKeys(BucketId id, BucketAccessControl bucket, ConditionContext delegate)
            implements ConditionContext {
        /** The prefixes that AWS and Ceph use. */
        private static final List<String> TAG_PREFIXES =
                List.of("s3:buckettag/", "aws:resourcetag/", "s3:resourcetag/");

        @Override
        public List<String> of(String key) {
            String name = key.toLowerCase(Locale.ROOT);
            if (name.equals("anvil:bucketid")) {
                return List.of(id.value().toString());
            }
            for (String prefix : TAG_PREFIXES) {
                if (name.startsWith(prefix)) {
                    return Tag.valuesOf(bucket.tags(), key.substring(prefix.length()));
                }
            }
            return delegate.of(key);
        }
    }
}
