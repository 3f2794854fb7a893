package dev.anvil.standalone;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EphemeralFolders;
import dev.anvil.datafolder.InstanceLock;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.EphemeralMode;
import dev.anvil.standalone.process.FolderRemover;
import dev.anvil.standalone.setting.EphemeralSettings;
import dev.anvil.standalone.setting.UpOptions;
import dev.anvil.standalone.setting.UpSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;

/** Starts {@code up --ephemeral} in a new temporary folder, which does not outlive the instance (ADR 57). */
final class EphemeralStart {
    /** Tells a detached instance which folder its launcher has created. */
    static final String FOLDER_PROPERTY = "anvil.ephemeral-folder";

    private final EphemeralFolders folders;

    EphemeralStart() throws IOException {
        folders = new EphemeralFolders(System.getenv());
    }

    int detach(List<String> arguments) throws IOException, InterruptedException {
        DataFolder folder = newFolder();
        int exitCode = new DetachedProcessLauncher(folder, arguments, System.out).await();
        if (exitCode != 0) {
            new FolderRemover(folder).close();
        }
        return exitCode;
    }

    int run(UpOptions options, boolean verbose) throws IOException, InterruptedException {
        DataFolder folder = DetachedProcessLauncher.isDetached() ? folderOfLauncher() : newFolder();
        FolderRemover remover = new FolderRemover(folder);
        UpSettings settings = EphemeralSettings.read(
                folder,
                options,
                System.getenv(),
                name -> System.out.println("anvil: an ephemeral store ignores the variable " + name));
        EphemeralMode.enable();
        try {
            return UpCommand.run(settings, Optional.of(remover), verbose);
        } catch (IOException | CommandFailure e) {
            printLog(folder);
            throw e;
        }
    }

    /** The message of a failed start refers to the log, which is about to be deleted. */
    private static void printLog(DataFolder folder) throws IOException {
        if (Files.exists(folder.log())) {
            System.err.println("The start has failed. This is " + folder.log() + ", which will be deleted:");
            Files.copy(folder.log(), System.err);
        }
    }

    private DataFolder folderOfLauncher() throws IOException {
        String path = System.getProperty(FOLDER_PROPERTY);
        return folders.list().stream()
                .filter(folder -> folder.toString().equals(path))
                .findFirst()
                .orElseThrow(() -> new CommandFailure(path + " is not the folder of an ephemeral store"));
    }

    /** Also deletes folders whose remover has ended together with their instance, as in a power failure. */
    private DataFolder newFolder() throws IOException {
        for (DataFolder folder : folders.list()) {
            if (isAbandoned(folder)) {
                new FolderRemover(folder).close();
            }
        }
        return folders.create();
    }

    private static boolean isAbandoned(DataFolder folder) throws IOException {
        try {
            // An instance writes to the file after it has locked it.
            return Files.size(folder.lock()) > 0 && InstanceLock.holder(folder).isEmpty();
        } catch (NoSuchFileException _) {
            // Its instance is just starting or ending.
            return false;
        }
    }
}
