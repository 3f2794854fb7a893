package dev.anvil.metadata.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.runtime.database.PrimaryWait;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.TimeZone;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.postgresql.PGConnection;
import org.springframework.jdbc.core.simple.JdbcClient;

@Isolated("changes the time zone of the JVM")
class PostgresPoolFactoryIT {
    @Test
    void theLongestRetentionStaysInTheYear9999InEveryTimeZone() {
        TimeZone before = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone(ZoneId.of("Asia/Tokyo")));
        try (ServedDatabase database = new ServedDatabase(Schema.REGIONAL, 2)) {
            String time = JdbcClient.create(database.dataSource())
                    .sql("select to_jsonb('9999-12-31T23:59:59Z'::timestamptz) ->> 0")
                    .query(String.class)
                    .single();

            assertThat(time).isEqualTo("9999-12-31T23:59:59+00:00");
        } finally {
            TimeZone.setDefault(before);
        }
    }

    @Test
    void aPoolRecoversFromTheLossOfItsFirstConnection() {
        String url = TestPostgres.migrated(Schema.REGIONAL).url();
        Duration timeout = Duration.ofSeconds(30);
        DatabaseSettings settings = new DatabaseSettings(url, "", "", 2, timeout, timeout, timeout, timeout);
        PostgresPoolFactory factory = new PostgresPoolFactory(
                settings, MovedDatabaseUrls.NONE, PrimaryWait.NONE, null, InstantSource.system());
        factory.afterSingletonsInstantiated();
        AtomicBoolean lost = new AtomicBoolean();
        // This check is the last use of a new connection before the pool examines it.
        DatabaseWritabilityCheck endFirstSession = connection -> {
            if (!lost.getAndSet(true)) {
                try (Connection other = factory.directConnections(Schema.REGIONAL, "REGIONAL_DATABASE_URL", url)
                                .open();
                        Statement statement = other.createStatement()) {
                    int session = connection.unwrap(PGConnection.class).getBackendPID();
                    statement.execute("select pg_terminate_backend(%d, %d)".formatted(session, timeout.toMillis()));
                }
            }
            return true;
        };

        try (FailFastDataSource pool = factory.open(
                Schema.REGIONAL, "REGIONAL_DATABASE_URL", url, endFirstSession, UnaryOperator.identity())) {
            assertThat(JdbcClient.create(pool)
                            .sql("show transaction_isolation")
                            .query(String.class)
                            .single())
                    .isEqualTo("read committed");
            assertThat(lost).isTrue();
        }
    }
}
