package dev.anvil.postgres.server;

/**
 * The settings of the primary that depend on its standbys.
 *
 * @param synchronousNames the value of {@code synchronous_standby_names}
 * @param location JSON with the folders and disks of all servers, which the metadata service reports
 * @param full whether the disks of the standbys are so full that additions must be refused
 * @param smallLog whether a standby lacks room for the usual log, which it keeps until the primary's next checkpoint
 */
public record StandbySettings(String synchronousNames, String location, boolean full, boolean smallLog) {
    static final StandbySettings NONE = new StandbySettings("", "", false, false);
}
