package dev.anvil.postgres.database;

import dev.anvil.runtime.database.DatabaseSessionNames;
import dev.anvil.runtime.setting.PostgresUrl;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.PGConnection;
import org.postgresql.PGProperty;
import org.postgresql.copy.CopyIn;
import org.postgresql.copy.CopyOut;
import org.springframework.jdbc.core.ArgumentPreparedStatementSetter;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.RowMapperResultSetExtractor;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

/** A connection that is never reopened, because its users depend on its locks, snapshots and temporary tables. */
public final class PostgresSession implements AutoCloseable {
    static final String NAME = "anvil-command";

    private static final int CONNECT_TIMEOUT_SECONDS = 10;

    /** A row must have the same text on both servers, whatever their defaults are. */
    private static final String SETTINGS = """
            set timezone = 'UTC'; set intervalstyle = 'postgres'; set bytea_output = 'hex'; set extra_float_digits = 3;
            set statement_timeout = 0; set idle_in_transaction_session_timeout = 0; set idle_session_timeout = 0;
            set synchronous_commit = on; set jit = off""";

    private final Connection connection;

    private PostgresSession(Connection connection) {
        this.connection = connection;
    }

    public static PostgresSession open(String url) throws SQLException {
        PostgresSession session = new PostgresSession(dataSource(url).getConnection());
        try {
            session.execute(SETTINGS);
            return session;
        } catch (SQLException e) {
            session.close();
            throw e;
        }
    }

    public static DataSource dataSource(String url) {
        PostgresUrl address = PostgresUrl.parse("URL", url).withOption(PGProperty.APPLICATION_NAME.getName(), NAME);
        Properties properties = new Properties();
        PGProperty.LOGIN_TIMEOUT.set(properties, CONNECT_TIMEOUT_SECONDS);
        PGProperty.TCP_KEEP_ALIVE.set(properties, true);
        SimpleDriverDataSource source =
                new SimpleDriverDataSource(new Driver(), address.jdbcUrl(), address.user(), address.password());
        source.setConnectionProperties(properties);
        return source;
    }

    public void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    void executeAll(List<String> statements) throws SQLException {
        if (!statements.isEmpty()) {
            execute(String.join(";", statements));
        }
    }

    public void update(String sql, @Nullable Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            new ArgumentPreparedStatementSetter(parameters).setValues(statement);
            statement.executeUpdate();
        }
    }

    public <T> List<T> rows(String query, RowMapper<T> mapper, Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(query)) {
            new ArgumentPreparedStatementSetter(parameters).setValues(statement);
            return new RowMapperResultSetExtractor<>(mapper).extractData(statement.executeQuery());
        }
    }

    /** Returns the first column of each row. */
    public List<String> column(String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        }
    }

    public String text(String query) throws SQLException {
        return column(query).getFirst();
    }

    public long number(String query) throws SQLException {
        return Long.parseLong(text(query));
    }

    public boolean isTrue(String condition) throws SQLException {
        return text("select " + condition).equals("t");
    }

    /** Returns the number of metadata services that use this database. */
    long metadataServices() throws SQLException {
        return number("select count(*) from pg_stat_activity where datname = current_database()"
                + " and application_name = '" + DatabaseSessionNames.HEALTH_CHECK + "'");
    }

    /** Streams the result of the query into a table of the other session, and returns the number of rows. */
    public long copy(String query, PostgresSession target, String table) throws SQLException {
        CopyIn in = target.copyIn(table);
        CopyOut out = copyOut(query);
        for (byte[] row = out.readFromCopy(); row != null; row = out.readFromCopy()) {
            in.writeToCopy(row, 0, row.length);
        }
        return in.endCopy();
    }

    CopyIn copyIn(String table) throws SQLException {
        return connection.unwrap(PGConnection.class).getCopyAPI().copyIn("copy " + table + " from stdin");
    }

    CopyOut copyOut(String query) throws SQLException {
        return connection.unwrap(PGConnection.class).getCopyAPI().copyOut("copy (" + query + ") to stdout");
    }

    /** Returns the statements that add them again. */
    List<String> dropForeignKeys() throws SQLException {
        String foreignKeys = " from pg_constraint where contype = 'f' and connamespace = 'public'::regnamespace";
        List<String> additions = column("select format('alter table %s add constraint %I %s',"
                + " conrelid::regclass, conname, pg_get_constraintdef(oid))" + foreignKeys);
        executeAll(column(
                "select format('alter table %s drop constraint %I', conrelid::regclass, conname)" + foreignKeys));
        return additions;
    }

    /**
     * Drops the indexes that belong to no constraint, and returns the statements that build them again. Building an
     * index sorts, whereas inserting into one that exceeds the memory reads a page for each row.
     */
    List<String> dropIndexes() throws SQLException {
        String indexes = """
                from pg_class where relkind in ('i', 'I') and relnamespace = 'public'::regnamespace
                    and not relispartition and oid not in (select conindid from pg_constraint) order by oid""";
        List<String> builds = column("select replace(pg_get_indexdef(oid), ' ON ONLY ', ' ON ') " + indexes);
        executeAll(column("select 'drop index ' || oid::regclass " + indexes));
        return builds;
    }

    /** Returns the present values of the sequences that were used, by their names. */
    List<Map.Entry<String, Long>> sequences() throws SQLException {
        return rows("""
                select format('public.%I', sequencename), last_value
                from pg_sequences where schemaname = 'public' and last_value is not null""", (row, _) -> Map.entry(row.getString(1), row.getLong(2)));
    }

    void setSequence(String name, long value) throws SQLException {
        var _ = rows("select setval(?::regclass, ?)", (row, _) -> row.getLong(1), name, value);
    }

    /** From now on, the session ends if the server does not answer within this time. */
    void setTimeout(Duration timeout) throws SQLException {
        connection.setNetworkTimeout(Runnable::run, (int) timeout.toMillis());
    }

    /** Also ends a statement that is running, and rolls an open transaction back. */
    @Override
    public void close() throws SQLException {
        connection.abort(Runnable::run);
    }
}
