package dev.anvil.cli.object;

import dev.anvil.cli.connection.CacheFolder;
import dev.anvil.datafolder.EnvFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Optional;

/**
 * Stores the ids of running uploads, so that the same command can resume them. If the file has changed, a new upload is
 * started.
 */
final class ResumableUploads {
    private static final String UPLOAD_ID = "UPLOAD_ID";

    private final CacheFolder folder;

    ResumableUploads(Map<String, String> environment) {
        this.folder = CacheFolder.of(environment, "uploads");
    }

    /** Returns the entry for the upload of a file to a target. */
    Path entry(String server, TransferLocation.Remote target, Path source, UploadPartSizes sizes) throws IOException {
        // Another content can have the same size and time of modification, but not the same time of its status.
        Object changed = Files.getAttribute(source, "unix:ctime");
        FileTime modified = Files.getLastModifiedTime(source);
        String identity =
                server + "\n" + target + "\n" + source.toRealPath() + "\n" + sizes + "\n" + modified + "\n" + changed;
        return folder.file(identity, ".env");
    }

    Optional<String> find(Path entry) throws IOException {
        return Files.exists(entry) ? EnvFile.read(entry).get(UPLOAD_ID) : Optional.empty();
    }

    void save(Path entry, String uploadId) throws IOException {
        Files.createDirectories(folder.path());
        new EnvFile(Map.of(UPLOAD_ID, uploadId)).write(entry);
    }

    void delete(Path entry) throws IOException {
        Files.deleteIfExists(entry);
    }
}
