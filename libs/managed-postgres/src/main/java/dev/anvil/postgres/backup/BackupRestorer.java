package dev.anvil.postgres.backup;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.DurableFile;
import dev.anvil.model.FailureMessage;
import dev.anvil.postgres.DatabaseSecrets;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.postgres.DriveAccess;
import dev.anvil.postgres.database.LocalCatalogue;
import dev.anvil.postgres.database.PostgresServerUrl;
import dev.anvil.postgres.database.PostgresSession;
import dev.anvil.postgres.drive.RestoreMarker;
import dev.anvil.postgres.member.CatalogueTakeover;
import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.postgres.server.PostgresFolder;
import dev.anvil.runtime.database.SchemaMigrations;
import dev.anvil.runtime.vault.WrappedKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Makes a backup the catalogue of a stopped installation. It never deletes a catalogue. After an interruption, the
 * installation either starts as it was or refuses to start, and the restore can be repeated.
 */
record BackupRestorer(
        BackupEnvironment environment, BackupFile file, List<Path> namedDrives, Consumer<String> progress) {
    private static final int PASSWORD_BYTES = 32;

    /**
     * The caller holds the lock of the data folder.
     *
     * @param external empty for the included PostgreSQL
     */
    void restore(Optional<DatabaseUrls> external) throws IOException, SQLException, InterruptedException {
        DataFolder folder = environment.folder();
        BackupFile.Manifest manifest = file.manifest();
        findOwnDrives(manifest.catalogue());
        Map<String, String> secrets = manifest.node()
                .mergeSecrets(
                        WrappedKeys.of(environment.variables()).unwrap(EnvFile.valuesIn(folder.secrets())),
                        environment.variables());
        String password = secrets.computeIfAbsent(DatabaseSecrets.PASSWORD, _ -> newPassword());
        if (external.isPresent()) {
            restoreExternal(external.get(), manifest.node(), secrets);
            return;
        }
        new LocalCatalogue(folder).requireNoOtherDatabases(environment.settings());
        CatalogueTakeover _ = environment.checkTakeover(progress);
        Path beside = folder.restoring();
        TemporaryPostgres.delete(beside);
        try {
            progress.accept("loading the backup into " + beside);
            try (TemporaryPostgres server = new TemporaryPostgres(beside)) {
                file.restoreInto(server.start(password));
            }
            writeNodeFiles(manifest.node(), secrets);
            // A new data folder knows the other members only now.
            swap(new PostgresFolder(beside).data(), environment.checkTakeover(progress));
        } finally {
            TemporaryPostgres.delete(beside);
        }
    }

    private static String newPassword() {
        byte[] password = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(password);
        return HexFormat.of().formatHex(password);
    }

    private void writeNodeFiles(SavedNodeFiles node, Map<String, String> secrets) throws IOException {
        DataFolder folder = environment.folder();
        new EnvFile(WrappedKeys.of(environment.variables()).wrap(secrets)).write(folder.secrets());
        node.addMissingFiles(folder);
    }

    /** The mark lets the next start replace the copies on the drives, so it must never apply to the former data. */
    private void swap(Path restored, CatalogueTakeover takeover) throws IOException, InterruptedException {
        Path postgres = environment.folder().postgres();
        Path data = new PostgresFolder(postgres).data();
        if (Files.exists(data, LinkOption.NOFOLLOW_LINKS)) {
            EmbeddedPostgres.stopIfOrphaned(postgres, System.getenv());
            Path former = postgres.resolve(
                    "before-restore-" + Instant.now().toString().replace(":", ""));
            DurableFile.move(data, former);
            progress.accept("the former catalogue is now in " + former);
        }
        takeover.record();
        RestoreMarker.write(environment.folder(), environment.drives(), progress);
        DurableFile.move(restored, data);
    }

    private void restoreExternal(DatabaseUrls target, SavedNodeFiles node, Map<String, String> secrets)
            throws IOException, SQLException, InterruptedException {
        try (PostgresSession global = PostgresSession.open(target.global());
                PostgresSession regional = PostgresSession.open(target.regional())) {
            List<PostgresSession> databases = List.of(global, regional);
            for (PostgresSession database : databases) {
                requireUnused(database);
            }
            for (PostgresSession database : databases) {
                database.execute(
                        isUnfinished(database)
                                ? "drop schema public cascade; create schema public"
                                : "create schema " + SchemaMigrations.UNFINISHED_RESTORE);
            }
            progress.accept("loading the backup into the databases at " + PostgresServerUrl.parse(target.regional()));
            file.restoreInto(target);
            writeNodeFiles(node, secrets);
            for (PostgresSession database : databases) {
                database.execute("drop schema " + SchemaMigrations.UNFINISHED_RESTORE);
            }
        }
    }

    private static void requireUnused(PostgresSession database) throws SQLException {
        String name = "the database " + database.text("select current_database()");
        if (!database.isTrue("pg_try_advisory_lock(hashtext('anvil_restore'))")) {
            throw new CommandFailure("another restore writes to " + name + ", or both URLs name it");
        }
        if (!isUnfinished(database)
                && database.isTrue("exists (select from pg_class where relnamespace = 'public'::regnamespace)")) {
            throw new CommandFailure(name + " is not empty, and a restore overwrites nothing: stop all services, rename"
                    + " both databases, and create empty ones in their place");
        }
    }

    private static boolean isUnfinished(PostgresSession database) throws SQLException {
        return database.isTrue("to_regnamespace('" + SchemaMigrations.UNFINISHED_RESTORE + "') is not null");
    }

    /** Installations may share a key and a place, as the regions of one cluster do. */
    private void findOwnDrives(UUID catalogue) throws IOException {
        DataFolder folder = environment.folder();
        Set<UUID> catalogues = new HashSet<>();
        for (Path drive : namedDrives.isEmpty() ? folder.existingDrives() : namedDrives) {
            try {
                environment
                        .drives()
                        .identityOf(drive)
                        .read()
                        .flatMap(DriveAccess.Identity::catalogue)
                        .ifPresent(catalogues::add);
            } catch (IOException e) {
                progress.accept("the drive " + drive + " cannot be read: " + FailureMessage.of(e));
            }
        }
        if (!catalogues.isEmpty() && !catalogues.contains(catalogue)) {
            throw new CommandFailure("the backup is of the catalogue " + catalogue + ", but the drives belong to "
                    + catalogues + ": choose another backup, or mount the drives of this one");
        }
        if (catalogues.isEmpty() && !namedDrives.isEmpty()) {
            throw new CommandFailure(
                    "there are no used drives in " + namedDrives + ": mount them, or correct --drives");
        }
        environment.drives().relocate(folder, namedDrives);
    }
}
