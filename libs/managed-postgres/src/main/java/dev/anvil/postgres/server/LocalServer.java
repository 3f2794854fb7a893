package dev.anvil.postgres.server;

import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.runtime.port.PortBinding;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.setting.PostgresUrl;
import java.io.IOException;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.Properties;
import org.postgresql.PGProperty;

/** The address of a PostgreSQL server on this machine. */
public record LocalServer(int port, String password) {
    private static final int TIMEOUT_SECONDS = 60;

    public static LocalServer onFreePort(String password) throws IOException {
        return new LocalServer(
                PortBinding.bind(new HostPort(EmbeddedPostgres.LOCALHOST, 0)).port(), password);
    }

    /** Returns empty unless both URLs have the form of those of one included server. */
    public static Optional<LocalServer> of(DatabaseUrls urls) {
        return Optional.of(urls)
                .filter(EmbeddedPostgres::looksIncluded)
                .map(DatabaseUrls::global)
                .map(url -> new LocalServer(
                        URI.create(url).getPort(), PostgresUrl.parse("URL", url).password()))
                .filter(server -> server.urls().equals(urls));
    }

    public DatabaseUrls urls() {
        return EmbeddedPostgres.urls(port, password);
    }

    public Connection connect(String database) throws SQLException {
        Properties properties = new Properties();
        PGProperty.SOCKET_TIMEOUT.set(properties, TIMEOUT_SECONDS);
        return connect(database, properties);
    }

    Connection connect(String database, Properties properties) throws SQLException {
        PGProperty.USER.set(properties, EmbeddedPostgres.USER);
        PGProperty.PASSWORD.set(properties, password);
        // Another user of this machine may have taken the port.
        PGProperty.REQUIRE_AUTH.set(properties, "scram-sha-256");
        PGProperty.SSL_MODE.set(properties, "disable");
        PGProperty.APPLICATION_NAME.set(properties, "anvil-standbys");
        return DriverManager.getConnection(
                "jdbc:postgresql://" + EmbeddedPostgres.LOCALHOST + ":" + port + "/" + database, properties);
    }

    /** Returns the address for PostgreSQL's own programs, which find the password in their environment. */
    static String connectionString(int port) {
        return "host=" + EmbeddedPostgres.LOCALHOST + " port=" + port + " user=" + EmbeddedPostgres.USER
                + " sslmode=disable require_auth=scram-sha-256";
    }

    /** Returns the properties of a connection that accepts the commands of the replication protocol. */
    static Properties forReplication() {
        Properties properties = new Properties();
        PGProperty.REPLICATION.set(properties, "true");
        PGProperty.PREFER_QUERY_MODE.set(properties, "simple");
        PGProperty.ASSUME_MIN_SERVER_VERSION.set(properties, PostgresBinaries.MAJOR);
        PGProperty.SOCKET_TIMEOUT.set(properties, TIMEOUT_SECONDS);
        return properties;
    }

    /** Returns the timeline that a primary writes, or that of the last record that a standby has replayed. */
    public int timeline() throws SQLException {
        try (Connection connection = connect("postgres", forReplication());
                Statement statement = connection.createStatement()) {
            ResultSet system = statement.executeQuery("IDENTIFY_SYSTEM");
            system.next();
            return system.getInt("timeline");
        }
    }

    /** Executes a statement in a new session, and returns its first value. */
    public Optional<String> query(String database, String sql) throws SQLException {
        try (Connection connection = connect(database);
                Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return Optional.empty();
            }
            ResultSet rows = statement.getResultSet();
            return Optional.ofNullable(rows.next() ? rows.getString(1) : null);
        }
    }

    public Optional<String> query(String sql) throws SQLException {
        return query("postgres", sql);
    }

    @Override
    public String toString() {
        return EmbeddedPostgres.LOCALHOST + ":" + port;
    }
}
