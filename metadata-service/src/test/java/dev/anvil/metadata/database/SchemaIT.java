package dev.anvil.metadata.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.metadata.Invariants;
import dev.anvil.model.ShortPolicy;
import dev.anvil.model.task.TaskType;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.flywaydb.core.Flyway;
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

    @Test
    void changedVersionedMigrationIsRefused() {
        TestPostgres database = TestPostgres.migrated(Schema.GLOBAL);
        JdbcClient.create(database.dataSource())
                .sql("update flyway_schema_history set checksum = 1 where version = '1'")
                .update();
        assertThatThrownBy(() -> Schema.GLOBAL.migrate(database.dataSource())).hasMessageContaining("checksum");
    }

    @Test
    void killedFirstMigrationCanBeRepeated() {
        TestPostgres database = TestPostgres.empty();
        JdbcClient jdbc = JdbcClient.create(database.dataSource());
        // Version 9.1 creates a view. All sessions end there, so Flyway cannot clean up.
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

        assertThat(texts(jdbc, "select action from short_policy")).isEmpty();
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

    /** The earlier release calls overloads with lists of parameters, which only its own migrations define. */
    @Test
    void functionsOfTheOlderReleaseAreNotDropped() {
        TestPostgres database = TestPostgres.empty();
        assertThat(Schema.REGIONAL.createTables(database.dataSource(), "25")).isTrue();
        JdbcClient jdbc = JdbcClient.create(database.dataSource());
        List<String> names = List.of(
                "commit_objects",
                "commit_part",
                "complete_upload",
                "copy_object",
                "create_upload",
                "delete_object",
                "delete_objects",
                "lease_events",
                "lease_versions",
                "replace_shards");
        names.forEach(name -> jdbc.sql("create function " + name + "() returns text return 'kept'")
                .update());

        Schema.REGIONAL.migrate(database.dataSource());

        names.forEach(name -> assertThat(texts(jdbc, "select " + name + "()")).containsExactly("kept"));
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

    @Test
    void shortPoliciesOfAnEarlierSchemaBecomeInlinePolicies() {
        TestPostgres database = TestPostgres.empty();
        Flyway.configure()
                .dataSource(database.dataSource())
                .locations("classpath:db/global")
                .target("8")
                .load()
                .migrate();
        JdbcClient jdbc = JdbcClient.create(database.dataSource());
        jdbc.sql("""
                alter table short_policy drop constraint short_policy_user_id_fkey;
                alter table inline_policy drop constraint inline_policy_identity_id_fkey;
                insert into short_policy values (gen_random_uuid(), 'object:read', 'photos/*')""").update();

        Schema.GLOBAL.migrate(database.dataSource());

        ShortPolicy policy = new ShortPolicy("object:read", "photos/*");
        assertThat(jdbc.sql("select name, document, short_action, short_resource from inline_policy")
                        .query()
                        .singleRow()
                        .values())
                .containsExactly(policy.name(), policy.document(), policy.action(), policy.resource());
        assertThat(jdbc.sql("delete from short_policy where action = 'object:read'")
                        .update())
                .as("the revocation of the earlier release")
                .isOne();
        assertThat(jdbc.sql("select from inline_policy").query().listOfRows()).isEmpty();
    }

    @Test
    void rowsOfAnEarlierSchemaAreCounted() {
        TestPostgres database = TestPostgres.empty();
        Flyway.configure()
                .dataSource(database.dataSource())
                .locations("classpath:db/regional")
                .repeatableSqlMigrationPrefix("none")
                .target("14")
                .load()
                .migrate();
        JdbcClient jdbc = JdbcClient.create(database.dataSource());
        jdbc.sql("""
                insert into bucket (bucket_id, versioning, cut) values (gen_random_uuid(), 0, now());
                insert into snapshot select bucket_id, 'kept', cut from bucket;
                insert into object_version (
                    bucket_id, version_id, commit_id, size, ordinal, modified, part_count, latest, delete_marker, copied,
                    key, etag)
                select bucket_id, bucket_id, gen_random_uuid(), 7, 1, cut, 0, true, false, false, key, ''
                from bucket, unnest('{a,b,c}'::text[]) as key;
                with gone as (delete from object_version o where key > 'a' returning o::object_version as v)
                insert into object_history (bucket_id, since, until, key, version)
                select (v).bucket_id, (v).modified, now() + interval '1 second', (v).key, v from gone;
                insert into bucket_usage select bucket_id, 1, 1, 7, 0, 14 from bucket""").update();

        Schema.REGIONAL.migrate(database.dataSource());

        assertThat(jdbc.sql("select review_holds(bucket_id, 1, '0') from bucket, generate_series(1, 4)")
                        .query(Boolean.class)
                        .list())
                .containsExactly(true, true, true, false);
        Invariants.hold(jdbc);
        Invariants.holdsAreExact(jdbc);
    }

    @Test
    void changesOfAnEarlierSchemaContinueInTheirPhases() {
        TestPostgres database = TestPostgres.empty();
        assertThat(Schema.REGIONAL.createTables(database.dataSource(), "25")).isTrue();
        JdbcClient jdbc = JdbcClient.create(database.dataSource());
        jdbc.sql("""
                insert into bucket_change (
                    bucket_id, source_id, kind, below_key, cut, source_at, overwrite,
                    prefix, state, from_key, conflicts, refusal)
                select md5(column1)::uuid, md5(column1)::uuid, 'RESTORE', 'z', now(), now(), true, * from (values
                    ('a', 'PREPARING', 'key', '{}'::text[], null), ('b', 'PREPARING', null, '{}', null),
                    ('c', 'APPLYING', '', '{}', null), ('d', 'PREPARING', 'key', '{key}', null),
                    ('e', 'PREPARING', null, '{}', 'full'), ('f', 'CANCELLED', 'key', '{}', null)) as progress;
                insert into bucket (bucket_id, versioning) select bucket_id, 0 from bucket_change""").update();

        Schema.REGIONAL.migrate(database.dataSource());

        assertThat(texts(jdbc, "select phase from bucket_change order by prefix"))
                .containsExactly("STAGING", "PUBLISHING", "APPLYING", "DISCARDING", "DISCARDING", "ENDED");
        assertThat(texts(jdbc, "select prefix from bucket_change where advance_change(change_id, 1, '0', '0')"))
                .hasSize(5);
        assertThat(texts(jdbc, "select phase from bucket_change order by prefix"))
                .containsExactly("PUBLISHING", "APPLYING", "ENDED", "ENDED", "ENDED", "ENDED");
    }

    @Test
    void unsentNotificationsOfAnEarlierSchemaBeginTheFeed() {
        TestPostgres database = TestPostgres.empty();
        assertThat(Schema.REGIONAL.createTables(database.dataSource(), "27")).isTrue();
        JdbcClient jdbc = JdbcClient.create(database.dataSource());
        jdbc.sql("""
                insert into bucket (bucket_id, versioning, notifications)
                values (gen_random_uuid(), 0, '<rules/>'), (gen_random_uuid(), 0, null)""").update();
        String add = """
                insert into event (bucket_id, type, key, version_id, size, etag, occurred)
                select bucket_id, ?, 'key', bucket_id, 1, 'etag', now() from bucket""";
        jdbc.sql(add).param("ObjectCreated:CompleteMultipartUpload").update();
        jdbc.sql(add).param("ObjectRemoved:Delete").update();
        jdbc.sql("update event set attempts = 1, due = now() where type like 'ObjectCreated:%'")
                .update();

        Schema.REGIONAL.migrate(database.dataSource());
        jdbc.sql(add).param("ObjectCreated:Put").update();

        assertThat(texts(jdbc, "select number_events(bucket_id, 10) from feed")).containsExactly("3");
        assertThat(texts(jdbc, "select (event).type from feed_event order by position"))
                .containsExactly("COMPLETE_UPLOAD", "DELETE", "PUT");
    }

    @Test
    void rulesThatAreSetDuringTheMigrationSwitchTheFeedOn() {
        TestPostgres database = TestPostgres.empty();
        assertThat(Schema.REGIONAL.createTables(database.dataSource(), "30")).isTrue();
        JdbcClient jdbc = JdbcClient.create(database.dataSource());
        jdbc.sql("insert into bucket (bucket_id, versioning, notifications) values (gen_random_uuid(), 0, '<rules/>')")
                .update();

        Schema.REGIONAL.migrate(database.dataSource());

        assertThat(texts(jdbc, "select feed_end(bucket_id) from bucket")).containsExactly("0");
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
