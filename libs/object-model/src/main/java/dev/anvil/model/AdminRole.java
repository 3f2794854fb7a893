package dev.anvil.model;

import java.util.Arrays;
import java.util.Optional;

/** The role of a user or a person in the administration of the installation. */
public enum AdminRole {
    NONE("none"),
    READ_ONLY_VIEWER("read-only-viewer"),
    SUPER_ADMIN("super-admin");

    private final String label;

    AdminRole(String label) {
        this.label = label;
    }

    /** Returns the role with this name in settings and commands. */
    public static Optional<AdminRole> named(String label) {
        return Arrays.stream(values()).filter(role -> role.label.equals(label)).findFirst();
    }

    @Override
    public String toString() {
        return label;
    }
}
