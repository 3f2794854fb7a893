package dev.anvil.gateway.security.acl;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** An access control list with the owner. The owner's own permissions are grants like any other. */
public record Acl(Grantee.User owner, List<AclGrant> grants) {
    public static final int MAX_GRANTS = 100;

    public Acl {
        grants = List.copyOf(grants);
    }

    /** Grants full control to the owner only. */
    public static Acl privateTo(Grantee.User owner) {
        return new Acl(owner, List.of(new AclGrant(owner, AclPermission.FULL_CONTROL)));
    }

    /**
     * Returns whether a user has a permission.
     *
     * @param user a canonical id, or null for an anonymous user
     * @param includeGroups whether grants to groups count
     */
    public boolean allows(@Nullable String user, AclPermission permission, boolean includeGroups) {
        return grants.stream()
                .anyMatch(grant ->
                        grant.permission().includes(permission) && matches(grant.grantee(), user, includeGroups));
    }

    private static boolean matches(Grantee grantee, @Nullable String user, boolean includeGroups) {
        return switch (grantee) {
            case Grantee.User grantedUser -> grantedUser.id().equals(user);
            case Grantee.Group group ->
                includeGroups
                        && switch (group) {
                            case ALL_USERS -> true;
                            case AUTHENTICATED_USERS -> user != null;
                            case LOG_DELIVERY -> false;
                        };
        };
    }

    public boolean isOwnedBy(String user) {
        return owner.id().equals(user);
    }

    public boolean isPublic() {
        return grants.stream().anyMatch(AclGrant::isPublic);
    }

    /** Returns whether only the owner has grants. */
    public boolean isPrivate() {
        return grants.stream()
                .allMatch(grant -> grant.grantee() instanceof Grantee.User user
                        && user.id().equals(owner.id()));
    }
}
