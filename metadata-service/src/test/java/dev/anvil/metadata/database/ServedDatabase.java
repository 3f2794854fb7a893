package dev.anvil.metadata.database;

import dev.anvil.runtime.database.PrimaryWait;
import java.time.Duration;
import java.time.InstantSource;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/** A separate database with a connection pool that is configured like that of the services. */
public final class ServedDatabase implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final FailFastDataSource pool;

    public ServedDatabase(Schema schema, int connections) {
        this(schema, connections, TestPostgres.migrated(schema).url());
    }

    public ServedDatabase(Schema schema, int connections, String url) {
        DatabaseSettings settings = new DatabaseSettings(url, "", "", connections, TIMEOUT, TIMEOUT, TIMEOUT, TIMEOUT);
        pool = new PostgresPoolFactory(settings, MovedDatabaseUrls.NONE, PrimaryWait.NONE, null, InstantSource.system())
                .open(schema, "GLOBAL_DATABASE_URL", url);
    }

    public DataSource dataSource() {
        return pool;
    }

    public JdbcClient jdbc() {
        return JdbcClient.create(pool.statements());
    }

    public TransactionTemplate transactions() {
        return new TransactionTemplate(pool.transactions());
    }

    @Override
    public void close() {
        pool.close();
    }
}
