package dev.anvil.gateway.protocol.s3;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.operation.object.ObjectPermissions;
import dev.anvil.gateway.security.auth.RequiredAclPermission;
import dev.anvil.gateway.security.auth.RequiredPermission;
import dev.anvil.gateway.security.auth.ShortAction;
import dev.anvil.s3.http.ReplicaHeaders;
import dev.anvil.s3.http.RequestHeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The permissions that a request needs in addition to that of its operation, as on AWS: {@code s3:PutObject} permits
 * storing content, but headers that also set tags, an access control list, retention or a legal hold need the
 * permission of the corresponding operation. In short policies, {@code object:write} includes these, but not the
 * permission to store replicas.
 */
final class AdditionalPermissions {
    /**
     * The write permission in a bucket's access control list does not include retention and legal holds, because they
     * could harm the bucket's owner.
     */
    private static final RequiredPermission ACL =
            writeRequirement("s3:PutObjectAcl", RequiredAclPermission.BUCKET_WRITE);

    private static final RequiredPermission RETENTION =
            writeRequirement("s3:PutObjectRetention", RequiredAclPermission.NONE);
    private static final RequiredPermission LEGAL_HOLD =
            writeRequirement("s3:PutObjectLegalHold", RequiredAclPermission.NONE);
    private static final RequiredPermission REPLICA = RequiredPermission.of(ShortAction.OBJECT_REPLICATE);
    private static final RequiredPermission DELETE_MARKER_REPLICA =
            RequiredPermission.of(ShortAction.OBJECT_REPLICATE, "s3:ReplicateDelete");

    /** The canned lists that only grant access to the uploader and the bucket's owner. */
    private static final Set<String> OWNER_ONLY_ACLS =
            Set.of("private", "bucket-owner-read", "bucket-owner-full-control");

    private AdditionalPermissions() {}

    static List<RequiredPermission> of(S3RequestContext context, Bucket bucket, boolean hasVersionId) {
        return switch (context.operation()) {
            case PUT_OBJECT, COPY_OBJECT, CREATE_MULTIPART_UPLOAD -> ofUpload(context.headers(), bucket);
            case DELETE_OBJECT ->
                ReplicaHeaders.areOfDeleteMarker(context.headers()) ? List.of(DELETE_MARKER_REPLICA) : List.of();
            case GET_OBJECT_ATTRIBUTES ->
                List.of(S3Operation.GET_OBJECT.permission().requirement(ShortAction.OBJECT_READ, hasVersionId));
            default -> List.of();
        };
    }

    static List<RequiredPermission> ofReplicas() {
        return List.of(REPLICA, DELETE_MARKER_REPLICA);
    }

    private static List<RequiredPermission> ofUpload(RequestHeaders headers, Bucket bucket) {
        List<RequiredPermission> requirements = new ArrayList<>(0);
        if (headers.contains("x-amz-tagging") || headers.contains(ReplicaHeaders.TAGS_CHANGED)) {
            requirements.add(ObjectPermissions.WRITE_TAGS);
        }
        if (grantsToOthers(headers, bucket)) {
            requirements.add(ACL);
        }
        if (headers.contains("x-amz-object-lock-mode")
                || headers.contains("x-amz-object-lock-retain-until-date")
                || headers.contains(ReplicaHeaders.RETENTION_CHANGED)) {
            requirements.add(RETENTION);
        }
        if (headers.contains("x-amz-object-lock-legal-hold") || headers.contains(ReplicaHeaders.LEGAL_HOLD_CHANGED)) {
            requirements.add(LEGAL_HOLD);
        }
        if (ReplicaHeaders.areIn(headers)) {
            requirements.add(REPLICA);
        }
        return requirements;
    }

    /**
     * Policies commonly allow {@code s3:PutObject} on the condition that the uploader grants full control to the
     * bucket's owner. Such a list needs no further permission.
     */
    private static boolean grantsToOthers(RequestHeaders headers, Bucket bucket) {
        String cannedAcl = headers.get("x-amz-acl");
        if (cannedAcl != null && !OWNER_ONLY_ACLS.contains(cannedAcl)) {
            return true;
        }
        for (String grantees : headers.withPrefix("x-amz-grant-").values()) {
            for (String grantee : grantees.split(",", -1)) {
                if (!grantee.replace("\"", "").strip().equals("id=" + bucket.ownerId())) {
                    return true;
                }
            }
        }
        return false;
    }

    private static RequiredPermission writeRequirement(String policyAction, RequiredAclPermission acl) {
        return new RequiredPermission(ShortAction.OBJECT_WRITE, policyAction, acl, false);
    }
}
