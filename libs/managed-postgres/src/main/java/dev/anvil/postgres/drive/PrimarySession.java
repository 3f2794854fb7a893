package dev.anvil.postgres.drive;

import dev.anvil.postgres.server.LocalServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Asks the primary about its standbys. No statement commits a change, so none of them waits for a standby. */
final class PrimarySession implements AutoCloseable {
    /** The positions in the log that a connected standby has reported. */
    record Progress(long flushed, long replayed, boolean streaming, boolean inQuorum) {}

    private final Connection connection;
    private final JdbcClient jdbc;

    PrimarySession(LocalServer primary) throws SQLException {
        connection = primary.connect("postgres");
        jdbc = JdbcClient.create(new SingleConnectionDataSource(connection, true));
    }

    /** Returns the end of the log that is on the disk. */
    long position() {
        return jdbc.sql("select (pg_current_wal_flush_lsn() - '0/0')::bigint")
                .query(Long.class)
                .single();
    }

    Map<String, Progress> standbys() {
        Map<String, Progress> standbys = new HashMap<>();
        jdbc.sql("""
                select slot_name, flush_lsn - '0/0', replay_lsn - '0/0', state = 'streaming', sync_priority > 0
                from pg_stat_replication join pg_replication_slots on active_pid = pid""").query(row -> {
            standbys.put(
                    row.getString(1),
                    new Progress(row.getLong(2), row.getLong(3), row.getBoolean(4), row.getBoolean(5)));
        });
        return standbys;
    }

    /**
     * Returns whether each further commit waits for this quorum. The processes of the server read a changed setting one
     * after the other.
     */
    boolean hasApplied(Quorum quorum) {
        return jdbc.sql("show synchronous_standby_names")
                        .query(String.class)
                        .single()
                        .equals(quorum.setting())
                && standbys().entrySet().stream()
                        .allMatch(standby -> standby.getValue().inQuorum()
                                == quorum.standbys().contains(standby.getKey()));
    }

    /** Commits begin to wait only when the checkpointer has read the setting, which it does before a checkpoint. */
    void checkpoint() {
        jdbc.sql("checkpoint").update();
    }

    /** Returns lines of settings for a standby, which stops its replay if it has lower limits than its primary. */
    String inheritedSettings() {
        return jdbc.sql("""
                select string_agg(format('%s = %L', name, setting), chr(10)) from pg_settings
                where name in ('max_connections', 'max_locks_per_transaction', 'max_prepared_transactions',
                    'max_wal_senders', 'max_worker_processes', 'dynamic_shared_memory_type', 'log_timezone')
                """).query(String.class).single();
    }

    long databaseBytes() {
        return jdbc.sql("select sum(pg_database_size(oid))::bigint from pg_database")
                .query(Long.class)
                .single();
    }

    /** Returns the standbys for which the primary has kept its log. */
    Set<String> slots() {
        return jdbc.sql("select slot_name from pg_replication_slots where wal_status <> 'lost'")
                .query((row, _) -> row.getString(1))
                .set();
    }

    /** Includes the standbys whose log the primary has given up. */
    Set<String> allSlots() {
        return jdbc.sql("select slot_name from pg_replication_slots")
                .query((row, _) -> row.getString(1))
                .set();
    }

    void createSlot(String name) {
        var _ = jdbc.sql("select pg_create_physical_replication_slot(?, true)")
                .param(name)
                .query()
                .singleRow();
    }

    /** Leaves the slots that are still connected, and those that an operator has created. */
    void dropSlotsExcept(Set<String> kept) {
        var _ = jdbc.sql("""
                select pg_drop_replication_slot(slot_name) from pg_replication_slots
                where starts_with(slot_name, ?) and not active and slot_name <> all (string_to_array(?, ','))""")
                .params(StandbyName.PREFIX, String.join(",", kept))
                .query()
                .listOfRows();
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
