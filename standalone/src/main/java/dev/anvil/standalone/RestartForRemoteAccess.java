package dev.anvil.standalone;

import dev.anvil.cli.instance.DataFolder;
import dev.anvil.cli.instance.EnvFile;
import dev.anvil.cli.instance.InstanceLock;
import dev.anvil.client.ClientFailure;
import dev.anvil.standalone.setting.PersistedStartOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Optional;

/**
 * Restarts a detached instance so that other machines reach it. Its supervisor starts it again with the same options
 * and environment, and the address is added to the settings in the data folder.
 */
final class RestartForRemoteAccess {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final long POLL_INTERVAL_MILLIS = 100;

    /** Printed by the supervisor. */
    private static final String FAILED = "anvil: ended with exit code";

    private final DataFolder folder;

    RestartForRemoteAccess(DataFolder folder) {
        this.folder = folder;
    }

    /** Returns when the instance is ready again. If it does not start with the address, its settings are restored. */
    void run(String address) throws IOException, InterruptedException {
        ProcessHandle instance = ProcessHandle.of(InstanceLock.holder(folder).orElseThrow())
                .orElseThrow(() -> new ClientFailure("the instance in " + folder + " has ended"));
        PersistedStartOptions before = PersistedStartOptions.read(folder);
        long printedBefore = Files.size(folder.console());
        before.with(PersistedStartOptions.NETWORK, address).write(folder);
        Files.deleteIfExists(folder.restart());
        Files.createFile(folder.restart());
        boolean _ = instance.destroy();
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (network(folder).isEmpty()) {
            if (System.nanoTime() > end || printedSince(printedBefore).contains(FAILED)) {
                before.write(folder);
                throw new ClientFailure("the instance does not start with --network " + address
                        + ", and starts again with its earlier settings: see " + folder.console());
            }
            Thread.sleep(POLL_INTERVAL_MILLIS);
        }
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
            return EnvFile.read(folder.env()).get(PersistedStartOptions.NETWORK);
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }
}
