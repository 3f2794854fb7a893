package dev.anvil.storage.engine;

import dev.anvil.storage.engine.disk.DriveDirectory;
import java.io.IOException;
import java.util.List;

/** A segment number that only grows. It is the name of an empty file, so it outlasts a rebuild of the index. */
final class StoredNumber {
    private final DriveDirectory directory;
    private final String prefix;
    private int value;

    private StoredNumber(DriveDirectory directory, String prefix, List<String> names) {
        this.directory = directory;
        this.prefix = prefix;
        value = names.stream()
                .filter(name -> name.startsWith(prefix) && name.matches(prefix + "([1-9]\\d{0,8}|1\\d{9})"))
                .mapToInt(name -> Integer.parseInt(name.substring(prefix.length())))
                .max()
                .orElse(0);
    }

    /**
     * The first segment that may record the deletion of a shard that is not wiped yet. Without this number, a rebuild
     * would cause all dead records to be wiped again.
     */
    static StoredNumber wiped(DriveDirectory directory, List<String> names) {
        return new StoredNumber(directory, "wiped-", names);
    }

    /**
     * The last segment that was begun. If its file is missing at a start, a new segment must not take its name: the
     * file may be put back.
     */
    static StoredNumber newest(DriveDirectory directory, List<String> names) {
        return new StoredNumber(directory, "newest-", names);
    }

    int value() {
        return value;
    }

    /** The new value is durable after the next {@link DriveDirectory#syncDirectory()}. */
    void advanceTo(int next) throws IOException {
        if (next > value) {
            directory.create(prefix + next).close();
            int previous = value;
            value = next;
            directory.delete(prefix + previous);
        }
    }
}
