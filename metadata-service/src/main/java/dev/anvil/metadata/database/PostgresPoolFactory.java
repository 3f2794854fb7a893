package dev.anvil.metadata.database;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.DriverDataSource;
import dev.anvil.runtime.setting.PostgresUrl;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Properties;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.PGProperty;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

/**
 * Opens the connection pool of one database after migrating its schema. Until all beans exist, it waits for an
 * unreachable database, because a failed query while beans are created would end the service.
 */
final class PostgresPoolFactory implements SmartInitializingSingleton {
    private static final Duration KEEPALIVE = Duration.ofMinutes(2);
    private static final int HOST_RECHECK_SECONDS = 1;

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

    private final DatabaseSettings settings;
    private final @Nullable MeterRegistry meters;
    private final InstantSource clock;
    private volatile boolean starting = true;

    PostgresPoolFactory(DatabaseSettings settings, @Nullable MeterRegistry meters, InstantSource clock) {
        settings.validate();
        this.settings = settings;
        this.meters = meters;
        this.clock = clock;
    }

    @Override
    public void afterSingletonsInstantiated() {
        starting = false;
    }

    FailFastDataSource open(Schema schema, String variable, String url) {
        return open(schema, variable, url, _ -> true);
    }

    FailFastDataSource open(Schema schema, String variable, String url, DatabaseWritabilityCheck check) {
        PostgresUrl address = PostgresUrl.parse(variable, url);
        StartupDatabaseRetry wait = new StartupDatabaseRetry(variable, address, clock);
        migrate(schema, address, wait);
        HikariConfig config = new HikariConfig();
        config.setPoolName(schema.name().toLowerCase(Locale.ROOT));
        config.setMaximumPoolSize(settings.poolSize());
        config.setMinimumIdle(Math.min(2, settings.poolSize()));
        config.setConnectionTimeout(settings.connectionTimeout().toMillis());
        config.setValidationTimeout(settings.connectionTimeout().toMillis());
        config.setKeepaliveTime(KEEPALIVE.toMillis());
        // The pool reconnects by itself, so an unreachable database is no reason to fail here.
        config.setInitializationFailTimeout(-1);
        config.setConnectionInitSql(
                "set statement_timeout = %d; set lock_timeout = %d; set idle_in_transaction_session_timeout = %d; %s; %s"
                        .formatted(
                                settings.statementTimeout().toMillis(),
                                settings.lockTimeout().toMillis(),
                                settings.statementTimeout().multipliedBy(2).toMillis(),
                                PREFER_INDEXES,
                                DISABLE_JIT));
        config.addDataSourceProperty(PGProperty.CONNECT_TIMEOUT.getName(), seconds(settings.connectionTimeout()));
        config.addDataSourceProperty(PGProperty.LOGIN_TIMEOUT.getName(), seconds(settings.connectionTimeout()));
        // If the server disappears without closing the connection, stop waiting after the longest allowed statement.
        config.addDataSourceProperty(
                PGProperty.SOCKET_TIMEOUT.getName(),
                seconds(settings.statementTimeout().plusSeconds(5)));
        config.addDataSourceProperty(PGProperty.TCP_KEEP_ALIVE.getName(), "true");
        // With several hosts, a former standby may be the primary a moment later.
        config.addDataSourceProperty(PGProperty.HOST_RECHECK_SECONDS.getName(), String.valueOf(HOST_RECHECK_SECONDS));
        config.addDataSourceProperty(PGProperty.REWRITE_BATCHED_INSERTS.getName(), "true");
        config.addDataSourceProperty(PGProperty.APPLICATION_NAME.getName(), "anvil-metadata");
        WriteGuardedDataSource connections = new WriteGuardedDataSource(
                new DriverDataSource(
                        address.jdbcUrl(), null, config.getDataSourceProperties(), address.user(), address.password()),
                check);
        config.setDataSource(connections);
        if (meters != null) {
            config.setMetricRegistry(meters);
        }
        PGSimpleDataSource healthChecks = directDataSource(address);
        int timeoutSeconds = (int) Math.max(1, settings.healthCheckTimeout().toSeconds());
        healthChecks.setConnectTimeout(timeoutSeconds);
        healthChecks.setLoginTimeout(timeoutSeconds);
        healthChecks.setSocketTimeout(timeoutSeconds);
        healthChecks.setApplicationName("anvil-metadata-pulse");
        return new FailFastDataSource(
                new HikariDataSource(config), connections, healthChecks::getConnection, wait, () -> starting);
    }

    /** Uses its own connection, because migrations may take longer than the statement timeout. */
    private void migrate(Schema schema, PostgresUrl address, StartupDatabaseRetry wait) {
        DataSource dataSource = migrationDataSource(address);
        wait.retryUntilReachable(() -> {
            schema.migrate(dataSource);
            return schema;
        });
    }

    /**
     * Sets the options as connection properties. In the URL, as in {@link #directDataSource}, they would slow down
     * Flyway, which searches the URL for passwords to mask.
     */
    private DataSource migrationDataSource(PostgresUrl address) {
        Properties properties = new Properties();
        PGProperty.CONNECT_TIMEOUT.set(properties, seconds(settings.connectionTimeout()));
        PGProperty.TCP_KEEP_ALIVE.set(properties, true);
        PGProperty.HOST_RECHECK_SECONDS.set(properties, HOST_RECHECK_SECONDS);
        PGProperty.APPLICATION_NAME.set(properties, "anvil-metadata");
        SimpleDriverDataSource source =
                new SimpleDriverDataSource(new Driver(), address.jdbcUrl(), address.user(), address.password());
        source.setConnectionProperties(properties);
        return source;
    }

    UnpooledConnectionFactory directConnections(String variable, String url) {
        return directDataSource(PostgresUrl.parse(variable, url))::getConnection;
    }

    private PGSimpleDataSource directDataSource(PostgresUrl address) {
        PGSimpleDataSource dataSource = new PGSimpleDataSource();
        dataSource.setUrl(address.jdbcUrl());
        dataSource.setUser(address.user());
        dataSource.setPassword(address.password());
        dataSource.setConnectTimeout(
                (int) Math.max(1, settings.connectionTimeout().toSeconds()));
        dataSource.setTcpKeepAlive(true);
        dataSource.setHostRecheckSeconds(HOST_RECHECK_SECONDS);
        dataSource.setApplicationName("anvil-metadata");
        return dataSource;
    }

    private static String seconds(Duration duration) {
        return String.valueOf(Math.max(1, duration.toSeconds()));
    }
}
