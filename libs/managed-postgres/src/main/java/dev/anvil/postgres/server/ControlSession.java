package dev.anvil.postgres.server;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** The statements that control a primary or a standby. None of them commits a change, so none waits for a standby. */
public final class ControlSession implements AutoCloseable {
    /** The positions in the log that a connected standby has reported; zero before its first report. */
    public record Progress(long flushed, long replayed, boolean streaming, boolean inQuorum) {
        /** The replay of a switch to the next segment skips the padding, which the standby may still be receiving. */
        public boolean hasReached(long position) {
            return Math.min(flushed, replayed) >= position;
        }
    }

    static final int SEGMENT_BYTES = 16 << 20;
    private static final int NEARLY_EMPTY_BYTES = 1 << 20;

    private final Connection connection;
    private final JdbcClient jdbc;

    public ControlSession(LocalServer server) throws SQLException {
        connection = server.connect("postgres");
        jdbc = JdbcClient.create(new SingleConnectionDataSource(connection, true));
    }

    /** Returns the end of the log that is on the disk of a primary. */
    public long flushed() {
        return position("pg_current_wal_flush_lsn()");
    }

    /** Returns the connected standbys by their slots. */
    public Map<String, Progress> standbys() {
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

    /** Commits begin to wait only when the checkpointer has read the setting, which it does before a checkpoint. */
    public void checkpoint() {
        jdbc.sql("checkpoint").update();
    }

    /** Returns lines of settings for a standby, which stops its replay if it has lower limits than its primary. */
    public String inheritedSettings() {
        return jdbc.sql("""
                select string_agg(format('%s = %L', name, setting), chr(10)) from pg_settings
                where name in ('max_connections', 'max_locks_per_transaction', 'max_prepared_transactions',
                    'max_wal_senders', 'max_worker_processes', 'log_timezone')
                """).query(String.class).single();
    }

    public long databaseBytes() {
        return jdbc.sql("select sum(pg_database_size(oid))::bigint from pg_database")
                .query(Long.class)
                .single();
    }

    /** Returns how much log the primary keeps for a slot at most. */
    long keptLogBytes() {
        long bytes = jdbc.sql("select pg_size_bytes(current_setting('max_slot_wal_keep_size'))")
                .query(Long.class)
                .single();
        return bytes < 0 ? Long.MAX_VALUE : bytes;
    }

    /** Returns the standbys for which the primary has kept its log. */
    public Set<String> slots() {
        return jdbc.sql("select slot_name from pg_replication_slots where wal_status <> 'lost'")
                .query((row, _) -> row.getString(1))
                .set();
    }

    /** Includes the standbys whose log the primary has given up. */
    public Set<String> allSlots() {
        return jdbc.sql("select slot_name from pg_replication_slots")
                .query((row, _) -> row.getString(1))
                .set();
    }

    public void createSlot(String name) {
        execute("select pg_create_physical_replication_slot(?, true)", name);
    }

    /** Keeps the log from now until the end of this session. A copy needs all log since its beginning. */
    public void keepLogForCopy() {
        execute("select pg_create_physical_replication_slot('copy_' || pg_backend_pid(), true, true)");
    }

    /** Lets a slot give up the log before {@link #keepLogForCopy}. */
    public void advanceToCopy(String slot) {
        execute("""
                select pg_replication_slot_advance(own.slot_name, fresh.restart_lsn)
                from pg_replication_slots own, pg_replication_slots fresh
                where own.slot_name = ? and not own.active and own.wal_status in ('reserved', 'extended')
                  and fresh.slot_name = 'copy_' || pg_backend_pid() and own.restart_lsn < fresh.restart_lsn""", slot);
    }

    /** Leaves the slots that are still connected, and those that an operator has created. */
    public void dropSlotsExcept(String prefix, Set<String> kept) {
        execute("""
                select pg_drop_replication_slot(slot_name) from pg_replication_slots
                where starts_with(slot_name, ?) and not active and slot_name <> all (string_to_array(?, ','))""", prefix, String.join(",", kept));
    }

    /** Makes the server keep its log for these slots, and for no others with the prefix. Renews lost ones. */
    public void keepLogFor(String prefix, List<String> wanted) {
        String slots = String.join(",", wanted);
        execute("""
                select pg_drop_replication_slot(slot_name) from pg_replication_slots
                where starts_with(slot_name, ?) and not active
                  and (wal_status = 'lost' or slot_name <> all (string_to_array(?, ',')))""", prefix, slots);
        execute("""
                select pg_create_physical_replication_slot(wanted, true) from unnest(string_to_array(?, ',')) wanted
                where wanted not in (select slot_name from pg_replication_slots)""", slots);
    }

    /** Moves a slot, if it exists, to the last checkpoint once a confirming standby has that. */
    public void advanceToReplicatedCheckpoint(String slot) {
        execute("""
                select pg_replication_slot_advance(slot_name, checkpoint_lsn)
                from pg_replication_slots, pg_control_checkpoint()
                where slot_name = ? and wal_status in ('reserved', 'extended') and restart_lsn < checkpoint_lsn
                  and checkpoint_lsn < (select max(flush_lsn) from pg_stat_replication where sync_priority > 0)
                """, slot);
    }

    /** Returns whether this timeline has a complete checkpoint, which all connected standbys have replayed. */
    public boolean hasReplayedCheckpoint(int timeline) {
        return jdbc.sql("""
                select timeline_id = ?
                    and not exists (select from pg_stat_replication where replay_lsn <= checkpoint_lsn)
                from pg_control_checkpoint()""").param(timeline).query(Boolean.class).single();
    }

    /** Returns the names that the segments from this position on have on the timeline of this primary. */
    List<String> segmentsFrom(long position) {
        return jdbc.sql("select pg_walfile_name('0/0'::pg_lsn + start) from generate_series(?, ?, ?) start")
                .params(position - position % SEGMENT_BYTES, flushed() - 1, SEGMENT_BYTES)
                .query((row, _) -> row.getString(1))
                .list();
    }

    /** The first eight digits in the name of a segment are its timeline, which may be an earlier one. */
    public boolean hasLogFrom(long position) {
        return jdbc.sql("""
                select not exists (select substr(name, 9) from unnest(string_to_array(?, ',')) name
                                   except select substr(name, 9) from pg_ls_waldir())
                """)
                .param(String.join(",", segmentsFrom(position)))
                .query(Boolean.class)
                .single();
    }

    byte[] read(String file, long offset, long length) {
        return jdbc.sql("select pg_read_binary_file(?, ?, ?, false)")
                .params(file, offset, length)
                .query((row, _) -> row.getBytes(1))
                .single();
    }

    /** Counts the reads and writes to which a copy yields: none while commits lack a standby, as it may become one. */
    long transactions() {
        return jdbc.sql("""
                select coalesce(sum(xact_commit), 0)::bigint from pg_stat_database
                where datname <> 'postgres' and not exists (
                    select from pg_stat_activity
                    where wait_event = 'SyncRep' and query_start < now() - interval '1 second')
                """).query(Long.class).single();
    }

    public String synchronousNames() {
        return jdbc.sql("show synchronous_standby_names").query(String.class).single();
    }

    /** Shows that the disk works, and makes the standbys report their positions. */
    public void writeToLog() {
        execute("select pg_logical_emit_message(false, 'anvil', ''::text, flush => true)");
    }

    /** Begins a new segment only if necessary, because commits wait until the standbys have the old one's padding. */
    public void ensureNearlyEmptySegment() {
        if (flushed() % SEGMENT_BYTES > NEARLY_EMPTY_BYTES) {
            execute("select pg_switch_wal()");
        }
    }

    /** Returns whether the standby has replayed the log that it had at its start, and has no connection for more. */
    public boolean waitsForLog() {
        return isTrue("""
                exists (select from pg_stat_activity
                        where backend_type = 'startup' and wait_event = 'RecoveryRetrieveRetryInterval')""");
    }

    /** The standby may have confirmed more than it has replayed. Its replay is ahead while it receives padding. */
    public long received() {
        return position("greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())");
    }

    public long replayed() {
        return position("pg_last_wal_replay_lsn()");
    }

    /** Does nothing unless one is running. After a timeout, the server continues it at full speed. */
    void completeRestartpoint(Duration limit) {
        if (isTrue("not exists (select from pg_stat_activity where wait_event = 'CheckpointerMain')")) {
            jdbc.sql("checkpoint").withQueryTimeout((int) limit.toSeconds()).update();
        }
    }

    void beginPromotion() {
        execute("select pg_promote(wait => false)");
    }

    public boolean isPrimary() {
        return isTrue("not pg_is_in_recovery()");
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
