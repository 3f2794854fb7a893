package dev.anvil.gateway.security.acl;

public record AclGrant(Grantee grantee, AclPermission permission) {
    boolean isPublic() {
        return grantee instanceof Grantee.Group group && group.isPublic();
    }
}
