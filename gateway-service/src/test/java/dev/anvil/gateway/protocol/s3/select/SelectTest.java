package dev.anvil.gateway.protocol.s3.select;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.memory.Reply;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.ShortPolicy;
import dev.anvil.select.Compression;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.eventstream.Message;
import software.amazon.eventstream.MessageDecoder;

/** Sends SelectObjectContent requests and decodes the events of the response. */
final class SelectTest {
    private static final String CSV_OUT = "<CSV/>";
    private static final String JSON_OUT = "<JSON/>";
    private static final String PEOPLE = "name,Age\nAda,36\n\"Bob, Jr.\",7\n#comment,1\n\nEve,40\n";

    private final MemoryGateway gateway = new MemoryGateway();

    @BeforeEach
    void makeBucket() {
        gateway.send("PUT", "/data");
    }

    @AfterEach
    void close() {
        gateway.close();
    }

    private Reply select(String key, String sql, String input, String output, String more, String... headers) {
        String document = "<SelectObjectContentRequest><Expression>"
                + sql.replace("&", "&amp;").replace("<", "&lt;")
                + "</Expression><ExpressionType>SQL</ExpressionType><InputSerialization>" + input
                + "</InputSerialization><OutputSerialization>" + output + "</OutputSerialization>" + more
                + "</SelectObjectContentRequest>";
        return gateway.send(
                "POST", "/data/" + key + "?select&select-type=2", document.getBytes(StandardCharsets.UTF_8), headers);
    }

    private String query(String content, String sql, String input, String output) {
        gateway.send("PUT", "/data/o", content);
        return records(select("o", sql, input, output, ""));
    }

    private static List<Message> events(Reply reply) {
        assertThat(reply.status()).as(reply.code() + ": " + reply.text()).isEqualTo(200);
        MessageDecoder decoder = new MessageDecoder();
        decoder.feed(reply.bytes());
        return decoder.getDecodedMessages();
    }

    private static String header(Message event, String name) {
        return Objects.requireNonNull(event.getHeaders().get(name)).getString();
    }

    private static String records(Reply reply) {
        StringBuilder records = new StringBuilder();
        List<Message> events = events(reply);
        for (Message event : events) {
            if (header(event, ":event-type").equals("Records")) {
                records.append(new String(event.getPayload(), StandardCharsets.UTF_8));
            }
        }
        assertThat(header(events.getLast(), ":event-type")).isEqualTo("End");
        return records.toString();
    }

    private static String csv(String options) {
        return "<CSV>" + options + "</CSV>";
    }

    @Test
    void selectsFromCsv() {
        String use = csv("<FileHeaderInfo>USE</FileHeaderInfo>");
        assertThat(query(PEOPLE, "SELECT * FROM S3Object", csv(""), CSV_OUT))
                .isEqualTo("name,Age\nAda,36\n\"Bob, Jr.\",7\nEve,40\n");
        assertThat(query(PEOPLE, "SELECT s.name FROM S3Object s WHERE s.age > 10", use, CSV_OUT))
                .isEqualTo("Ada\nEve\n");
        assertThat(query(PEOPLE, "SELECT _1, s.\"Age\" FROM S3Object s LIMIT 1", use, JSON_OUT))
                .isEqualTo("{\"_1\":\"Ada\",\"Age\":\"36\"}\n");
        assertThat(query(PEOPLE, "SELECT * FROM S3Object LIMIT 1", use, JSON_OUT))
                .isEqualTo("{\"name\":\"Ada\",\"Age\":\"36\"}\n");
        assertThat(query(
                        PEOPLE,
                        "SELECT SUM(CAST(_2 AS INT)) FROM S3Object",
                        csv("<FileHeaderInfo>IGNORE</FileHeaderInfo>"),
                        CSV_OUT))
                .isEqualTo("83\n");
        assertThat(query(PEOPLE.replace("\n", "\r\n"), "SELECT _2 FROM S3Object LIMIT 2", csv(""), CSV_OUT))
                .isEqualTo("Age\n36\n");
    }

    @Test
    void readsOtherDelimiters() {
        String format = "<RecordDelimiter>;;</RecordDelimiter><FieldDelimiter>|</FieldDelimiter>"
                + "<QuoteCharacter>'</QuoteCharacter><QuoteEscapeCharacter>\\</QuoteEscapeCharacter>"
                + "<Comments>!</Comments>";
        assertThat(query("#a|'b|\\'c';;!x;;d;|;;", "SELECT * FROM S3Object", csv(format), CSV_OUT))
                .isEqualTo("#a,b|'c\nd;,\n");
        // A quoted delimiter ends the record unless the request allows it.
        assertThat(query("a,\"b\nc\"\nd,e\n", "SELECT _1, _2 FROM S3Object", csv(""), CSV_OUT))
                .isEqualTo("a,b\n\"c\"\"\",\nd,e\n");
        assertThat(query(
                        "a,\"b\nc\"\nd,e",
                        "SELECT _2 FROM S3Object",
                        csv("<AllowQuotedRecordDelimiter>TRUE</AllowQuotedRecordDelimiter>"),
                        "<CSV><RecordDelimiter>;</RecordDelimiter><QuoteFields>ALWAYS</QuoteFields></CSV>"))
                .isEqualTo("\"b\nc\";\"e\";");
    }

    @Test
    void selectsFromJson() {
        String document = "{\"Rules\":[{\"id\":\"1\"},{\"expr\":\"y > x\"},{\"id\":2,\"expr\":\"z\"}]}"
                + "{\"created\":\"June 27\",\"modified\":{\"by\":[\"a\",1.50,null]}}";
        String json = "<JSON><Type>DOCUMENT</Type></JSON>";
        assertThat(query(document, "SELECT id FROM S3Object[*].Rules[*].id", json, JSON_OUT))
                .isEqualTo("{\"id\":\"1\"}\n{}\n{\"id\":2}\n{}\n");
        assertThat(query(document, "SELECT id FROM S3Object[*].Rules[*].id WHERE id IS NOT MISSING", json, JSON_OUT))
                .isEqualTo("{\"id\":\"1\"}\n{\"id\":2}\n");
        assertThat(query(document, "SELECT r.ID, r.expr FROM S3Object[*].Rules[*] r", json, CSV_OUT))
                .isEqualTo("1,\n,y > x\n2,z\n,\n");
        assertThat(query(
                        document,
                        "SELECT d.modified, d.modified.\"by\"[1] AS n, _1['created'] FROM S3Object[*] d"
                                + " WHERE d.created = 'June 27'",
                        json,
                        JSON_OUT))
                .isEqualTo("{\"modified\":{\"by\":[\"a\",1.50,null]},\"n\":1.50,\"created\":\"June 27\"}\n");
        assertThat(query("{\"a\":1}\n{\"a\":2}\n", "SELECT * FROM S3Object s WHERE s.a > 1", "<JSON/>", JSON_OUT))
                .isEqualTo("{\"a\":2}\n");
    }

    @ParameterizedTest
    @CsvSource({"GZIP", "BZIP2"})
    void decompresses(Compression compression) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream out = compression == Compression.GZIP
                ? new GZIPOutputStream(compressed)
                : new BZip2CompressorOutputStream(compressed)) {
            out.write("a,1\nb,2\n".repeat(10_000).getBytes(StandardCharsets.UTF_8));
        }
        String input = csv("") + "<CompressionType>" + compression + "</CompressionType>";
        gateway.send("PUT", "/data/z", compressed.toByteArray());
        Reply reply = select("z", "SELECT COUNT(*) FROM S3Object", input, CSV_OUT, "");
        assertThat(records(reply)).isEqualTo("20000\n");
        assertThat(reply.text())
                .contains("<BytesScanned>" + compressed.size() + "</BytesScanned><BytesProcessed>80000</BytesProcessed>"
                        + "<BytesReturned>6</BytesReturned>");
        gateway.send("PUT", "/data/z", "a,b\n");
        assertThat(select("z", "SELECT * FROM S3Object", input, CSV_OUT, "").code())
                .isEqualTo("TruncatedInput");
    }

    /** Each record belongs to exactly one of the ranges that together cover the object. */
    @Test
    void scanRangesSplitAnObject() {
        String content = "n\n" + "11\n2\n\n333\n4\n55555\n".repeat(3);
        gateway.send("PUT", "/data/o", content);
        for (String header : new String[] {"NONE", "IGNORE", "USE"}) {
            String input = csv("<FileHeaderInfo>" + header + "</FileHeaderInfo>");
            String sql = header.equals("USE") ? "SELECT n FROM S3Object" : "SELECT _1 FROM S3Object";
            String whole = records(select("o", sql, input, CSV_OUT, ""));
            for (int length = 1; length <= content.length(); length++) {
                StringBuilder parts = new StringBuilder();
                for (int start = 0; start < content.length(); start += length) {
                    parts.append(records(select("o", sql, input, CSV_OUT, range(start, start + length - 1))));
                }
                assertThat(parts.toString()).as("ranges of " + length).isEqualTo(whole);
            }
        }
        assertThat(records(select(
                        "o", "SELECT _1 FROM S3Object", csv(""), CSV_OUT, "<ScanRange><End>7</End></ScanRange>")))
                .isEqualTo("55555\n");
        assertThat(select("o", "SELECT * FROM S3Object", "<JSON/>", CSV_OUT, range(0, 5))
                        .code())
                .isEqualTo("UnsupportedScanRangeInput");
    }

    private static String range(int start, int end) {
        return "<ScanRange><Start>" + start + "</Start><End>" + end + "</End></ScanRange>";
    }

    @Test
    void reportsProgress() {
        gateway.send("PUT", "/data/o", PEOPLE);
        List<String> types = new ArrayList<>();
        events(select(
                        "o",
                        "SELECT * FROM S3Object",
                        csv(""),
                        CSV_OUT,
                        "<RequestProgress><Enabled>TRUE</Enabled></RequestProgress>"))
                .forEach(event -> types.add(header(event, ":event-type")));
        assertThat(types).containsExactly("Records", "Progress", "Stats", "End");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "SELECT * FROM S3Object | <Parquet/> | <CSV/> | NotImplemented",
                "SELECT * FROM S3Object | <CSV/><JSON/> | <CSV/> | ObjectSerializationConflict",
                "SELECT * FROM S3Object | <CSV/> | <XML/> | ObjectSerializationConflict",
                "SELECT * FROM S3Object | <CSV/><CompressionType>ZIP</CompressionType> | <CSV/> | InvalidCompressionFormat",
                "SELECT * FROM S3Object | <CSV><FileHeaderInfo>YES</FileHeaderInfo></CSV> | <CSV/> | InvalidFileHeaderInfo",
                "SELECT * FROM S3Object | <CSV><FieldDelimiter>ab</FieldDelimiter></CSV> | <CSV/> | InvalidRequestParameter",
                "SELECT * FROM S3Object | <JSON/> | <CSV/> | JSONParsingError",
                "SELECT * FROM S3Object[*].a | <CSV/> | <CSV/> | InvalidKeyPath",
                "SELECT colour FROM S3Object | <CSV/> | <CSV/> | MissingHeaders",
                "SELECT _0 FROM S3Object | <CSV/> | <CSV/> | InvalidColumnIndex",
                "SELECT CAST(_1 AS INT) FROM S3Object | <CSV/> | <CSV/> | CastFailed",
                "SELECT s.a.b FROM S3Object s | <CSV/> | <CSV/> | InvalidKeyPath",
            })
    void errorsBeforeTheFirstEventAreResponses(String sql, String input, String output, String code) {
        gateway.send("PUT", "/data/o", PEOPLE);
        assertThat(select("o", sql, input, output, "").code()).isEqualTo(code);
    }

    @Test
    void laterErrorsAreEvents() {
        gateway.send("PUT", "/data/o", "1\n".repeat(100_000) + "x\n");
        List<Message> events = events(select("o", "SELECT CAST(_1 AS INT) FROM S3Object", csv(""), CSV_OUT, ""));
        assertThat(header(events.getFirst(), ":event-type")).isEqualTo("Records");
        assertThat(header(events.getLast(), ":message-type")).isEqualTo("error");
        assertThat(header(events.getLast(), ":error-code")).isEqualTo("CastFailed");
    }

    @Test
    void limitsTheLengthOfRecords() {
        String longest = "a".repeat(1 << 20);
        gateway.send("PUT", "/data/o", longest + "a\n");
        assertThat(select("o", "SELECT 1 FROM S3Object", csv(""), CSV_OUT, "").code())
                .isEqualTo("OverMaxRecordSize");
        gateway.send("PUT", "/data/o", longest);
        assertThat(records(select("o", "SELECT COUNT(*) FROM S3Object", csv(""), CSV_OUT, "")))
                .isEqualTo("1\n");
        assertThat(select("o", "SELECT * FROM S3Object", csv(""), CSV_OUT, "").code())
                .isEqualTo("OverMaxRecordSize");
        gateway.send("PUT", "/data/o", ",".repeat(100_000));
        assertThat(select("o", "SELECT * FROM S3Object", csv(""), CSV_OUT, "").code())
                .isEqualTo("OverMaxColumn");
        gateway.send("PUT", "/data/o", "[" + "0,".repeat(600_000) + "0]");
        assertThat(select("o", "SELECT * FROM S3Object", "<JSON/>", CSV_OUT, "").code())
                .isEqualTo("OverMaxRecordSize");
        gateway.send("PUT", "/data/o", "[".repeat(500_000));
        assertThat(select("o", "SELECT * FROM S3Object", "<JSON/>", CSV_OUT, "").code())
                .isEqualTo("JSONParsingError");
    }

    /** Each of these documents is shorter than 1 MB, but needs up to 40 MB of the heap. */
    @Test
    void limitsTheMemoryOfADocument() {
        for (String element : List.of("{},", "{\"a\":{}},", "[[]],")) {
            gateway.send("PUT", "/data/o", "[" + element.repeat(1_000_000 / element.length()) + "0]");
            assertThat(select("o", "SELECT * FROM S3Object", "<JSON/>", CSV_OUT, "")
                            .code())
                    .as(element)
                    .isEqualTo("OverMaxRecordSize");
        }
        // The limit applies to each document.
        gateway.send("PUT", "/data/o", "{\"a\":[{},{},{}]}\n".repeat(100_000));
        assertThat(records(select("o", "SELECT COUNT(*) FROM S3Object", "<JSON/>", CSV_OUT, "")))
                .isEqualTo("100000\n");
    }

    /** The range begins within a record that never ends. */
    @Test
    void limitsTheSearchForTheFirstRecordOfARange() {
        gateway.send("PUT", "/data/o", "a".repeat(4 << 20) + "\nb\n");
        String sql = "SELECT * FROM S3Object";
        assertThat(select("o", sql, csv(""), CSV_OUT, range(1, 5 << 20)).code()).isEqualTo("OverMaxRecordSize");
        assertThat(records(select("o", sql, csv(""), CSV_OUT, range(2 << 20, 5 << 20))))
                .isEqualTo("b\n");
    }

    @Test
    void readsOnlyUtf8() {
        byte[] malformed = {'"', (byte) 0xff, '"', '\n'};
        gateway.send("PUT", "/data/o", malformed);
        for (String input : List.of("<JSON/>", "<CSV/>")) {
            assertThat(select("o", "SELECT * FROM S3Object", input, CSV_OUT, "").code())
                    .isEqualTo("InvalidTextEncoding");
        }
        assertThat(query("\ufeff{\"a\":\"ä\"}", "SELECT s.a FROM S3Object s", "<JSON/>", CSV_OUT))
                .isEqualTo("ä\n");
        assertThat(query(
                        "\ufeffa\nä\n", "SELECT a FROM S3Object", csv("<FileHeaderInfo>USE</FileHeaderInfo>"), CSV_OUT))
                .isEqualTo("ä\n");
    }

    /** They have no order, and the first one would have to be kept in memory. */
    @Test
    void aggregatesRefuseArraysAndObjects() {
        gateway.send("PUT", "/data/o", "{\"a\":[1]}");
        assertThat(select("o", "SELECT MIN(s.a) FROM S3Object s", "<JSON/>", CSV_OUT, "")
                        .code())
                .isEqualTo("IncorrectSqlFunctionArgumentType");
    }

    @Test
    void limitsTheSearchForAttributes() {
        StringBuilder document = new StringBuilder("{\"o\":{");
        for (int i = 0; i < 90_000; i++) {
            document.append("\"k").append(i).append("\":0,");
        }
        gateway.send("PUT", "/data/o", document + "\"x\":1}}");
        String sql = "SELECT s.o.x FROM S3Object s WHERE s.o.X = 1";
        assertThat(records(select("o", sql, "<JSON/>", CSV_OUT, ""))).isEqualTo("1\n");
        assertThat(select("o", sql + " AND s.o.X = 1".repeat(10_000), "<JSON/>", CSV_OUT, "")
                        .code())
                .isEqualTo("ExternalEvalException");
    }

    @Test
    void limitsTheLengthOfTheExpression() {
        gateway.send("PUT", "/data/o", "a\n");
        String sql = "SELECT '" + "x".repeat((256 << 10) - 23) + "' FROM S3Object";
        assertThat(sql).hasSize(256 << 10);
        assertThat(select("o", sql, csv(""), CSV_OUT, "").status()).isEqualTo(200);
        assertThat(select("o", sql + " ", csv(""), CSV_OUT, "").code()).isEqualTo("ExpressionTooLong");
    }

    @Test
    void needsThePermissionOfGetObject() {
        gateway.send("PUT", "/data/o", "a\n", "x-amz-tagging", "secret=yes");
        gateway.send("PUT", "/data/p", "a\n", "x-amz-tagging", "secret=no");
        gateway.send(
                "PUT",
                "/data?policy",
                "{\"Statement\":{\"Effect\":\"Allow\",\"Principal\":\"*\",\"Action\":\"s3:GetObject\","
                        + "\"Resource\":\"arn:aws:s3:::data/*\","
                        + "\"Condition\":{\"StringEquals\":{\"s3:ExistingObjectTag/secret\":\"no\"}}}}");
        gateway.as(MemoryGateway.user("globex", new ShortPolicy("*", "*")));
        assertThat(select("o", "SELECT * FROM S3Object", csv(""), CSV_OUT, "").code())
                .isEqualTo("AccessDenied");
        assertThat(records(select("p", "SELECT * FROM S3Object", csv(""), CSV_OUT, "")))
                .isEqualTo("a\n");
        gateway.as(new Caller.Anonymous());
        assertThat(gateway.send("GET", "/data/p").status()).isEqualTo(200);
        assertThat(select("p", "SELECT * FROM S3Object", csv(""), CSV_OUT, "").code())
                .isEqualTo("AccessDenied");
    }

    @Test
    void needsTheKeyOfTheCustomer() throws Exception {
        byte[] key = new byte[32];
        String[] headers = {
            "x-amz-server-side-encryption-customer-algorithm",
            "AES256",
            "x-amz-server-side-encryption-customer-key",
            Base64.getEncoder().encodeToString(key),
            "x-amz-server-side-encryption-customer-key-md5",
            Base64.getEncoder().encodeToString(MessageDigest.getInstance("MD5").digest(key))
        };
        gateway.send("PUT", "/data/o", "a\n".getBytes(StandardCharsets.UTF_8), headers);
        assertThat(select("o", "SELECT * FROM S3Object", csv(""), CSV_OUT, "").code())
                .isEqualTo("InvalidRequest");
        assertThat(records(select("o", "SELECT * FROM S3Object", csv(""), CSV_OUT, "", headers)))
                .isEqualTo("a\n");
    }
}
