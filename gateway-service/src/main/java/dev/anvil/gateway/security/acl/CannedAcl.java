package dev.anvil.gateway.security.acl;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Predefined access control lists. */
public enum CannedAcl {
    PRIVATE,
    PUBLIC_READ,
    PUBLIC_READ_WRITE,
    AUTHENTICATED_READ,
    BUCKET_OWNER_READ,
    BUCKET_OWNER_FULL_CONTROL,
    LOG_DELIVERY_WRITE,
    AWS_EXEC_READ;

    public static Optional<CannedAcl> of(String name) {
        return Arrays.stream(values())
                .filter(acl -> acl.headerValue().equals(name))
                .findFirst();
    }

    /** The value of the header {@code x-amz-acl}. */
    public String headerValue() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Grants to groups come first, then those to the owner, then those to the bucket's owner. */
    public Acl of(Grantee.User owner, Grantee.User bucketOwner) {
        List<AclGrant> grants = new ArrayList<>();
        switch (this) {
            case PUBLIC_READ -> grants.add(new AclGrant(Grantee.Group.ALL_USERS, AclPermission.READ));
            case PUBLIC_READ_WRITE -> {
                grants.add(new AclGrant(Grantee.Group.ALL_USERS, AclPermission.READ));
                grants.add(new AclGrant(Grantee.Group.ALL_USERS, AclPermission.WRITE));
            }
            case AUTHENTICATED_READ -> grants.add(new AclGrant(Grantee.Group.AUTHENTICATED_USERS, AclPermission.READ));
            case LOG_DELIVERY_WRITE -> {
                grants.add(new AclGrant(Grantee.Group.LOG_DELIVERY, AclPermission.WRITE));
                grants.add(new AclGrant(Grantee.Group.LOG_DELIVERY, AclPermission.READ_ACP));
            }
            case PRIVATE, BUCKET_OWNER_READ, BUCKET_OWNER_FULL_CONTROL, AWS_EXEC_READ -> {}
        }
        grants.add(new AclGrant(owner, AclPermission.FULL_CONTROL));
        if (!owner.id().equals(bucketOwner.id())) {
            if (this == BUCKET_OWNER_READ) {
                grants.add(new AclGrant(bucketOwner, AclPermission.READ));
            } else if (this == BUCKET_OWNER_FULL_CONTROL) {
                grants.add(new AclGrant(bucketOwner, AclPermission.FULL_CONTROL));
            }
        }
        return new Acl(owner, grants);
    }
}
