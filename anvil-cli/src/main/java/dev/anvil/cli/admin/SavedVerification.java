package dev.anvil.cli.admin;

import dev.anvil.cli.connection.CacheFolder;
import dev.anvil.client.BlobVerification;
import dev.anvil.model.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;

/** The file with the progress of {@code anvil admin verify --contents} for one server. */
final class SavedVerification {
    private final CacheFolder folder;
    private final Path file;
    private boolean unwritable;

    SavedVerification(Map<String, String> environment, String server) {
        this.folder = CacheFolder.of(environment, "verifications");
        this.file = folder.file(server, ".progress");
    }

    void restore(BlobVerification blobs) {
        try {
            blobs.restore(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new CommandFailure(
                    "no interrupted verification of this server can be read from " + file
                            + ": start one with `anvil admin verify --contents`",
                    e);
        }
    }

    /** A container may have no writable folder, which must not prevent the verification. */
    void save(BlobVerification blobs) {
        if (unwritable) {
            return;
        }
        try {
            Files.createDirectories(folder.path());
            Path next = Files.write(Files.createTempFile(folder.path(), "next", ".tmp"), blobs.save());
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            unwritable = true;
            System.err.println("Cannot save the progress for --resume; set XDG_CACHE_HOME to a writable folder: " + e);
        }
    }

    void delete() throws IOException {
        if (Files.exists(file)) {
            Files.delete(file);
        }
    }
}
