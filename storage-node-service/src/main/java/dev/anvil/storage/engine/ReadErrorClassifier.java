package dev.anvil.storage.engine;

import dev.anvil.storage.engine.disk.DriveDirectory;
import dev.anvil.storage.engine.disk.DriveFile;
import dev.anvil.storage.engine.disk.DriveProbe;
import dev.anvil.storage.engine.disk.WriteLostException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes unreadable sectors from a failed drive. Large drives lose a sector now and then; its data is lost, and
 * the rest of the drive works as before. So a read error counts as a failure of the drive only if a {@link DriveProbe}
 * fails too, or if there are too many such sectors.
 */
final class ReadErrorClassifier {
    /** More new unreadable locations within {@link #PERIOD} indicate that the drive is failing. */
    static final int MAX_ERRORS = 100;

    static final Duration PERIOD = Duration.ofHours(1);

    private record Location(String file, long offset) {}

    private final DriveDirectory directory;
    private final DriveHealth health;
    private final InstantSource clock;
    private final Map<Location, Instant> recent = new HashMap<>();

    ReadErrorClassifier(DriveDirectory directory, DriveHealth health, InstantSource clock) {
        this.directory = directory;
        this.health = health;
        this.clock = clock;
    }

    /**
     * Opens a file while the drive is loading. Returns null if the file is damaged while the rest of the drive works.
     */
    @Nullable
    DriveFile openUnlessDamaged(String name) throws IOException {
        try {
            return directory.open(name);
        } catch (IOException e) {
            if (!mayBeDamage(e) || opensForReading(name)) {
                throw e;
            }
            add(name, 0, e);
            return null;
        }
    }

    private boolean opensForReading(String name) {
        try (DriveFile _ = directory.openReadOnly(name)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /** The other errors say nothing about the shards. A missing file causes a rebuild when the drive is reopened. */
    static boolean mayBeDamage(IOException e) {
        return switch (e) {
            case NoSuchFileException _, AccessDeniedException _ -> false;
            case FileSystemException other -> !String.valueOf(other.getReason()).contains("Too many open files");
            default -> false;
        };
    }

    /**
     * Records an unreadable location. Returns if only this location is affected.
     *
     * @throws StorageFailure.DriveFailed if the drive as a whole has failed
     */
    synchronized void add(String file, long offset, IOException cause) {
        String operation = "read of " + file + " at offset " + offset;
        if (health.isFailed() || cause instanceof ClosedChannelException || cause instanceof WriteLostException) {
            throw health.fail(operation, cause);
        }
        Instant now = clock.instant();
        recent.values().removeIf(at -> at.plus(PERIOD).isBefore(now));
        if (recent.containsKey(new Location(file, offset))) {
            return;
        }
        try {
            DriveProbe.run(directory);
        } catch (IOException e) {
            e.addSuppressed(cause);
            throw health.fail(operation + " and a probe after it", e);
        }
        recent.put(new Location(file, offset), now);
        if (recent.size() > MAX_ERRORS) {
            throw health.fail(
                    "more than " + MAX_ERRORS + " areas were unreadable within " + PERIOD.toMinutes() + " minutes; "
                            + operation,
                    cause);
        }
    }
}
