package dev.anvil.metadata.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.model.task.TaskType;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.sql.DataSource;
import org.flywaydb.core.api.FlywayException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.simple.JdbcClient;

class SchemaIT {
    @ParameterizedTest
    @EnumSource
    void repeatedMigrationHasNoEffect(Schema schema) {
        TestPostgres database = TestPostgres.migrated(schema);
        schema.migrate(database.dataSource());
        assertThat(MigrationHistory.read(database.dataSource())).isEqualTo(schema.currentHistory());
    }

    @Test
    void changedFunctionsAreReplaced() {
        TestPostgres database = TestPostgres.migrated(Schema.REGIONAL);
        JdbcClient jdbc = JdbcClient.create(database.dataSource());
        jdbc.sql("""
                update flyway_schema_history set checksum = 1 where script = 'R__tasks.sql';
                alter function task_type rename to former_task_type""").update();

        Schema.REGIONAL.migrate(database.dataSource());

        assertThat(texts(jdbc, "select task_type('REPAIR_BLOB')")).hasSize(1);
        assertThat(MigrationHistory.read(database.dataSource())).isEqualTo(Schema.REGIONAL.currentHistory());
    }

    @ParameterizedTest
    @EnumSource
    void databaseWithAnotherBaselineIsRefusedUnchanged(Schema schema) {
        requireRefusal(schema, "update flyway_schema_history set checksum = 1");
    }

    /** Its migrations have higher numbers, so it could be taken for the database of a later release. */
    @Test
    void databaseWithTheMigrationsOfAnUnreleasedBuildIsRefusedUnchanged() {
        requireRefusal(Schema.REGIONAL, """
                update flyway_schema_history set script = 'V1__tables.sql', checksum = 1 where version = '1';
                update flyway_schema_history set script = 'V30__subscriptions.sql', version = '30'
                where installed_rank = 2""");
    }

    private static void requireRefusal(Schema schema, String changeOfHistory) {
        DataSource database = TestPostgres.migrated(schema).dataSource();
        JdbcClient.create(database).sql(changeOfHistory).update();
        MigrationHistory before = MigrationHistory.read(database);

        assertThatThrownBy(() -> schema.migrate(database))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContainingAll(schema + "_DATABASE_URL", "unreleased build", "rclone");

        assertThat(MigrationHistory.read(database)).isEqualTo(before);
    }

    @Test
    void killedFirstMigrationCanBeRepeated() {
        TestPostgres database = TestPostgres.empty();
        JdbcClient jdbc = JdbcClient.create(database.dataSource());
        // The baseline creates a view. All sessions end there, so Flyway cannot clean up.
        jdbc.sql("""
                create schema fault;
                create function fault.kill() returns event_trigger language plpgsql as $$ begin
                    perform pg_terminate_backend(pid) from pg_stat_activity
                    where datname = current_database() and pid <> pg_backend_pid();
                    perform pg_terminate_backend(pg_backend_pid());
                end $$;
                create event trigger kill on ddl_command_start when tag in ('CREATE VIEW')
                execute function fault.kill()""").update();
        assertThatThrownBy(() -> Schema.GLOBAL.migrate(database.dataSource())).isInstanceOf(FlywayException.class);
        assertThat(MigrationHistory.read(database.dataSource()).executions()).isEmpty();
        jdbc.sql("drop schema fault cascade").update();

        Schema.GLOBAL.migrate(database.dataSource());

        assertThat(texts(jdbc, "select arn from current_policy")).isEmpty();
    }

    /** Several replicas of a service start at the same time on a new database. */
    @ParameterizedTest
    @EnumSource
    void concurrentMigrationsRunOnce(Schema schema) throws Exception {
        TestPostgres database = TestPostgres.empty();
        try (ExecutorService replicas = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Callable<Void>> starts = Collections.nCopies(6, () -> {
                schema.migrate(database.dataSource());
                return null;
            });
            for (Future<Void> start : replicas.invokeAll(starts)) {
                start.get();
            }
        }
        JdbcClient jdbc = JdbcClient.create(database.dataSource());
        assertThat(jdbc.sql("select script from flyway_schema_history where success")
                        .query(String.class)
                        .list())
                .isNotEmpty()
                .doesNotHaveDuplicates();
        assertThat(jdbc.sql("select count(*) from flyway_schema_history where not success")
                        .query(Long.class)
                        .single())
                .isZero();
    }

    @Test
    void recordsArriveUnchanged() {
        JdbcClient jdbc =
                JdbcClient.create(TestPostgres.migrated(Schema.REGIONAL).dataSource());
        for (SqlRecord.Type type : SqlRecord.Type.values()) {
            assertThat(texts(
                            jdbc,
                            "select attname from pg_attribute where attrelid = ?::regclass order by attnum",
                            type.name()))
                    .isEqualTo(type.attributes);
        }
        for (String text : List.of("", "NULL", " a,\"\"(b)\\\",{ü}'\n\\")) {
            SqlRecord conditions = new SqlRecord(SqlRecord.Type.PRECONDITIONS)
                    .with("if_match", text)
                    .with("if_modified_since", Instant.MIN)
                    .with("if_unmodified_since", Instant.MAX);
            String put = new SqlRecord(SqlRecord.Type.PUT)
                    .with("key", text)
                    .with("conditions", conditions)
                    .literal();
            assertThat(texts(jdbc, "select unnest(array[key, (conditions).if_match]) from cast(? as put)", put))
                    .containsExactly(text, text);
        }
    }

    /** A forgotten column would keep the value of the overwritten object. */
    @Test
    void overwritingSetsEveryColumn() {
        JdbcClient jdbc =
                JdbcClient.create(TestPostgres.migrated(Schema.REGIONAL).dataSource());
        assertThat(texts(jdbc, """
                select attname from pg_attribute
                where attrelid = 'object_version'::regclass and attnum > 0 and not attisdropped
                    and pg_get_functiondef('store_latest'::regproc) !~ format(' %1$s = excluded.%1$s[,;]', attname)""")).containsExactlyInAnyOrder("bucket_id", "key", "latest");
    }

    /** During a rolling upgrade a replica of the older release may restart after the newer one has migrated. */
    @Test
    void olderReleaseDoesNotReplaceFunctionsOfANewerOne() {
        TestPostgres database = TestPostgres.migrated(Schema.REGIONAL);
        JdbcClient jdbc = JdbcClient.create(database.dataSource());
        jdbc.sql("""
                        insert into flyway_schema_history (
                            installed_rank, version, description, type, script, checksum, installed_by, execution_time, success)
                        select max(installed_rank) + 1, '9999', 'later', 'SQL', 'V9999__later.sql', 1, 'postgres', 1, true
                        from flyway_schema_history""").update();
        jdbc.sql("update flyway_schema_history set checksum = checksum + 1 where version is null")
                .update();
        jdbc.sql("create or replace function null_version() returns uuid language sql as $$ select null::uuid $$")
                .update();
        Schema.REGIONAL.migrate(database.dataSource());
        assertThat(jdbc.sql("select null_version() is null")
                        .query(Boolean.class)
                        .single())
                .isTrue();
    }

    /** SQL functions use the types of the tasks that they create by name. */
    @Test
    void numbersOfTaskTypesAreEqualInSqlAndJava() {
        JdbcClient jdbc =
                JdbcClient.create(TestPostgres.migrated(Schema.REGIONAL).dataSource());
        for (TaskType type : List.of(TaskType.RECLAIM_BLOB, TaskType.REPAIR_BLOB)) {
            assertThat(jdbc.sql("select task_type(?)")
                            .param(type.name())
                            .query(Short.class)
                            .single())
                    .as(type.name())
                    .isEqualTo(type.number());
        }
    }

    private static List<String> texts(JdbcClient jdbc, String query, Object... parameters) {
        return jdbc.sql(query)
                .params(parameters)
                .query((row, _) -> row.getString(1))
                .list();
    }

    @Test
    void namesAreSortedInByteOrder() {
        JdbcClient jdbc = JdbcClient.create(TestPostgres.migrated(Schema.GLOBAL).dataSource());
        for (String name : new String[] {"a-b", "aa", "a"}) {
            jdbc.sql("insert into region values (?, '', now())").param(name).update();
        }
        assertThat(jdbc.sql("select name from region order by name")
                        .query(String.class)
                        .list())
                .containsExactly("a", "a-b", "aa");
    }
}
