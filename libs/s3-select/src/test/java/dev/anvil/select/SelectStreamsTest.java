package dev.anvil.select;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.select.sql.AttributePath;
import dev.anvil.select.sql.Query;
import dev.anvil.select.sql.Row;
import dev.anvil.select.sql.Value;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import software.amazon.eventstream.Message;
import software.amazon.eventstream.MessageDecoder;

/** Tests the streams of a query without a gateway. */
final class SelectStreamsTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final AtomicLong clock = new AtomicLong();

    private SelectEventStreamWriter events(boolean progress) {
        return new SelectEventStreamWriter(out, new ResultFormat.Csv(CsvFormat.DEFAULT, false), progress, clock::get);
    }

    private String sentEvents() {
        MessageDecoder decoder = new MessageDecoder();
        decoder.feed(out.toByteArray());
        out.reset();
        return decoder.getDecodedMessages().stream()
                .map(Message::getHeaders)
                .map(headers -> headers.get(headers.containsKey(":event-type") ? ":event-type" : ":error-code"))
                .map(header -> Objects.requireNonNull(header).getString())
                .collect(Collectors.joining(" "));
    }

    @Test
    void readsObjectsOfManyCompressedParts() throws IOException {
        ByteArrayOutputStream object = new ByteArrayOutputStream();
        for (int part = 0; part <= 50_000; part++) {
            try (GZIPOutputStream gzip = new GZIPOutputStream(object)) {
                gzip.write((part < 50_000 ? "" : "end").getBytes(StandardCharsets.UTF_8));
            }
        }
        try (InputStream content = Compression.GZIP.open(new ByteArrayInputStream(object.toByteArray()))) {
            assertThat(content.readAllBytes()).asString().isEqualTo("end");
        }
    }

    @Test
    void sendsAnEventEverySecond() throws IOException {
        for (boolean progress : new boolean[] {false, true}) {
            SelectEventStreamWriter events = events(progress);
            events.keepAlive();
            assertThat(out.size()).isZero();
            clock.addAndGet(Duration.ofSeconds(1).toNanos());
            events.keepAlive();
            assertThat(sentEvents()).isEqualTo(progress ? "Progress" : "Cont");
            events.add(List.of(new Row.Column("a", new Value.Int(1))));
            assertThat(out.size()).isZero();
            clock.addAndGet(Duration.ofSeconds(1).toNanos());
            events.keepAlive();
            assertThat(sentEvents()).isEqualTo(progress ? "Records Progress" : "Records");
        }
    }

    @Test
    void longErrorMessagesAreShortened() throws IOException {
        events(false).fail(new S3ErrorException(S3ErrorCode.MISSING_HEADERS, "x".repeat(100_000)));
        assertThat(out.size()).isLessThan(2_000);
        assertThat(sentEvents()).isEqualTo("MissingHeaders");
    }

    /** A file that consists of several compressed files, which arrive one by one. */
    @Test
    void readsAllMembersOfAGzipFile() throws IOException {
        InputStream parts = new SequenceInputStream(
                new ByteArrayInputStream(gzip("first ")), new ByteArrayInputStream(gzip("second")));
        InputStream withoutLookahead = new FilterInputStream(parts) {
            @Override
            public int available() {
                return 0;
            }
        };
        assertThat(new DecompressingObjectStream(withoutLookahead, Compression.GZIP, events(false), deadline()))
                .hasContent("first second");
    }

    private QueryDeadline deadline() {
        return new QueryDeadline(clock::get);
    }

    /** Empty lines are not records, so this object has none. */
    @Test
    void theDeadlineAlsoEndsTheSearchForARecord() throws IOException {
        InputStream compressed = new ByteArrayInputStream(gzip("\n".repeat(1 << 20)));
        QueryDeadline deadline = new QueryDeadline(
                () -> clock.addAndGet(QueryDeadline.MAX_DURATION.dividedBy(20).toNanos()));
        RowReader rows = csv(new DecompressingObjectStream(compressed, Compression.GZIP, events(false), deadline));
        assertThatThrownBy(rows::next)
                .isInstanceOfSatisfying(
                        S3ErrorException.class,
                        e -> assertThat(e.code()).isEqualTo(S3ErrorCode.EXTERNAL_EVAL_EXCEPTION));
    }

    private static RowReader csv(InputStream in) {
        return new CsvRowReader(in, new InputFormat.Csv(CsvFormat.DEFAULT, InputFormat.HeaderInfo.NONE, '#', false));
    }

    @Test
    void aColumnIsInMemoryOnce() throws IOException {
        RowReader rows = csv(new ByteArrayInputStream("a,b\nc,d\n".getBytes(StandardCharsets.UTF_8)));
        Query query = Query.parse("SELECT _2, _2 FROM S3Object", Instant.EPOCH);
        for (String expected : List.of("b", "d")) {
            List<Row.Column> columns =
                    query.apply(Objects.requireNonNull(rows.next())).orElseThrow();
            assertThat(columns.getFirst().value()).isEqualTo(new Value.Text(expected));
            assertThat(columns.getLast().value()).isSameAs(columns.getFirst().value());
        }
    }

    /** Otherwise, an object with many long names would exhaust the heap. */
    @Test
    void doesNotKeepTheNamesInJson() throws IOException {
        RowReader rows = new JsonRowReader(
                new ByteArrayInputStream("{\"name\":1}{\"name\":2}".getBytes(StandardCharsets.UTF_8)),
                AttributePath.RECORD);
        String first = firstName(rows);
        assertThat(firstName(rows)).isEqualTo(first).isNotSameAs(first);
    }

    private static String firstName(RowReader rows) throws IOException {
        return Objects.requireNonNull(rows.next()).columns().getFirst().name();
    }

    private static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream gzip = new GZIPOutputStream(compressed)) {
            gzip.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return compressed.toByteArray();
    }
}
