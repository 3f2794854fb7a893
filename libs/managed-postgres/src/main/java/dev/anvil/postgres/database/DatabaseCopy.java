package dev.anvil.postgres.database;

import dev.anvil.model.CommandFailure;
import dev.anvil.runtime.database.SchemaMigrations;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Copies a database that is in use. Each step takes the target from one snapshot of the source to a later one.
 *
 * <p>Several tables have no primary key, so a table is treated as a multiset of rows. The order of the changes then
 * does not matter: those of a step are added up for each row. A temporary index on the hash of the whole row finds the
 * rows to delete.
 */
final class DatabaseCopy implements AutoCloseable {
    private static final Duration MAX_CLOCK_DIFFERENCE = Duration.ofSeconds(1);
    private static final String CLOCK = "select (extract(epoch from clock_timestamp()) * 1000)::bigint";
    private static final String VERSIONS =
            "select version from flyway_schema_history where version is not null order by 1";

    /** The schema also marks a target that is incomplete, and that a later move may therefore overwrite. */
    private static final String PREPARE_TARGET = """
            create schema anvil_move;
            create function anvil_move.row_hash(anyelement) returns bigint language sql immutable
                as 'select hashtextextended($1::text, 0)';
            create temporary table change (table_name text, added integer, row_text text) on commit delete rows""";

    /** The text of a row depends on the time zone of the session that changed it, so it is converted again. */
    private static final String SUM_OF_CHANGES = """
            with net as (
                select (row_text::%1$s)::text as row_text, sum(added) as added
                from pg_temp.change where table_name = '%1$s' group by 1)
            """;

    /** Returns the number of rows that were not found. */
    private static final String DELETE_ROWS = SUM_OF_CHANGES + """
            , deleted as (
                delete from %1$s where ctid in (
                    select found.ctid from net, lateral (
                        select stored.ctid from %1$s as stored
                        where anvil_move.row_hash(stored.*) = hashtextextended(net.row_text, 0)
                            and (stored.*)::text = net.row_text
                        limit -net.added) as found
                    where net.added < 0)
                returning 1)
            select coalesce(-sum(added), 0) - (select count(*) from deleted) from net where added < 0""";

    private static final String INSERT_ROWS = SUM_OF_CHANGES + """
            insert into %1$s (%2$s) overriding system value
            select %2$s from (
                select parsed.* from net, unnest(array[net.row_text::%1$s]) as parsed, generate_series(1, net.added)
            ) as inserted""";

    private static final String CHECKSUM =
            "select count(*) || ' ' || coalesce(sum(hashtextextended((stored.*)::text, 0)), 0) from %s as stored";

    private final SchemaMigrations schema;
    private final String targetUrl;
    private final PostgresSession source;
    private final PostgresSession target;
    private List<CopiedTable> tables = List.of();
    private List<String> foreignKeyStatements = List.of();

    private DatabaseCopy(SchemaMigrations schema, String targetUrl, PostgresSession source, PostgresSession target) {
        this.schema = schema;
        this.targetUrl = targetUrl;
        this.source = source;
        this.target = target;
    }

    static DatabaseCopy open(SchemaMigrations schema, String sourceUrl, String targetUrl) throws SQLException {
        PostgresSession source = PostgresSession.open(sourceUrl);
        try {
            return new DatabaseCopy(schema, targetUrl, source, PostgresSession.open(targetUrl));
        } catch (SQLException e) {
            source.close();
            throw e;
        }
    }

    /** Changes nothing. */
    void requirePossible() throws SQLException {
        String name = "the database " + target.text("select current_database()") + " of the new server";
        require(target.metadataServices() == 0, name + " is in use: choose other names with --name-prefix");
        require(target.isTrue("pg_try_advisory_lock(hashtext('anvil_move'))"), "another move writes to " + name);
        require(
                target.isTrue("""
                        to_regnamespace('anvil_move') is not null
                            or not exists (select from pg_class where relnamespace = 'public'::regnamespace)"""),
                name
                        + " is not empty: drop it if it is the rest of a failed move, or choose other names with --name-prefix");
        require(target.text("show server_encoding").equals("UTF8"), name + " must have the encoding UTF8");
        require(
                target.isTrue("current_schema() = 'public' and has_schema_privilege('public', 'create')"),
                "the user must own " + name + ", and its search_path must begin with the schema public");
        long before = source.number(CLOCK);
        long targetClock = target.number(CLOCK);
        long difference = targetClock - Math.clamp(targetClock, before, Math.max(before, source.number(CLOCK)));
        require(
                Math.abs(difference) <= MAX_CLOCK_DIFFERENCE.toMillis(),
                "the clock of the new server differs by " + difference
                        + " ms, which would mix up the history of buckets: synchronize the clocks of both machines");
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new CommandFailure(problem);
        }
    }

    /** Creates the tables at the target, without rows and foreign keys. */
    void createSchema() throws SQLException {
        if (target.isTrue("to_regnamespace('anvil_move') is not null")) {
            target.execute("drop schema anvil_move, public cascade; create schema public");
        }
        target.execute(PREPARE_TARGET);
        schema.migrate(PostgresSession.dataSource(targetUrl));
        tables = CopiedTable.allOf(source);
        require(
                source.column(VERSIONS).equals(target.column(VERSIONS)),
                "the instance runs another version of Anvil than this command: restart it first");
        require(
                tables.equals(CopiedTable.allOf(target)),
                "the included PostgreSQL has tables or columns that Anvil did not create: drop them");
        // An update is applied as a deletion and an insertion, which must not delete the rows that refer to it.
        foreignKeyStatements = target.dropForeignKeys();
        // The rows that triggers would add are copied too.
        alterTables("disable trigger user");
        // Migrations insert some rows.
        target.execute("truncate " + CopiedTable.namesOf(tables));
    }

    private void alterTables(String action) throws SQLException {
        target.execute(tables.stream()
                .map(table -> "alter table " + table.name() + " " + action)
                .collect(Collectors.joining(";")));
    }

    /** Copies a snapshot and starts to record the later changes. Returns the number of rows. */
    long copyRows() throws SQLException, InterruptedException {
        List<String> indexes = target.dropIndexes();
        ChangeLogTriggers.install(source);
        source.execute("begin isolation level repeatable read");
        source.execute(ChangeLogTriggers.DROP_CHANGES);
        long rows = 0;
        for (CopiedTable table : tables) {
            rows += source.copy(
                    "select " + table.columns() + " from " + table.name(),
                    target,
                    table.name() + " (" + table.columns() + ")");
        }
        source.execute("commit");
        target.executeAll(indexes);
        for (CopiedTable table : tables) {
            String name = table.name();
            target.execute("create index on " + name + " (anvil_move.row_hash(" + name.replace("public.", "") + ".*))");
        }
        target.execute("vacuum analyze " + CopiedTable.namesOf(tables));
        // The statistics of a small table are soon out of date.
        target.execute("set enable_seqscan = off");
        source.execute("set enable_seqscan = off; set enable_bitmapscan = off");
        return rows;
    }

    /** Applies the changes since the last step. */
    void catchUp() throws SQLException {
        target.execute("begin");
        var _ = source.copy(ChangeLogTriggers.TAKE_CHANGES, target, "pg_temp.change");
        List<String> changed = target.column("select distinct table_name from pg_temp.change");
        for (CopiedTable table : tables) {
            if (changed.contains(table.name())) {
                require(
                        target.number(DELETE_ROWS.formatted(table.name())) == 0,
                        "rows of " + table.name() + " are missing on the new server");
                target.execute(INSERT_ROWS.formatted(table.name(), table.columns()));
            }
        }
        target.execute("commit");
    }

    /** Catches up, and compares the checksums of all tables in that snapshot. */
    void verify() throws SQLException {
        // The snapshot delays vacuum, so the long steps of the target come before and after it.
        catchUp();
        source.execute("begin isolation level repeatable read");
        catchUp();
        Map<CopiedTable, String> checksums = new HashMap<>();
        for (CopiedTable table : tables) {
            checksums.put(table, source.text(CHECKSUM.formatted(table.name())));
        }
        source.execute("commit");
        for (CopiedTable table : tables) {
            String checksum = target.text(CHECKSUM.formatted(table.name()));
            require(checksum.equals(checksums.get(table)), "the copy of " + table.name() + " differs");
        }
    }

    long sourceProcessId() throws SQLException {
        return source.number("select pg_backend_pid()");
    }

    /**
     * Applies the last changes and restores the foreign keys and triggers. The source stays locked until this object is
     * closed.
     *
     * @param timeout for each statement, because requests fail meanwhile
     */
    void finish(Duration timeout) throws SQLException {
        source.setTimeout(timeout);
        target.setTimeout(timeout);
        source.execute("begin");
        source.execute("lock table " + CopiedTable.namesOf(tables) + " in exclusive mode");
        catchUp();
        alterTables("enable trigger user");
        for (Map.Entry<String, Long> sequence : source.sequences()) {
            target.setSequence(sequence.getKey(), sequence.getValue());
        }
        target.executeAll(foreignKeyStatements);
        target.execute("drop function anvil_move.row_hash cascade");
    }

    /** From now on, no move overwrites the target. */
    void markComplete() throws SQLException {
        target.execute("drop schema anvil_move");
    }

    @Override
    public void close() throws SQLException {
        try (source) {
            target.close();
        }
    }
}
