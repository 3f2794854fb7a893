package dev.anvil.client;

import dev.anvil.admin.v1.AdminRole;

/** The administrative role of an app. */
public enum AppAdminRole {
    NONE("none", AdminRole.ADMIN_ROLE_NONE),
    READ_ONLY_VIEWER("read-only-viewer", AdminRole.ADMIN_ROLE_READ_ONLY_VIEWER),
    SUPER_ADMIN("super-admin", AdminRole.ADMIN_ROLE_SUPER_ADMIN);

    private final String label;
    private final AdminRole proto;

    AppAdminRole(String label, AdminRole proto) {
        this.label = label;
        this.proto = proto;
    }

    static AppAdminRole of(AdminRole role) {
        return switch (role) {
            case ADMIN_ROLE_SUPER_ADMIN -> SUPER_ADMIN;
            case ADMIN_ROLE_READ_ONLY_VIEWER -> READ_ONLY_VIEWER;
            case ADMIN_ROLE_NONE, ADMIN_ROLE_UNSPECIFIED, UNRECOGNIZED -> NONE;
        };
    }

    AdminRole toProto() {
        return proto;
    }

    /** The name on the command line. */
    @Override
    public String toString() {
        return label;
    }
}
