package dev.anvil.metadata.object;

import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.blob.BlobSqlParameters;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.TestPostgres;
import dev.anvil.model.BucketId;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Compares the CPU time that PostgreSQL needs for a put that is alone in its batch with that of the schema in another
 * checkout: {@code -Danvil.benchmark=true -Danvil.previous=FOLDER}. Needs Linux.
 */
@EnabledIfSystemProperty(named = "anvil.benchmark", matches = "true")
@EnabledIfSystemProperty(named = "anvil.previous", matches = ".+")
class CommitSpeedIT {
    private static final int ROUNDS = 41;
    private static final int PUTS = 100;

    @Test
    void singlePuts() throws SQLException {
        String previous = System.getProperty("anvil.previous") + "/metadata-service/src/main/resources/db/regional";
        try (Backend present = new Backend("classpath:db/regional");
                Backend former = new Backend("filesystem:" + previous)) {
            for (String what : List.of("new key", "overwrite")) {
                double[] micros = new double[ROUNDS];
                double[] ratios = new double[ROUNDS];
                for (int round = 0; round < ROUNDS; round++) {
                    micros[round] = present.microsPerPut(round);
                    ratios[round] = micros[round] / former.microsPerPut(round);
                }
                Arrays.sort(micros);
                Arrays.sort(ratios);
                System.out.printf(
                        "%s: %.0f microseconds, %.2f times the previous CPU time (medians of %d; quartiles %.2f, %.2f)%n",
                        what,
                        micros[ROUNDS / 2],
                        ratios[ROUNDS / 2],
                        ROUNDS,
                        ratios[ROUNDS / 4],
                        ratios[ROUNDS * 3 / 4]);
            }
        }
    }

    /** One connection, and so one process of PostgreSQL, to a database of its own. */
    private static final class Backend implements AutoCloseable {
        private final SingleConnectionDataSource connection;
        private final JdbcClient jdbc;
        private final ObjectCommits commits;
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
            jdbc.sql("set plan_cache_mode = force_generic_plan; set jit = off").update();
            jdbc.sql("insert into bucket (bucket_id, versioning) values (?, 0)")
                    .param(bucket.value())
                    .update();
            commits = new ObjectCommits(
                    new RegionalDatabase(jdbc, new TransactionTemplate(new JdbcTransactionManager(connection))),
                    new BlobSqlParameters(RegionalCatalogue.RULES));
        }

        double microsPerPut(int round) {
            long began = cpuNanos();
            for (int i = 0; i < PUTS; i++) {
                commits.commit(RegionalCatalogue.commit(bucket, round + "/" + i, 100));
            }
            return (cpuNanos() - began) / 1e3 / PUTS;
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
