package dev.anvil.select;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.select.sql.Query;
import dev.anvil.select.sql.Row;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;

/** Applies a query to the content of an object. */
public final class SelectExecution {
    private final SelectRequest request;
    private final Query query;
    private final SelectEventStreamWriter events;
    private final QueryDeadline deadline = new QueryDeadline(System::nanoTime);

    public SelectExecution(SelectRequest request, Query query, OutputStream out) {
        this.request = request;
        this.query = query;
        this.events = new SelectEventStreamWriter(out, request.output(), request.progress(), System::nanoTime);
    }

    /**
     * Writes the events of the response. An error before the first event is thrown, so that the response has its
     * status; a later one is sent as an event. A failure of the connection is always thrown.
     */
    public void run(InputStream content) throws IOException {
        try {
            select(reader(new DecompressingObjectStream(content, request.compression(), events, deadline)));
            events.end();
        } catch (S3ErrorException e) {
            fail(e, e);
        }
    }

    private RowReader reader(InputStream content) {
        return switch (request.input()) {
            case InputFormat.Csv csv -> {
                if (!query.source().steps().isEmpty()) {
                    throw new S3ErrorException(
                            S3ErrorCode.INVALID_KEY_PATH, "Only JSON objects have paths in the FROM clause.");
                }
                yield new CsvRowReader(content, csv);
            }
            case InputFormat.Json _ -> new JsonRowReader(content, query.source());
        };
    }

    private void select(RowReader rows) throws IOException {
        while (!query.isComplete()) {
            deadline.check();
            Row row = rows.next();
            if (row == null) {
                break;
            }
            Optional<List<Row.Column>> result = query.apply(row);
            if (result.isPresent()) {
                events.add(result.get());
            }
            events.keepAlive();
        }
        Optional<List<Row.Column>> aggregated = query.finish();
        if (aggregated.isPresent()) {
            events.add(aggregated.get());
        }
    }

    /** Reports a failure of the content as {@link #run} reports its own: throws the cause, or sends the error. */
    public void fail(RuntimeException cause, S3ErrorException error) throws IOException {
        if (!events.isStarted()) {
            throw cause;
        }
        events.fail(error);
    }
}
