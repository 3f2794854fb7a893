package dev.anvil.metadata.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.model.redundancy.CatalogueServer;
import dev.anvil.model.redundancy.CatalogueServer.Standby;
import dev.anvil.model.redundancy.LastBackup;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.jdbc.core.simple.JdbcClient;

@RunsIn(Level.CI)
class CatalogueCopiesReaderIT {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String LOCATION = """
            {"host": "node1", "folder": "/data/postgres", "freeBytes": 5, "wantedStandbys": 3, "standbys": [
              {"name": "walreceiver", "folder": "/data/1/catalogue"}, {"name": "gone", "folder": "/data/2/catalogue"},
              {"name": "new", "folder": "/data/3/catalogue", "progress": "1 GiB of 2 GiB"}]}""";

    @Test
    void countsOnlyStandbysThatConfirmCommits(@TempDir Path folder) throws IOException {
        try (KillablePostgres primary = new KillablePostgres(folder.resolve("primary"))) {
            primary.jdbcClient("postgres").sql("""
                    create user plain;
                    create user hasty superuser; alter user hasty set synchronous_commit = local;
                    create user included superuser; alter user included set anvil.location = '%s'""".formatted(LOCATION)).update();
            assertThat(read(primary, "plain").quorum()).isZero();
            assertThat(read(primary, "plain").host()).isEqualTo("127.0.0.1:" + primary.port());

            try (KillablePostgres _ = primary.startStandby(folder.resolve("standby"))) {
                await().atMost(LIMIT)
                        .untilAsserted(() -> assertThat(
                                        read(primary, "postgres").standbys())
                                .singleElement()
                                .satisfies(standby -> {
                                    assertThat(standby.state()).isEqualTo(Standby.State.SYNCHRONOUS);
                                    assertThat(standby.lagBytes()).isNotNegative();
                                    assertThat(standby.sameMachine()).isTrue();
                                }));
                assertThat(read(primary, "plain").standbys())
                        .containsExactly(new Standby("walreceiver", "", Standby.State.CONNECTED, null, false));
                assertThat(read(primary, "hasty").copies()).isEqualTo("no visible synchronous copy");
                CatalogueServer included = read(primary, "included");
                assertThat(included.location()).isEqualTo("/data/postgres on node1");
                assertThat(included.copies()).isEqualTo("1 of 3 synchronous copies");
                assertThat(included.standbys())
                        .extracting(Standby::state)
                        .containsExactly(Standby.State.SYNCHRONOUS, Standby.State.FAILED, Standby.State.BEHIND);
                assertThat(included.standbys().getLast().note()).isEqualTo("1 GiB of 2 GiB");
            }

            await().atMost(LIMIT).until(() -> read(primary, "plain").synchronousStandbys() == 0);
            assertThat(read(primary, "plain").quorum()).isOne();
        }
    }

    @Test
    void backupsOfAnOutsideSchedulerAreOverdueEvenIfItNeverRuns() {
        DataSource database = TestPostgres.migrated(Schema.REGIONAL).dataSource();
        Map<Schema, DataSource> databases = Map.of(Schema.REGIONAL, database);
        Duration daily = Duration.ofDays(1);
        assertThat(new CatalogueCopiesReader(databases, daily, Instant.now())
                        .read()
                        .backup())
                .isEqualTo(new LastBackup(null, "", false, "", false, true, false, "", "", false));

        CatalogueCopiesReader later =
                new CatalogueCopiesReader(databases, daily, Instant.now().minus(Duration.ofHours(25)));
        assertThat(later.read().backup().overdue()).isTrue();

        JdbcClient.create(database)
                .sql("insert into backup (name, place, started, finished) values ('a', '/done', now(), now())")
                .update();
        assertThat(later.read().backup().overdue()).isFalse();
    }

    @Test
    void reportsTheLastFinishedBackupAndWhetherTheNextIsLate() {
        DataSource database = TestPostgres.migrated(Schema.REGIONAL).dataSource();
        JdbcClient jdbc = JdbcClient.create(database);
        CatalogueCopiesReader reader = new CatalogueCopiesReader(Map.of(Schema.REGIONAL, database));
        assertThat(reader.read().backup()).isEqualTo(LastBackup.NONE);

        jdbc.sql("""
                insert into backup (name, place, started, finished)
                values ('a', '/done', 'epoch', now() - interval '3 days'), ('b', '/running', now(), null)""").update();
        assertThat(reader.read().backup())
                .isEqualTo(new LastBackup(Instant.EPOCH, "/done", false, "", false, false, false, "", "", false));

        jdbc.sql("update backup_status set every = '2 days', failed = now(), failure = 'full'")
                .update();
        assertThat(reader.read().backup())
                .isEqualTo(new LastBackup(Instant.EPOCH, "/done", false, "full", false, true, false, "", "", false));

        jdbc.sql("update backup_status set every = '1 day'").update();
        assertThat(reader.read().backup().overdue()).isTrue();

        jdbc.sql("update backup set losses = '{SPACE}' where name = 'a'").update();
        assertThat(reader.read().backup().allIncomplete()).isTrue();
    }

    private static CatalogueServer read(KillablePostgres server, String user) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl("jdbc:postgresql://127.0.0.1:" + server.port() + "/postgres?sslpassword=secret");
        source.setUser(user);
        return new CatalogueCopiesReader(Map.of(Schema.GLOBAL, source))
                .read()
                .servers()
                .getFirst();
    }
}
