package dev.anvil.postgres.backup;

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
 * Creates backups while clients are served, and deletes old ones. The caller holds the lock of the rows.
 *
 * <pre>
 *   row: shards are kept → copy → snapshots → file → test by a restore → row is finished → old backups are deleted
 * </pre>
 */
record BackupCreator(BackupEnvironment environment, DatabaseUrls databases, BackupRows rows, BackupPlace place) {
    private static final String SIZE = "select pg_database_size(current_database())";

    /** Unlike in a finally block, a failure of this step does not hide an earlier one. */
    private interface Cleanup extends AutoCloseable {
        @Override
        void close() throws IOException, SQLException;
    }

    /**
     * A failure is also recorded in the catalogue, so that the status shows it.
     *
     * @param keep the number of backups that remain in the place
     */
    static BackupRows.Row create(
            BackupEnvironment environment,
            DatabaseUrls databases,
            BackupRows rows,
            Supplier<BackupPlace> opener,
            int keep,
            Consumer<String> progress)
            throws IOException, SQLException, InterruptedException {
        try (BackupPlace place = opener.get()) {
            BackupCreator creator = new BackupCreator(environment, databases, rows, place);
            creator.discardUnfinished();
            try (Cleanup _ = creator::discardUnfinished) {
                creator.store(BackupName.create(Instant.now(), rows.catalogue()), progress);
            }
            creator.deleteOld(keep, progress);
            return rows.newestFirst().getFirst();
        } catch (IOException | SQLException | RuntimeException e) {
            if (Thread.interrupted()) {
                // The instance is stopping, and its next start repeats the backup.
                throw new InterruptedException(FailureMessage.of(e));
            }
            try (Cleanup _ = () -> rows.noteFailure(FailureMessage.of(e))) {
                throw e;
            }
        }
    }

    private void store(BackupName name, Consumer<String> progress)
            throws IOException, SQLException, InterruptedException {
        BackupFile file = BackupFile.of(environment, place, name);
        BackupFile.Manifest manifest;
        boolean servesClients;
        try (PostgresSession global = PostgresSession.open(databases.global());
                PostgresSession regional = PostgresSession.open(databases.regional())) {
            String keyId = global.text("select key_id from key_check");
            if (!file.encryption().hasKey(keyId)) {
                throw new CommandFailure(BackupEncryption.KEY + " is not the key of this catalogue (" + keyId + ")");
            }
            manifest = new BackupFile.Manifest(
                    rows.catalogue(),
                    global.number(SIZE) + regional.number(SIZE),
                    SavedNodeFiles.of(environment, databases));
            // An included server has no location while it runs only for a command.
            servesClients = global.isTrue("coalesce(current_setting('anvil.location', true), '') <> ''");
        }
        rows.begin(name, place.address());
        try (ScratchPostgres scratch = new ScratchPostgres(environment.folder())) {
            DatabaseUrls source = servesClients ? copyIfPossible(scratch, manifest, progress) : databases;
            progress.accept("writing " + name + " to " + place.address());
            write(source, file, manifest);
        }
        if (rows.storesFileOf(name)) {
            throw new CommandFailure(
                    place.address() + " is a bucket of this installation, which cannot be read when the"
                            + " backup is needed: give a folder or another store");
        }
        progress.accept("testing it by a restore");
        rows.finish(name, file.test(environment.folder(), progress));
    }

    /** Returns the databases to read. A backup that delays vacuum is better than none (ADR 77). */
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

    private void write(DatabaseUrls source, BackupFile file, BackupFile.Manifest manifest)
            throws IOException, SQLException, InterruptedException {
        try (PostgresSession global = PostgresSession.open(source.global());
                PostgresSession regional = PostgresSession.open(source.regional())) {
            // In this order, no task is lost on its way from the outbox to the queue, and a new bucket has its name.
            DatabaseDump.takeSnapshot(regional);
            DatabaseDump.takeSnapshot(global);
            environment.requireNoLaterKey();
            // A copy may have commits that still wait for the standbys. This later commit confirms them too.
            rows.describe(file.name(), regional);
            file.write(manifest, global, regional);
        }
    }

    /** The row goes first, so that a place that cannot be reached does not keep shards. */
    private void discardUnfinished() throws SQLException, IOException {
        for (BackupRows.Row row : rows.newestFirst()) {
            if (!row.finished()) {
                rows.forget(row.name());
                if (row.place().equals(place.address())) {
                    place.delete(row.name());
                }
            }
        }
    }

    /** Deletes only what this catalogue has recorded, and nothing until an operator has accepted a restored one. */
    private void deleteOld(int keep, Consumer<String> progress) throws SQLException, IOException {
        if (rows.areDeletionsHalted()) {
            return;
        }
        List<BackupRows.Row> here = rows.newestFirst().stream()
                .filter(row -> row.place().equals(place.address()))
                .toList();
        for (BackupName name : superseded(here, place.list().keySet(), keep)) {
            progress.accept("deleting the old backup " + name);
            place.delete(name);
            rows.forget(name);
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
