package dev.anvil.postgres.server;

/**
 * The settings of the primary that depend on its standbys.
 *
 * @param synchronousNames the value of {@code synchronous_standby_names}
 * @param location JSON with the folders and disks of all servers, which the metadata service reports
 * @param full whether the disks of the standbys are so full that additions must be refused
 * @param asStandby further lines of the settings file, for a server that can be a standby itself
 */
public record StandbySettings(String synchronousNames, String location, boolean full, String asStandby) {
    static final StandbySettings NONE = new StandbySettings("", "", false);

    public StandbySettings(String synchronousNames, String location, boolean full) {
        this(synchronousNames, location, full, "");
    }
}
