package dev.anvil.postgres.backup;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.InstanceLock;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.DailyWindow;
import dev.anvil.model.FailureMessage;
import dev.anvil.postgres.DatabaseSecrets;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.postgres.database.LocalCatalogue;
import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.setting.PostgresUrl;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * The operations on the backups of an installation. The address of a place is an absolute path, or the URL of a bucket
 * without a final slash.
 */
public final class Backups {
    private static final Logger LOG = LoggerFactory.getLogger(Backups.class);

    /**
     * @param tested whether it could be tested by a restore
     * @param warning empty if the backup is complete
     */
    public record Created(String name, boolean tested, Optional<String> warning) {}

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

    /** @param keep the number of backups that remain in the place */
    public Created create(String address, int keep, Consumer<String> progress)
            throws IOException, SQLException, InterruptedException {
        BackupRows.Row row = withDatabases(databases -> {
            try (BackupRows rows = BackupRows.open(databases)) {
                rows.lock(environment.schemas().regional());
                return BackupCreator.create(
                        environment, databases, rows, () -> BackupPlace.of(address, variables), keep, progress);
            }
        });
        return new Created(row.name().value(), row.tested(), BackupInfo.warning(row));
    }

    /** Records the schedule of a running instance, and follows it. Returns the time until the next backup is due. */
    public Duration createIfDue(String address, Duration every, int keep)
            throws IOException, SQLException, InterruptedException {
        DatabaseUrls databases = runningDatabases();
        try (BackupRows rows = BackupRows.open(databases)) {
            rows.noteSchedule(every);
            if (!rows.tryLock()) {
                return every;
            }
            Instant now = Instant.now();
            Duration untilDue = rows.ageOfNewest(address)
                    .map(age -> Duration.between(now, DailyWindow.LOCAL.next(now.minus(age), every)))
                    .orElse(Duration.ZERO);
            if (untilDue.isPositive() && !rows.needsRetake()) {
                return untilDue;
            }
            BackupRows.Row created = BackupCreator.create(
                    environment,
                    databases,
                    rows,
                    () -> BackupPlace.of(address, variables),
                    keep,
                    step -> LOG.info("Backup: {}", step));
            LOG.info("A backup was created: {} {}", created.name(), String.join("; ", created.remarks()));
            if (untilDue.isPositive()) {
                rows.noteRetake();
            }
            return every;
        }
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
        try (BackupPlace place = BackupPlace.of(address, variables)) {
            return new Listing(BackupInfo.of(address, place.list(), recorded), Optional.empty());
        } catch (IOException | SdkException | CommandFailure | InvalidSettingException e) {
            return new Listing(BackupInfo.of(address, Map.of(), recorded), Optional.of(FailureMessage.of(e)));
        }
    }

    public void requireFile(String address, String name) throws IOException {
        try (BackupPlace place = BackupPlace.of(address, variables)) {
            BackupFile file = file(place, name);
            if (!place.list().containsKey(file.name())) {
                throw new CommandFailure(place.address() + " has no backup " + file.name());
            }
        }
    }

    /** Restores a backup into a temporary server. If there can be none, it only reads the file and returns false. */
    public boolean test(String address, String name, Consumer<String> progress)
            throws IOException, SQLException, InterruptedException {
        try (BackupPlace place = BackupPlace.of(address, variables)) {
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
        try (BackupPlace place = BackupPlace.of(address, variables)) {
            new BackupRestorer(environment, file(place, name), drives, progress).restore(externalDatabases());
        }
    }

    /** Releases the shards that only this backup has kept, and deletes its file unless that should stay. */
    public void delete(String name, boolean keepFile) throws IOException, SQLException, InterruptedException {
        BackupName backup = BackupName.parse(name);
        BackupRows.Row _ = withDatabases(databases -> {
            try (BackupRows rows = BackupRows.open(databases)) {
                rows.lock(environment.schemas().regional());
                BackupRows.Row row = rows.newestFirst().stream()
                        .filter(known -> known.name().equals(backup))
                        .findAny()
                        .orElseThrow(() -> new CommandFailure("this catalogue does not know the backup " + name
                                + " and keeps no shards for it: delete its file yourself"));
                if (!keepFile) {
                    try (BackupPlace place = BackupPlace.of(row.place(), variables)) {
                        place.delete(backup);
                    }
                }
                rows.forget(backup);
                return row;
            }
        });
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
