package dev.anvil.standalone.server;

import dev.anvil.standalone.peer.InitialTenantCreator.InitialAccessKey;
import dev.anvil.standalone.process.FolderRemover;
import dev.anvil.standalone.process.SelfLauncher;
import dev.anvil.standalone.setting.UpSettings;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What a command tells the instance besides the settings.
 *
 * @param detached whether the output is a file, which another process shows
 * @param inTerminal whether a person reads the output in a terminal
 * @param verbose whether the output includes the start of each service and the internal addresses
 * @param dataOption what suggested commands need at their end in order to reach this instance
 * @param lastExit the exit code of the crashed process that this one replaces
 * @param program starts the process of the console
 * @param temporaryFolder deletes the folder of an ephemeral store after the stop
 */
public record InstanceLaunch(
        boolean detached,
        boolean inTerminal,
        boolean verbose,
        String dataOption,
        Optional<String> lastExit,
        SelfLauncher program,
        BeforeReady beforeReady,
        Optional<FolderRemover> temporaryFolder) {
    /** Work that the command does as a client of the gateway, before the instance reports that it is ready. */
    @FunctionalInterface
    public interface BeforeReady {
        void run(UpSettings settings, Optional<InitialAccessKey> accessKey, Consumer<String> progress)
                throws IOException, InterruptedException;
    }

    /**
     * The output may be kept in the log of a container or of systemd. There, only the start that has generated the
     * secret prints it. The output of a detached instance is a file, so its launcher adds the secrets.
     */
    boolean showsSecret(Optional<InitialAccessKey> accessKey) {
        return !detached
                && (inTerminal || accessKey.filter(InitialAccessKey::isNew).isPresent());
    }

    /** Returns whether the output has a link that signs in to the console once. */
    boolean showsLink(Optional<InitialAccessKey> accessKey) {
        return showsSecret(accessKey) || (detached && lastExit.isEmpty());
    }
}
