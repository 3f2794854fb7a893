package dev.anvil.standalone.database;

import dev.anvil.standalone.setting.DatabaseUrls;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Closes and opens the databases of the included PostgreSQL for their clients. The state outlasts a restart. */
final class SourceConnectionGate implements AutoCloseable {
    private final List<String> databases;
    private final PostgresSession session;

    SourceConnectionGate(DatabaseUrls urls) throws SQLException {
        databases = Stream.of(urls.global(), urls.regional())
                .map(url -> PostgresServerUrl.parse(url).database())
                .toList();
        // A session cannot close its own database.
        session = PostgresSession.open(PostgresServerUrl.parse(urls.global()).of("postgres"));
    }

    void refuseConnections() throws SQLException {
        setAllowConnections(false);
    }

    void allowConnections() throws SQLException {
        setAllowConnections(true);
    }

    private void setAllowConnections(boolean allowed) throws SQLException {
        for (String database : databases) {
            session.execute("alter database " + database + " allow_connections " + allowed);
        }
    }

    void endSessionsExcept(List<Long> processIds) throws SQLException {
        session.execute(
                "select pg_terminate_backend(pid) from pg_stat_activity where datname <> current_database() and pid not in ("
                        + processIds.stream().map(String::valueOf).collect(Collectors.joining(", ")) + ")");
    }

    /** A statement of a killed command continues, with its locks, and a stopped command could continue later. */
    void endSessionsOfCommands() throws SQLException {
        session.execute("select pg_terminate_backend(pid, 5000) from pg_stat_activity"
                + " where application_name = current_setting('application_name') and pid <> pg_backend_pid()");
    }

    @Override
    public void close() throws SQLException {
        session.close();
    }
}
