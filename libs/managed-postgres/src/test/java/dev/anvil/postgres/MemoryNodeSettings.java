package dev.anvil.postgres;

import dev.anvil.datafolder.DataFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The settings of a node that has created its cluster. */
public final class MemoryNodeSettings implements NodeSettings {
    private volatile boolean knowsMembers;
    private volatile boolean external;

    /** Returns the options of such a node with the included PostgreSQL. */
    public static DatabaseOptions options(
            DataFolder folder, List<String> seeds, List<Path> drives, DriveAccess access) {
        return new DatabaseOptions(
                folder,
                "",
                true,
                Optional.empty(),
                seeds,
                drives,
                false,
                System.getenv(),
                access,
                new MemoryNodeSettings());
    }

    @Override
    public boolean hasJoined() {
        return false;
    }

    @Override
    public boolean knowsMembers() {
        return knowsMembers;
    }

    @Override
    public void rememberMembers(List<String> addresses) {
        knowsMembers = true;
    }

    @Override
    public boolean hasExternalDatabases() {
        return external;
    }

    @Override
    public void rememberExternalDatabases() {
        external = true;
    }
}
