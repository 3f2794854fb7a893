package dev.anvil.model;

/**
 * Whether this process is {@code anvil up --ephemeral}, which syncs neither its drive nor its catalogue. This is
 * deliberately not a setting: no variable or file can turn off the syncs of a store that keeps data (ADR 57).
 */
public final class EphemeralMode {
    private static volatile boolean enabled;

    private EphemeralMode() {}

    /** Must be called before any service starts, and only for data that is about to be deleted. */
    public static void enable() {
        enabled = true;
    }

    public static boolean isEnabled() {
        return enabled;
    }
}
