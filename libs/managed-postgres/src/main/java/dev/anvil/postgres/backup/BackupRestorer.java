package dev.anvil.postgres.backup;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.DurableFile;
import dev.anvil.model.FailureMessage;
import dev.anvil.model.task.TaskType;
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
import java.util.EnumSet;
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
 *
 * @param isNewStore whether the installation is an empty one, which gets the content from the backup too
 */
record BackupRestorer(
        BackupEnvironment environment,
        BackupFile file,
        List<Path> namedDrives,
        boolean isNewStore,
        Consumer<String> progress) {
    private static final int PASSWORD_BYTES = 32;

    private static final Set<TaskType> TASKS_OF_DRIVES =
            EnumSet.of(TaskType.RECLAIM_BLOB, TaskType.REPAIR_BLOB, TaskType.SWEEP_DRIVE, TaskType.REBALANCE);

    /**
     * The caller holds the lock of the data folder.
     *
     * @param external empty for the included PostgreSQL
     */
    void restore(Optional<DatabaseUrls> external) throws IOException, SQLException, InterruptedException {
        DataFolder folder = environment.folder();
        BackupFile.Manifest manifest = file.manifest();
        if (isNewStore) {
            requireNewStore();
        } else {
            findOwnDrives(manifest.catalogue());
        }
        SavedNodeFiles node = isNewStore ? manifest.node().withOnlyEncryptionKeys() : manifest.node();
        Map<String, String> secrets = node.mergeSecrets(
                WrappedKeys.of(environment.variables()).unwrap(EnvFile.valuesIn(folder.secrets())),
                environment.variables());
        String password = secrets.computeIfAbsent(DatabaseSecrets.PASSWORD, _ -> newPassword());
        if (external.isPresent()) {
            restoreExternal(external.get(), manifest, node, secrets);
            return;
        }
        new LocalCatalogue(folder).requireNoOtherDatabases(environment.settings());
        CatalogueTakeover _ = environment.checkTakeover(progress);
        Path beside = folder.restoring();
        TemporaryPostgres.delete(beside);
        try {
            progress.accept("loading the backup into " + beside);
            try (TemporaryPostgres server = new TemporaryPostgres(beside)) {
                load(server.start(password), manifest);
            }
            writeNodeFiles(node, secrets);
            // A new data folder knows the other members only now.
            swap(new PostgresFolder(beside).data(), environment.checkTakeover(progress));
        } finally {
            TemporaryPostgres.delete(beside);
        }
    }

    private void load(DatabaseUrls target, BackupFile.Manifest manifest)
            throws IOException, SQLException, InterruptedException {
        file.restoreInto(target, progress);
        if (!isNewStore) {
            remainADrill(target);
            return;
        }
        try (PostgresSession global = PostgresSession.open(target.global());
                PostgresSession regional = PostgresSession.open(target.regional())) {
            regional.execute("select forget_drives()");
            regional.execute("vacuum analyze blob");
            global.update("delete from task where type = any (?)", (Object)
                    TASKS_OF_DRIVES.stream().mapToInt(TaskType::number).toArray());
            List<String> regions = global.column("select name from region");
            environment.adoptSettings(
                    manifest.node().others().settings(),
                    regions.stream().filter(_ -> regions.size() == 1).findAny());
        }
    }

    /** The backup may be one of the original, whose rows would let this store write to its place. */
    private void remainADrill(DatabaseUrls target) throws SQLException {
        if (Files.exists(environment.folder().startedFrom())) {
            try (PostgresSession regional = PostgresSession.open(target.regional())) {
                regional.execute("update catalogue set drill = true");
            }
            progress.accept("this store was started from a backup, so it is a drill until `anvil backup take-over`");
        }
    }

    private void requireNewStore() throws IOException {
        if (new LocalCatalogue(environment.folder()).exists()
                || !cataloguesOfDrives().isEmpty()) {
            throw new CommandFailure(
                    environment.folder() + " or its drives belong to a store already: give a new folder"
                            + " with --data DIR and empty drives, or use `anvil backup restore NAME` to go back to a backup");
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
        if (isNewStore) {
            DurableFile.write(folder.startedFrom(), file.name() + "\n");
        }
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

    private void restoreExternal(
            DatabaseUrls target, BackupFile.Manifest manifest, SavedNodeFiles node, Map<String, String> secrets)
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
            load(target, manifest);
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

    private Set<UUID> cataloguesOfDrives() {
        DataFolder folder = environment.folder();
        Set<UUID> catalogues = new HashSet<>();
        for (Path drive : namedDrives.isEmpty() ? folder.existingDrives() : namedDrives) {
            if (isNewStore && Files.notExists(drive)) {
                continue;
            }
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
        return catalogues;
    }

    /** Installations may share a key and a place, as the regions of one cluster do. */
    private void findOwnDrives(UUID catalogue) throws IOException {
        Set<UUID> catalogues = cataloguesOfDrives();
        if (!catalogues.isEmpty() && !catalogues.contains(catalogue)) {
            throw new CommandFailure("the backup is of the catalogue " + catalogue + ", but the drives belong to "
                    + catalogues + ": choose another backup, or mount the drives of this one");
        }
        if (catalogues.isEmpty() && !namedDrives.isEmpty()) {
            throw new CommandFailure(
                    "there are no used drives in " + namedDrives + ": mount them, or correct --drives");
        }
        environment.drives().relocate(environment.folder(), namedDrives);
    }
}
