package dev.anvil.datafolder;

import java.io.IOException;
import java.nio.file.Files;

/** The file with the id of the process that restarts a detached instance after a crash. */
public final class SupervisorPidFile {
    private SupervisorPidFile() {}

    /** Deletes the file, which disables the restart. Returns whether the supervisor was running. */
    public static boolean delete(DataFolder folder) throws IOException {
        boolean running = isRunning(folder);
        Files.deleteIfExists(folder.supervisor());
        return running;
    }

    public static boolean isRunning(DataFolder folder) throws IOException {
        if (!Files.exists(folder.supervisor())) {
            return false;
        }
        String pid = Files.readString(folder.supervisor()).strip();
        return pid.matches("[0-9]{1,10}")
                && ProcessHandle.of(Long.parseLong(pid)).isPresent();
    }
}
