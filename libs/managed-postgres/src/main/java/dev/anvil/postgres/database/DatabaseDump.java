package dev.anvil.postgres.database;

import dev.anvil.model.CommandFailure;
import dev.anvil.model.DataFormat;
import dev.anvil.model.FailureMessage;
import dev.anvil.runtime.database.SchemaMigrations;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.postgresql.copy.CopyIn;
import org.postgresql.copy.CopyOut;

/**
 * The rows of a database in the text format of {@code COPY}, which all major versions of PostgreSQL read. A dump names
 * the version of the schema instead of containing it.
 *
 * <pre>
 *   checksum of the baseline, version,
 *   number of tables, (name, columns, (length, row)…, 0)…, number of sequences, (name, value)…
 * </pre>
 */
public final class DatabaseDump {
    private static final Duration LOCK_POLL_INTERVAL = Duration.ofMillis(200);

    private DatabaseDump() {}

    /** Starts the transaction whose snapshot {@link #write} reads. */
    public static void takeSnapshot(PostgresSession source) throws SQLException, InterruptedException {
        while (!source.isTrue("pg_try_advisory_lock_shared(" + SchemaMigrations.MIGRATION_LOCK + ")")) {
            Thread.sleep(LOCK_POLL_INTERVAL);
        }
        String tables = CopiedTable.namesOf(CopiedTable.allOf(source));
        source.execute("begin isolation level repeatable read read only");
        // A table that a migration rewrites later would look empty in the snapshot.
        source.execute("lock table " + tables + " in access share mode");
        source.execute("select pg_current_snapshot()");
    }

    /** Writes the snapshot, and ends its transaction. */
    public static void write(PostgresSession source, DataOutputStream out)
            throws SQLException, IOException, InterruptedException {
        write(source, out, Set.of());
    }

    /** @param omitted tables that are to be empty after the load, with their schema */
    public static void write(PostgresSession source, DataOutputStream out, Set<String> omitted)
            throws SQLException, IOException, InterruptedException {
        out.writeInt(baselineOf(source));
        out.writeUTF(source.text("""
                select version from flyway_schema_history where version is not null and success
                order by installed_rank desc"""));
        List<CopiedTable> tables = CopiedTable.allOf(source).stream()
                .filter(table -> !omitted.contains(table.name()))
                .toList();
        out.writeInt(tables.size());
        for (CopiedTable table : tables) {
            out.writeUTF(table.name());
            out.writeUTF(table.columns());
            writeRows(source, "select " + table.columns() + " from " + table.name(), out);
        }
        List<Map.Entry<String, Long>> sequences = source.sequences();
        out.writeInt(sequences.size());
        for (Map.Entry<String, Long> sequence : sequences) {
            out.writeUTF(sequence.getKey());
            out.writeLong(sequence.getValue());
        }
        source.execute("commit");
        source.execute("select pg_advisory_unlock_shared(" + SchemaMigrations.MIGRATION_LOCK + ")");
    }

    /** Loads a dump into an empty database, and migrates it to this release. It executes nothing of the input. */
    public static void load(DataInputStream in, SchemaMigrations schema, String url)
            throws SQLException, IOException, InterruptedException {
        requireOwnBaseline("the backup", schema, in.readInt());
        String version = in.readUTF();
        if (!schema.createTables(PostgresSession.dataSource(url), version)) {
            throw new CommandFailure("the backup has version " + version + " of the tables, which this version of Anvil"
                    + " does not know: use the version that has created them, or a newer one");
        }
        try (PostgresSession target = PostgresSession.open(url)) {
            List<CopiedTable> tables = CopiedTable.allOf(target);
            target.execute("begin");
            List<String> foreignKeys = target.dropForeignKeys();
            List<String> indexes = target.dropIndexes();
            List<String> analyses = new ArrayList<>();
            // Migrations insert some rows.
            target.execute("truncate " + CopiedTable.namesOf(tables));
            for (int left = in.readInt(); left > 0; left--) {
                CopiedTable table = new CopiedTable(in.readUTF(), in.readUTF());
                if (!tables.contains(table)) {
                    throw new CommandFailure("Anvil did not create the table " + table.name()
                            + ", or not with these columns: move it out of the schema public");
                }
                if (loadRows(in, table.name() + " (" + table.columns() + ")", "", target) > 0) {
                    analyses.add("analyze " + table.name());
                }
            }
            for (int left = in.readInt(); left > 0; left--) {
                target.setSequence(in.readUTF(), in.readLong());
            }
            target.executeAll(indexes);
            target.executeAll(analyses);
            target.executeAll(foreignKeys);
            target.execute("commit");
        }
        schema.migrate(PostgresSession.dataSource(url));
    }

    /** Loads a dump while it is written. */
    static void copy(String sourceUrl, SchemaMigrations schema, String targetUrl)
            throws SQLException, IOException, InterruptedException {
        Pipe pipe = Pipe.open();
        try (PostgresSession source = PostgresSession.open(sourceUrl);
                DataInputStream in =
                        new DataInputStream(new BufferedInputStream(Channels.newInputStream(pipe.source())))) {
            FutureTask<Boolean> writing = new FutureTask<>(() -> {
                try (DataOutputStream out =
                        new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(pipe.sink())))) {
                    takeSnapshot(source);
                    write(source, out);
                    return true;
                }
            });
            Thread.ofVirtual().name("dump").start(writing);
            try {
                load(in, schema, targetUrl);
            } catch (EOFException e) {
                // The writer knows why the dump has ended early.
                boolean _ = writing.get();
                throw e;
            }
        } catch (ExecutionException e) {
            throw new IOException(FailureMessage.of(Objects.requireNonNull(e.getCause())), e);
        }
    }

    /** Refuses a database whose dump this version could not load. */
    public static void requireOwnBaseline(SchemaMigrations schema, PostgresSession source) throws SQLException {
        requireOwnBaseline("the database", schema, baselineOf(source));
    }

    private static void requireOwnBaseline(String subject, SchemaMigrations schema, int checksum) {
        if (!schema.isOwnBaseline(checksum)) {
            throw new CommandFailure(subject + " " + DataFormat.UNRELEASED + ": " + DataFormat.HOW_TO_COPY);
        }
    }

    private static int baselineOf(PostgresSession source) throws SQLException {
        return Integer.parseInt(source.text("select checksum from flyway_schema_history where version = '1'"));
    }

    /** Writes each row of the query with its length, and then a zero. */
    public static void writeRows(PostgresSession source, String query, DataOutputStream out)
            throws SQLException, IOException, InterruptedException {
        CopyOut rows = source.copyOut(query);
        for (byte[] row = rows.readFromCopy(); row != null; row = rows.readFromCopy()) {
            throwIfInterrupted();
            out.writeInt(row.length);
            out.write(row);
        }
        out.writeInt(0);
    }

    /**
     * Loads what {@link #writeRows} has written, and returns the number of rows.
     *
     * @param table with the list of its columns
     * @param firstColumns is put before each row
     */
    public static long loadRows(DataInputStream in, String table, String firstColumns, PostgresSession target)
            throws SQLException, IOException, InterruptedException {
        CopyIn rows = target.copyIn(table);
        byte[] beginning = firstColumns.getBytes(StandardCharsets.UTF_8);
        for (int length = in.readInt(); length > 0; length = in.readInt()) {
            throwIfInterrupted();
            byte[] row = Arrays.copyOf(beginning, beginning.length + length);
            in.readFully(row, beginning.length, length);
            rows.writeToCopy(row, 0, row.length);
        }
        return rows.endCopy();
    }

    /** The driver ignores interrupts, and a large table takes hours. */
    private static void throwIfInterrupted() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }
}
