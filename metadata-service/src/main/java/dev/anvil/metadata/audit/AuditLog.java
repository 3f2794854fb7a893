package dev.anvil.metadata.audit;

import dev.anvil.admin.v1.AuditEntry;
import dev.anvil.metadata.Page;
import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.database.MessageColumns;
import dev.anvil.metadata.database.PageReader;
import dev.anvil.runtime.credential.AuditActorContext;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.failure.ServiceFailure.Kind;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

@GlobalComponent
public final class AuditLog {
    public static final int MAX_PAGE = 1_000;
    private static final int MAX_DETAIL_CHARACTERS = 2_000;
    private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);

    private final JdbcClient jdbc;
    private final TransactionTemplate transactions;

    public AuditLog(@Global JdbcClient jdbc, @Global TransactionTemplate transactions) {
        this.jdbc = jdbc;
        this.transactions = transactions;
    }

    /** Executes a change and records it in the same transaction. Transactions that the change starts join this one. */
    public <T> T change(String action, String subject, String detail, Supplier<T> change) {
        return change(action, subject, _ -> detail, change);
    }

    public <T> T change(String action, String subject, Function<T, String> detail, Supplier<T> change) {
        return transactions.execute(_ -> {
            T result = change.get();
            addEntry(action, subject, detail.apply(result));
            return result;
        });
    }

    /**
     * Records a change that consists of several steps or spans several databases, before it starts: an entry without a
     * change is better than a change without an entry. The entry of a refused change is deleted. That of an interrupted
     * change says that its result is unknown.
     */
    public <T> T attempt(String action, String subject, String detail, Supplier<T> change) {
        long entryId = insert(AuditActorContext.current(), action, subject, detail + " (result unknown)");
        T result;
        try {
            result = change.get();
        } catch (ServiceFailure failure) {
            if (failure.kind() != Kind.UNAVAILABLE && failure.kind() != Kind.INTERNAL) {
                complete(
                        entryId,
                        jdbc.sql("delete from audit where audit_id = ?").param(entryId));
            }
            throw failure;
        }
        complete(
                entryId,
                jdbc.sql("update audit set detail = ? where audit_id = ?").params(truncate(detail), entryId));
        return result;
    }

    /** The result of the change does not depend on this, so failures are only logged. */
    private static void complete(long entryId, JdbcClient.StatementSpec statement) {
        try {
            var _ = statement.update();
        } catch (DataAccessException e) {
            LOG.warn("The result of the change in entry {} of the audit log was not recorded", entryId, e);
        }
    }

    /** Records a change that was completed in several steps. */
    public void addEntry(String action, String subject, String detail) {
        addEntryAs(AuditActorContext.current(), action, subject, detail);
    }

    /** Records a change by a caller that is not the actor of the current gRPC call, such as a user in IAM. */
    public void addEntryAs(String caller, String action, String subject, String detail) {
        long _ = insert(caller, action, subject, detail);
    }

    private long insert(String caller, String action, String subject, String detail) {
        return jdbc.sql("insert into audit (actor, action, subject, detail) values (?, ?, ?, ?) returning audit_id")
                .params(caller, action, subject, truncate(detail))
                .query(Long.class)
                .single();
    }

    /** Returns entries, newest first: those before an id, or the newest if the id is 0. */
    public Page<AuditEntry> list(long before, int limit) {
        return new PageReader(transactions)
                .read(jdbc.sql("""
                        select audit_id, at, actor, action, subject, detail from audit
                        where audit_id < ? order by audit_id desc limit ?""").params(before <= 0 ? Long.MAX_VALUE : before, limit + 1), limit, AuditLog::entry);
    }

    private static AuditEntry entry(ResultSet row, int index) throws SQLException {
        return AuditEntry.newBuilder()
                .setAuditId(row.getLong("audit_id"))
                .setAtMillis(MessageColumns.millis(row, "at"))
                .setActor(row.getString("actor"))
                .setAction(row.getString("action"))
                .setSubject(row.getString("subject"))
                .setDetail(row.getString("detail"))
                .build();
    }

    private static String truncate(String detail) {
        return detail.length() <= MAX_DETAIL_CHARACTERS ? detail : detail.substring(0, MAX_DETAIL_CHARACTERS);
    }
}
