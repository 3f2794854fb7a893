package dev.anvil.select;

import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.select.sql.Row;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import software.amazon.eventstream.HeaderValue;
import software.amazon.eventstream.Message;

/**
 * The response as a sequence of events in AWS's <a
 * href="https://docs.aws.amazon.com/AmazonS3/latest/API/RESTSelectObjectAppendix.html">format</a>. It sends an
 * event at least once a second, so that the client does not time out and the gateway detects a closed connection.
 */
final class SelectEventStreamWriter {
    private static final int MAX_BUFFERED_BYTES = 128 << 10;
    /** Headers are limited to 32 KiB. */
    private static final int MAX_MESSAGE_CHARS = 1_000;

    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final OutputStream out;
    private final ResultFormat format;
    private final boolean withProgress;
    private final LongSupplier clock;
    private final ResultBuffer results = new ResultBuffer();
    /** The number of bytes of the object that were read. */
    private long scanned;

    /** The same after decompression. */
    private long processed;

    private long returned;
    private long lastSent;
    private boolean started;

    SelectEventStreamWriter(OutputStream out, ResultFormat format, boolean withProgress, LongSupplier clock) {
        this.out = out;
        this.format = format;
        this.withProgress = withProgress;
        this.clock = clock;
        this.lastSent = clock.getAsLong();
    }

    /** Returns whether an event was sent, so that the status of the response cannot be changed any more. */
    boolean isStarted() {
        return started;
    }

    void add(List<Row.Column> record) throws IOException {
        results.startRecord();
        format.write(record, results);
        if (results.size() >= MAX_BUFFERED_BYTES) {
            sendResults();
        }
    }

    void onRead(long totalScanned, long moreProcessed) throws IOException {
        scanned = totalScanned;
        processed += moreProcessed;
        keepAlive();
    }

    /** Called regularly, also while no record matches. */
    void keepAlive() throws IOException {
        if (clock.getAsLong() - lastSent < INTERVAL_NANOS) {
            return;
        }
        if (results.size() > 0) {
            sendResults();
        } else if (!withProgress) {
            send("Cont", "", new byte[0]);
        }
        if (withProgress) {
            sendProgress("Progress");
        }
        out.flush();
    }

    void end() throws IOException {
        if (results.size() > 0) {
            sendResults();
        }
        if (withProgress) {
            sendProgress("Progress");
        }
        sendProgress("Stats");
        send("End", "", new byte[0]);
    }

    void fail(S3ErrorException error) throws IOException {
        String message = error.text();
        Map<String, HeaderValue> headers = new LinkedHashMap<>();
        headers.put(":message-type", HeaderValue.fromString("error"));
        headers.put(":error-code", HeaderValue.fromString(error.code().code()));
        headers.put(
                ":error-message",
                HeaderValue.fromString(message.substring(0, Math.min(message.length(), MAX_MESSAGE_CHARS))));
        send(new Message(headers, new byte[0]));
    }

    private void sendResults() throws IOException {
        returned += results.size();
        send("Records", "application/octet-stream", results.toByteArray());
        results.reset();
    }

    private void sendProgress(String event) throws IOException {
        String document = "<" + event + "><BytesScanned>" + scanned + "</BytesScanned><BytesProcessed>"
                + processed + "</BytesProcessed><BytesReturned>" + returned + "</BytesReturned></" + event
                + ">";
        send(event, "text/xml", document.getBytes(StandardCharsets.UTF_8));
    }

    private void send(String event, String contentType, byte[] payload) throws IOException {
        Map<String, HeaderValue> headers = new LinkedHashMap<>();
        headers.put(":message-type", HeaderValue.fromString("event"));
        headers.put(":event-type", HeaderValue.fromString(event));
        if (!contentType.isEmpty()) {
            headers.put(":content-type", HeaderValue.fromString(contentType));
        }
        send(new Message(headers, payload));
    }

    private void send(Message message) throws IOException {
        started = true;
        lastSent = clock.getAsLong();
        out.write(message.toByteBuffer().array());
    }
}
