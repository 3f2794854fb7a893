package dev.anvil.metadata.task;

import dev.anvil.metadata.database.Regional;
import dev.anvil.metadata.database.RegionalComponent;
import java.util.List;
import java.util.function.Consumer;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The outbox table of the region, which the relay reads (<a
 * href="https://microservices.io/patterns/data/transactional-outbox.html">transactional outbox</a>).
 */
@RegionalComponent
final class OutboxReader {
    private final JdbcClient jdbc;
    private final TransactionTemplate transactions;

    OutboxReader(@Regional JdbcClient jdbc, @Regional TransactionTemplate transactions) {
        this.jdbc = jdbc;
        this.transactions = transactions;
    }

    /**
     * Passes the oldest rows to the processor and deletes them when it returns. Relays of other replicas skip these
     * rows in the meantime. After a crash the rows are passed on again.
     *
     * @return the number of rows
     */
    int process(int limit, Consumer<List<OutboxEntry>> processor) {
        return transactions.execute(_ -> {
            List<OutboxEntry> entries = jdbc.sql(
                            "select id, type, subject, due from outbox order by id limit ? for update skip locked")
                    .param(limit)
                    .query((row, _) -> new OutboxEntry(
                            row.getLong("id"), row.getShort("type"), row.getString("subject"), row.getTimestamp("due")))
                    .list();
            if (!entries.isEmpty()) {
                processor.accept(entries);
                jdbc.sql("delete from outbox where id = any(?)")
                        .param(entries.stream().map(OutboxEntry::id).toArray(Long[]::new))
                        .update();
            }
            return entries.size();
        });
    }

    long count() {
        return jdbc.sql("select count(*) from outbox").query(Long.class).single();
    }
}
