package dev.anvil.gateway.protocol.s3;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.memory.Reply;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.ShortPolicy;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Small documents that would need much memory in a naive parser. */
final class HostileDocumentsTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    /** The limit for all allocations while a refused document is read, including short-lived ones. */
    private static final long SMALL = 4 << 20;

    private static final String[] CHECKED = {"x-amz-sdk-checksum-algorithm", "CRC32"};

    private final MemoryGateway gateway = new MemoryGateway();
    private long allocated;

    @BeforeEach
    void makeBucket() {
        gateway.send("PUT", "/photos");
        gateway.send("PUT", "/photos/cat", "meow");
        // The first request loads classes, which is not counted.
        send("POST", "/photos?delete", "<Delete>", "", 0, "</Delete>");
    }

    @AfterEach
    void close() {
        gateway.close();
    }

    @ParameterizedTest
    @CsvSource({
        "POST, /photos?delete, Delete",
        "POST, /photos/cat?uploadId=u, CompleteMultipartUpload",
        "PUT, /photos?lifecycle, LifecycleConfiguration",
        "PUT, /photos?cors, CORSConfiguration",
        "PUT, /photos?tagging, Tagging",
        "PUT, /photos?acl, AccessControlPolicy",
        "PUT, /photos/cat?tagging, Tagging",
    })
    void manyEmptyElementsNeedLittleMemory(String method, String uri, String root) {
        for (int count : new int[] {10_000, 250_000, 700_000}) {
            assertRefused(send(method, uri, "<" + root + ">", "<a/>", count, "</" + root + ">"));
        }
    }

    @Test
    void longListItemsNeedLittleMemory() {
        assertRefused(send("POST", "/photos?delete", "<Delete><Object>", "<a/>", 700_000, "</Object></Delete>"));
        assertRefused(
                send("POST", "/photos?delete", "<Delete><Object><Key>", "key ", 700_000, "</Key></Object></Delete>"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {"<!--|-->", "<?p |?>", "<a b='|'/>", "<a|/>", "<a xmlns='|'/>", "<![CDATA[|]]>"})
    void longTokensNeedLittleMemory(String begin, String end) {
        assertRefused(send("POST", "/photos?delete", "<Delete>" + begin, "aaaa", 700_000, end + "</Delete>"));
    }

    @Test
    void manyNamesNeedLittleMemory() {
        StringBuilder names = new StringBuilder("<Delete>");
        for (int i = 0; i < 1000; i++) {
            names.append("<Object><Key>k</Key>");
            for (int j = 0; j < 100; j++) {
                names.append("<a").append(i * 100 + j).append("/>");
            }
            names.append("</Object>");
        }
        assertRefused(send("POST", "/photos?delete", names + "</Delete>", "", 0, ""));
    }

    /** A thousand keys of the maximum length, written with character references. */
    @Test
    void largestDeletionFitsIntoTheMemoryOfARequest() {
        String key = "&#38;".repeat(400) + "é".repeat(312);
        Reply reply = send("POST", "/photos?delete", "<Delete>", object(key), 1000, "<Quiet>true</Quiet></Delete>");
        assertThat(reply.status()).isEqualTo(200);
        assertThat(allocated).isLessThan(64 << 20);
    }

    private static String object(String key) {
        return "<Object>\n  <Key>" + key + "</Key>\n</Object>\n";
    }

    @Test
    void longDocumentIsRefusedBeforeItIsRead() {
        Reply reply = send("PUT", "/photos?cors", "<CORSConfiguration>", " ", 200_000, "</CORSConfiguration>");
        assertThat(reply.code()).isEqualTo("MaxMessageLengthExceeded");
        assertThat(allocated).isLessThan(1 << 20);
    }

    @Test
    void lifecycleIsParsedOnceForManyRequests() {
        String rule = "<Rule><Status>Enabled</Status><Filter><Prefix>old/</Prefix></Filter>"
                + "<Expiration><Days>1</Days></Expiration></Rule>";
        assertThat(send("PUT", "/photos?lifecycle", "<LifecycleConfiguration>", rule, 1000, "</LifecycleConfiguration>")
                        .status())
                .isEqualTo(200);
        send("GET", "/photos/cat", "", "", 0, "");
        assertThat(send("GET", "/photos/cat", "", "", 0, "").status()).isEqualTo(200);
        assertThat(allocated).isLessThan(512 * 1024);
    }

    @Test
    void parserWritesNothingToStandardError() {
        PrintStream console = System.err;
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        System.setErr(new PrintStream(written, true, StandardCharsets.UTF_8));
        try {
            for (String document : new String[] {
                "", "<", "<a>&e;</a>", "<a></b>", "<!DOCTYPE a [<!ENTITY e 'x'>]><a>&e;</a>", "<a b='1' b='2'/>", "\0"
            }) {
                send("POST", "/photos?delete", document, "", 0, "");
                send("PUT", "/photos?lifecycle", document, "", 0, "");
            }
        } finally {
            System.setErr(console);
        }
        assertThat(written.toString(StandardCharsets.UTF_8)).isEmpty();
    }

    @Test
    void anonymousCallersAndOtherTenantsCannotDeleteFromAPublicBucket() {
        gateway.send(
                "PUT",
                "/photos?policy",
                "{\"Statement\":{\"Effect\":\"Allow\",\"Principal\":\"*\",\"Action\":\"s3:GetObject\","
                        + "\"Resource\":\"arn:aws:s3:::photos/*\"}}");
        gateway.as(new Caller.Anonymous());
        assertThat(gateway.send("GET", "/photos/cat").status()).isEqualTo(200);
        assertThat(send("POST", "/photos?delete", "no document", "", 0, "").code())
                .isEqualTo("AccessDenied");
        gateway.as(MemoryGateway.user("globex", new ShortPolicy("*", "*")));
        assertThat(send("POST", "/photos?delete", "no document", "", 0, "").code())
                .isEqualTo("AccessDenied");
    }

    private void assertRefused(Reply reply) {
        assertThat(reply.code()).isIn("MalformedXML", "MaxMessageLengthExceeded");
        assertThat(allocated).isLessThan(SMALL);
    }

    private Reply send(String method, String uri, String head, String repeated, int count, String tail) {
        byte[] body = (head + repeated.repeat(count) + tail).getBytes(StandardCharsets.UTF_8);
        long before = THREADS.getCurrentThreadAllocatedBytes();
        Reply reply = gateway.send(method, uri, body, CHECKED);
        allocated = THREADS.getCurrentThreadAllocatedBytes() - before;
        return reply;
    }
}
