package dev.anvil.gateway.protocol.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.anvil.gateway.protocol.http.TestGateway;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limit of cancelled requests on a connection of HTTP/2, on each port. */
@ParameterizedClass(name = "shared port: {0}")
@ValueSource(booleans = {false, true})
@SuppressWarnings("NullAway.Init") // The gateway is started before all tests.
class CancellationsIT {
    private static final String PROXY = "127.0.0.2";

    /** Also exceeds the limit if its period ends on the way. */
    private static final int CANCELLATIONS = 3 * Http2FrameRouter.MAX_RESETS;

    private static TestGateway gateway;

    private final int port;

    CancellationsIT(boolean sharedPort) {
        this.port = sharedPort ? gateway.apiPort() : gateway.s3Port();
    }

    @BeforeAll
    static void start() {
        gateway = TestGateway.start("--anvil.trusted-proxies=" + PROXY);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClientThatCancelsTooManyRequestsLosesItsConnection(boolean provokesResets) {
        assertThatIOException()
                .isThrownBy(() -> cancelAndThenAsk("127.0.0.1", provokesResets))
                .isNotInstanceOf(SocketTimeoutException.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTrustedProxyKeepsItsConnection(boolean provokesResets) throws IOException {
        assertThat(cancelAndThenAsk(PROXY, provokesResets)).contains("Anvil is running");
    }

    /** @param provokesResets whether the gateway has to reset the streams, as in CVE-2025-8671 */
    private String cancelAndThenAsk(String from, boolean provokesResets) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port, InetAddress.getByName(from), 0);
        socket.setSoTimeout(60_000);
        socket.setTcpNoDelay(true);
        try (Http2Client client = new Http2Client(socket, 1 << 16)) {
            String answer = "";
            for (int i = 1, stream = 1; i <= CANCELLATIONS; i++, stream += 2) {
                client.request(stream, "GET", "/", false);
                if (provokesResets) {
                    client.credit(stream, 0);
                } else {
                    client.cancel(stream);
                }
                if (i % 100 == 0) {
                    stream += 2;
                    client.request(stream, "GET", "/", true);
                    answer = new String(client.body(stream), StandardCharsets.UTF_8);
                }
            }
            return answer;
        }
    }
}
