package dev.anvil.gateway.security.auth;

import java.util.Set;

/**
 * The permission that an operation needs, in each of the three policy systems.
 *
 * @param action the action in short policies
 * @param policyAction the action in bucket policies, such as {@code s3:GetObject}
 * @param acl the permission in access control lists
 * @param dependsOnObject whether the operation checks again after looking up the object; conditions that depend on the
 * object wait until then
 */
public record RequiredPermission(
        ShortAction action, String policyAction, RequiredAclPermission acl, boolean dependsOnObject) {
    private static final Set<String> BUCKET_POLICY_ACTIONS =
            Set.of("s3:GetBucketPolicy", "s3:PutBucketPolicy", "s3:DeleteBucketPolicy");

    public RequiredPermission {
        if (acl.usesObjectAcl() && !dependsOnObject) {
            throw new IllegalArgumentException(policyAction + " requires the ACL of an object that is not loaded");
        }
    }

    /** For APIs that use only short policies. */
    public static RequiredPermission of(ShortAction action) {
        String policyAction = switch (action) {
            case BUCKET_CREATE -> "s3:CreateBucket";
            case BUCKET_READ -> "s3:GetBucketLocation";
            case BUCKET_WRITE -> "s3:PutBucketPolicy";
            case BUCKET_DELETE -> "s3:DeleteBucket";
            case BUCKET_LIST -> "s3:ListAllMyBuckets";
            case OBJECT_READ -> "s3:GetObject";
            case OBJECT_WRITE -> "s3:PutObject";
            case OBJECT_DELETE -> "s3:DeleteObject";
            case OBJECT_LIST -> "s3:ListBucket";
            case OBJECT_BYPASS_GOVERNANCE -> "s3:BypassGovernanceRetention";
            case OBJECT_REPLICATE -> "s3:ReplicateObject";
            case OBJECT_READ_HISTORY -> "s3:GetObjectHistory";
            case OBJECT_RESTORE -> "s3:RestoreFromHistory";
            case BUCKET_SNAPSHOT -> "s3:CreateSnapshot";
            case BUCKET_BRANCH -> "s3:CreateBranch";
            case BUCKET_MERGE -> "s3:MergeBranch";
            case BUCKET_MANAGE_HISTORY -> "s3:PutHistorySettings";
            case BUCKET_PURGE -> "s3:PurgeHistory";
        };
        return of(action, policyAction);
    }

    /** For reading or deleting the version that a request names, which bucket policies can deny separately. */
    public static RequiredPermission ofVersion(ShortAction action) {
        return of(action, of(action).policyAction() + "Version");
    }

    public static RequiredPermission of(ShortAction action, String policyAction) {
        return new RequiredPermission(action, policyAction, RequiredAclPermission.NONE, false);
    }

    /**
     * Returns whether the action reads or changes the bucket policy itself. A bucket policy cannot deny these actions
     * to the root user of the bucket's account.
     */
    boolean isBucketPolicyAction() {
        return BUCKET_POLICY_ACTIONS.contains(policyAction);
    }
}
