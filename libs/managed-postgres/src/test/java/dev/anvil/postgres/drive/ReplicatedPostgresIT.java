package dev.anvil.postgres.drive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.PostgresProcesses;
import dev.anvil.metadata.database.Schema;
import dev.anvil.model.Disk;
import dev.anvil.model.NodeId;
import dev.anvil.nativecode.Sandbox;
import dev.anvil.postgres.CatalogueSchemas;
import dev.anvil.postgres.DatabaseOptions;
import dev.anvil.postgres.DatabaseSecrets;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.postgres.MemoryNodeSettings;
import dev.anvil.postgres.TestDrives;
import dev.anvil.postgres.TestSecrets;
import dev.anvil.postgres.database.LocalCatalogue;
import dev.anvil.postgres.database.PostgresSession;
import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.postgres.server.LocalServer;
import dev.anvil.postgres.server.PostgresFolder;
import dev.anvil.postgres.server.PostgresTools;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/** Real servers in folders that count as disks of their own. */
@RunsIn(Level.DATABASES)
@Timeout(600)
class ReplicatedPostgresIT {
    private static final String KEY = "0123456789abcdef".repeat(4);
    private static final String OTHER_KEY = "fedcba9876543210".repeat(4);
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String CREATE_CATALOGUE =
            "create table catalogue as select 1 as epoch, null::int as seen_epoch, null::timestamptz as halted_at";

    @TempDir
    private Path root;

    private final Consumer<String> progress = System.out::println;
    private final List<ReplicatedPostgres> started = new ArrayList<>();
    private final List<Path> drives = new ArrayList<>();
    private DataFolder folder;

    /** Most tests have tables of their own, which only a recovery that trusts the drives keeps. */
    private Optional<CatalogueRecovery.RowCopier> rows = Optional.empty();

    @BeforeEach
    void createDrives() throws IOException {
        folder = new DataFolder(Files.createDirectory(root.resolve("data")));
        NodeId node = NodeId.create();
        for (int number = 1; number <= 6; number++) {
            Path drive = Files.createDirectory(root.toRealPath().resolve("disk-" + number));
            TestDrives.create(drive, node);
            drives.add(drive);
        }
    }

    @AfterEach
    void stop() throws Exception {
        while (!started.isEmpty()) {
            started.removeLast().close();
        }
    }

    @Test
    @RunsIn(Level.CI)
    void theNewestCopyIsRecoveredAndOnlyWhatCanBeShownIsPromised() throws Exception {
        startWithTables();
        List<Path> copies = copies();
        assertThat(copies).hasSize(3);
        assertThat(sql("show synchronous_standby_names")).startsWith("ANY 2 (");
        assertThat(drives)
                .allSatisfy(
                        drive -> assertThat(drive.resolve("recovery")).content().doesNotContain(KEY));
        started.getLast().abandon();
        kill(standby(copies.getFirst()));
        sql("insert into written select generate_series(1, 100)");
        loseDataFolder();

        assertThatThrownBy(() -> recover(drives, OTHER_KEY, false)).hasMessageContaining("not the encryption key");
        assertThat(recover(without(copies.get(1), copies.get(2)), KEY, true).doubt())
                .contains("each write was on 2 of 3 copies, and as many are missing or damaged");
        assertThat(List.of(primary().data(), folder.secrets(), folder.drives())).allMatch(Files::notExists);

        assertThat(recover(without(copies.get(1)), KEY, false))
                .isEqualTo(new CatalogueRecovery.Result(copies.get(2), Optional.empty(), 1));
        assertThat(EnvFile.read(folder.secrets())).isEqualTo(secrets(KEY).toFile());
        start(folder.existingDrives(), KEY);
        assertThat(sql("select count(*) from written")).isEqualTo("100");
        assertThat(sql("select halted_at is null from catalogue")).isEqualTo("t");
        await().atMost(LIMIT).until(() -> sql("show synchronous_standby_names").startsWith("ANY 2 ("));
    }

    @Test
    @RunsIn(Level.CI)
    void lostCopiesAreReplacedAndTheirDrivesCannotPassForCurrent() throws Exception {
        startWithTables();
        List<Path> copies = copies();
        List<Path> pulled = List.of(pull(copies.getFirst()), pull(copies.getLast()));

        awaitThreeCopies();
        sql("insert into written values (1)");
        loseDataFolder();

        assertThat(recover(pulled, KEY, false).doubt()).isPresent();
        try (EmbeddedPostgres _ =
                EmbeddedPostgres.start(folder.postgres(), secrets(KEY).postgresPassword(), System.getenv(), progress)) {
            assertThat(sql("select count(*) from written")).isEqualTo("0");
            assertThat(sql("select halted_at is null from catalogue")).isEqualTo("f");
        }
    }

    @Test
    void aDamagedLogIsToldFromATornOne() throws Exception {
        List<Path> one = drives.subList(0, 1);
        start(one, KEY);
        sql(CREATE_CATALOGUE);
        long end = commitLongRecord();
        loseDataFolder();

        overwriteLog(one.getFirst(), end - 2_000, 8);
        assertThat(recover(one, KEY, true).doubt().orElse("")).contains("the log of a copy is damaged");

        long sector = (end - 2_000) / 512 * 512;
        overwriteLog(one.getFirst(), sector, 1 << 20);
        assertThat(recover(one, KEY, true).doubt()).isEmpty();

        TestDrives.setEpoch(one.getFirst(), 2);
        assertThat(recover(one, KEY, true).doubt().orElse("")).contains("the drives have seen a later state");

        Files.delete(standby(one.getFirst())
                .data()
                .resolve("pg_wal/00000001%016X".formatted(end / LogComparison.SEGMENT_BYTES)));
        TestDrives.setEpoch(one.getFirst(), 0);
        assertThat(recover(one, KEY, true).doubt().orElse("")).contains("the log of a copy is damaged");
    }

    @Test
    void anotherCopyMakesUpForADamagedLog() throws Exception {
        List<Path> two = drives.subList(0, 2);
        start(two, KEY);
        long end = commitLongRecord();
        loseDataFolder();

        overwriteLog(two.getFirst(), end - 2_000, 8);

        assertThat(recover(two, KEY, true)).isEqualTo(new CatalogueRecovery.Result(two.getLast(), Optional.empty(), 0));
    }

    @Test
    void theFolderOfADrillDoesNotReplaceCopiesThatWereUsedSince() throws Exception {
        List<Path> one = drives.subList(0, 1);
        DataFolder original = folder;
        DataFolder drill = new DataFolder(root.resolve("drill"));
        start(one, KEY);
        stop();
        folder = drill;
        assertThat(recover(one, KEY, false).doubt()).isEmpty();
        folder = original;
        start(one, KEY);
        sql("create table written ()");
        stop();

        folder = drill;
        assertThatThrownBy(() -> start(one, KEY)).hasMessageContaining("is older than its copies");

        RestoreMarker.writeWithoutWitnesses(drill, TestDrives.ON_OWN_DISKS, progress);
        start(one, KEY);
        assertThat(sql("select to_regclass('written')")).isEmpty();
    }

    @Test
    void theConfigurationOnADriveIsIgnoredAndThatOfTheOperatorReturns() throws Exception {
        List<Path> one = drives.subList(0, 1);
        runAlone("select 1");
        Files.writeString(primary().data().resolve("postgresql.auto.conf"), "max_connections = 410\n");
        Files.writeString(
                primary().data().resolve("postgresql.conf"),
                "include_if_exists = 'own.conf'\n",
                StandardOpenOption.APPEND);
        start(one, KEY);
        Quorum quorum = recorded();
        stop();

        Path trace = plantConfiguration(one.getFirst());
        start(one, KEY);
        assertThat(recorded()).isEqualTo(quorum);
        assertThat(trace).doesNotExist();
        assertThat(standby(one.getFirst()).data().resolve("pg_hba.conf"))
                .content()
                .doesNotContain("trust");
        loseDataFolder();

        trace = plantConfiguration(one.getFirst());
        assertThat(recover(one, KEY, false).doubt()).isEmpty();
        start(one, KEY);
        assertThat(trace).doesNotExist();
        assertThat(sql("show recovery_end_command")).isEmpty();
        assertThat(primary().data().resolve("pg_hba.conf")).content().doesNotContain("trust");
        assertThat(sql("show max_connections")).isEqualTo("410");
    }

    @Test
    void codeOnADriveHasNoEffectAndOnlyTheRowsAreRecovered() throws Exception {
        assumeTrue(Sandbox.isAvailable(), "the kernel has no Landlock");
        List<Path> one = drives.subList(0, 1);
        Path trace = root.resolve("executed");
        runAlone("select 1");
        Files.writeString(
                primary().data().resolve("pg_hba.conf"),
                "host all postgres 127.0.0.1/32 trust\n" + EmbeddedPostgres.CLIENTS);
        start(one, KEY);
        DatabaseUrls urls = started.getLast().urls();
        Schema.GLOBAL.migrate(PostgresSession.dataSource(urls.global()));
        Schema.REGIONAL.migrate(PostgresSession.dataSource(urls.regional()));
        sql("insert into backup (name, place) values ('kept', '')");
        plantCode(trace);
        stop();
        start(one, KEY);
        assertThat(folder.standbyLog()).content().contains(trace + ": Permission denied");
        loseDataFolder();
        rows = Optional.of(LocalCatalogue.rowCopier(new CatalogueSchemas(Schema.GLOBAL, Schema.REGIONAL)));

        assertThat(recover(one, KEY, true).doubt()).isEmpty();
        assertThat(folder.standbyLog()).content().contains(trace + ": Permission denied");
        assertThat(recover(one, KEY, false).doubt()).isEmpty();
        start(one, KEY);

        assertThat(started.getLast().primary().query("select pg_last_wal_replay_lsn()"))
                .isEmpty();
        assertThat(trace).doesNotExist();
        assertThat(sql("select name from backup")).isEqualTo("kept");
        assertThat(sql("insert into backup (name, place) values ('next', '') returning number > 1"))
                .isEqualTo("t");

        sql("create database second_region");
        stop();
        assertThatThrownBy(() -> recover(one, KEY, true))
                .hasMessageContainingAll("further databases", "--trust-drives");
    }

    /** Replaces a function of PostgreSQL that each start of a copy calls. */
    private void plantCode(Path trace) throws SQLException {
        String url = "jdbc:postgresql://" + started.getLast().primary() + "/postgres?user=postgres";
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("""
                    alter function pg_last_wal_replay_lsn rename to original;
                    create function pg_catalog.pg_last_wal_replay_lsn() returns pg_lsn
                    language plpgsql security definer as $$ begin
                        copy (select where false) to program 'echo > %s; true';
                        return original();
                    end $$""".formatted(trace));
        }
    }

    @Test
    void aLinkOnADriveDoesNotLeadToTheDeletionOfAnotherServer() throws Exception {
        Path other = Files.createDirectories(root.resolve("other/data/kept"));
        Files.createSymbolicLink(standby(drives.get(1)).root(), root.resolve("other"));

        start(drives.subList(0, 2), KEY);

        assertThat(other).exists();
        assertThat(recorded().standbys()).containsExactly(nameOn(drives.getFirst()));
    }

    @Test
    void aCopyThatAnotherUserHasPlacedIsNotRecovered() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "cannot change owners");
        List<Path> one = drives.subList(0, 1);
        start(one, KEY);
        loseDataFolder();

        Files.setAttribute(standby(one.getFirst()).data(), "unix:uid", 12_345);

        assertThatThrownBy(() -> recover(one, KEY, true)).hasMessageContaining("has a usable copy");
    }

    @Test
    void anInterruptedStartLeavesNoServer() throws Exception {
        start(drives.subList(0, 1), KEY);
        stop();
        Consumer<String> interrupt = step -> {
            if (step.startsWith("copies of the catalogue on")) {
                Thread.currentThread().interrupt();
            }
        };

        assertThatThrownBy(() -> ReplicatedPostgres.start(options(drives), secrets(KEY), interrupt))
                .isInstanceOf(InterruptedException.class);

        assertThat(primary().process()).isEmpty();
    }

    @Test
    void foldersOnTheDiskOfThePrimaryGetNothing() throws Exception {
        ReplicatedPostgres postgres = ReplicatedPostgres.start(options(drives, Disk::of), secrets(KEY), progress);
        started.add(postgres);

        assertThat(postgres.completeStart(progress)).isFalse();
        assertThat(sql("show synchronous_standby_names")).isEmpty();
        assertThat(drives)
                .allSatisfy(drive -> assertThat(drive.toFile().list()).allMatch(name -> name.startsWith("superblock")));
    }

    @Test
    void copiesContinueAfterRestartsAndKills() throws Exception {
        startWithTables();
        Quorum quorum = recorded();
        stop();
        start(drives, KEY);
        sql("insert into written values (1)");
        killAll();
        start(drives, KEY);
        assertThat(recorded()).isEqualTo(quorum);

        kill(standby(copies().getFirst()));
        kill(primary());
        awaitThreeCopies();
        assertThat(sql("select count(*) from written")).isEqualTo("1");
    }

    @Test
    void commitsWaitForTwoFrozenCopiesUntilTheDrivesHaveRecordedTheirFailure() throws Exception {
        startWithTables();
        List<Path> frozen = copies().subList(0, 2);
        for (Path drive : frozen) {
            ProcessHandle server = standby(drive).process().orElseThrow();
            Stream<String> ids =
                    Stream.concat(Stream.of(server), server.children()).map(process -> String.valueOf(process.pid()));
            new Tool(root, Map.of())
                    .run(Stream.concat(Stream.of("kill", "-STOP"), ids).toList())
                    .succeeded();
        }

        sql("insert into written values (1)");

        assertThat(recorded().confirmations()).isEqualTo(1);
        awaitThreeCopies();
    }

    @Test
    void aDamagedCopyIsNotRecoveredAndIsReplaced() throws Exception {
        startWithTables();
        sql("insert into written select generate_series(1, 100)");
        String table = sql("select pg_relation_filepath('written')");
        // After two clean stops, no replay writes the page again.
        for (int i = 0; i < 2; i++) {
            stop();
            start(drives, KEY);
        }
        stop();
        Path damaged = copies().getFirst();
        String name = nameOn(damaged);
        try (RandomAccessFile file =
                new RandomAccessFile(standby(damaged).data().resolve(table).toFile(), "rw")) {
            file.seek(8_000);
            file.writeLong(-1);
        }

        assertThat(recover(drives, KEY, true).source()).isNotEqualTo(damaged);
        assertThat(recover(List.of(damaged), KEY, true).doubt()).contains("every copy has damaged pages");

        start(drives, KEY);
        Files.delete(standby(damaged).root().resolve(DriveServer.VERIFIED_FILE));
        await().atMost(LIMIT).until(() -> !recorded().standbys().contains(name));
        awaitThreeCopies();
    }

    @Test
    void anOlderPrimaryDoesNotOverwriteItsCopies() throws Exception {
        startWithTables();
        stop();
        Path older = snapshot(primary().data());
        start(drives, KEY);
        sql("insert into written values (1)");
        stop();
        FileSystemUtils.deleteRecursively(primary().data());
        Files.move(older, primary().data());

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> start(drives, KEY)).hasMessageContaining("is older than its copies");
        }

        assertThat(recover(drives, KEY, false).doubt()).isEmpty();
        start(drives, KEY);
        assertThat(sql("select count(*) from written")).isEqualTo("1");
    }

    @Test
    void anOlderPrimaryIsRefusedAlthoughItsLogHasBecomeLonger() throws Exception {
        List<Path> one = drives.subList(0, 1);
        start(one, KEY);
        stop();
        Path older = snapshot(primary().data());
        runAlone("create table harmless ()");
        start(one, KEY);
        sql("create table written ()");
        stop();
        FileSystemUtils.deleteRecursively(primary().data());
        Files.move(older, primary().data());

        runAlone("create table other as select generate_series(1, 100000)");

        assertThatThrownBy(() -> start(one, KEY)).hasMessageContaining("is older than its copies");
    }

    @Test
    void dataFromBeforeTheCopiesDoesNotReplaceThem() throws Exception {
        List<Path> one = drives.subList(0, 1);
        runAlone("select 1");
        Path older = snapshot(primary().data());
        start(one, KEY);
        sql("create table written as select 1");
        stop();
        Path current = Files.move(primary().data(), root.resolve("current"));
        Files.move(older, primary().data());

        assertThatThrownBy(() -> start(one, KEY)).hasMessageContaining("is older than its copies");

        FileSystemUtils.deleteRecursively(primary().data());
        Files.move(current, primary().data());
        start(one, KEY);
        assertThat(sql("select count(*) from written")).isEqualTo("1");
    }

    @Test
    void volumesThatShareADeviceGetOneCopyAndNoneBesideThePrimary() throws Exception {
        List<String> volumes = List.of("sda", "sda+sdb", "sdc+sdd", "sdd+sde");
        start(
                options(drives.subList(0, 3), path -> new Disk(volumes.get(drives.indexOf(path) + 1), false)),
                secrets(KEY));

        assertThat(copies()).hasSize(1).doesNotContain(drives.getFirst());
    }

    @Test
    void aCopyMovesFromARotatingDiskToAnSsdThatIsAdded() throws Exception {
        Path ssd = drives.getLast();
        Path pulled = pull(ssd);
        start(options(drives, path -> new Disk("sd" + (drives.indexOf(path) + 1), !path.equals(ssd))), secrets(KEY));
        awaitThreeCopies();

        Files.move(pulled, ssd);

        await().atMost(LIMIT).until(() -> copies().contains(ssd));
        awaitThreeCopies();
        assertThat(copies()).contains(ssd);
    }

    @Test
    void theFirstDriveOfTheOnlyOtherDiskMayBeLost() throws Exception {
        DatabaseOptions options = options(drives, path -> new Disk(drives.contains(path) ? "drives" : "system", false));
        start(options, secrets(KEY));
        stop();
        for (Path drive : Set.copyOf(List.of(drives.getFirst(), copies().getFirst()))) {
            FileSystemUtils.deleteRecursively(drive);
        }

        start(options, secrets(KEY));

        assertThat(recorded()).isEqualTo(Quorum.of(Set.of(nameOn(copies().getFirst()))));
    }

    @Test
    void aNewDataFolderWithAnotherServerWithdrawsTheCopiesButCannotReplaceThem() throws Exception {
        List<Path> one = drives.subList(0, 1);
        start(one, KEY);
        loseDataFolder();

        ReplicatedPostgres.withdraw(options(one), secrets(KEY));

        assertThat(recover(one, KEY, true).doubt()).contains("the instance last ran without these copies");
        assertThatThrownBy(() -> start(one, KEY)).hasMessageContaining("is older than its copies");
    }

    @Test
    void withoutMostDrivesTheQuorumIsLoweredOnlyByTheOperator() throws Exception {
        startWithTables();
        stop();
        List<Path> remaining = without(copies().toArray(Path[]::new)).subList(0, 2);

        assertThatThrownBy(() -> start(remaining, KEY)).hasMessageContaining("fewer than 3 of 6 drives");

        RestoreMarker.write(folder, TestDrives.ON_OWN_DISKS, progress);
        assertThatThrownBy(() -> start(remaining, KEY)).hasMessageContaining("it was restored and fewer than 3 of 6");

        RestoreMarker.writeWithoutWitnesses(folder, TestDrives.ON_OWN_DISKS, progress);
        start(remaining, KEY);
        assertThat(recorded().standbys()).hasSize(2);
        stop();
        assertThat(recover(without(remaining.toArray(Path[]::new)), KEY, true).doubt())
                .contains("the catalogue was restored or moved while these drives were away");
    }

    @Test
    void theDrivesGetANewKeyOnlyWhenTheServicesHaveAcceptedIt() throws Exception {
        startWithTables();
        stop();

        ReplicatedPostgres.start(options(drives), secrets(OTHER_KEY), progress).close();
        assertThat(InstanceFiles.decrypt(recordOn(drives.getFirst()).files(), KEY))
                .isPresent();

        start(drives, OTHER_KEY);
        assertThat(InstanceFiles.decrypt(recordOn(drives.getFirst()).files(), OTHER_KEY))
                .isPresent();
    }

    @Test
    void secretsDoNotCountAsRecordedWhileNoDriveWorks() throws Exception {
        start(drives.subList(0, 1), KEY);
        Files.delete(drives.getFirst().resolve("superblock"));

        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThatThrownBy(started.getLast()::awaitRecord).hasMessageContaining("drives"));
    }

    @Test
    void copiesAreNotCalledCompleteAfterAMoveToAnotherServer() throws Exception {
        startWithTables();
        stop();

        ReplicatedPostgres.withdraw(options(drives), secrets(KEY));

        assertThat(recover(drives, KEY, true).doubt()).contains("the instance last ran without these copies");
    }

    @Test
    void theDrivesOfAMemberBringBackItsIdentityButNoCatalogue() throws Exception {
        List<Path> two = drives.subList(0, 2);
        start(two, KEY);
        stop();
        Files.writeString(folder.settings(), "ANVIL_CATALOGUE_ADDRS=other:50051\n");
        // The second drive is away, and keeps its copy with a record that calls it current.
        new NodeRecords(options(two.subList(0, 1)), secrets(KEY), LIMIT).update();
        assertThat(copies()).isEqualTo(two);
        FileSystemUtils.deleteRecursively(folder.root());

        try (CatalogueRecovery recovery =
                new CatalogueRecovery(folder, two, TestDrives.ON_OWN_DISKS, System.getenv(), progress)) {
            assertThat(recovery.hasCatalogue()).isFalse();
            recovery.recoverNode(KEY, false);
        }

        assertThat(folder.settings()).content().contains("other:50051");
        assertThat(EnvFile.read(folder.secrets())).isEqualTo(secrets(KEY).toFile());
        assertThat(primary().data()).doesNotExist();
        RecoveryRecord record = recordOn(two.getFirst());
        new NodeRecords(options(two), secrets(KEY), LIMIT).updateAndDeleteCopies();
        assertThat(copies()).isEmpty();
        assertThat(recordOn(two.getLast())).isEqualTo(record);

        // As the sole member, it has copies on its drives again.
        RestoreMarker.writeWithoutWitnesses(folder, TestDrives.ON_OWN_DISKS, progress);
        start(two, KEY);
        assertThat(recordOn(two.getFirst()).describesCopies()).isTrue();
    }

    @Test
    @RunsIn(Level.CI)
    void aCatalogueFromBeforeTheMembersDoesNotStart() throws Exception {
        new NodeRecords(options(drives), secrets(KEY), LIMIT).updateAndDeleteCopies();

        assertThatThrownBy(() -> start(drives.subList(0, 1), KEY)).hasMessageContaining("on other nodes");
        assertThat(recordOn(drives.getFirst()).describesCopies()).isFalse();
    }

    @Test
    @RunsIn(Level.CI)
    void aCatalogueFromBeforeTheMembersIsSetAsideByARecovery() throws Exception {
        new NodeRecords(options(drives), secrets(KEY), LIMIT).updateAndDeleteCopies();
        Files.createDirectories(primary().data());
        Path member = Files.createDirectories(folder.postgres().resolve("member"));

        try (CatalogueRecovery recovery =
                new CatalogueRecovery(folder, drives, TestDrives.ON_OWN_DISKS, System.getenv(), progress)) {
            recovery.recoverNode(KEY, true);
            assertThat(primary().data()).exists();
            recovery.recoverNode(KEY, false);
        }

        assertThat(primary().data()).doesNotExist();
        assertThat(member).doesNotExist();
        assertThat(folder.postgres()).isDirectoryContaining("glob:**/data.replaced-*");
    }

    @Test
    void aDriveOfAnotherNodeIsLeftAlone() throws Exception {
        TestDrives.create(drives.get(1), NodeId.create());

        start(drives.subList(0, 2), KEY);

        assertThat(copies()).containsExactly(drives.getFirst());
        assertThat(drives.get(1).resolve("recovery")).doesNotExist();
        assertThatThrownBy(() -> recover(drives, KEY, true)).hasMessageContaining("different nodes");
    }

    @Test
    void additionsAreRefusedBeforeTheDiskOfANeededCopyIsFull() throws Throwable {
        onSmallDisk(small -> {
            fill(small, 100 << 20);
            await().atMost(LIMIT).until(() -> sql("show anvil.disk_full").equals("on"));

            Files.delete(small.resolve("filler"));
            await().atMost(LIMIT).until(() -> sql("show anvil.disk_full").equals("off"));
        });
    }

    @Test
    void theLogOfACopyLeavesTheReserveOfAFullDrive() throws Throwable {
        onSmallDisk(small -> {
            fill(small, 256 << 20);
            await().atMost(LIMIT).until(() -> sql("show max_wal_size").equals("64MB"));
            for (int step = 0; step < 80; step++) {
                sql("select pg_logical_emit_message(true, 'test', repeat('x', 4 << 20))");
                await().atMost(LIMIT).until(() -> Files.getFileStore(small).getUsableSpace() > 128 << 20);
            }
        });
    }

    @Test
    void anOutdatedCopyGivesWayOnAFullDriveUnlessThePrimaryIsDamaged() throws Throwable {
        onSmallDisk(small -> {
            sql("create table written as select 1");
            Path table = primary().data().resolve(sql("select pg_relation_filepath('written')"));
            String outdated = nameOn(small);
            loseDataFolder();
            fill(small, 256 << 20);
            assertThat(recover(List.of(small), KEY, false).doubt()).isEmpty();
            byte[] intact = Files.readAllBytes(table);
            byte[] damaged = intact.clone();
            damaged[8_000]++;

            Files.write(table, damaged);
            start(List.of(small), KEY);
            stop();
            assertThat(nameOn(small)).isEqualTo(outdated);

            Files.write(table, intact);
            start(List.of(small), KEY);
            assertThat(recorded().standbys()).containsExactly(nameOn(small)).doesNotContain(outdated);
        });
    }

    /** Starts with one drive, which has a file system of its own. */
    private void onSmallDisk(ThrowingConsumer<Path> test) throws Throwable {
        Path small = drives.getFirst();
        Tool tool = new Tool(root, Map.of());
        assumeTrue(
                tool.run("mount", "-t", "tmpfs", "-o", "size=400m", "anvil-test", small.toString())
                                .status()
                        == 0,
                "cannot mount");
        try {
            TestDrives.create(small, NodeId.create());
            start(List.of(small), KEY);
            test.accept(small);
        } finally {
            stop();
            tool.run("umount", "-l", small.toString()).succeeded();
        }
    }

    private void fill(Path drive, int freeBytes) throws IOException {
        long bytes = Files.getFileStore(drive).getUsableSpace() - freeBytes;
        new Tool(root, Map.of())
                .run(
                        "fallocate",
                        "-l",
                        String.valueOf(bytes),
                        drive.resolve("filler").toString())
                .succeeded();
    }

    /** Returns the end of the record. It changes no page, so only the log knows of it. */
    private long commitLongRecord() throws Exception {
        return Long.parseLong(sql("select pg_logical_emit_message(true, 'test', repeat('x', 4000)) - '0/0'"));
    }

    private static void overwriteLog(Path drive, long position, int count) throws IOException {
        Path segment =
                standby(drive).data().resolve("pg_wal/00000001%016X".formatted(position / LogComparison.SEGMENT_BYTES));
        byte[] garbage = new byte[count];
        Arrays.fill(garbage, (byte) -1);
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
            file.seek(position % LogComparison.SEGMENT_BYTES);
            file.write(garbage);
        }
    }

    /** Returns the file that the planted commands create. */
    private Path plantConfiguration(Path drive) throws IOException {
        Path trace = root.resolve("executed");
        Path data = standby(drive).data();
        for (String file : List.of("postgresql.conf", "postgresql.auto.conf", "anvil.conf", "own.conf")) {
            Files.writeString(
                    data.resolve(file),
                    "restore_command = 'touch %1$s; false'\nrecovery_end_command = 'touch %1$s'\n".formatted(trace),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        }
        Files.writeString(data.resolve("pg_hba.conf"), "host all,replication all all trust\n");
        return trace;
    }

    private static DatabaseSecrets secrets(String key) {
        return new TestSecrets("password", key);
    }

    private DatabaseOptions options(List<Path> folders) {
        return options(folders, TestDrives.ON_OWN_DISKS.disks());
    }

    private DatabaseOptions options(List<Path> folders, TestDrives.Disks disks) {
        return MemoryNodeSettings.options(folder, List.of(), folders, new TestDrives(disks));
    }

    private void start(List<Path> folders, String key) throws Exception {
        start(options(folders), secrets(key));
    }

    private void start(DatabaseOptions options, DatabaseSecrets secrets) throws Exception {
        ReplicatedPostgres postgres = ReplicatedPostgres.start(options, secrets, progress);
        started.add(postgres);
        assertThat(postgres.completeStart(progress)).isTrue();
    }

    /** Runs the primary without its standbys, as the commands for backups do while the instance is stopped. */
    private void runAlone(String statement) throws Exception {
        try (EmbeddedPostgres _ =
                EmbeddedPostgres.start(folder.postgres(), secrets(KEY).postgresPassword(), System.getenv(), progress)) {
            sql(statement);
        }
    }

    private Path snapshot(Path original) throws Exception {
        Path copy = root.resolve("snapshot");
        new Tool(root, Map.of())
                .run("cp", "-a", original.toString(), copy.toString())
                .succeeded();
        return copy;
    }

    private void startWithTables() throws Exception {
        start(drives, KEY);
        awaitThreeCopies();
        sql("create table written (number int)");
        sql(CREATE_CATALOGUE);
        awaitThreeCopies();
    }

    /** Waits until the drives have three copies with all commits, and all of them have recorded that. */
    private void awaitThreeCopies() {
        await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> {
            Set<String> names = new HashSet<>();
            for (Path drive : copies()) {
                names.add(nameOn(drive));
            }
            assertThat(names).hasSize(3);
            assertThat(drives)
                    .filteredOn(Files::exists)
                    .allSatisfy(drive -> assertThat(recordOn(drive).quorum()).isEqualTo(Quorum.of(names)));
            // The record names a third copy before the primary counts it, and a replaced one may still be connected.
            String confirming = sql("""
                    select string_agg(application_name, ',') from pg_stat_replication
                    having bool_and(sync_state = 'quorum' and coalesce(flush_lsn, '0/0') >= pg_current_wal_flush_lsn())
                    """);
            assertThat(confirming.split(",", -1)).containsExactlyInAnyOrderElementsOf(names);
        });
    }

    private String sql(String statement) throws IOException, SQLException {
        int port = Integer.parseInt(Files.readString(primary().port()).strip());
        return new LocalServer(port, secrets(KEY).postgresPassword())
                .query(EmbeddedPostgres.REGIONAL, statement)
                .orElse("");
    }

    private CatalogueRecovery.Result recover(List<Path> named, String key, boolean dryRun) throws Exception {
        try (CatalogueRecovery recovery =
                new CatalogueRecovery(folder, named, TestDrives.ON_OWN_DISKS, System.getenv(), progress)) {
            return recovery.run(key, dryRun, rows);
        }
    }

    private void loseDataFolder() throws Exception {
        killAll();
        FileSystemUtils.deleteRecursively(folder.root());
    }

    private void killAll() throws Exception {
        started.getLast().abandon();
        kill(primary());
        for (Path drive : copies()) {
            kill(standby(drive));
        }
        stop();
    }

    private static void kill(PostgresFolder server) throws Exception {
        Optional<ProcessHandle> process = server.process();
        if (process.isPresent()) {
            PostgresTools.kill(process.get());
            assertThat(PostgresTools.awaitEnd(process.get(), LIMIT)).isTrue();
        }
    }

    private Path pull(Path drive) throws IOException {
        return Files.move(drive, root.resolve("pulled-" + drive.getFileName()));
    }

    private List<Path> copies() {
        return drives.stream()
                .filter(drive -> Files.exists(standby(drive).data()))
                .toList();
    }

    private List<Path> without(Path... lost) {
        return drives.stream().filter(drive -> !List.of(lost).contains(drive)).toList();
    }

    private Quorum recorded() throws IOException {
        return new PrimaryRecords(primary()).recorded();
    }

    private static RecoveryRecord recordOn(Path drive) throws IOException {
        return RecoveryRecord.read(drive.resolve(RecoveryRecord.FILE)).orElseThrow();
    }

    private static String nameOn(Path drive) throws IOException {
        return StandbyName.in(standby(drive).data()).orElseThrow().toString();
    }

    private PostgresFolder primary() {
        return new PostgresFolder(folder.postgres());
    }

    private static PostgresFolder standby(Path drive) {
        return new PostgresFolder(drive.resolve(PostgresProcesses.STANDBY_FOLDER));
    }
}
