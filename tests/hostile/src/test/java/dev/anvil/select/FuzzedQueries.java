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
        LeavingClient client = new LeavingClient();
        try {
            new SelectExecution(request, Query.parse(expression, Instant.EPOCH), client)
                    .run(new ByteArrayInputStream(input, start, input.length - start));
        } catch (IOException e) {
            if (!client.hasLeft()) {
                throw e;
            }
        }
    }

    /**
     * A correct result can be far longer than the object, because each record repeats the names of its columns. A
     * client pays for that by reading it, as for a download. This one leaves after 1 MiB, which must end the work.
     */
    private static final class LeavingClient extends OutputStream {
        private long received;

        boolean hasLeft() {
            return received > 1 << 20;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value});
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            received += length;
            if (hasLeft()) {
                throw new IOException("the client has closed the connection");
            }
        }
    }
}
