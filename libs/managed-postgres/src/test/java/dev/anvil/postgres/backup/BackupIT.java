package dev.anvil.postgres.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.backup.BackupPlace;
import dev.anvil.backup.BackupPlace.StoredFile;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.metadata.database.CatalogueCopiesReader;
import dev.anvil.metadata.database.Schema;
import dev.anvil.model.crypto.AesGcm;
import dev.anvil.postgres.CatalogueSchemas;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.postgres.DriveAccess;
import dev.anvil.postgres.MemoryNodeSettings;
import dev.anvil.postgres.NodeSettings;
import dev.anvil.postgres.TestDrives;
import dev.anvil.postgres.database.DatabaseDump;
import dev.anvil.postgres.database.PostgresSession;
import dev.anvil.postgres.member.CatalogueTakeover;
import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.postgres.server.LocalServer;
import dev.anvil.postgres.server.StandbySettings;
import dev.anvil.runtime.database.SchemaMigrations;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** Backups of a catalogue without services. {@code BackupCommandsIT} runs the commands with whole instances. */
@RunsIn(Level.CI)
class BackupIT {
    private static final String KEY = "ab".repeat(32);
    private static final Map<String, String> VARIABLES = Map.of(BackupEncryption.KEY, KEY);

    private static final Backups.Options CATALOGUE_ONLY = new Backups.Options(1, false);
    private static final String LOCATION = """
            {"host": "here", "folder": "/data", "freeBytes": 1, "wantedStandbys": 0}""";

    /** Three copies, on drives whose ids consist of the digit 1, 2 and 3. */
    private static final String ADD_BLOB = """
            insert into blob (blob_id, length, born, refs, unit_bytes, data, parity, state, placement)
            values (gen_random_uuid(), 1, now(), 1, 1, 1, 2, 1,
                decode(repeat('1', 64) || repeat('2', 64) || repeat('3', 64), 'hex'))
            returning blob_id""";

    @TempDir
    private static Path folder;

    private static EmbeddedPostgres server;
    private static DatabaseUrls source;

    @BeforeAll
    static void start() throws Exception {
        // With a location and such a password, it is the included server of a running instance.
        server = EmbeddedPostgres.start(
                folder.resolve("server"),
                "ef".repeat(32),
                System.getenv(),
                _ -> {},
                new StandbySettings("", LOCATION, false, false));
        source = server.urls();
        Schema.GLOBAL.migrate(PostgresSession.dataSource(source.global()));
        Schema.REGIONAL.migrate(PostgresSession.dataSource(source.regional()));
        execute(
                source.global(),
                "insert into key_check (key_id, ciphertext) values ('"
                        + AesGcm.idOf(HexFormat.of().parseHex(KEY)) + "', '')");
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    @Test
    void backupIsTestedListedAndRestoredWithHaltedDeletions(@TempDir Path backups) throws Exception {
        execute(source.regional(), ADD_BLOB);
        execute(source.regional(), "insert into outbox (type, subject, due) values (2, E'\\\\.\\n\\tü', 'infinity')");
        BackupPlace place = BackupPlace.of(backups.toString(), VARIABLES, InstantSource.system());
        BackupName foreign = BackupName.create(Instant.EPOCH, new UUID(0, 0));
        Files.createFile(backups.resolve(foreign.file()));
        BackupName name;
        try (BackupRows rows = BackupRows.open(source)) {
            BackupName killed = BackupName.create(Instant.EPOCH, rows.catalogue());
            rows.begin(killed, place.address(), 0);
            rows.noteFailure("an earlier attempt has failed");
            Files.createFile(backups.resolve(killed.file() + ".partial"));

            BackupRows.Row row = BackupCreator.create(
                            environment(VARIABLES),
                            source,
                            rows,
                            () -> BackupPlace.of(place.address(), VARIABLES, InstantSource.system()),
                            CATALOGUE_ONLY,
                            _ -> {})
                    .row();
            name = row.name();

            assertThat(row.tested()).isTrue();
            assertThat(backups.toFile().list()).containsExactlyInAnyOrder(foreign.file(), name.file());
            execute(source.regional(), "select note_drives_of_backups(array[repeat('1', 32)::uuid])");
            assertThat(states(place, rows)).containsExactly(BackupInfo.State.UNKNOWN, BackupInfo.State.COMPLETE);
            execute(source.regional(), "select note_drives_of_backups('{}')");
            assertThat(states(place, rows)).containsExactly(BackupInfo.State.UNKNOWN, BackupInfo.State.INCOMPLETE);
        }

        assertThatThrownBy(() -> restore(place, name, source)).hasMessageContaining("is not empty");
        DatabaseUrls target = new DatabaseUrls(newDatabase("new_global"), newDatabase("new_regional"));
        execute(target.global(), "create schema " + SchemaMigrations.UNFINISHED_RESTORE + "; create table tenant ()");
        restore(place, name, target);
        assertThat(text(target.regional(), "select count(failure) from backup_status"))
                .isEqualTo("0");

        for (String query : List.of(
                "select array_agg(blob order by blob_id) from blob",
                "select array_agg(outbox order by id) from outbox",
                "select nextval('outbox_id_seq')",
                "select catalogue_id from catalogue",
                "select count(*) from pg_constraint",
                "select array_agg(indexdef order by indexname) from pg_indexes where schemaname = 'public'",
                "select count(*) from pg_proc")) {
            assertThat(text(target.regional(), query)).isEqualTo(text(source.regional(), query));
        }
        try (BackupRows rows = BackupRows.open(target)) {
            assertThat(rows.areDeletionsHalted()).isTrue();
            rows.noteSchedule(Duration.ofDays(1));
            assertThat(rows.needsRetake()).as("before the restore is confirmed").isFalse();
            execute(target.regional(), "update catalogue set halted_at = null; update census_range set repairs = 1");
            assertThat(rows.needsRetake()).as("during a repair").isFalse();
            execute(target.regional(), "update census_range set repairs = 0");
        }
        scheduleReplacesIncompleteBackupsOnceInAnInterval(target, backups);
    }

    private static void scheduleReplacesIncompleteBackupsOnceInAnInterval(DatabaseUrls databases, Path backups)
            throws Exception {
        Backups schedule = new Backups(environment(Map.of(
                BackupEncryption.KEY,
                KEY,
                "GLOBAL_DATABASE_URL",
                databases.global(),
                "REGIONAL_DATABASE_URL",
                databases.regional())));
        String incomplete = "select are_all_backups_incomplete()";
        assertThat(text(databases.regional(), incomplete)).isEqualTo("t");

        var _ = schedule.createIfDue(backups.toString(), Duration.ofDays(1), new Backups.Options(7, false));
        assertThat(text(databases.regional(), incomplete)).isEqualTo("f");

        execute(databases.regional(), "update backup set losses = '{SPACE}'");
        var _ = schedule.createIfDue(backups.toString(), Duration.ofDays(1), new Backups.Options(7, false));
        assertThat(text(databases.regional(), incomplete)).isEqualTo("t");
    }

    @Test
    void primaryHasNoSnapshotWhileTheFileIsWritten() throws Exception {
        HangingPlace place = new HangingPlace("/slow", new Semaphore(0));
        List<String> steps = new ArrayList<>();
        try (BackupRows rows = BackupRows.open(source);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<?> backup = threads.submit(() -> BackupCreator.create(
                    environment(VARIABLES), source, rows, () -> place, CATALOGUE_ONLY, steps::add));
            try {
                await().atMost(Duration.ofMinutes(5)).until(place.answers()::hasQueuedThreads);
                await().atMost(Duration.ofMinutes(2))
                        .until(() -> text(source.regional(), """
                        select exists (select from pg_replication_slots) or exists (
                            select from pg_stat_activity
                            where backend_xmin is not null and usename = user and pid <> pg_backend_pid())""").equals("f"));
            } finally {
                place.answers().release(2);
            }
            assertThatThrownBy(backup::get).as("the place has no file").isInstanceOf(ExecutionException.class);
        }
        assertThat(steps).anyMatch(step -> step.endsWith("B to copy"));
        assertThat(new DataFolder(new DataFolder(folder).backupTest()).postgres())
                .doesNotExist();
    }

    @Test
    void backupReadsThePrimaryIfAQueryOfItsCopyFails(@TempDir Path backups) throws Exception {
        LocalServer primary = LocalServer.of(source).orElseThrow();
        List<String> steps = new ArrayList<>();
        var _ = primary.query("""
                create function public.pg_size_bytes(text) returns bigint language sql as 'select 1 / 0';
                alter database postgres set search_path = public, pg_catalog""");
        try (BackupRows rows = BackupRows.open(source)) {
            BackupRows.Row row = BackupCreator.create(
                            environment(VARIABLES),
                            source,
                            rows,
                            () -> BackupPlace.of(backups.toString(), VARIABLES, InstantSource.system()),
                            CATALOGUE_ONLY,
                            steps::add)
                    .row();
            rows.forget(row.name());

            assertThat(row.tested()).isTrue();
            assertThat(steps).anyMatch(step -> step.startsWith("the copy has failed"));
        } finally {
            var _ = primary.query("drop function public.pg_size_bytes; alter database postgres reset search_path");
        }
    }

    @Test
    void shardsThatAreDamagedAlreadyCountAsLost() throws Exception {
        BackupName name = BackupName.create(Instant.EPOCH, new UUID(2, 2));
        try (BackupRows rows = BackupRows.open(source);
                PostgresSession snapshot = PostgresSession.open(source.regional())) {
            rows.begin(name, "/backups", 0);
            snapshot.execute("begin");
            snapshot.update(
                    "update blob set damaged_shards = drives_in(placement) where blob_id = ?::uuid",
                    snapshot.text(ADD_BLOB));
            rows.describe(name, snapshot);
            snapshot.execute("rollback");
            BackupRows.Row row = rows.newestFirst().getFirst();
            rows.forget(name);

            assertThat(row.lostDrives()).isGreaterThan(row.spareShards());
        }
    }

    @Test
    void migrationWaitsForABackupWithoutBlockingRequests() throws Exception {
        String url = newDatabase("migrating");
        assertThat(Schema.REGIONAL.createTables(PostgresSession.dataSource(url), "1"))
                .isTrue();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                PostgresSession backup = PostgresSession.open(url)) {
            DatabaseDump.takeSnapshot(backup);
            AtomicInteger sessions = new AtomicInteger();
            DataSource counted = new DelegatingDataSource(PostgresSession.dataSource(url)) {
                @Override
                public Connection getConnection() throws SQLException {
                    sessions.incrementAndGet();
                    return super.getConnection();
                }
            };
            Future<?> migration = threads.submit(() -> Schema.REGIONAL.migrate(counted));
            await("a second attempt").atMost(Duration.ofMinutes(2)).until(() -> sessions.get() > 2);
            assertThat(text(url, "select count(*) from flyway_schema_history")).isEqualTo("1");

            execute(url, "begin; lock table blob in row exclusive mode nowait; commit");

            DatabaseDump.write(backup, new DataOutputStream(OutputStream.nullOutputStream()));
            migration.get();
        }
    }

    @Test
    void failureIsRecordedAndKeepsNoShards() throws Exception {
        String missing = folder.resolve("not-mounted").toString();
        try (BackupRows rows = BackupRows.open(source)) {
            BackupEnvironment otherKey = environment(Map.of(BackupEncryption.KEY, "cd".repeat(32)));
            assertThatThrownBy(() -> BackupCreator.create(
                            otherKey,
                            source,
                            rows,
                            () -> BackupPlace.of(missing, VARIABLES, InstantSource.system()),
                            CATALOGUE_ONLY,
                            _ -> {}))
                    .hasMessageContaining("is not the key of this catalogue");
            assertThatThrownBy(() -> BackupCreator.create(
                            environment(VARIABLES),
                            external(),
                            rows,
                            () -> BackupPlace.of(missing, VARIABLES, InstantSource.system()),
                            CATALOGUE_ONLY,
                            _ -> {}))
                    .hasMessageContaining("does not exist");
            assertThat(rows.newestFirst()).allMatch(BackupRows.Row::finished);
        }
        assertThat(text(source.regional(), "select failure from backup_status")).contains(missing);
    }

    @Test
    void placeThatHangsIsGivenUpAndHoldsNoSnapshot() throws Exception {
        HangingPlace hanging = new HangingPlace("/hangs", new Semaphore(0));
        BackupPlace place = BackupPlace.watched(hanging, Duration.ofMillis(200));
        try (BackupRows rows = BackupRows.open(source)) {
            for (int attempt = 0; attempt < 2; attempt++) {
                assertThatThrownBy(() -> BackupCreator.create(
                                environment(VARIABLES), external(), rows, () -> place, CATALOGUE_ONLY, _ -> {}))
                        .hasMessageContaining("no progress");
            }

            assertThat(rows.newestFirst()).allMatch(BackupRows.Row::finished);
            assertThat(text(source.regional(), "select failure from backup_status"))
                    .contains("/hangs", "no progress");
            await().until(() -> text(
                            source.regional(),
                            "select count(*) from pg_stat_activity where state = 'idle in transaction'")
                    .equals("0"));
            assertThat(hanging.answers().getQueueLength()).isLessThan(2);
        } finally {
            hanging.answers().release();
        }
    }

    private record HangingPlace(String address, Semaphore answers) implements BackupPlace {
        @Override
        public List<StoredFile> list(String inFolder) {
            return List.of();
        }

        @Override
        public StoredFile write(String path, long estimatedBytes, Source content) {
            return write(path, new byte[0], 0);
        }

        @Override
        public StoredFile write(String path, byte[] content, int length) {
            answers.acquireUninterruptibly();
            return new StoredFile(path, 0, "", Instant.EPOCH);
        }

        @Override
        public byte[] read(String path, String version, long offset, int length) {
            return new byte[0];
        }

        @Override
        public boolean delete(String path) {
            answers.acquireUninterruptibly();
            return true;
        }
    }

    @Test
    void backupIsKeptAsUntestedIfNoServerStarts(@TempDir Path backups) throws Exception {
        Path blocked = new DataFolder(Files.createDirectories(new DataFolder(folder).backupTest())).postgres();
        Files.createSymbolicLink(blocked, backups.resolve("nowhere"));
        List<String> steps = new ArrayList<>();
        try (BackupRows rows = BackupRows.open(source)) {
            BackupRows.Row row = BackupCreator.create(
                            environment(VARIABLES),
                            source,
                            rows,
                            () -> BackupPlace.of(backups.toString(), VARIABLES, InstantSource.system()),
                            CATALOGUE_ONLY,
                            steps::add)
                    .row();
            rows.forget(row.name());

            assertThat(row.remarks()).contains("no test by a restore is recorded");
            assertThat(steps).anyMatch(step -> step.contains("delays vacuum"));
            assertThat(steps.getLast()).contains("cannot be tested", blocked.toString());
            assertThat(backups.resolve(row.name().file())).exists();
        } finally {
            Files.delete(blocked);
        }
    }

    @Test
    void firstBackupBecomesOverdueAlthoughTheInstanceRestarts() throws Exception {
        String url = newDatabase("scheduled");
        DataSource database = PostgresSession.dataSource(url);
        Schema.REGIONAL.migrate(database);
        CatalogueCopiesReader status = new CatalogueCopiesReader(Map.of(Schema.REGIONAL, database));
        try (BackupRows rows = BackupRows.open(new DatabaseUrls(url, url))) {
            rows.noteSchedule(Duration.ofDays(1));
            assertThat(status.read().backup().overdue()).isFalse();

            execute(url, "update backup_status set scheduled = scheduled - interval '25 hours'");
            rows.noteSchedule(Duration.ofDays(1));
            assertThat(status.read().backup().overdue()).isTrue();

            rows.noteSchedule(Duration.ZERO);
            assertThat(status.read().backup().overdue()).isFalse();
        }
    }

    @Test
    void snapshotWaitsForADeletionThatHasNotSeenTheBackup() throws Exception {
        String blob = text(source.regional(), ADD_BLOB);
        BackupName name = BackupName.create(Instant.EPOCH, new UUID(1, 1));
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                BackupRows rows = BackupRows.open(source);
                PostgresSession deletion = PostgresSession.open(source.regional())) {
            deletion.execute("begin; select change_references('{}', '{" + blob + "}', '0')");
            Future<String> referencesInSnapshot = threads.submit(() -> {
                rows.begin(name, "/backups", 0);
                return text(source.regional(), "select refs from blob where blob_id = '" + blob + "'");
            });
            Set<String> polls = new HashSet<>();
            await().until(() -> {
                polls.add(text(source.regional(), """
                        select array_agg(query_start) from pg_stat_activity where query like 'select virtual%'"""));
                return polls.size() > 3 || referencesInSnapshot.isDone();
            });
            deletion.execute("commit");

            assertThat(referencesInSnapshot.get()).isEqualTo("0");
            rows.forget(name);
        }
    }

    @Test
    void dumpIsMigratedUnlessItIsOfALaterReleaseOrAnotherBaseline() throws Exception {
        String earlier = newDatabase("earlier");
        assertThat(Schema.REGIONAL.createTables(PostgresSession.dataSource(earlier), "1"))
                .isTrue();
        String blob = text(earlier, ADD_BLOB);
        String upgraded = newDatabase("upgraded");
        DataInputStream known = dump(earlier);
        execute(earlier, """
                insert into flyway_schema_history
                values (2, '9999', 'later', 'SQL', 'V9999__later.sql', 1, 'anvil', now(), 1, true)""");

        assertThatThrownBy(() -> DatabaseDump.load(dump(earlier), Schema.REGIONAL, upgraded))
                .hasMessageContaining("version 9999");
        execute(earlier, "update flyway_schema_history set checksum = 1");
        assertThatThrownBy(() -> DatabaseDump.load(dump(earlier), Schema.REGIONAL, upgraded))
                .hasMessageContainingAll("unreleased build", "rclone");
        DatabaseDump.load(known, Schema.REGIONAL, upgraded);

        assertThat(text(upgraded, "select blob_id from blob where state = blob_live()"))
                .isEqualTo(blob);
    }

    /** With these URLs, the source counts as a server of the operator, whose files cannot be copied. */
    private static DatabaseUrls external() {
        return new DatabaseUrls(source.global() + "?sslmode=disable", source.regional());
    }

    private static DataInputStream dump(String url) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (PostgresSession session = PostgresSession.open(url)) {
            DatabaseDump.takeSnapshot(session);
            DatabaseDump.write(session, new DataOutputStream(bytes));
        }
        return new DataInputStream(new ByteArrayInputStream(bytes.toByteArray()));
    }

    private static List<BackupInfo.State> states(BackupPlace place, BackupRows rows) throws Exception {
        BackupInfo.Recorded recorded = new BackupInfo.Recorded(rows.catalogue(), rows.newestFirst());
        return BackupInfo.of(place.address(), PlaceFiles.of(place), Optional.of(recorded)).stream()
                .map(BackupInfo::state)
                .toList();
    }

    private static void restore(BackupPlace place, BackupName name, DatabaseUrls target) throws Exception {
        Map<String, String> variables = new HashMap<>(VARIABLES);
        variables.putAll(target.variables());
        new Backups(environment(variables)).restore(place.address(), name.value(), List.of(), _ -> {});
    }

    private static BackupEnvironment environment(Map<String, String> variables) {
        return new Installation(
                new DataFolder(folder),
                variables,
                Set.of(BackupEncryption.KEY),
                Optional.empty(),
                new MemoryNodeSettings(),
                TestDrives.ON_OWN_DISKS,
                new CatalogueSchemas(Schema.GLOBAL, Schema.REGIONAL));
    }

    /** It has external databases, and never rotates its key. */
    private record Installation(
            DataFolder folder,
            Map<String, String> variables,
            Set<String> sharedSecretNames,
            Optional<String> storedRegion,
            NodeSettings settings,
            DriveAccess drives,
            CatalogueSchemas schemas)
            implements BackupEnvironment {
        @Override
        public void requireNoLaterKey() {}

        @Override
        public DriveContents openDrives() {
            throw new AssertionError("these backups have only the catalogue");
        }

        @Override
        public void adoptSettings(String saved, Optional<String> region) {
            throw new AssertionError("these backups start no new store");
        }

        @Override
        public CatalogueTakeover checkTakeover(Consumer<String> progress) {
            throw new AssertionError("external databases have no members");
        }
    }

    private static String newDatabase(String name) throws SQLException {
        execute(source.global(), "create database " + name);
        return source.global().replace("anvil_global", name);
    }

    private static void execute(String url, String sql) throws SQLException {
        try (PostgresSession session = PostgresSession.open(url)) {
            session.execute(sql);
        }
    }

    private static String text(String url, String query) throws SQLException {
        try (PostgresSession session = PostgresSession.open(url)) {
            return session.text(query);
        }
    }
}
