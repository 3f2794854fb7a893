package dev.anvil.metadata.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;

/** During a rolling upgrade, services of version 25 write with their own functions, which R__2_events.sql patches. */
class EarlierWritesIT {
    private static final TestPostgres DATABASE = TestPostgres.empty();

    private final JdbcClient jdbc = JdbcClient.create(DATABASE.dataSource());
    private final UUID bucket = UUID.randomUUID();

    @BeforeAll
    static void upgrade() throws IOException {
        assertThat(Schema.REGIONAL.createTables(DATABASE.dataSource(), "25")).isTrue();
        new JdbcTemplate(DATABASE.dataSource())
                .execute(new ClassPathResource("functions-of-version-25.sql")
                        .getContentAsString(StandardCharsets.UTF_8));
        Schema.REGIONAL.migrate(DATABASE.dataSource());
    }

    @BeforeEach
    void createBucket() {
        jdbc.sql("insert into bucket (bucket_id, versioning) values (?, 0)")
                .param(bucket)
                .update();
    }

    @Test
    void putsAndDeletionsReachAFeedWithoutNotifications() {
        assertThat(texts("select open_feed(:bucket, true)::text")).containsExactly("true");

        put("a");
        put("b,c");
        assertThat(texts("""
                select outcome from delete_objects(
                    array[:bucket], '{a}', '{}', '{}', '{}', '{}', '{}', '{false}',
                    '1 hour')""")).containsExactly("OK");

        assertThat(texts("""
                select (event).type || ' ' || (event).key from pending_event
                where bucket_id = :bucket order by event_id""")).containsExactly("PUT a", "PUT b", "PUT c", "DELETE a");
    }

    /** A single put and a batch have different statements. */
    @ParameterizedTest
    @ValueSource(strings = {"a", "a,b"})
    void putDoesNotKeepTheAuthorOfTheOverwrittenObject(String keys) {
        putWithAuthor(keys);

        put(keys);

        assertThat(keysWithAuthor()).isEmpty();
    }

    @Test
    void copyDoesNotKeepTheAuthorOfItsSource() {
        putWithAuthor("source");

        assertThat(texts("""
                select outcome from copy_object(
                    :bucket, 'source', null, null, null, null, null, :bucket, 'copy', gen_random_uuid(), false, null,
                    false, null, null, now(), null, null, null, '1 hour', '1 hour', null)""")).containsExactly("OK");

        assertThat(keysWithAuthor()).containsExactly("source");
    }

    private void put(String keys) {
        assertThat(texts("""
                select outcome from (
                    select array_agg(:bucket) as buckets, array_agg(key) as keys, array_agg(gen_random_uuid()) as ids,
                        array_agg(1::smallint) as ones, array_agg(uuid_send(:bucket) || uuid_send(:bucket)) as drives,
                        array_agg(false) as repairs, array_agg(now()) as times
                    from unnest('{%s}'::text[]) as key) as batch,
                commit_objects(
                    buckets, keys, ids, ones, keys, '{}', '{}', '{}', '{}', '{}', ids, ones, ones, ones, ones, drives,
                    '{}', repairs, times, times, '{}', '{}', '{}',
                    '1 hour', '1 hour')""".formatted(keys))).containsOnly("OK");
    }

    private void putWithAuthor(String keys) {
        put(keys);
        assertThat(texts("update object_version set author = '1:mary:' where bucket_id = :bucket returning key"))
                .isNotEmpty();
    }

    private List<String> keysWithAuthor() {
        return texts("select key from object_version where bucket_id = :bucket and author is not null");
    }

    private List<String> texts(String query) {
        return jdbc.sql(query)
                .param("bucket", bucket)
                .query((row, _) -> row.getString(1))
                .list();
    }
}
