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
import java.util.stream.IntStream;
import org.flywaydb.core.Flyway;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Compares the CPU time that PostgreSQL needs for the commonest requests with that of the schema in another
 * checkout, whose functions have the same parameters: {@code -Danvil.previous=FOLDER}. Needs Linux.
 */
@RunsIn(Level.BY_HAND)
class StatementSpeedIT {
    private static final int ROUNDS = 41;
    private static final int KEYS = 100;
    private static final int PAGES = 5;
    private static final int PAGE = 1_000;

    private interface Request {
        void send(Backend backend, int round, int number);
    }

    @Test
    void commonRequests() throws SQLException {
        String checkout = Objects.requireNonNull(System.getProperty("anvil.previous"), "set -Danvil.previous=FOLDER");
        String previous = checkout + "/metadata-service/src/main/resources/db/regional";
        try (Backend present = new Backend("classpath:db/regional");
                Backend former = new Backend("filesystem:" + previous)) {
            Request put = (backend, round, i) -> backend.put(round, i, 1);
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
            Request batch = (backend, round, i) -> backend.put(round, 16 * i, 16);
            compare("batch of 16 new keys", present, former, KEYS / 16, batch);
            compare("batch of 16 overwrites", present, former, KEYS / 16, batch);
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
        private final ObjectVersionCommitter commits;
        private final ObjectVersionFinder finder;
        private final ObjectLister listings;
        private final ObjectVersionDeleter deletions;
        private final BucketId bucket = BucketId.create();

        Backend(String migrations) throws SQLException {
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
            commits = new ObjectVersionCommitter(regional, RegionalCatalogue.DIGESTS, blobs);
            finder = new ObjectVersionFinder(regional, RegionalCatalogue.DIGESTS);
            listings = new ObjectLister(regional, RegionalCatalogue.DIGESTS);
            deletions = new ObjectVersionDeleter(regional, RegionalCatalogue.DIGESTS, blobs, InstantSource.system());
        }

        void put(int round, int first, int count) {
            assertThat(commits.batchedCommits()
                            .executeBatch(IntStream.range(first, first + count)
                                    .mapToObj(i -> RegionalCatalogue.commit(bucket, key(round, i), 100))
                                    .toList()))
                    .allMatch(outcome -> outcome.result().isPresent());
        }

        void lookUp(int round, int first, int count, @Nullable ByteSelection bytes) {
            List<String> keys = IntStream.range(first, first + count)
                    .mapToObj(i -> key(round, i))
                    .toList();
            assertThat(finder.findCurrent(keys.stream()
                            .map(key -> new ObjectVersionFinder.LookupRequest(bucket, new ObjectKey(key), bytes))
                            .toList()))
                    .allMatch(answer -> answer.valid() && answer.version() != null);
        }

        void list(String delimiter, int entries) {
            int listed = listings.objects(new ListQuery(bucket, "", delimiter, "", PAGE))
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
