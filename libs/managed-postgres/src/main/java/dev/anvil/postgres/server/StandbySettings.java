package dev.anvil.postgres.server;

/**
 * The settings of the primary that depend on its standbys.
 *
 * @param synchronousNames the value of {@code synchronous_standby_names}
 * @param location JSON with the folders and disks of all servers, which the metadata service reports
 * @param full whether the disks of the standbys are so full that additions must be refused
 */
public record StandbySettings(String synchronousNames, String location, boolean full) {
    static final StandbySettings NONE = new StandbySettings("", "", false);
}
