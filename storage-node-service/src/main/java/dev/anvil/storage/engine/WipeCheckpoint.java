package dev.anvil.storage.engine;

import dev.anvil.storage.engine.disk.DriveDirectory;
import java.io.IOException;
import java.util.List;

/**
 * The number of the first segment that may record the deletion of a shard that is not wiped yet. It is stored as the
 * name of an empty file, outside of the index, so that a rebuild does not cause all dead records to be wiped again.
 */
final class WipeCheckpoint {
    private static final String PREFIX = "wiped-";

    private final DriveDirectory directory;
    private int segment;

    WipeCheckpoint(DriveDirectory directory, List<String> names) {
        this.directory = directory;
        segment = names.stream()
                .filter(name -> name.startsWith(PREFIX) && name.matches(PREFIX + "([1-9]\\d{0,8}|1\\d{9})"))
                .mapToInt(name -> Integer.parseInt(name.substring(PREFIX.length())))
                .max()
                .orElse(0);
    }

    int segment() {
        return segment;
    }

    void advanceTo(int next) throws IOException {
        if (next <= segment) {
            return;
        }
        directory.create(PREFIX + next).close();
        directory.delete(PREFIX + segment);
        segment = next;
        directory.syncDirectory();
    }
}
