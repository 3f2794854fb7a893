package dev.anvil.metadata.database;

import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * The one regional catalogue that this process serves: that of its first connection. The server behind the URL can be
 * replaced at any time, so each new connection is checked. A call that was admitted for this catalogue therefore never
 * reaches another one.
 */
@RegionalComponent
public final class ServedCatalogue {
    private static final String UNDEFINED_TABLE = "42P01";

    private final AtomicReference<@Nullable UUID> id = new AtomicReference<>();

    /** Why the last new connection was refused, or null. */
    private volatile @Nullable String replaced;

    /** Returns the refusal of a call that expects this catalogue, or any. */
    public Optional<ServiceFailure> refusal(Optional<UUID> expected) {
        UUID own = id.get();
        if (own == null) {
            return Optional.of(RefusalReason.CATALOGUE_AWAY.failure());
        }
        return expected.filter(other -> !other.equals(own))
                .map(other -> "the drives belong to catalogue " + other
                        + ", but the regional database contains catalogue " + own)
                .or(() -> Optional.ofNullable(replaced))
                .map(RefusalReason.WRONG_CATALOGUE::failure);
    }

    DataSource guard(DataSource connections) {
        return new DelegatingDataSource(connections) {
            @Override
            public Connection getConnection() throws SQLException {
                Connection connection = super.getConnection();
                try {
                    require(catalogueOf(connection));
                    return connection;
                } catch (SQLException | RuntimeException e) {
                    connection.close();
                    throw e;
                }
            }
        };
    }

    private void require(Optional<UUID> found) throws SQLException {
        found.ifPresent(first -> id.compareAndSet(null, first));
        if (found.isPresent() && found.get().equals(id.get())) {
            replaced = null;
            return;
        }
        String problem = "the metadata service has started with catalogue " + id.get()
                + ", but the regional database now contains "
                + found.map(other -> "catalogue " + other).orElse("none");
        replaced = problem;
        throw new SQLTransientConnectionException(problem);
    }

    private static Optional<UUID> catalogueOf(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select catalogue_id from catalogue")) {
            return row.next() ? Optional.of(row.getObject(1, UUID.class)) : Optional.empty();
        } catch (SQLException e) {
            if (UNDEFINED_TABLE.equals(e.getSQLState())) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
