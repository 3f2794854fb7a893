package dev.anvil.metadata.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.flywaydb.core.api.FlywayException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;

/** Each migration meets a transaction that has written to its table, and does not end. */
@RunsIn(Level.CI)
class MigratorIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String INDEX = "create index concurrently if not exists item_by_id on item (id)";
    private static final String WRITE = "set lock_timeout = '2min'; insert into item values (1)";
    private static final String WAITING_BUILD = """
            from pg_stat_activity
            where datname = current_database() and wait_event = 'virtualxid' and query like 'create index%'""";

    private final DataSource database = TestPostgres.empty().dataSource();
    private final JdbcTemplate jdbc = new JdbcTemplate(database);

    @TempDir
    private Path scripts;

    private Connection transaction;

    @BeforeEach
    void beginTransaction() throws Exception {
        Files.writeString(
                scripts.resolve("V1__baseline.sql"), "create table item (id integer); create sequence attempt");
        migrate().get();
        transaction = database.getConnection();
        transaction.setAutoCommit(false);
        transaction.createStatement().execute(WRITE);
    }

    @AfterEach
    void endTransaction() throws SQLException {
        transaction.close();
    }

    @Test
    void migrationGivesWayToRequestsAndTriesAgain() throws Exception {
        addMigration("select nextval('attempt'); alter table item add name text");
        Future<?> migration = migrate();
        awaitRow("from attempt where last_value > 1");

        jdbc.execute(WRITE);
        transaction.commit();
        migration.get();

        assertThat(jdbc.queryForList("select name from item")).hasSize(2);
    }

    @Test
    void buildOutlastsTheLockTimeoutWhileClientsWriteAndAnotherReplicaStarts() throws Exception {
        addMigration(INDEX);
        List<Future<?>> replicas = List.of(migrate(), migrate());
        awaitRow(WAITING_BUILD + " and query_start < now() - interval '1 second'");

        jdbc.execute(WRITE);
        transaction.commit();
        for (Future<?> replica : replicas) {
            replica.get();
        }

        assertThat(isIndexValid()).isTrue();
    }

    /** Flyway records the failure only if its session survives. */
    @ParameterizedTest
    @ValueSource(strings = {"pg_cancel_backend", "pg_terminate_backend"})
    void interruptedBuildIsRepeated(String interruption) throws Exception {
        addMigration(INDEX);
        Future<?> migration = migrate();
        awaitRow(interruption + "(pid) " + WAITING_BUILD);
        // The startup recognizes a failover by the state of the failure, and then tries again.
        assertThatThrownBy(migration::get)
                .hasCauseInstanceOf(FlywayException.class)
                .satisfies(failure -> assertThat(SqlState.of(failure)).matches("(08|57)..."));
        transaction.commit();
        assertThat(isIndexValid()).isFalse();

        migrate().get();

        assertThat(isIndexValid()).isTrue();
    }

    private void addMigration(String script) throws IOException {
        Files.writeString(scripts.resolve("V2__next.sql"), script);
    }

    private Future<?> migrate() {
        return CompletableFuture.runAsync(
                        () -> new Migrator("filesystem:" + scripts).upgrade(database), Thread::startVirtualThread)
                .orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    private void awaitRow(String query) {
        await().atMost(LIMIT).until(() -> !jdbc.queryForList("select " + query).isEmpty());
    }

    private boolean isIndexValid() {
        return !jdbc.queryForList("select from pg_index where indexrelid = 'item_by_id'::regclass and indisvalid")
                .isEmpty();
    }
}
