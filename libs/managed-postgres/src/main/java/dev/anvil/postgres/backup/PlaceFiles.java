package dev.anvil.postgres.backup;

import dev.anvil.backup.BackupPlace;
import dev.anvil.backup.BackupPlace.StoredFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The backups and indexes in a place, as their names describe them.
 *
 * @param backups the versions of each file, the newest first
 * @param indexes the newest first, with each of their versions
 */
record PlaceFiles(Map<BackupName, List<StoredFile>> backups, List<Index> indexes) {
    private static final String INDEX_EXTENSION = ".anvil-index";
    private static final Pattern INDEX = Pattern.compile("([^.]+)\\.(\\d{1,18})" + Pattern.quote(INDEX_EXTENSION));

    static final PlaceFiles NONE = new PlaceFiles(Map.of(), List.of());

    /** The index that was written with a backup. */
    record Index(BackupName backup, long generation, StoredFile file) {}

    static PlaceFiles of(BackupPlace place) throws IOException {
        Map<BackupName, List<StoredFile>> backups = new HashMap<>();
        List<Index> indexes = new ArrayList<>();
        for (StoredFile file : place.list("")) {
            BackupName.ofFile(file.path())
                    .ifPresent(name -> backups.computeIfAbsent(name, _ -> new ArrayList<>())
                            .add(file));
            Matcher index = INDEX.matcher(file.path());
            if (index.matches() && BackupName.isValid(index.group(1))) {
                indexes.add(new Index(new BackupName(index.group(1)), Long.parseLong(index.group(2)), file));
            }
        }
        indexes.sort(Comparator.comparingLong(Index::generation)
                .thenComparing(index -> index.backup().value())
                .reversed());
        return new PlaceFiles(backups, indexes);
    }

    static String indexPath(BackupName backup, long generation) {
        return backup + "." + generation + INDEX_EXTENSION;
    }

    List<Index> indexesOf(UUID catalogue) {
        return indexes.stream().filter(index -> index.backup().isOf(catalogue)).toList();
    }

    /** An index is written last, so a backup that has one contains its objects. */
    boolean hasIndex(BackupName backup) {
        return indexes.stream().anyMatch(index -> index.backup().equals(backup));
    }

    /** Returns the backups that contain their objects, the newest first. */
    List<BackupName> withContents() {
        return indexes.stream()
                .map(Index::backup)
                .filter(backups::containsKey)
                .distinct()
                .toList();
    }
}
