package dev.anvil.metadata.database;

import dev.anvil.runtime.setting.PostgresUrl;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;
import java.util.function.Supplier;
import org.postgresql.Driver;
import org.postgresql.PGProperty;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

/**
 * Opens connections to the address that a database has at that time. The options are connection properties: in the
 * URL they would slow down Flyway, which searches it for passwords to mask.
 */
final class CurrentServerDataSource extends AbstractDataSource {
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
