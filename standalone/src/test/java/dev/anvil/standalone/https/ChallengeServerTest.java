package dev.anvil.standalone.https;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.runtime.setting.HostPort;
import dev.anvil.testkit.FreePorts;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChallengeServerTest {
    private static final String PATH = "/.well-known/acme-challenge/";
    private static final String TOKEN = "a".repeat(43);

    private final HostPort address = new HostPort("127.0.0.1", FreePorts.one());

    @Test
    void onlyChallengesAreAnsweredAlsoWhileOthersHoldConnections() throws IOException {
        List<Socket> held = new ArrayList<>();
        try (ChallengeServer _ = new ChallengeServer(address, token -> token + ".account")) {
            for (int i = 0; i < 2 * ChallengeServer.MAX_CONNECTIONS; i++) {
                held.add(new Socket(address.host(), address.port()));
            }

            assertThat(get(PATH + TOKEN)).startsWith("HTTP/1.1 200").endsWith(TOKEN + ".account");
            for (String path : List.of("/", PATH, PATH + TOKEN + "<script>", PATH + TOKEN.repeat(9))) {
                assertThat(get(path)).startsWith("HTTP/1.1 400").doesNotContain(TOKEN);
            }
            assertThat(held.getFirst().getInputStream().read()).isEqualTo(-1);
        } finally {
            for (Socket socket : held) {
                socket.close();
            }
        }
    }

    private String get(String path) throws IOException {
        try (Socket socket = new Socket(address.host(), address.port())) {
            socket.getOutputStream().write(("GET " + path + " HTTP/1.1\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }
}
