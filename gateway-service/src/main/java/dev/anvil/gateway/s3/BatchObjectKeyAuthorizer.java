package dev.anvil.gateway.s3;

import dev.anvil.gateway.auth.AuthorizationDecision;
import dev.anvil.gateway.auth.AuthorizationRequest;
import dev.anvil.gateway.auth.Authorizer;
import dev.anvil.gateway.auth.RequiredPermission;
import dev.anvil.gateway.auth.Resource;
import dev.anvil.model.ObjectKey;
import dev.anvil.policy.CachedConditionKeys;
import dev.anvil.s3.http.CpuTimeSlicer;

/** Authorizes the keys in the body of a request. The condition keys are evaluated once for all of them. */
public final class BatchObjectKeyAuthorizer {
    private final Authorizer authorizer;
    private final S3Request.OfBucket request;
    private final CachedConditionKeys conditionKeys;
    /** Comparing a thousand keys with all patterns of a large policy takes seconds. */
    private final CpuTimeSlicer slice = new CpuTimeSlicer();

    BatchObjectKeyAuthorizer(Authorizer authorizer, S3Request.OfBucket request) {
        this.authorizer = authorizer;
        this.request = request;
        this.conditionKeys = authorizer.conditionKeysOf(request.bucket(), RequestConditionKeys.of(request.context()));
    }

    public boolean allows(ObjectKey key, boolean hasVersionId) {
        OperationPermission permission = request.context().operation().permission();
        return permission
                .action()
                .map(action -> permission.requirement(action, hasVersionId))
                .filter(requirement -> allows(key, requirement))
                .isPresent();
    }

    /** Returns whether the caller may delete versions of this key with retention in governance mode. */
    public boolean mayBypassGovernance(ObjectKey key) {
        return allows(key, S3RequestAuthorizer.BYPASS_GOVERNANCE);
    }

    private boolean allows(ObjectKey key, RequiredPermission requirement) {
        slice.pauseIfOver();
        Resource object = new Resource.OfObject(request.bucket(), key);
        return authorizer.evaluate(
                        new AuthorizationRequest(request.context().caller(), requirement, object, conditionKeys))
                == AuthorizationDecision.ALLOWED;
    }
}
