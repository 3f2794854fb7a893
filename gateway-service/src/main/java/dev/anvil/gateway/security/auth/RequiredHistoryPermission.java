package dev.anvil.gateway.security.auth;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.policy.ConditionContext;
import java.util.ArrayList;
import java.util.List;

/**
 * One of the permissions that a call on the history of a bucket needs. Besides its own action, such a call needs those
 * of the S3 requests that would have the same effect, for every key that it can reach.
 */
public record RequiredHistoryPermission(RequiredPermission permission, Resource resource) {
    public static final RequiredPermission LOCK_SNAPSHOT = manage("s3:LockSnapshot");
    public static final RequiredPermission DELETE_SNAPSHOT = manage("s3:DeleteSnapshot");
    public static final RequiredPermission UNDELETE_BUCKET = manage("s3:UndeleteBucket");
    public static final RequiredPermission DELETE_BRANCH =
            RequiredPermission.of(AppPolicyAction.BUCKET_BRANCH, "s3:DeleteBranch");

    /** All actions that S3 does not have. */
    public static final List<RequiredPermission> ACTIONS = List.of(
            RequiredPermission.of(AppPolicyAction.OBJECT_READ_HISTORY),
            RequiredPermission.of(AppPolicyAction.OBJECT_RESTORE),
            RequiredPermission.of(AppPolicyAction.BUCKET_SNAPSHOT),
            RequiredPermission.of(AppPolicyAction.BUCKET_BRANCH),
            RequiredPermission.of(AppPolicyAction.BUCKET_MERGE),
            RequiredPermission.of(AppPolicyAction.BUCKET_MANAGE_HISTORY),
            RequiredPermission.of(AppPolicyAction.BUCKET_PURGE),
            LOCK_SNAPSHOT,
            DELETE_SNAPSHOT,
            DELETE_BRANCH,
            UNDELETE_BUCKET);

    private static RequiredPermission manage(String policyAction) {
        return RequiredPermission.of(AppPolicyAction.BUCKET_MANAGE_HISTORY, policyAction);
    }

    public static List<RequiredHistoryPermission> of(AppPolicyAction action, Resource resource) {
        return of(RequiredPermission.of(action), resource);
    }

    public static List<RequiredHistoryPermission> of(RequiredPermission permission, Resource resource) {
        return List.of(new RequiredHistoryPermission(permission, resource));
    }

    /** What reading the past needs in addition. In a bucket with versioning, it reveals noncurrent versions. */
    public static List<RequiredHistoryPermission> toReadPast(Bucket bucket, Resource keys) {
        List<RequiredHistoryPermission> needed = new ArrayList<>(of(AppPolicyAction.OBJECT_READ_HISTORY, keys));
        if (bucket.versioning().wasEnabled()) {
            needed.addAll(of(RequiredPermission.ofVersion(AppPolicyAction.OBJECT_READ), keys));
        }
        return needed;
    }

    /** What a listing of the past needs in addition. */
    public static List<RequiredHistoryPermission> toListPast(Bucket bucket, String prefix) {
        List<RequiredHistoryPermission> needed =
                new ArrayList<>(of(AppPolicyAction.OBJECT_READ_HISTORY, new Resource.OfPrefixAsKey(bucket, prefix)));
        if (bucket.versioning().wasEnabled()) {
            needed.addAll(of(
                    RequiredPermission.of(AppPolicyAction.OBJECT_LIST, "s3:ListBucketVersions"),
                    new Resource.OfPrefix(bucket, prefix)));
        }
        return needed;
    }

    /** For facts about the history that name no objects, such as the times of snapshots. */
    public static List<RequiredHistoryPermission> toDescribe(Bucket bucket) {
        return of(AppPolicyAction.OBJECT_READ_HISTORY, new Resource.OfSomeKey(bucket));
    }

    /** As for the source of CopyObject. */
    public static List<RequiredHistoryPermission> toRead(Resource keys) {
        return List.of(
                new RequiredHistoryPermission(RequiredPermission.of(AppPolicyAction.OBJECT_READ), keys),
                new RequiredHistoryPermission(
                        RequiredPermission.of(AppPolicyAction.OBJECT_READ, "s3:GetObjectTagging"), keys));
    }

    /** As for the target of CopyObject. */
    public static List<RequiredHistoryPermission> toWrite(Resource keys) {
        return List.of(
                new RequiredHistoryPermission(RequiredPermission.of(AppPolicyAction.OBJECT_WRITE), keys),
                new RequiredHistoryPermission(
                        RequiredPermission.of(AppPolicyAction.OBJECT_WRITE, "s3:PutObjectTagging"), keys));
    }

    /** For calls after which earlier states of objects cannot be brought back. */
    public static List<RequiredHistoryPermission> toDestroy(Resource keys) {
        return List.of(
                new RequiredHistoryPermission(RequiredPermission.of(AppPolicyAction.OBJECT_DELETE), keys),
                new RequiredHistoryPermission(RequiredPermission.ofVersion(AppPolicyAction.OBJECT_DELETE), keys));
    }

    /** The objects are not looked up, so conditions on their properties cannot be decided. */
    public ConditionContext conditionKeys(ConditionContext ofRequest) {
        return switch (permission.action()) {
            case OBJECT_READ, OBJECT_READ_HISTORY -> ofRequest.withUnknownObjectTags();
            case OBJECT_WRITE -> ofRequest.withUnknownNewObject();
            default -> ofRequest;
        };
    }

    /** Returns the message for a caller that does not have this permission. */
    public String denial() {
        String arn = Authorizer.arnOf(resource);
        return "this request needs the permission " + permission.policyAction() + " ("
                + permission.action().policyName() + ") on "
                + switch (resource) {
                    case Resource.OfAllKeys _ -> "all of " + arn + "*, without exceptions";
                    case Resource.OfSomeKey _ -> "objects in " + arn;
                    case Resource.OfPrefixAsKey _ -> arn + "*";
                    default -> arn;
                };
    }
}
