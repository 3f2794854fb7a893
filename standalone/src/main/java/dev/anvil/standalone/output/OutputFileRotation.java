package dev.anvil.standalone.output;

import dev.anvil.runtime.background.BackgroundTask;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the size of files that the JVM or other programs append to: a full file is copied to {@code NAME.1} and
 * truncated. Output written between the two steps is lost.
 */
public final class OutputFileRotation {
    private static final Logger LOG = LoggerFactory.getLogger(OutputFileRotation.class);
    private static final Duration INTERVAL = Duration.ofSeconds(30);
    private static final long MAX_FILE_BYTES = 10L << 20;

    private final List<Path> files;
    private final long maxFileBytes;

    OutputFileRotation(List<Path> files, long maxFileBytes) {
        this.files = List.copyOf(files);
        this.maxFileBytes = maxFileBytes;
    }

    public static BackgroundTask task(Path... files) {
        OutputFileRotation rotation = new OutputFileRotation(List.of(files), MAX_FILE_BYTES);
        return BackgroundTask.every(INTERVAL, "output-files", rotation::rotate);
    }

    void rotate() {
        for (Path file : files) {
            try {
                if (Files.exists(file) && Files.size(file) > maxFileBytes) {
                    // Keeps the permissions, because the output of a start contains credentials.
                    Files.copy(
                            file,
                            file.resolveSibling(file.getFileName() + ".1"),
                            StandardCopyOption.REPLACE_EXISTING,
                            StandardCopyOption.COPY_ATTRIBUTES);
                    FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)
                            .close();
                }
            } catch (IOException e) {
                BackgroundTask.noteFailure(e);
                LOG.warn("Cannot rotate output file {}", file, e);
            }
        }
    }
}
