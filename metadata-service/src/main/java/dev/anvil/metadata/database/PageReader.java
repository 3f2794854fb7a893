package dev.anvil.metadata.database;

import dev.anvil.metadata.Page;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Reads pages of rows whose size clients decide. A page ends at {@link Page#MAX_BYTES}. The rows come from a cursor,
 * because the driver otherwise loads the whole result before it returns the first row.
 */
public final class PageReader {

    private static final int ROWS_PER_FETCH = 8;

    /** The driver uses cursors only in transactions. */
    private final TransactionTemplate transactions;

    public PageReader(TransactionTemplate transactions) {
        this.transactions = transactions;
    }

    /** Reads a page from a query for {@code limit + 1} rows; the additional row tells whether more items follow. */
    public <T> Page<T> read(JdbcClient.StatementSpec query, int limit, RowMapper<T> mapper) {
        return Objects.requireNonNull(transactions.execute(_ -> query.withFetchSize(ROWS_PER_FETCH)
                .query(rows -> {
                    List<T> items = new ArrayList<>();
                    long bytes = 0;
                    while (rows.next()) {
                        if (items.size() == limit || bytes >= Page.MAX_BYTES) {
                            return new Page<>(items, true);
                        }
                        bytes += bytesOf(rows);
                        items.add(mapper.mapRow(rows, items.size()));
                    }
                    return new Page<>(items, false);
                })));
    }

    /** The driver returns the value of any type as it was received. */
    private static long bytesOf(ResultSet row) throws SQLException {
        long bytes = 0;
        for (int column = row.getMetaData().getColumnCount(); column > 0; column--) {
            byte[] value = row.getBytes(column);
            bytes += value == null ? 0 : value.length;
        }
        return bytes;
    }
}
