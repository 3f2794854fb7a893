package dev.anvil.metadata.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.runtime.database.PrimaryWait;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

class WriteGuardedDataSourceIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Test
    void connectionsAreReadOnlyUntilTheCheckPermitsWrites() {
        AtomicBoolean permitted = new AtomicBoolean();
        String url = TestPostgres.empty().url();
        DatabaseSettings settings = new DatabaseSettings(url, "", "", 4, TIMEOUT, TIMEOUT, TIMEOUT, TIMEOUT);
        try (FailFastDataSource pool = new PostgresPoolFactory(
                        settings, MovedDatabaseUrls.NONE, PrimaryWait.NONE, null, InstantSource.system())
                .open(Schema.REGIONAL, "REGIONAL_DATABASE_URL", url, _ -> permitted.get(), UnaryOperator.identity())) {
            JdbcClient jdbc = JdbcClient.create(pool);
            assertThat(jdbc.sql("select count(*) from bucket")
                            .query(Integer.class)
                            .single())
                    .isZero();
            assertThatThrownBy(() -> changeEpoch(jdbc)).rootCause().hasMessageContaining("read-only transaction");

            permitted.set(true);
            await("connections permit writes").until(() -> !isReadOnly(jdbc));
            assertThat(changeEpoch(jdbc)).isEqualTo(1);
        }
    }

    private static boolean isReadOnly(JdbcClient jdbc) {
        return jdbc.sql("show default_transaction_read_only")
                .query(String.class)
                .single()
                .equals("on");
    }

    private static int changeEpoch(JdbcClient jdbc) {
        return jdbc.sql("update catalogue set epoch = epoch + 1").update();
    }
}
