package dev.anvil.postgres.database;

import dev.anvil.model.FailureMessage;
import dev.anvil.postgres.DatabaseUrls;
import java.sql.SQLException;
import java.util.Optional;

/** Decides whether a joining node can run a metadata service of its own. */
public final class MetadataRoleCheck {
    /** With the default size of the pools: two of 16, two health checks, and the session for notifications. */
    private static final int CONNECTIONS_PER_SERVICE = 35;

    private MetadataRoleCheck() {}

    /** Returns why this machine cannot use the databases, or empty if it can. */
    public static Optional<String> obstacle(DatabaseUrls urls) {
        try (PostgresSession _ = PostgresSession.open(urls.global());
                PostgresSession regional = PostgresSession.open(urls.regional())) {
            long services = regional.metadataServices();
            if (services == 0) {
                return Optional.of("at the address of the database, this machine finds a server that no node uses");
            }
            return shortage(regional, services + 1);
        } catch (SQLException e) {
            return Optional.of("this machine cannot connect to PostgreSQL: " + FailureMessage.of(e));
        }
    }

    /** Returns empty if the server has enough connections for this many metadata services. */
    static Optional<String> shortage(PostgresSession server, long services) throws SQLException {
        long needed = services * CONNECTIONS_PER_SERVICE + server.number("show superuser_reserved_connections");
        long allowed = server.number("show max_connections");
        return needed <= allowed
                ? Optional.empty()
                : Optional.of("PostgreSQL has max_connections = " + allowed + ", and " + services
                        + " nodes with the role metadata need " + needed);
    }
}
