package dev.anvil.postgres.drive;

import dev.anvil.datafolder.PostgresProcesses;
import dev.anvil.postgres.DatabaseOptions;
import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.postgres.server.StandbySettings;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.Set;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Computes the settings of the primary that depend on its standbys. One of them, {@code anvil.location}, tells the
 * services where the catalogue and its copies are, so that the status can show it.
 */
final class PrimarySettings {
    /** Each change of the free space in {@code anvil.location} makes all sessions read the settings. */
    private static final int SPACE_STEPS = 200;

    private final DatabaseOptions options;
    private final StandbyDrives drives;
    private final FileStore primaryStore;
    private String address = "";
    private long reportedFreeBytes;
    private StandbySettings current;

    PrimarySettings(DatabaseOptions options, StandbyDrives drives, Quorum setting) throws IOException {
        this.options = options;
        this.drives = drives;
        this.primaryStore = Files.getFileStore(options.folder().postgres());
        this.current = compute(setting);
    }

    StandbySettings current() {
        return current;
    }

    void setAddress(String nodeAddress) {
        address = nodeAddress;
    }

    /** Passes the settings to the server if they have changed. */
    void update(EmbeddedPostgres server, Quorum setting) throws IOException, InterruptedException {
        StandbySettings computed = compute(setting);
        if (!computed.equals(current)) {
            server.configure(computed);
            current = computed;
        }
    }

    private StandbySettings compute(Quorum setting) throws IOException {
        long capacity = primaryStore.getTotalSpace();
        long free = primaryStore.getUsableSpace();
        if (reportedFreeBytes == 0 || Math.abs(free - reportedFreeBytes) > capacity / SPACE_STEPS) {
            reportedFreeBytes = free;
        }
        ObjectNode location = JsonNodeFactory.instance
                .objectNode()
                .put("host", options.nodeName())
                .put("address", address)
                .put("folder", options.folder().postgres().toString())
                .put("disk", drives.primaryDisk().name())
                .put("freeBytes", reportedFreeBytes)
                .put("capacityBytes", capacity)
                .put("wantedStandbys", drives.wantedStandbys());
        ArrayNode standbys = location.putArray("standbys");
        drives.active()
                .forEach(standby -> standbys.addObject()
                        .put("name", standby.name())
                        .put("progress", standby.server().progress())
                        .put(
                                "folder",
                                standby.drive()
                                        .realFolder()
                                        .resolve(PostgresProcesses.STANDBY_FOLDER)
                                        .toString())
                        .put("disk", standby.drive().disk().name()));
        Set<String> withSpace = new HashSet<>(setting.standbys());
        withSpace.removeAll(drives.lowOnSpace());
        return new StandbySettings(
                setting.setting(), location.toString(), !setting.isReachedBy(withSpace), drives.needSmallLog());
    }
}
