package dev.anvil.datafolder;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the PostgreSQL servers of an instance. They continue to run if the instance is killed. */
public final class PostgresProcesses {
    /** The folder of a standby in the folder of its drive. */
    public static final String STANDBY_FOLDER = "catalogue";

    private PostgresProcesses() {}

    /** Returns the primary, the standbys, and the temporary servers of backups. */
    public static List<ProcessHandle> of(DataFolder folder) throws IOException {
        List<ProcessHandle> servers = new ArrayList<>();
        for (Path root :
                List.of(folder.postgres(), folder.restoring(), new DataFolder(folder.backupTest()).postgres())) {
            in(root.resolve("data")).ifPresent(servers::add);
        }
        for (Path drive : folder.existingDrives()) {
            in(drive.resolve(STANDBY_FOLDER).resolve("data")).ifPresent(servers::add);
        }
        return servers;
    }

    /** Returns the process in the pid file if it really is a server for this folder, because ids are reused. */
    public static Optional<ProcessHandle> in(Path data) throws IOException {
        Path file = data.resolve("postmaster.pid");
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        String pid;
        try {
            pid = Files.readString(file, StandardCharsets.ISO_8859_1)
                    .lines()
                    .findFirst()
                    .orElse("")
                    .strip();
        } catch (NoSuchFileException _) {
            // The server has just ended.
            return Optional.empty();
        }
        if (!pid.matches("[0-9]{1,10}")) {
            return Optional.empty();
        }
        String realPath = data.toRealPath().toString();
        return ProcessHandle.of(Long.parseLong(pid))
                .filter(process -> process.info()
                        .commandLine()
                        .filter(line -> line.contains(data.toString()) || line.contains(realPath))
                        .isPresent());
    }
}
