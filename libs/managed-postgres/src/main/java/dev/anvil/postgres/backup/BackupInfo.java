package dev.anvil.postgres.backup;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * A line of {@code anvil backup list}.
 *
 * @param bytes the size of the file of the catalogue. The backups of a place share the content of their objects
 * @param objects whether the backup contains the objects, and not only the catalogue
 */
public record BackupInfo(
        String name, String place, Optional<Long> bytes, boolean objects, State state, List<String> remarks) {
    public enum State {
        COMPLETE,
        /** Some of its objects may have lost their content. */
        INCOMPLETE,
        UNFINISHED,
        /** The catalogue has a row, but the place has no file. */
        MISSING,
        /** The catalogue has no row, so it does not keep the shards. */
        UNKNOWN
    }

    /** The rows of a catalogue. */
    public record Recorded(UUID catalogue, List<BackupRows.Row> rows) {
        public List<String> names() {
            return rows.stream().map(row -> row.name().value()).toList();
        }

        public List<String> places() {
            return rows.stream().map(BackupRows.Row::place).toList();
        }
    }

    /** Joins the files of one place with the rows for it. */
    static List<BackupInfo> of(String place, PlaceFiles files, Optional<Recorded> recorded) {
        List<BackupInfo> backups = new ArrayList<>();
        Map<BackupName, Long> unknown = new HashMap<>();
        files.backups()
                .forEach((name, versions) ->
                        unknown.put(name, versions.getFirst().bytes()));
        for (BackupRows.Row row : recorded.map(Recorded::rows).orElse(List.of())) {
            Optional<Long> bytes = Optional.ofNullable(unknown.remove(row.name()));
            if (bytes.isPresent() || row.place().equals(place)) {
                backups.add(new BackupInfo(
                        row.name().value(),
                        place,
                        bytes,
                        row.hasContents(),
                        stateOf(row, bytes.isPresent() && (!row.hasContents() || files.hasIndex(row.name()))),
                        row.remarks()));
            }
        }
        unknown.forEach((name, bytes) -> backups.add(new BackupInfo(
                name.value(),
                place,
                Optional.of(bytes),
                files.hasIndex(name),
                State.UNKNOWN,
                recorded.stream()
                        .map(known -> name.isOf(known.catalogue())
                                ? "this catalogue does not know it"
                                        + (files.hasIndex(name)
                                                ? ""
                                                : ", so a sweep may delete or have deleted its shards")
                                : "it is of another catalogue")
                        .toList())));
        backups.sort(Comparator.comparing(BackupInfo::name));
        return backups;
    }

    /** Returns what an operator must know before a restore; empty if the backup is complete. */
    public static Optional<String> warning(String backup, Optional<Recorded> recorded) {
        BackupName name = BackupName.parse(backup);
        Optional<BackupRows.Row> row = recorded.stream()
                .flatMap(known -> known.rows().stream())
                .filter(known -> known.finished() && known.name().equals(name))
                .findAny();
        return row.isPresent()
                ? warning(row.get())
                : Optional.of("It is not known whether the drives still have the content of this backup's objects.");
    }

    static Optional<String> warning(BackupRows.Row row) {
        return row.isComplete()
                ? Optional.empty()
                : Optional.of("The backup is incomplete, so some of its objects may have lost their content: "
                        + String.join("; ", row.remarks()) + ".");
    }

    private static State stateOf(BackupRows.Row row, boolean hasFile) {
        if (!row.finished()) {
            return State.UNFINISHED;
        }
        if (!hasFile) {
            return State.MISSING;
        }
        return row.isComplete() ? State.COMPLETE : State.INCOMPLETE;
    }
}
