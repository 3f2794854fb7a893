package dev.anvil.select;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.anvil.select.sql.Query;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;

/** Executes queries of S3 Select. */
public final class FuzzedQueries {
    private FuzzedQueries() {}

    /** The first line is the query, the others are the object, which is read as CSV and as JSON. */
    public static void select(byte[] input) throws IOException {
        int end = 0;
        while (end < input.length && input[end] != '\n') {
            end++;
        }
        String expression = new String(input, 0, end, UTF_8);
        int start = Math.min(input.length, end + 1);
        InputFormat format = start < input.length && (input[start] == '{' || input[start] == '[')
                ? new InputFormat.Json(false)
                : new InputFormat.Csv(CsvFormat.DEFAULT, InputFormat.HeaderInfo.USE, '#', true);
        ResultFormat result = new ResultFormat.Json("\n");
        SelectRequest request = new SelectRequest(expression, false, Compression.NONE, format, result, null);
        new SelectExecution(request, Query.parse(expression, Instant.EPOCH), OutputStream.nullOutputStream())
                .run(new ByteArrayInputStream(input, start, input.length - start));
    }
}
