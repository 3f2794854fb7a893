package dev.anvil.gateway.operation.object;

import dev.anvil.gateway.security.auth.RequiredAclPermission;
import dev.anvil.gateway.security.auth.RequiredPermission;
import dev.anvil.gateway.security.auth.ShortAction;

/** The permissions that the operations on objects need. */
public final class ObjectPermissions {
    public static final RequiredPermission WRITE = toChange(ShortAction.OBJECT_WRITE, "s3:PutObject");
    public static final RequiredPermission WRITE_TAGS = toChange(ShortAction.OBJECT_WRITE, "s3:PutObjectTagging");
    public static final RequiredPermission BYPASS_GOVERNANCE =
            RequiredPermission.of(ShortAction.OBJECT_BYPASS_GOVERNANCE);

    /** For a replica that replaces an object from before versioning. No access control list grants it. */
    static final RequiredPermission REPLACE_VERSION = RequiredPermission.ofVersion(ShortAction.OBJECT_DELETE);

    private ObjectPermissions() {}

    public static RequiredPermission read(boolean hasVersionId) {
        return new RequiredPermission(
                ShortAction.OBJECT_READ,
                hasVersionId ? "s3:GetObjectVersion" : "s3:GetObject",
                RequiredAclPermission.OBJECT_READ,
                true);
    }

    static RequiredPermission readTags(boolean hasVersionId) {
        return new RequiredPermission(
                ShortAction.OBJECT_READ,
                hasVersionId ? "s3:GetObjectVersionTagging" : "s3:GetObjectTagging",
                RequiredAclPermission.NONE,
                true);
    }

    static RequiredPermission delete(boolean hasVersionId) {
        return toChange(ShortAction.OBJECT_DELETE, hasVersionId ? "s3:DeleteObjectVersion" : "s3:DeleteObject");
    }

    private static RequiredPermission toChange(ShortAction action, String policyAction) {
        return new RequiredPermission(action, policyAction, RequiredAclPermission.BUCKET_WRITE, false);
    }
}
