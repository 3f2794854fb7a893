package dev.anvil.standalone.rotation;

import dev.anvil.gateway.operation.encryption.DataKeyFactory;
import dev.anvil.metadata.object.ProtectionJsonCodec;
import dev.anvil.metadata.secret.DigestKey;
import dev.anvil.metadata.secret.SecretEncryptor;
import dev.anvil.model.CommandFailure;
import dev.anvil.postgres.database.PostgresSession;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Wraps the data keys of objects with the current encryption key, so that a former one no longer opens them. The data
 * keys stay the same, and so does the content on the drives. The tables are read page by page, and a row changes only
 * if it still has the value that was read. Clients can move or copy a row behind the scan, so a last statement checks
 * that none is left.
 */
final class DataKeyRewrapper {
    private static final int PAGES_PER_BATCH = 32;
    private static final int MAX_PASSES = 20;
    private static final Duration PAUSE_BETWEEN_PASSES = Duration.ofMillis(500);
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(10);
    private static final Table HISTORY =
            new Table("object_history", "(version).encryption", "version.encryption = rewrapped");
    private static final Table UPLOADS =
            new Table("upload", "(extras -> 'encryption')", "extras = jsonb_set(extras, '{encryption}', rewrapped)");

    private record Table(String name, String encryption, String assignment) {}

    private record Row(String bucket, String place, String encryption) {}

    private final PostgresSession session;
    private final DataKeyFactory dataKeys;
    private final Consumer<String> progress;
    private long reportedNanos = System.nanoTime();
    private long changed;

    private DataKeyRewrapper(PostgresSession session, DataKeyFactory dataKeys, Consumer<String> progress) {
        this.session = session;
        this.dataKeys = dataKeys;
        this.progress = progress;
    }

    /** Returns the number of changed rows. The first key is the current one, which all gateways must have. */
    static long run(String regionalUrl, List<String> keys, Consumer<String> progress)
            throws SQLException, InterruptedException {
        byte[][] bytes = keys.stream().map(HexFormat.of()::parseHex).toArray(byte[][]::new);
        try (PostgresSession session = PostgresSession.open(regionalUrl)) {
            new DigestKey(
                            JdbcClient.create(PostgresSession.dataSource(regionalUrl)),
                            new SecretEncryptor(bytes[0], List.of(bytes)))
                    .reencrypt();
            return new DataKeyRewrapper(session, DataKeyFactory.of(bytes), progress).rewrapAll();
        }
    }

    private long rewrapAll() throws SQLException, InterruptedException {
        // Clients would wait for the locks of a command that is suspended.
        session.execute("set idle_in_transaction_session_timeout = '10s'");
        // Rows move from the uploads to the versions, and from there to the history.
        List<Table> tables = new ArrayList<>(List.of(UPLOADS));
        session.column("select inhrelid::regclass from pg_inherits where inhparent = 'object_version'::regclass")
                .forEach(name -> tables.add(new Table(name, "encryption", "encryption = rewrapped")));
        tables.add(HISTORY);
        String anyLeft = tables.stream()
                .map(table -> "exists (select " + outdatedRows(table) + ")")
                .collect(Collectors.joining(" or "));
        for (int pass = 0; session.isTrue(anyLeft); pass++) {
            if (pass == MAX_PASSES) {
                throw new CommandFailure("some objects still have a former key, because they are being changed, or a"
                        + " gateway still encrypts with it: repeat the command");
            }
            Thread.sleep(PAUSE_BETWEEN_PASSES.multipliedBy(pass));
            for (Table table : tables) {
                scan(table);
            }
        }
        return changed;
    }

    /** A key of SSE-KMS begins with the id of the encryption key, unless another provider has wrapped it. */
    private String outdatedRows(Table table) {
        return "from %s where coalesce(%2$s ->> 'keyId', split_part(%2$s ->> 'key', ':', 1)) = any ('{%3$s}')"
                .formatted(table.name(), table.encryption(), String.join(",", dataKeys.formerKeyIds()));
    }

    private void scan(Table table) throws SQLException {
        long pages = session.number(
                "select pg_relation_size('" + table.name() + "') / current_setting('block_size')::integer");
        for (long page = 0; page < pages; page += PAGES_PER_BATCH) {
            List<Row> rows = session.rows(
                    "select bucket_id, ctid, %s %s and ctid >= '(%s,0)' and ctid < '(%s,0)'"
                            .formatted(table.encryption(), outdatedRows(table), page, page + PAGES_PER_BATCH),
                    (row, _) -> new Row(row.getString(1), row.getString(2), row.getString(3)));
            for (List<Row> ofBucket :
                    rows.stream().collect(Collectors.groupingBy(Row::bucket)).values()) {
                rewrap(table, ofBucket);
            }
            if (System.nanoTime() - reportedNanos > PROGRESS_INTERVAL.toNanos()) {
                reportedNanos = System.nanoTime();
                progress.accept(changed + " keys of objects so far");
            }
        }
    }

    /** Never waits for a row, because that could end in a deadlock with a client. */
    private void rewrap(Table table, List<Row> rows) throws SQLException {
        String bucket = rows.getFirst().bucket();
        String[] places = rows.stream().map(Row::place).toArray(String[]::new);
        String[] former = rows.stream().map(Row::encryption).toArray(String[]::new);
        String[] rewrapped = Stream.of(former)
                .map(json -> ProtectionJsonCodec.changeEncryption(json, dataKeys::rewrap))
                .toArray(String[]::new);
        session.execute("begin");
        if (table.equals(HISTORY)) {
            // The holders of these locks rely on the places of the rows.
            session.execute("select lock_history('%1$s'), lock_bucket('%1$s')".formatted(bucket));
        }
        String update = """
                update %1$s set %2$s
                from unnest(?::tid[], ?::jsonb[], ?::jsonb[]) as batch (place, former, rewrapped)
                where ctid = any (array(select ctid from %1$s where ctid = any (?::tid[]) for update skip locked))
                    and ctid = place and %3$s = former and bucket_id::text = ?
                returning 1""".formatted(table.name(), table.assignment(), table.encryption());
        changed += session.rows(update, (_, index) -> index, places, former, rewrapped, places, bucket)
                .size();
        session.execute("commit");
    }
}
