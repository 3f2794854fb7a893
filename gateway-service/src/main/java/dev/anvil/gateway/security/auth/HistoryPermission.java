package dev.anvil.gateway.security.auth;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.policy.ConditionContext;
import java.util.ArrayList;
import java.util.List;

/**
 * One of the permissions that a call on the history of a bucket needs. Besides its own action, such a call needs those
 * of the S3 requests that would have the same effect, for every key that it can reach.
 */
public record HistoryPermission(RequiredPermission permission, Resource resource) {
    public static final RequiredPermission LOCK_SNAPSHOT = manage("s3:LockSnapshot");
    public static final RequiredPermission DELETE_SNAPSHOT = manage("s3:DeleteSnapshot");
    public static final RequiredPermission UNDELETE_BUCKET = manage("s3:UndeleteBucket");
    public static final RequiredPermission DELETE_BRANCH =
            RequiredPermission.of(ShortAction.BUCKET_BRANCH, "s3:DeleteBranch");

    /** All actions that S3 does not have. */
    public static final List<RequiredPermission> ACTIONS = List.of(
            RequiredPermission.of(ShortAction.OBJECT_READ_HISTORY),
            RequiredPermission.of(ShortAction.OBJECT_RESTORE),
            RequiredPermission.of(ShortAction.BUCKET_SNAPSHOT),
            RequiredPermission.of(ShortAction.BUCKET_BRANCH),
            RequiredPermission.of(ShortAction.BUCKET_MERGE),
            RequiredPermission.of(ShortAction.BUCKET_MANAGE_HISTORY),
            RequiredPermission.of(ShortAction.BUCKET_PURGE),
            LOCK_SNAPSHOT,
            DELETE_SNAPSHOT,
            DELETE_BRANCH,
            UNDELETE_BUCKET);

    private static RequiredPermission manage(String policyAction) {
        return RequiredPermission.of(ShortAction.BUCKET_MANAGE_HISTORY, policyAction);
    }

    public static List<HistoryPermission> of(ShortAction action, Resource resource) {
        return of(RequiredPermission.of(action), resource);
    }

    public static List<HistoryPermission> of(RequiredPermission permission, Resource resource) {
        return List.of(new HistoryPermission(permission, resource));
    }

    /** What reading the past needs in addition. In a bucket with versioning, it reveals noncurrent versions. */
    public static List<HistoryPermission> toReadPast(Bucket bucket, Resource keys) {
        List<HistoryPermission> needed = new ArrayList<>(of(ShortAction.OBJECT_READ_HISTORY, keys));
        if (bucket.versioning().wasEnabled()) {
            needed.addAll(of(RequiredPermission.ofVersion(ShortAction.OBJECT_READ), keys));
        }
        return needed;
    }

    /** What a listing of the past needs in addition. It names deleted objects, so a denial for any key applies. */
    public static List<HistoryPermission> toListPast(Bucket bucket, String prefix) {
        List<HistoryPermission> needed = new ArrayList<>(toListPastFiltered(bucket, prefix));
        needed.addAll(of(ShortAction.OBJECT_READ_HISTORY, new Resource.OfAllKeys(bucket, prefix)));
        return needed;
    }

    /** For a listing of the past that leaves out the keys whose history the caller may not read. */
    public static List<HistoryPermission> toListPastFiltered(Bucket bucket, String prefix) {
        List<HistoryPermission> needed =
                new ArrayList<>(of(ShortAction.OBJECT_READ_HISTORY, new Resource.OfPrefixAsKey(bucket, prefix)));
        if (bucket.versioning().wasEnabled()) {
            needed.addAll(of(
                    RequiredPermission.of(ShortAction.OBJECT_LIST, "s3:ListBucketVersions"),
                    new Resource.OfPrefix(bucket, prefix)));
        }
        return needed;
    }

    /** For facts about the history that name no objects, such as the times of snapshots. */
    public static List<HistoryPermission> toDescribe(Bucket bucket) {
        return of(ShortAction.OBJECT_READ_HISTORY, new Resource.OfSomeKey(bucket));
    }

    /** As for the source of CopyObject. */
    public static List<HistoryPermission> toRead(Resource keys) {
        return List.of(
                new HistoryPermission(RequiredPermission.of(ShortAction.OBJECT_READ), keys),
                new HistoryPermission(RequiredPermission.of(ShortAction.OBJECT_READ, "s3:GetObjectTagging"), keys));
    }

    /** As for the target of CopyObject. */
    public static List<HistoryPermission> toWrite(Resource keys) {
        return List.of(
                new HistoryPermission(RequiredPermission.of(ShortAction.OBJECT_WRITE), keys),
                new HistoryPermission(RequiredPermission.of(ShortAction.OBJECT_WRITE, "s3:PutObjectTagging"), keys));
    }

    /** For calls after which earlier states of objects cannot be brought back. */
    public static List<HistoryPermission> toDestroy(Resource keys) {
        return List.of(
                new HistoryPermission(RequiredPermission.of(ShortAction.OBJECT_DELETE), keys),
                new HistoryPermission(RequiredPermission.ofVersion(ShortAction.OBJECT_DELETE), keys));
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
