package dev.anvil.postgres.backup;

import dev.anvil.backup.BackupPlace;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.FailureMessage;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.postgres.database.DatabaseDump;
import dev.anvil.postgres.database.PostgresSession;
import dev.anvil.postgres.server.LocalServer;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Creates backups while clients are served, and deletes old ones. The caller holds the lock of the rows. A backup of
 * the catalogue alone has only the steps on the right.
 *
 * <pre>
 *   copy the live blobs, check a sample
 *                                            row: shards are kept → copy → snapshots → file
 *   copy the blobs since then, write the index
 *                                            test by a restore → row is finished → old backups are deleted
 *   prune
 * </pre>
 */
record BackupCreator(BackupEnvironment environment, DatabaseUrls databases, BackupRows rows, BackupPlace place) {
    private static final String SIZE = "select pg_database_size(current_database())";

    /** The file has no indexes, and is compressed. */
    private static final int DATABASE_BYTES_PER_FILE_BYTE = 8;

    /** Unlike in a finally block, a failure of this step does not hide an earlier one. */
    private interface Cleanup extends AutoCloseable {
        @Override
        void close() throws IOException, SQLException;
    }

    /** @param warnings what the run has found, although it has not failed */
    record Result(BackupRows.Row row, List<String> warnings) {}

    /** A failure is also recorded in the catalogue, so that the status shows it. */
    static Result create(
            BackupEnvironment environment,
            DatabaseUrls databases,
            BackupRows rows,
            Supplier<BackupPlace> opener,
            Backups.Options options,
            Consumer<String> progress)
            throws IOException, SQLException, InterruptedException {
        requireNoDrill(rows);
        try (BackupPlace place = opener.get()) {
            BackupCreator creator = new BackupCreator(environment, databases, rows, place);
            creator.discardUnfinished();
            Optional<ContentBackup> contents = options.withContents()
                    ? Optional.of(new ContentBackup(environment, databases, rows, place, progress))
                    : Optional.empty();
            try (Cleanup _ = creator::discardUnfinished) {
                creator.store(contents, options.keep(), progress);
            }
            if (!rows.areDeletionsHalted()) {
                creator.deleteOld(options, progress);
                if (contents.isPresent()) {
                    contents.get().prune();
                }
            }
            List<String> warnings = contents.map(ContentBackup::warnings).orElse(List.of());
            rows.noteWarnings(warnings);
            return new Result(rows.newestFirst().getFirst(), warnings);
        } catch (IOException | SQLException | RuntimeException e) {
            if (Thread.interrupted()) {
                // The instance is stopping, and its next start repeats the backup.
                throw new InterruptedException(FailureMessage.of(e));
            }
            try (Cleanup _ = () -> rows.noteFailure(FailureMessage.inFull(e))) {
                throw e;
            }
        }
    }

    static void requireNoDrill(BackupRows rows) throws SQLException {
        if (rows.isDrill()) {
            throw new CommandFailure("this store is a drill, which neither creates nor deletes backups. If its original"
                    + " is gone for good, run `anvil backup take-over` first");
        }
    }

    private void store(Optional<ContentBackup> contents, int keep, Consumer<String> progress)
            throws IOException, SQLException, InterruptedException {
        long databaseBytes;
        boolean servesClients;
        try (PostgresSession global = PostgresSession.open(databases.global());
                PostgresSession regional = PostgresSession.open(databases.regional())) {
            String keyId = global.text("select key_id from key_check");
            if (!new BackupEncryption(environment.variables()).hasKey(keyId)) {
                throw new CommandFailure(BackupEncryption.KEY + " is not the key of this catalogue (" + keyId + ")");
            }
            databaseBytes = global.number(SIZE) + regional.number(SIZE);
            // An included server has no location while it runs only for a command.
            servesClients = global.isTrue("coalesce(current_setting('anvil.location', true), '') <> ''");
        }
        requireOtherStore();
        long generation = 0;
        if (contents.isPresent()) {
            contents.get().open();
            contents.get().requireOwnPlace();
            contents.get().copyLiveBlobs(databaseBytes / DATABASE_BYTES_PER_FILE_BYTE);
            contents.get().checkSample();
            contents.get().replaceDamagedPacks(true);
            generation = contents.get().beginGeneration(keep);
        }
        Instant started = Instant.now();
        BackupName name = BackupName.create(started, rows.catalogue());
        BackupFile file = BackupFile.of(environment, place, name);
        BackupFile.Manifest manifest =
                new BackupFile.Manifest(rows.catalogue(), databaseBytes, SavedNodeFiles.of(environment, databases));
        rows.begin(name, place.address(), generation);
        try (ScratchPostgres scratch = new ScratchPostgres(environment.folder())) {
            DatabaseUrls source = servesClients ? copyIfPossible(scratch, manifest, progress) : databases;
            progress.accept("writing " + name + " to " + place.address());
            write(source, file, manifest, contents);
        }
        if (contents.isPresent()) {
            contents.get().complete(name, generation, started);
        }
        progress.accept("testing it by a restore");
        rows.finish(name, file.test(environment.folder(), progress));
    }

    private void requireOtherStore() throws IOException, SQLException {
        BackupName probe = BackupName.create(Instant.now(), rows.catalogue());
        if (place.isInOwnStore(probe.file(), () -> rows.storesFileOf(probe))) {
            throw new CommandFailure(
                    place.address() + " is a bucket of this installation, which cannot be read when the"
                            + " backup is needed: give a folder or another store");
        }
    }

    /** Returns the databases to read. A backup that delays vacuum is better than none (ADR 80). */
    private DatabaseUrls copyIfPossible(
            ScratchPostgres scratch, BackupFile.Manifest manifest, Consumer<String> progress)
            throws IOException, SQLException, InterruptedException {
        Optional<LocalServer> included = LocalServer.of(databases);
        if (included.isEmpty()) {
            return databases;
        }
        progress.accept("copying the files of the catalogue");
        try {
            return scratch.startCopy(included.get(), manifest.databaseBytes(), progress);
        } catch (IOException | SQLException | InvalidSettingException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            progress.accept("the copy has failed, so this backup delays vacuum: " + FailureMessage.of(e));
            return databases;
        }
    }

    private void write(
            DatabaseUrls source, BackupFile file, BackupFile.Manifest manifest, Optional<ContentBackup> contents)
            throws IOException, SQLException, InterruptedException {
        try (PostgresSession global = PostgresSession.open(source.global());
                PostgresSession regional = PostgresSession.open(source.regional())) {
            // In this order, no task is lost on its way from the outbox to the queue, and a new bucket has its name.
            DatabaseDump.takeSnapshot(regional);
            DatabaseDump.takeSnapshot(global);
            environment.requireNoLaterKey();
            // A copy may have commits that still wait for the standbys. This later commit confirms them too.
            rows.describe(file.name(), regional);
            if (contents.isPresent()) {
                contents.get().noteSnapshot(regional);
            }
            file.write(manifest, global, regional);
        }
    }

    /** The row goes first, so that a place that cannot be reached does not keep shards. */
    private void discardUnfinished() throws SQLException, IOException {
        for (BackupRows.Row row : rows.newestFirst()) {
            if (!row.finished()) {
                rows.forget(row.name());
                if (row.place().equals(place.address())) {
                    boolean _ = deleteFiles(place, row);
                }
            }
        }
    }

    /** Returns false if object lock still protects the backup. */
    static boolean deleteFiles(BackupPlace place, BackupRows.Row row) throws IOException {
        if (row.hasContents()) {
            // The index was written later, so its lock ends later.
            return place.delete(PlaceFiles.indexPath(row.name(), row.generation()))
                    && place.delete(row.name().file());
        }
        return place.delete(row.name().file());
    }

    /**
     * Deletes only what this catalogue has recorded. A backup of the catalogue alone supersedes none with objects. The
     * caller waits until an operator has accepted a restored catalogue.
     */
    private void deleteOld(Backups.Options options, Consumer<String> progress) throws SQLException, IOException {
        List<BackupRows.Row> here = rows.newestFirst().stream()
                .filter(row -> row.place().equals(place.address()))
                .toList();
        Set<BackupName> files = PlaceFiles.of(place).backups().keySet();
        List<BackupName> amongAll = superseded(here, files, options.keep());
        List<BackupName> amongFull =
                superseded(here.stream().filter(BackupRows.Row::hasContents).toList(), files, options.keep());
        for (BackupRows.Row row : here) {
            boolean isOld = row.hasContents()
                    ? options.withContents() && amongFull.contains(row.name())
                    : amongAll.contains(row.name());
            if (isOld && deleteFiles(place, row)) {
                rows.forget(row.name());
                progress.accept("deleted the old backup " + row.name());
            }
        }
    }

    /**
     * Returns the backups that have {@code keep} newer ones. Backups without a file supersede none, and those without
     * objects only their like. Ages do not matter, so neither a wrong clock nor a long outage costs a backup.
     * Of those with objects, the newest complete and the newest tested one always stay. Keeping more would let purges
     * or a lack of space prevent every deletion.
     */
    static List<BackupName> superseded(List<BackupRows.Row> newestFirst, Set<BackupName> files, int keep) {
        List<BackupName> superseded = new ArrayList<>();
        int newer = 0;
        int newerWithObjects = 0;
        for (BackupRows.Row row : newestFirst) {
            if ((row.hasObjects() ? newerWithObjects : newer) >= keep) {
                superseded.add(row.name());
            } else if (files.contains(row.name())) {
                newer++;
                newerWithObjects += row.hasObjects() ? 1 : 0;
            }
        }
        for (Predicate<BackupRows.Row> quality :
                List.<Predicate<BackupRows.Row>>of(BackupRows.Row::isComplete, BackupRows.Row::tested)) {
            newestFirst.stream()
                    .filter(row -> quality.test(row) && row.hasObjects() && files.contains(row.name()))
                    .findFirst()
                    .ifPresent(row -> superseded.remove(row.name()));
        }
        return superseded;
    }
}
