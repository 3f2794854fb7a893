package dev.anvil.postgres.member;

import dev.anvil.postgres.server.LocalServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** The statements with which a member controls its server. None of them commits, so none waits for a standby. */
final class MemberSession implements AutoCloseable {
    private static final String SLOT_PREFIX = "member_";

    private final Connection connection;
    private final JdbcClient jdbc;

    MemberSession(LocalServer server) throws SQLException {
        connection = server.connect("postgres");
        jdbc = JdbcClient.create(new SingleConnectionDataSource(connection, true));
    }

    static String slot(String id) {
        return SLOT_PREFIX + id;
    }

    /** Returns whether the standby has replayed the log that it had at its start, and has no connection for more. */
    boolean waitsForLog() {
        return isTrue("""
                exists (select from pg_stat_activity
                        where backend_type = 'startup' and wait_event = 'RecoveryRetrieveRetryInterval')""");
    }

    /** The standby may have confirmed more than it has replayed. */
    long received() {
        return position("greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())");
    }

    long replayed() {
        return position("pg_last_wal_replay_lsn()");
    }

    void beginPromotion() {
        execute("select pg_promote(wait => false)");
    }

    boolean isPrimary() {
        return isTrue("not pg_is_in_recovery()");
    }

    /** Shows that the disk works, and makes the standbys report their positions. */
    void writeToLog() {
        execute("select pg_logical_emit_message(false, 'anvil', ''::text, flush => true)");
    }

    long flushed() {
        return position("pg_current_wal_flush_lsn()");
    }

    /** Returns the durable position of each connected standby, by its id. */
    Map<String, Long> standbys() {
        Map<String, Long> flushed = new HashMap<>();
        jdbc.sql("""
                select slot_name, flush_lsn - '0/0'
                from pg_stat_replication join pg_replication_slots on active_pid = pid
                where starts_with(slot_name, ?) and flush_lsn is not null""").param(SLOT_PREFIX).query(row -> {
            flushed.put(row.getString(1).substring(SLOT_PREFIX.length()), row.getLong(2));
        });
        return flushed;
    }

    /** Makes the primary keep its log for these nodes, and for no former ones. */
    void keepLogFor(List<String> ids) {
        String slots = ids.stream().map(MemberSession::slot).collect(Collectors.joining(","));
        execute("""
                select pg_drop_replication_slot(slot_name) from pg_replication_slots
                where starts_with(slot_name, ?) and not active
                  and (wal_status = 'lost' or slot_name <> all (string_to_array(?, ',')))""", SLOT_PREFIX, slots);
        execute("""
                select pg_create_physical_replication_slot(wanted, true) from unnest(string_to_array(?, ',')) wanted
                where wanted not in (select slot_name from pg_replication_slots)""", slots);
    }

    long databaseBytes() {
        return jdbc.sql("select sum(pg_database_size(oid))::bigint from pg_database")
                .query(Long.class)
                .single();
    }

    String synchronousNames() {
        return jdbc.sql("show synchronous_standby_names").query(String.class).single();
    }

    void beginSegment() {
        execute("select pg_switch_wal()");
    }

    void checkpoint() {
        jdbc.sql("checkpoint").update();
    }

    private boolean isTrue(String condition) {
        return jdbc.sql("select " + condition).query(Boolean.class).single();
    }

    private long position(String expression) {
        return jdbc.sql("select (" + expression + " - '0/0')::bigint")
                .query(Long.class)
                .single();
    }

    private void execute(String query, Object... parameters) {
        var _ = jdbc.sql(query).params(parameters).query().listOfRows();
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
