package dev.anvil.cluster;

import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Direct access to the regional database of a running site, mostly to cause faults. */
final class RegionalDatabase {
    private static final String BACKUP = "backup";

    private final String user;
    private final String password;
    private final String server;
    private final String name;
    private final Path data;

    RegionalDatabase(Instance suite) {
        String[] parts = suite.value("REGIONAL_DATABASE_URL")
                .substring("postgres://".length())
                .split("[:@]", 3);
        this.data = suite.data().resolve("postgres/data");
        this.user = parts[0];
        this.password = parts[1];
        this.server = "jdbc:postgresql://" + parts[2].substring(0, parts[2].indexOf('/') + 1);
        this.name = parts[2].substring(parts[2].indexOf('/') + 1).replaceAll("\\?.*", "");
    }

    /** Copies the present state. Ends all connections. */
    void backUp() {
        execute(
                "postgres",
                "drop database if exists " + BACKUP,
                "alter database " + name + " allow_connections false",
                endConnections(),
                "create database " + BACKUP + " template " + name,
                "alter database " + name + " allow_connections true");
    }

    /** Replaces the database by the backup, while the site is running. */
    void restore() {
        execute(
                "postgres",
                "alter database " + name + " allow_connections false",
                endConnections(),
                "drop database " + name,
                "alter database " + BACKUP + " rename to " + name,
                "alter database " + name + " allow_connections true");
    }

    /** Changes the clock that determines the times of versions. */
    void setClockAhead(String interval) {
        execute(
                name,
                "create or replace function catalogue_clock() returns timestamptz language sql volatile"
                        + " as $$ select date_trunc('milliseconds', clock_timestamp()) + interval '" + interval
                        + "' $$");
    }

    /** Reports a nearly full file system, as {@code anvil up} does. */
    void setDiskFull(boolean full) {
        try {
            Files.writeString(data.resolve("postgresql.auto.conf"), full ? "anvil.disk_full = on\n" : "");
            String process = Files.readAllLines(data.resolve("postmaster.pid")).getFirst();
            new Tool(data.resolve(".."), Map.of()).run("kill", "-HUP", process).succeeded();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Ends the leases and the pauses of the replication, as if a minute had passed. */
    void skipWaitsOfReplication() {
        execute(
                name,
                "update unreplicated_version set due = now() where ctid = any (array(select ctid"
                        + " from unreplicated_version where due > now() and due < 'infinity' for update skip locked))",
                "update replicated_bucket set retry_at = null where retry_at is not null");
    }

    /** Returns the first entries of the replication's queue with their errors, and the buckets that are scanned. */
    List<String> versionsToReplicate() {
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("select to_json(v) from unreplicated_version v union all"
                        + " select to_json(b) from replicated_bucket b where scanned_key is not null limit 20")) {
            List<String> entries = new ArrayList<>();
            while (rows.next()) {
                entries.add(rows.getString(1));
            }
            return entries;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    Connection connect() throws SQLException {
        return DriverManager.getConnection(server + name, user, password);
    }

    private String endConnections() {
        return "select pg_terminate_backend(pid, 10000) from pg_stat_activity where datname = '" + name + "'";
    }

    private void execute(String database, String... statements) {
        try (Connection connection = DriverManager.getConnection(server + database, user, password);
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
