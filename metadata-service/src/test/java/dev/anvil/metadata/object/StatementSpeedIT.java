package dev.anvil.metadata.object;

import static dev.anvil.model.ByteSelection.ALL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.DeletionSucceeded;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.listing.ListQuery;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.blob.BlobSqlParameters;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.TestPostgres;
import dev.anvil.metadata.listing.ObjectLister;
import dev.anvil.model.BucketId;
import dev.anvil.model.ByteSelection;
import dev.anvil.model.ObjectKey;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;
import org.flywaydb.core.Flyway;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Compares the CPU time that PostgreSQL needs for the commonest requests with that of the schema from before the
 * history, which is in another checkout: {@code -Danvil.previous=FOLDER}. Needs Linux.
 */
@RunsIn(Level.BY_HAND)
class StatementSpeedIT {
    private static final int ROUNDS = 41;
    private static final int KEYS = 100;
    private static final int PAGES = 5;
    private static final int PAGE = 1_000;

    /** The statement of {@link ObjectVersionFinder} for the previous schema. */
    private static final String FORMER_LOOK_UP = """
            select asked.place, o.version_id, o.latest, o.delete_marker, o.size, o.etag, o.modified, o.checksums,
                o.attributes, o.tags, o.part_count, o.extras,
                case
                    when asked.from_byte is null then null
                    when o.blob_id is not null then (
                        select int4send(1) || int4send(0) || int8send(0) || pack_blob(b)
                        from blob b where b.blob_id = o.blob_id)
                    when o.part_count > 0
                        then pack_parts(asked.bucket_id, o.commit_id, o.size, asked.from_byte, asked.length, asked.part)
                end as layout
            from unnest(?::uuid[], ?::text[], ?::bigint[], ?::bigint[], ?::integer[]) with ordinality
                as asked (bucket_id, key, from_byte, length, part, place)
            cross join lateral (
                select v.*,
                    case when v.legal_hold is not null or v.retention_mode is not null or v.encryption is not null
                        then protection_of(v) end as extras
                from object_version v where v.bucket_id = ? and v.key = asked.key and v.latest offset 0) o""";

    private interface Request {
        void send(Backend backend, int round, int number);
    }

    @Test
    void commonRequests() throws SQLException {
        String checkout = Objects.requireNonNull(System.getProperty("anvil.previous"), "set -Danvil.previous=FOLDER");
        String previous = checkout + "/metadata-service/src/main/resources/db/regional";
        try (Backend present = new Backend("classpath:db/regional", false);
                Backend former = new Backend("filesystem:" + previous, true)) {
            Request put = (backend, round, i) -> backend.put(key(round, i));
            compare("put of a new key", present, former, KEYS, put);
            compare("overwrite", present, former, KEYS, put);
            compare("head", present, former, KEYS, (backend, round, i) -> backend.lookUp(round, i, 1, null));
            compare("get", present, former, KEYS, (backend, round, i) -> backend.lookUp(round, i, 1, ALL));
            compare(
                    "batch of 2 gets",
                    present,
                    former,
                    KEYS / 2,
                    (backend, round, i) -> backend.lookUp(round, 2 * i, 2, ALL));
            compare(
                    "batch of 10 gets",
                    present,
                    former,
                    KEYS / 10,
                    (backend, round, i) -> backend.lookUp(round, 10 * i, 10, ALL));
            compare("page of 1,000 keys", present, former, PAGES, (backend, _, _) -> backend.list("", PAGE));
            compare("page of 41 common prefixes", present, former, PAGES, (backend, _, _) -> backend.list("/", ROUNDS));
            compare("deletion", present, former, KEYS / 2, (backend, round, i) -> backend.delete(round, i, 1));
            compare(
                    "batch of 10 deletions",
                    present,
                    former,
                    KEYS / 20,
                    (backend, round, i) -> backend.delete(round, KEYS / 2 + 10 * i, 10));
        }
    }

    /** The two schemas take turns, so that other load on the machine affects both alike. */
    private static void compare(String what, Backend present, Backend former, int count, Request request) {
        double[] micros = new double[ROUNDS];
        double[] ratios = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            micros[round] = present.microsPerRequest(request, round, count);
            ratios[round] = micros[round] / former.microsPerRequest(request, round, count);
        }
        Arrays.sort(micros);
        Arrays.sort(ratios);
        System.out.printf(
                "%s: %.0f microseconds, %.2f times the previous CPU time (medians of %d; quartiles %.2f, %.2f)%n",
                what, micros[ROUNDS / 2], ratios[ROUNDS / 2], ROUNDS, ratios[ROUNDS / 4], ratios[ROUNDS * 3 / 4]);
    }

    private static String key(int round, int number) {
        return round + "/" + number;
    }

    /** One connection, and so one process of PostgreSQL, to a database of its own. */
    private static final class Backend implements AutoCloseable {
        private final SingleConnectionDataSource connection;
        private final JdbcClient jdbc;
        private final boolean former;
        private final ObjectVersionCommitter commits;
        private final ObjectVersionFinder lookups;
        private final ObjectLister listings;
        private final ObjectVersionDeleter deletions;
        private final BucketId bucket = BucketId.create();

        Backend(String migrations, boolean former) throws SQLException {
            this.former = former;
            TestPostgres database = TestPostgres.empty();
            Flyway.configure()
                    .dataSource(database.dataSource())
                    .locations(migrations)
                    .load()
                    .migrate();
            connection = new SingleConnectionDataSource(database.dataSource().getConnection(), true);
            jdbc = JdbcClient.create(connection);
            // As in PostgresPoolFactory.
            jdbc.sql("set enable_seqscan = off; set enable_bitmapscan = off; set plan_cache_mode = force_generic_plan;"
                            + " set jit = off")
                    .update();
            jdbc.sql("insert into bucket (bucket_id, versioning) values (?, 0)")
                    .param(bucket.value())
                    .update();
            RegionalDatabase regional =
                    new RegionalDatabase(jdbc, new TransactionTemplate(new JdbcTransactionManager(connection)));
            BlobSqlParameters blobs = new BlobSqlParameters(RegionalCatalogue.RULES);
            commits = new ObjectVersionCommitter(regional, blobs);
            lookups = new ObjectVersionFinder(regional);
            listings = new ObjectLister(regional);
            deletions = new ObjectVersionDeleter(regional, blobs, InstantSource.system());
        }

        void put(String key) {
            commits.commit(RegionalCatalogue.commit(bucket, key, 100));
        }

        void lookUp(int round, int first, int count, @Nullable ByteSelection bytes) {
            List<String> keys = IntStream.range(first, first + count)
                    .mapToObj(i -> key(round, i))
                    .toList();
            if (!former) {
                assertThat(lookups.findCurrent(keys.stream()
                                .map(key -> new ObjectVersionFinder.LookupRequest(bucket, new ObjectKey(key), bytes))
                                .toList()))
                        .allMatch(answer -> answer.valid() && answer.version() != null);
                return;
            }
            UUID[] buckets = new UUID[count];
            Long[] zeros = new Long[count];
            Integer[] parts = new Integer[count];
            Arrays.fill(buckets, bucket.value());
            Arrays.fill(zeros, bytes == null ? null : 0L);
            Arrays.fill(parts, bytes == null ? null : 0);
            assertThat(rows(FORMER_LOOK_UP, buckets, keys.toArray(String[]::new), zeros, zeros, parts, bucket.value()))
                    .isEqualTo(count);
        }

        void list(String delimiter, int entries) {
            int listed = former
                    ? rows("select * from list_objects(?, '', ?, '', ?, 20000)", bucket.value(), delimiter, PAGE)
                    : listings.objects(new ListQuery(bucket, "", delimiter, "", PAGE))
                            .entries()
                            .size();
            assertThat(listed).isGreaterThanOrEqualTo(entries);
        }

        void delete(int round, int first, int count) {
            List<DeletionRequest> requests = IntStream.range(first, first + count)
                    .mapToObj(i -> new DeletionRequest(new ObjectKey(key(round, i)), null, WritePreconditions.NONE))
                    .toList();
            assertThat(deletions.deleteAll(bucket, requests))
                    .allMatch(result -> result instanceof DeletionSucceeded deleted && deleted.existed());
        }

        private int rows(String sql, Object... parameters) {
            return jdbc.sql(sql)
                    .params(parameters)
                    .query((_, number) -> number)
                    .list()
                    .size();
        }

        double microsPerRequest(Request request, int round, int count) {
            long began = cpuNanos();
            for (int i = 0; i < count; i++) {
                request.send(this, round, i);
            }
            return (cpuNanos() - began) / 1e3 / count;
        }

        private long cpuNanos() {
            return jdbc.sql("select split_part(pg_read_file('/proc/self/schedstat'), ' ', 1)::bigint")
                    .query(Long.class)
                    .single();
        }

        @Override
        public void close() {
            connection.destroy();
        }
    }
}
