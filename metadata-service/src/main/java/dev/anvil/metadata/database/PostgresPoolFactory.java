package dev.anvil.metadata.database;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.anvil.runtime.database.DatabaseSessionNames;
import dev.anvil.runtime.database.InProcessSocketFactory;
import dev.anvil.runtime.database.PrimaryWait;
import dev.anvil.runtime.database.SchemaMigrations;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.setting.PostgresUrl;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.PGProperty;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

/**
 * Opens the connection pool of one database after migrating its schema. Until all beans exist, it waits for an
 * unreachable database, because a failed query while beans are created would end the service.
 */
final class PostgresPoolFactory implements SmartInitializingSingleton {
    private static final Duration KEEPALIVE = Duration.ofMinutes(2);
    private static final int HOST_RECHECK_SECONDS = 1;

    /** The server keeps about 10 MiB of plans and caches for a used connection. The pool checks every 30 seconds. */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

    /**
     * Connections cache the plans of their statements. A plan made while a table was nearly empty, as the task queue
     * usually is, would use a sequential scan and keep doing so after the table has grown. Statements that should scan
     * whole tables use {@link SequentialScanExecutor}.
     */
    private static final String PREFER_INDEXES =
            "set enable_seqscan = off; set enable_bitmapscan = off; set plan_cache_mode = force_generic_plan";

    /**
     * Before PostgreSQL 18, the planner adds a large cost for disabled scan types, which triggers JIT compilation for
     * most statements. It takes longer than the statements themselves and needs 30 to 60 MB per connection.
     */
    private static final String DISABLE_JIT = "set jit = off";

    /**
     * The driver would choose the zone of the JVM. East of UTC, the end of the year 9999 then has a year of five digits
     * in JSON, which Java does not parse.
     */
    private static final String USE_UTC = "set timezone = 'UTC'";

    private final DatabaseSettings settings;
    private final MovedDatabaseUrls moved;
    private final PrimaryWait primary;
    private final @Nullable MeterRegistry meters;
    private final InstantSource clock;
    private volatile boolean starting = true;

    PostgresPoolFactory(
            DatabaseSettings settings,
            MovedDatabaseUrls moved,
            PrimaryWait primary,
            @Nullable MeterRegistry meters,
            InstantSource clock) {
        settings.validate();
        this.settings = settings;
        this.moved = moved;
        this.primary = primary;
        this.meters = meters;
        this.clock = clock;
    }

    @Override
    public void afterSingletonsInstantiated() {
        starting = false;
    }

    FailFastDataSource open(Schema schema, String variable, String url) {
        return open(schema, variable, url, _ -> true, UnaryOperator.identity());
    }

    /** @param guard wraps the source of all connections after the migration */
    FailFastDataSource open(
            Schema schema,
            String variable,
            String url,
            DatabaseWritabilityCheck check,
            UnaryOperator<DataSource> guard) {
        Supplier<PostgresUrl> address = address(schema, variable, url);
        DatabaseWait wait = new DatabaseWait(variable, address.get(), clock);
        migrate(schema, address, wait);

        HikariConfig config = new HikariConfig();
        config.setPoolName(schema.name().toLowerCase(Locale.ROOT));
        config.setMaximumPoolSize(settings.poolSize());
        config.setMinimumIdle(Math.min(2, settings.poolSize()));
        if (config.getMinimumIdle() < settings.poolSize()) {
            config.setIdleTimeout(IDLE_TIMEOUT.toMillis());
        }
        config.setConnectionTimeout(settings.connectionTimeout().toMillis());
        config.setValidationTimeout(settings.connectionTimeout().toMillis());
        config.setKeepaliveTime(KEEPALIVE.toMillis());
        // The pool reconnects by itself, so an unreachable database is no reason to fail here.
        config.setInitializationFailTimeout(-1);
        // The pool would ask its first connection for the level, and reject all others if that one broke meanwhile.
        config.setTransactionIsolation("TRANSACTION_READ_COMMITTED");
        config.setConnectionInitSql(
                "set statement_timeout = %d; set lock_timeout = %d; set idle_in_transaction_session_timeout = %d; %s; %s; %s"
                        .formatted(
                                settings.statementTimeout().toMillis(),
                                settings.lockTimeout().toMillis(),
                                settings.statementTimeout().multipliedBy(2).toMillis(),
                                PREFER_INDEXES,
                                DISABLE_JIT,
                                USE_UTC));
        Properties pooled = properties(settings.connectionTimeout());
        // If the server disappears without closing the connection, stop waiting after the longest allowed statement.
        PGProperty.SOCKET_TIMEOUT.set(
                pooled, seconds(settings.statementTimeout().plusSeconds(5)));
        PGProperty.LOGIN_TIMEOUT.set(pooled, seconds(settings.connectionTimeout()));
        PGProperty.REWRITE_BATCHED_INSERTS.set(pooled, true);
        StandbyBarrier barrier = new StandbyBarrier();
        config.setExceptionOverride(barrier.lostSessionListener());
        CompletableFuture<HikariDataSource> pool = new CompletableFuture<>();
        PrimaryWait untilClosed =
                primary.asLongAs(() -> pool.isDone() && !pool.join().isClosed());
        WriteGuardedDataSource connections = new WriteGuardedDataSource(
                barrier.guard(guard.apply(new CurrentServerDataSource(
                        untilClosed, () -> InProcessSocketFactory.useIfPossible(address.get()), pooled))),
                check);
        config.setDataSource(connections);
        if (meters != null) {
            config.setMetricRegistry(meters);
        }
        DataSource healthChecks = barrier.guard(guard.apply(new CurrentServerDataSource(
                primary, () -> forHealthChecks(address.get()), properties(settings.healthCheckTimeout()))));
        pool.complete(new HikariDataSource(config));
        return new FailFastDataSource(
                pool.join(),
                connections,
                barrier,
                primary,
                healthChecks::getConnection,
                wait,
                () -> starting,
                System::nanoTime);
    }

    /** Uses its own connection, because migrations may take longer than the statement timeout. */
    private void migrate(Schema schema, Supplier<PostgresUrl> address, DatabaseWait wait) {
        DataSource dataSource = new CurrentServerDataSource(primary, address, properties(settings.connectionTimeout()));
        wait.retryUntilReachable(() -> {
            requireNoUnfinishedRestore(schema, dataSource);
            schema.migrate(dataSource);
            return schema;
        });
    }

    /** Such a database lacks rows, and its deletions of shards are not halted yet. */
    private static void requireNoUnfinishedRestore(Schema schema, DataSource dataSource) throws SQLException {
        try (Connection connection = dataSource.getConnection();
                ResultSet found = connection.getMetaData().getSchemas(null, SchemaMigrations.UNFINISHED_RESTORE)) {
            if (found.next()) {
                throw new InvalidSettingException(
                        schema + "_DATABASE_URL",
                        "a database whose restore has not finished",
                        "wait for `anvil backup restore`, or repeat it if it was interrupted");
            }
        }
    }

    UnpooledConnectionFactory directConnections(Schema schema, String variable, String url) {
        DataSource dataSource = new CurrentServerDataSource(
                primary, address(schema, variable, url), properties(settings.connectionTimeout()));
        return dataSource::getConnection;
    }

    private Supplier<PostgresUrl> address(Schema schema, String variable, String url) {
        return () -> PostgresUrl.parse(variable, moved.of(schema).orElse(url));
    }

    /** Options of the URL take precedence over properties, and these must apply whatever the URL contains. */
    private PostgresUrl forHealthChecks(PostgresUrl address) {
        String timeout = seconds(settings.healthCheckTimeout());
        return address.withOption(PGProperty.LOGIN_TIMEOUT.getName(), timeout)
                .withOption(PGProperty.SOCKET_TIMEOUT.getName(), timeout)
                .withOption(PGProperty.APPLICATION_NAME.getName(), DatabaseSessionNames.HEALTH_CHECK);
    }

    private static Properties properties(Duration connectTimeout) {
        Properties properties = new Properties();
        PGProperty.CONNECT_TIMEOUT.set(properties, seconds(connectTimeout));
        // The driver then sends the name of the application with its first message, which saves a round trip.
        PGProperty.ASSUME_MIN_SERVER_VERSION.set(properties, "12");
        PGProperty.TCP_KEEP_ALIVE.set(properties, true);
        // With several hosts, a former standby may be the primary a moment later.
        PGProperty.HOST_RECHECK_SECONDS.set(properties, HOST_RECHECK_SECONDS);
        PGProperty.APPLICATION_NAME.set(properties, DatabaseSessionNames.REQUESTS);
        return properties;
    }

    private static String seconds(Duration duration) {
        return String.valueOf(Math.max(1, duration.toSeconds()));
    }

    /**
     * Opens connections to the address that a database has at that time. The options are connection properties: in the
     * URL they would slow down Flyway, which searches it for passwords to mask.
     */
    private static final class CurrentServerDataSource extends AbstractDataSource {
        private final PrimaryWait primary;
        private final Supplier<PostgresUrl> address;
        private final Properties properties;

        CurrentServerDataSource(PrimaryWait primary, Supplier<PostgresUrl> address, Properties properties) {
            this.primary = primary;
            this.address = address;
            this.properties = properties;
        }

        @Override
        public Connection getConnection() throws SQLException {
            int _ = primary.awaitPrimary();
            PostgresUrl url = address.get();
            SimpleDriverDataSource server =
                    new SimpleDriverDataSource(new Driver(), url.jdbcUrl(), url.user(), url.password());
            server.setConnectionProperties(properties);
            return server.getConnection();
        }

        @Override
        public Connection getConnection(String user, String password) throws SQLException {
            throw new SQLException("the user is a part of the URL of the database");
        }

        /** At its shutdown, the pool waits this long for a connection that is being opened. */
        @Override
        public int getLoginTimeout() throws SQLException {
            return PGProperty.LOGIN_TIMEOUT.getInt(properties);
        }

        /** The pool calls this. The properties already contain its timeout. */
        @Override
        public void setLoginTimeout(int seconds) {}
    }
}
