package dev.anvil.postgres.backup;

import dev.anvil.backup.BackupPlace;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.InstanceLock;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.DailyWindow;
import dev.anvil.model.FailureMessage;
import dev.anvil.postgres.DatabaseSecrets;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.postgres.database.LocalCatalogue;
import dev.anvil.postgres.database.PostgresSession;
import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.runtime.database.SchemaMigrations;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.setting.PostgresUrl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operations on the backups of an installation. The address of a place is an absolute path, or the URL of a bucket
 * without a final slash.
 */
public final class Backups {
    private static final Logger LOG = LoggerFactory.getLogger(Backups.class);

    /**
     * @param tested whether it could be tested by a restore
     * @param complete whether all its objects have their content
     */
    public record Created(String name, boolean tested, boolean complete, List<String> warnings) {}

    /**
     * @param keep the number of backups that remain in the place
     * @param withContents false for a backup of the catalogue alone
     */
    public record Options(int keep, boolean withContents) {}

    /** @param incomplete the backups that cannot be restored with all their objects, each with the reason */
    public record Verified(int backups, long packs, List<String> warnings, List<String> incomplete) {}

    /** @param failure why the place cannot be read; its recorded backups are then listed as missing */
    public record Listing(List<BackupInfo> backups, Optional<String> failure) {}

    @FunctionalInterface
    private interface DatabaseWork<T> {
        T run(DatabaseUrls databases) throws IOException, SQLException, InterruptedException;
    }

    private final BackupEnvironment environment;
    private final DataFolder folder;
    private final Map<String, String> variables;

    public Backups(BackupEnvironment environment) {
        this.environment = environment;
        this.folder = environment.folder();
        this.variables = environment.variables();
    }

    public Created create(String address, Options options, Consumer<String> progress)
            throws IOException, SQLException, InterruptedException {
        BackupCreator.Result result = withDatabases(databases -> {
            try (BackupRows rows = BackupRows.open(databases)) {
                rows.lock(environment.schemas().regional());
                return BackupCreator.create(environment, databases, rows, () -> open(address), options, progress);
            }
        });
        BackupRows.Row row = result.row();
        List<String> warnings =
                result.warnings().isEmpty() ? BackupInfo.warning(row).stream().toList() : result.warnings();
        return new Created(row.name().value(), row.tested(), row.isComplete(), warnings);
    }

    /** Records the schedule of a running instance, and follows it. Returns the time until the next backup is due. */
    public Duration createIfDue(String address, Duration every, Options options)
            throws IOException, SQLException, InterruptedException {
        DatabaseUrls databases = runningDatabases();
        try (BackupRows rows = BackupRows.open(databases)) {
            rows.noteSchedule(every);
            if (!rows.tryLock() || rows.isDrill()) {
                return every;
            }
            Instant now = Instant.now();
            Duration untilDue = rows.ageOfNewest(address, options.withContents())
                    .map(age -> Duration.between(now, DailyWindow.LOCAL.next(now.minus(age), every)))
                    .orElse(Duration.ZERO);
            if (untilDue.isPositive() && !rows.needsRetake()) {
                return untilDue;
            }
            BackupCreator.Result created = BackupCreator.create(
                    environment, databases, rows, () -> open(address), options, step -> LOG.info("Backup: {}", step));
            LOG.info(
                    "A backup was created: {} {}",
                    created.row().name(),
                    String.join("; ", created.row().remarks()));
            created.warnings().forEach(warning -> LOG.warn("Backup: {}", warning));
            if (untilDue.isPositive()) {
                rows.noteRetake();
            }
            return every;
        }
    }

    /**
     * Lets a running drill follow the changes that its original makes to the place. Returns false if the store is no
     * drill.
     */
    public boolean followOriginal() throws IOException, SQLException, InterruptedException {
        DatabaseUrls databases = runningDatabases();
        try (BackupRows rows = BackupRows.open(databases)) {
            boolean isDrill = rows.isDrill();
            for (String address : isDrill && rows.tryLock() ? rows.placesInUse() : List.<String>of()) {
                try (BackupPlace place = open(address)) {
                    new ContentBackup(environment, databases, rows, place, step -> LOG.info("Backup: {}", step))
                            .follow();
                }
            }
            return isDrill;
        }
    }

    /** Declares the store the successor of its original. Returns whether it was a drill. */
    public boolean takeOver() throws IOException, SQLException, InterruptedException {
        return withDatabases(databases -> {
            try (BackupRows rows = BackupRows.open(databases)) {
                boolean wasDrill = rows.isDrill();
                rows.takeOver();
                return wasDrill;
            }
        });
    }

    /** Reads all backups of this catalogue in the place, and replaces damaged packs unless the store is a drill. */
    public Verified verify(String address, Consumer<String> progress)
            throws IOException, SQLException, InterruptedException {
        return withDatabases(databases -> {
            try (BackupRows rows = BackupRows.open(databases);
                    BackupPlace place = open(address)) {
                rows.lock(environment.schemas().regional());
                if (rows.newestFirst().stream()
                        .noneMatch(row -> row.finished() && row.place().equals(address))) {
                    throw new CommandFailure("this store has no backup in " + address
                            + ": see `anvil backup list`. To test a" + " copy of a place, start a drill from it");
                }
                long packs = 0;
                List<String> warnings = List.of();
                if (rows.newestFirst().stream()
                        .anyMatch(row -> row.hasContents() && row.place().equals(address))) {
                    ContentBackup contents = new ContentBackup(environment, databases, rows, place, progress);
                    packs = contents.verify(!rows.isDrill());
                    warnings = contents.warnings();
                }
                List<BackupRows.Row> here = rows.newestFirst().stream()
                        .filter(row -> row.finished() && row.place().equals(address))
                        .toList();
                List<String> incomplete = new ArrayList<>();
                for (BackupRows.Row row : here.reversed()) {
                    problemOf(place, row).ifPresent(problem -> incomplete.add(row.name() + ": " + problem));
                }
                rows.noteWarnings(
                        Stream.concat(warnings.stream(), incomplete.stream().map(problem -> problem + "."))
                                .toList());
                return new Verified(here.size(), packs, warnings, incomplete);
            }
        });
    }

    private Optional<String> problemOf(BackupPlace place, BackupRows.Row row) throws IOException {
        try {
            BackupFile.of(environment, place, row.name()).requireIntact();
        } catch (CommandFailure e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
        return row.isComplete() ? Optional.empty() : Optional.of(String.join("; ", row.remarks()));
    }

    /** Records that the running instance has no schedule any more, so that no backup is reported as overdue. */
    public void endSchedule() throws SQLException {
        try (BackupRows rows = BackupRows.open(runningDatabases())) {
            rows.noteSchedule(Duration.ZERO);
        }
    }

    public BackupInfo.Recorded readCatalogue() throws IOException, SQLException, InterruptedException {
        return withDatabases(databases -> {
            try (BackupRows rows = BackupRows.open(databases)) {
                return new BackupInfo.Recorded(rows.catalogue(), rows.newestFirst());
            }
        });
    }

    /** @param recorded empty if the catalogue cannot be read */
    public Listing list(String address, Optional<BackupInfo.Recorded> recorded) {
        try (BackupPlace place = open(address)) {
            return new Listing(BackupInfo.of(address, PlaceFiles.of(place), recorded), Optional.empty());
        } catch (IOException | CommandFailure | InvalidSettingException e) {
            return new Listing(BackupInfo.of(address, PlaceFiles.NONE, recorded), Optional.of(FailureMessage.of(e)));
        }
    }

    /** Returns whether the backup contains its objects. Fails if it does not exist. */
    public boolean hasContents(String address, String name) throws IOException {
        try (BackupPlace place = open(address)) {
            BackupName backup = BackupName.parse(name);
            PlaceFiles files = PlaceFiles.of(place);
            if (!files.backups().containsKey(backup)) {
                throw new CommandFailure(place.address() + " has no backup " + backup);
            }
            return files.hasIndex(backup);
        }
    }

    /** Restores a backup into a temporary server. If there can be none, it only reads the file and returns false. */
    public boolean test(String address, String name, Consumer<String> progress)
            throws IOException, SQLException, InterruptedException {
        try (BackupPlace place = open(address)) {
            return file(place, name).test(folder, progress);
        }
    }

    /**
     * Makes a backup the catalogue of the stopped installation. The caller holds the lock of the data folder.
     *
     * @param drives where the disks are mounted; empty if the data folder knows that
     */
    public void restore(String address, String name, List<Path> drives, Consumer<String> progress)
            throws IOException, SQLException, InterruptedException {
        try (BackupPlace place = open(address)) {
            new BackupRestorer(environment, file(place, name), drives, false, progress).restore(externalDatabases());
        }
    }

    /** Returns whether the text is the name of a backup or of its file. */
    public static boolean isName(String text) {
        return BackupName.isValid(text) || BackupName.ofFile(text).isPresent();
    }

    /**
     * Makes an empty installation a drill, which has the catalogue of a backup and reads the objects from its place.
     * Returns the name of the backup. The caller holds the lock of the data folder.
     *
     * @param name empty for the newest backup
     * @param drives those that the store will use
     */
    public String restoreAsNewStore(String address, Optional<String> name, List<Path> drives, Consumer<String> progress)
            throws IOException, SQLException, InterruptedException {
        if (name.isPresent() && !hasContents(address, name.get())) {
            throw new CommandFailure("the backup " + name.get()
                    + " has only the catalogue, so it needs the former drives:" + " see `anvil backup restore`");
        }
        try (BackupPlace place = open(address)) {
            BackupFile file = file(
                    place,
                    name.isPresent() ? name.get() : newestWithContents(place).value());
            progress.accept("restoring the catalogue of " + file.name());
            new BackupRestorer(environment, file, drives, true, progress).restore(externalDatabases());
            return file.name().value();
        }
    }

    private static BackupName newestWithContents(BackupPlace place) throws IOException {
        Map<String, BackupName> byStore = new TreeMap<>();
        PlaceFiles.of(place).withContents().forEach(name -> byStore.putIfAbsent(name.cataloguePart(), name));
        if (byStore.size() != 1) {
            throw new CommandFailure(
                    byStore.isEmpty()
                            ? place.address() + " has no backup that contains objects: see `anvil backup list --from "
                                    + place.address() + "`"
                            : place.address() + " has backups of several stores, so name one. Their newest are "
                                    + byStore.values());
        }
        return byStore.values().iterator().next();
    }

    /** Returns whether the installation has a catalogue that {@link #restoreAsNewStore} has created. */
    public boolean wasStartedFromBackup() throws IOException, SQLException {
        Optional<DatabaseUrls> external = externalDatabases();
        if (Files.notExists(folder.startedFrom()) || external.isEmpty()) {
            return Files.exists(folder.startedFrom()) && new LocalCatalogue(folder).exists();
        }
        try (PostgresSession regional = PostgresSession.open(external.get().regional())) {
            return regional.isTrue("to_regclass('catalogue') is not null and to_regnamespace('"
                    + SchemaMigrations.UNFINISHED_RESTORE + "') is null");
        }
    }

    /** Frees what only this backup has kept on the drives and in its place, unless the place is to be left alone. */
    public void delete(String name, boolean keepFile, Consumer<String> progress)
            throws IOException, SQLException, InterruptedException {
        BackupName backup = BackupName.parse(name);
        BackupRows.Row _ = withDatabases(databases -> {
            try (BackupRows rows = BackupRows.open(databases)) {
                rows.lock(environment.schemas().regional());
                BackupRows.Row row = rows.newestFirst().stream()
                        .filter(known -> known.name().equals(backup))
                        .findAny()
                        .orElseThrow(() -> new CommandFailure("this catalogue does not know the backup " + name
                                + " and keeps no shards for it: delete its file yourself"));
                BackupCreator.requireNoDrill(rows);
                if (keepFile) {
                    rows.forget(backup);
                    rows.indexOf(row.place()).forgetIfUnused();
                } else {
                    deleteInPlace(databases, rows, row, progress);
                }
                return row;
            }
        });
    }

    private void deleteInPlace(DatabaseUrls databases, BackupRows rows, BackupRows.Row row, Consumer<String> progress)
            throws IOException, SQLException, InterruptedException {
        try (BackupPlace place = open(row.place())) {
            Optional<ContentBackup> contents = row.hasContents()
                    ? Optional.of(new ContentBackup(environment, databases, rows, place, progress))
                    : Optional.empty();
            if (contents.isPresent()) {
                contents.get().open();
                contents.get().requireOwnPlace();
                contents.get().prepareDeletionOf(row.name());
            }
            if (!BackupCreator.deleteFiles(place, row)) {
                throw new CommandFailure(
                        "object lock at " + place.address() + " still protects the backup " + row.name());
            }
            rows.forget(row.name());
            if (contents.isPresent()) {
                contents.get().prune();
                contents.get().warnings().forEach(progress);
            }
        }
    }

    private BackupPlace open(String address) {
        return BackupPlace.of(address, variables, InstantSource.system());
    }

    private BackupFile file(BackupPlace place, String name) {
        return BackupFile.of(environment, place, BackupName.parse(name));
    }

    private DatabaseUrls runningDatabases() {
        return DatabaseUrls.of(variables).orElseThrow(() -> new CommandFailure(folder.nodeEnv() + " is missing"));
    }

    /** Returns empty for the included PostgreSQL. A shell may still have its URLs from an earlier node.env. */
    private Optional<DatabaseUrls> externalDatabases() throws IOException {
        Optional<DatabaseUrls> urls = DatabaseUrls.of(variables);
        if (urls.isPresent()
                && PostgresUrl.parse("GLOBAL_DATABASE_URL", urls.get().global())
                        .password()
                        .equals(variables.get(DatabaseSecrets.PASSWORD))) {
            return DatabaseUrls.read(folder.databases());
        }
        return urls;
    }

    /** For commands. If the instance is stopped, its included PostgreSQL runs for the time of the work. */
    private <T> T withDatabases(DatabaseWork<T> work) throws IOException, SQLException, InterruptedException {
        Optional<DatabaseUrls> running =
                InstanceLock.holder(folder).isPresent() ? DatabaseUrls.of(variables) : externalDatabases();
        if (running.isPresent()) {
            return work.run(running.get());
        }
        if (new LocalCatalogue(folder).isShared()) {
            throw new CommandFailure("this node is stopped, and shares the catalogue with other nodes: start it, or run"
                    + " the command on one of them");
        }
        String password = variables.get(DatabaseSecrets.PASSWORD);
        if (password == null || !EmbeddedPostgres.hasDatabases(folder.postgres())) {
            throw new CommandFailure(folder + " has no catalogue: give the data folder of a member with --data"
                    + " DIR, or set GLOBAL_DATABASE_URL and REGIONAL_DATABASE_URL");
        }
        try (InstanceLock _ = InstanceLock.acquire(folder)
                        .orElseThrow(() -> new CommandFailure(
                                "the instance in " + folder + " is starting or stopping: try again in a moment"));
                TemporaryPostgres server = new TemporaryPostgres(folder.postgres())) {
            return work.run(server.start(password));
        }
    }
}
