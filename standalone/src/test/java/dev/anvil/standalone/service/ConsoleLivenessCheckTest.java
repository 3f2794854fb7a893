package dev.anvil.standalone.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.runtime.setting.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConsoleLivenessCheckTest {

    private static final Duration SHORT = Duration.ofMillis(100);

    /** The system accepts connections for it, like for a console whose threads are blocked. */
    @AutoClose
    private final ServerSocket console = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());

    private final AtomicLong requests = new AtomicLong();
    private final ConsoleLivenessCheck check = new ConsoleLivenessCheck(
            new HostPort(console.getInetAddress().getHostAddress(), console.getLocalPort()), requests::get);

    ConsoleLivenessCheckTest() throws IOException {}

    @Test
    void aConsoleThatOnlyAcceptsConnectionsIsNotAnswering() {
        assertThat(check.isAnswering(SHORT)).isFalse();
    }

    @Test
    void aConsoleThatRefusesConnectionsIsNotAnswering() throws IOException {
        console.close();
        assertThat(check.isAnswering(SHORT)).isFalse();
    }

    @Test
    void aCompletedRequestCountsForOneCheck() {
        requests.incrementAndGet();
        assertThat(check.isAnswering(SHORT)).isTrue();
        assertThat(check.isAnswering(SHORT)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.1 401 \r\n\r\n", ""})
    void aResponseOrAClosedConnectionIsAnAnswer(String response) throws IOException {
        CompletableFuture<Boolean> answering =
                CompletableFuture.supplyAsync(() -> check.isAnswering(Duration.ofSeconds(30)));
        try (Socket probe = console.accept()) {
            probe.getOutputStream().write(response.getBytes(StandardCharsets.US_ASCII));
        }
        assertThat(answering.join()).isTrue();
    }
}
