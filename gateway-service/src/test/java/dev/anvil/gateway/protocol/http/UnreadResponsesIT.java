package dev.anvil.gateway.protocol.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The shared port does not keep responses for clients that never read them. */
@Timeout(300)
@RunsIn(Level.CI)
class UnreadResponsesIT {
    private static final String KEY = "ANVILUNREADACCESSKEY";
    private static final String SECRET = "secretsecretsecretsecretsecretsecret0000";
    private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";

    // https://www.rfc-editor.org/rfc/rfc9113#name-frame-definitions
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int INITIAL_WINDOW_SIZE = 4;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;

    private static TestGateway gateway;

    @BeforeAll
    static void start() {
        gateway = TestGateway.start("--anvil.client-silence=1s");
        Credential user = gateway.store().addUser(KEY, SECRET, "*|*");
        gateway.store().addBucket("photos", user.tenant().id());
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @ParameterizedTest
    @CsvSource({"GET, /photos/none, text/plain", "POST, /anvil.v1.BucketService/ListBuckets, application/grpc"})
    void streamWithoutFlowControlWindowIsReset(String method, String path, String type) throws IOException {
        try (RawClient client = new RawClient(gateway.apiPort())) {
            client.send(PREFACE);
            ByteBuffer settings = ByteBuffer.allocate(6).putShort((short) INITIAL_WINDOW_SIZE);
            client.send(frame(SETTINGS, 0, 0, settings.array()));
            client.send(frame(HEADERS, END_HEADERS, 1, head(method, path, type)));
            // An empty message, which is also the body of a GET.
            client.send(frame(DATA, END_STREAM, 1, new byte[5]));
            int received = SETTINGS;
            while (received != RST_STREAM) {
                received = client.frameType();
            }
        }
    }

    @Test
    void unreadHttp1ConnectionIsClosed() throws IOException {
        try (RawClient client = new RawClient(gateway.apiPort())) {
            String body = "x".repeat(1_000_000);
            assertThat(client.exchange(signed("PUT", "Content-Length: " + body.length() + "\r\n") + body)
                            .status())
                    .isEqualTo(200);
        }
        try (RawClient client = RawClient.withSmallBuffer(gateway.apiPort())) {
            // More than the system buffers.
            client.send(signed("GET", "").repeat(20));
            assertThatThrownBy(() -> {
                        while (true) {
                            client.send("x");
                            TimeUnit.MILLISECONDS.sleep(10);
                        }
                    })
                    .isInstanceOf(IOException.class);
        }
    }

    private static String signed(String method, String headers) {
        return RawClient.signed(method, "127.0.0.1", "/photos/unread", KEY, SECRET, headers);
    }

    private static byte[] frame(int type, int flags, int stream, byte[] payload) {
        return ByteBuffer.allocate(9 + payload.length)
                .putInt(payload.length << 8 | type)
                .put((byte) flags)
                .putInt(stream)
                .put(payload)
                .array();
    }

    private static byte[] head(String method, String path, String type) {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        literal(block, ":method", method);
        literal(block, ":scheme", "http");
        literal(block, ":path", path);
        literal(block, ":authority", "127.0.0.1");
        literal(block, "content-type", type);
        literal(block, "te", "trailers");
        return block.toByteArray();
    }

    /** A header that is not indexed, https://www.rfc-editor.org/rfc/rfc7541#section-6.2.2 */
    private static void literal(ByteArrayOutputStream block, String name, String value) {
        block.write(0);
        block.write(name.length());
        block.writeBytes(name.getBytes(StandardCharsets.US_ASCII));
        block.write(value.length());
        block.writeBytes(value.getBytes(StandardCharsets.US_ASCII));
    }
}
