package dev.anvil.standalone;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.InstanceLock;
import dev.anvil.datafolder.SupervisorPidFile;
import dev.anvil.model.CommandFailure;
import dev.anvil.standalone.setting.RememberedOptions;
import dev.anvil.standalone.setting.SettingsFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Restarts a detached instance so that other machines reach it. Its supervisor starts it again with the same options
 * and environment, and the address is added to the settings in the data folder.
 */
final class RestartForRemoteAccess {
    private static final long POLL_INTERVAL_MILLIS = 100;

    /** Printed by the supervisor. */
    private static final String FAILED = "anvil: ended with exit code";

    private final DataFolder folder;
    private final Duration timeout;

    RestartForRemoteAccess(DataFolder folder, Duration timeout) {
        this.folder = folder;
        this.timeout = timeout;
    }

    /** Returns when the instance is ready again. If it does not start with the address, its settings are restored. */
    void run(String address) throws IOException, InterruptedException {
        ProcessHandle instance = ProcessHandle.of(InstanceLock.holder(folder).orElseThrow())
                .orElseThrow(() -> new CommandFailure("the instance in " + folder + " has ended"));
        long printedBefore = Files.size(folder.console());
        remember(address);
        Files.deleteIfExists(folder.restart());
        Files.createFile(folder.restart());
        boolean _ = instance.destroy();
        await(address, printedBefore);
    }

    /** A slow start is no failure: it has read the address, so the settings must keep it. */
    void await(String address, long printedBefore) throws IOException, InterruptedException {
        long began = System.nanoTime();
        boolean failed = false;
        while (true) {
            boolean ready = Files.exists(folder.env());
            if (network(folder).isPresent()) {
                // After a failure, the next attempt may have read the address before it was removed.
                remember(address);
                return;
            }
            boolean late = System.nanoTime() - began > timeout.toNanos();
            boolean stopped = !SupervisorPidFile.isRunning(folder);
            if (!failed && printedSince(printedBefore).contains(FAILED)) {
                failed = true;
                SettingsFile.update(folder, file -> file.without(List.of(RememberedOptions.NETWORK)));
            } else if (failed && (ready || late || stopped)) {
                throw new CommandFailure("the instance does not start with --network " + address
                        + ", and has its earlier settings again: see " + folder.console());
            } else if (late || stopped) {
                throw new CommandFailure("the instance " + (stopped ? "was stopped" : "is still restarting")
                        + ", and keeps the address " + address + ": repeat this command when it is ready, and see "
                        + folder.console());
            }
            Thread.sleep(POLL_INTERVAL_MILLIS);
        }
    }

    private void remember(String address) throws IOException {
        SettingsFile.update(folder, file -> file.with(RememberedOptions.NETWORK, address));
    }

    private String printedSince(long start) throws IOException {
        byte[] printed = Files.readAllBytes(folder.console());
        // The file may have been rotated.
        int from = start > printed.length ? 0 : (int) start;
        return new String(printed, from, printed.length - from, StandardCharsets.UTF_8);
    }

    /** Returns the address at which others reach the instance; empty if it is not ready or not in a network. */
    static Optional<String> network(DataFolder folder) throws IOException {
        try {
            return EnvFile.read(folder.env()).get(RememberedOptions.NETWORK);
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }
}
