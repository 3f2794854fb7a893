package dev.anvil.gateway.security.auth;

import dev.anvil.gateway.security.acl.AclPermission;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The permission in an access control list that allows an operation, and whether the list of the bucket or the object
 * applies.
 */
public enum RequiredAclPermission {
    /** No access control list allows the operation. */
    NONE(false, null),
    BUCKET_READ(false, AclPermission.READ),
    BUCKET_WRITE(false, AclPermission.WRITE),
    BUCKET_READ_ACP(false, AclPermission.READ_ACP),
    BUCKET_WRITE_ACP(false, AclPermission.WRITE_ACP),
    OBJECT_READ(true, AclPermission.READ),
    OBJECT_READ_ACP(true, AclPermission.READ_ACP),
    OBJECT_WRITE_ACP(true, AclPermission.WRITE_ACP);

    private final boolean usesObjectAcl;
    private final @Nullable AclPermission permission;

    RequiredAclPermission(boolean usesObjectAcl, @Nullable AclPermission permission) {
        this.usesObjectAcl = usesObjectAcl;
        this.permission = permission;
    }

    /** Returns the constant for this permission in the list of the object or the bucket; null stands for none. */
    public static RequiredAclPermission of(@Nullable AclPermission permission, boolean usesObjectAcl) {
        return Arrays.stream(values())
                .filter(required -> required.permission == permission
                        && (permission == null || required.usesObjectAcl == usesObjectAcl))
                .findFirst()
                .orElseThrow();
    }

    boolean usesObjectAcl() {
        return usesObjectAcl;
    }

    @Nullable
    AclPermission permission() {
        return permission;
    }
}
