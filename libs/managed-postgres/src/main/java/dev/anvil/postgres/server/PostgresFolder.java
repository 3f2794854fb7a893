package dev.anvil.postgres.server;

import dev.anvil.datafolder.PostgresProcesses;
import dev.anvil.model.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import org.springframework.util.FileSystemUtils;

/** The folder of a PostgreSQL server: of the primary in the data folder, or of a standby on a drive. */
public record PostgresFolder(Path root, Path log) {
    public PostgresFolder(Path root) {
        this(root, root.resolve("postgres.log"));
    }

    public Path data() {
        return root.resolve("data");
    }

    /** The folder in which the data is created before it is renamed to {@link #data()}. */
    public Path unfinished() {
        return root.resolve("data.new");
    }

    /** The file with the last port. Other nodes have it in their settings, so it changes only if necessary. */
    public Path port() {
        return root.resolve("port");
    }

    Path processFile() {
        return data().resolve("postmaster.pid");
    }

    /** Occupies space that PostgreSQL can use when the file system is full. */
    Path reserve() {
        return root.resolve("reserve");
    }

    Path versionFile() {
        return data().resolve("PG_VERSION");
    }

    public Path settings() {
        return data().resolve("anvil.conf");
    }

    /** Names the state of the standbys that the data deliberately replaces. The next start creates them anew. */
    public Path restored() {
        return root.resolve("restored");
    }

    /** If it exists, other machines may have newer commits, and only an election may make this server a primary. */
    public Path memberMark() {
        return data().resolve("anvil.member");
    }

    /** Has the roster of the catalogue and the log of Raft. */
    public Path member() {
        return root.resolve("member");
    }

    public Optional<ProcessHandle> process() throws IOException {
        return PostgresProcesses.in(data());
    }

    /** Renames the data first, so that a crash cannot leave a part that looks complete. */
    public void deleteData() throws IOException {
        Path deleted = root.resolve("data.deleted");
        FileSystemUtils.deleteRecursively(deleted);
        if (Files.exists(data())) {
            DurableFile.move(data(), deleted);
            FileSystemUtils.deleteRecursively(deleted);
        }
    }

    /** PostgreSQL refuses data that other users can read. */
    public static void createPrivate(Path folder) throws IOException {
        Files.createDirectories(
                folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }
}
