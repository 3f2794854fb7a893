package dev.anvil.standalone;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.InvokedCommandName;
import dev.anvil.model.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The data folder of a node that does not exist yet. It may contain its settings, and folders without files, such as
 * mounted disks.
 *
 * @param existing what was there before
 */
record NewNodeDataFolder(Path root, Set<Path> existing) {
    static NewNodeDataFolder require(DataFolder folder) throws IOException {
        requireWritable(folder.root().toAbsolutePath());
        if (!Files.exists(folder.root())) {
            return new NewNodeDataFolder(folder.root(), Set.of());
        }
        if (Files.exists(folder.secrets())) {
            throw new CommandFailure(folder + " already contains a node: start it with `" + InvokedCommandName.asTyped()
                    + " up --data " + folder + "`, or give a new folder with --data DIR");
        }
        try (Stream<Path> files = Files.walk(folder.root())) {
            Set<Path> existing = new HashSet<>(files.toList());
            existing.stream()
                    .filter(file -> !Files.isDirectory(file))
                    .filter(file -> !file.equals(folder.settings()) && !file.equals(folder.settingsLock()))
                    .findFirst()
                    .ifPresent(file -> {
                        throw new CommandFailure(folder + " is already in use (it contains "
                                + folder.root().relativize(file) + "): give a new folder with --data DIR");
                    });
            return new NewNodeDataFolder(folder.root(), existing);
        }
    }

    /** Checked in advance, because the invitation has been used when the folder is written. */
    private static void requireWritable(Path root) {
        Path existing = root;
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        if (!Files.isWritable(existing)) {
            throw new CommandFailure("this user cannot write to " + existing + ": create " + root
                    + " for this user, or give another folder with --data DIR");
        }
    }

    /** Deletes everything that was created since. */
    void restore() throws IOException {
        if (!Files.exists(root)) {
            return;
        }
        List<Path> created;
        try (Stream<Path> files = Files.walk(root)) {
            created = files.filter(file -> !existing.contains(file))
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
        for (Path file : created) {
            Files.deleteIfExists(file);
        }
    }
}
