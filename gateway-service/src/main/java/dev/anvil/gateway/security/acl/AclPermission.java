package dev.anvil.gateway.security.acl;

/** The permissions that a grant can contain. */
public enum AclPermission {
    READ,
    WRITE,
    READ_ACP,
    WRITE_ACP,
    FULL_CONTROL;

    boolean includes(AclPermission permission) {
        return this == permission || this == FULL_CONTROL;
    }
}
