package dev.anvil.gateway.protocol.s3;

import dev.anvil.gateway.security.acl.AclPermission;
import dev.anvil.gateway.security.auth.RequiredAclPermission;
import dev.anvil.gateway.security.auth.RequiredPermission;
import dev.anvil.gateway.security.auth.ShortAction;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The permission that an operation needs, and the resource that it refers to.
 *
 * @param policyAction the action in bucket policies
 * @param versionPolicyAction the action in bucket policies if the request names a version
 */
public record OperationPermission(
        Scope scope,
        @Nullable ShortAction shortAction,
        String policyAction,
        String versionPolicyAction,
        RequiredAclPermission acl,
        boolean dependsOnObject) {
    private static final String SERVICE = "s3:";

    /** The resource of the action. */
    public enum Scope {
        /** The bucket or object that the request names. */
        TARGET,
        /** The keys with the prefix that the request names. */
        PREFIX,
        /** The keys in the body; the handler checks each of them. */
        EACH_KEY,
        /** The key in a form, which also contains the signature; the handler checks both. */
        IN_FORM,
        /** Depends on the method of the history API. The handler checks it for callers of the bucket's tenant. */
        BY_METHOD,
        /** None, for preflight requests, which browsers send without a signature. */
        NONE
    }

    static OperationPermission of(ShortAction action, String policyAction) {
        return of(action, policyAction, null);
    }

    /** @param grant the permission in the bucket's access control list that also permits the operation */
    static OperationPermission of(ShortAction action, String policyAction, @Nullable AclPermission grant) {
        return new OperationPermission(
                Scope.TARGET,
                action,
                SERVICE + policyAction,
                SERVICE + policyAction,
                RequiredAclPermission.of(grant, false),
                false);
    }

    static OperationPermission afterLookup(ShortAction action, String policyAction) {
        return afterLookup(action, policyAction, null);
    }

    /**
     * The handler looks up the object and calls {@link S3RequestAuthorizer} again, as the decision can depend on
     * the object.
     *
     * @param grant the permission in the object's access control list that also permits the operation
     */
    static OperationPermission afterLookup(ShortAction action, String policyAction, @Nullable AclPermission grant) {
        return new OperationPermission(
                Scope.TARGET,
                action,
                SERVICE + policyAction,
                SERVICE + policyAction.replace("Object", "ObjectVersion"),
                RequiredAclPermission.of(grant, true),
                true);
    }

    /** The handler reads the document, on which policies can depend, and calls {@link S3RequestAuthorizer} again. */
    static OperationPermission lockChange(String policyAction) {
        String action = SERVICE + policyAction;
        return new OperationPermission(
                Scope.TARGET, ShortAction.OBJECT_WRITE, action, action, RequiredAclPermission.NONE, true);
    }

    static OperationPermission deletion(Scope scope) {
        return new OperationPermission(
                scope,
                ShortAction.OBJECT_DELETE,
                "s3:DeleteObject",
                "s3:DeleteObjectVersion",
                RequiredAclPermission.BUCKET_WRITE,
                false);
    }

    static OperationPermission listing(String policyAction) {
        return new OperationPermission(
                Scope.PREFIX,
                ShortAction.OBJECT_LIST,
                SERVICE + policyAction,
                SERVICE + policyAction,
                RequiredAclPermission.BUCKET_READ,
                false);
    }

    static OperationPermission uploadByForm() {
        return new OperationPermission(
                Scope.IN_FORM,
                ShortAction.OBJECT_WRITE,
                "s3:PutObject",
                "s3:PutObject",
                RequiredAclPermission.BUCKET_WRITE,
                false);
    }

    static OperationPermission history() {
        String action = RequiredPermission.of(ShortAction.OBJECT_READ_HISTORY).policyAction();
        return new OperationPermission(
                Scope.BY_METHOD, ShortAction.OBJECT_READ_HISTORY, action, action, RequiredAclPermission.NONE, false);
    }

    /** Browsers send preflight requests without a signature, so no policy applies to them. */
    static OperationPermission preflight() {
        return new OperationPermission(
                Scope.NONE, null, "s3:Preflight", "s3:Preflight", RequiredAclPermission.NONE, false);
    }

    public Optional<ShortAction> action() {
        return Optional.ofNullable(shortAction);
    }

    public RequiredPermission requirement(ShortAction action, boolean hasVersionId) {
        return new RequiredPermission(action, hasVersionId ? versionPolicyAction : policyAction, acl, dependsOnObject);
    }
}
