package dev.anvil.standalone.https;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.tls.TrustedAuthorities;
import dev.anvil.standalone.node.AcmeAccountKey;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AcmeClientTest {
    @ParameterizedTest
    @CsvSource({
        "200, identity, 0, local address",
        "200, identity, 300000, exceeds",
        "200, gzip, 0, compressed answer",
        "302, identity, 0, HTTP 302"
    })
    void hostileAuthorityIsRefused(int status, String encoding, int padding, String message) throws IOException {
        String local = "http://127.0.0.2:1/";
        String directory = " ".repeat(padding) + "{\"newNonce\": \"%1$s\", \"newAccount\": \"%1$s\"}".formatted(local);
        HttpServer authority = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().add("Content-Type", "application/json");
                exchange.getResponseHeaders().add("Content-Encoding", encoding);
                exchange.getResponseHeaders().add("Location", local);
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody().write(directory.getBytes(StandardCharsets.UTF_8));
            }
        });
        authority.start();
        try {
            AcmeSettings settings = new AcmeSettings(
                    List.of("s3.example.com"),
                    URI.create("http://127.0.0.1:" + authority.getAddress().getPort()),
                    new TrustedAuthorities("ANVIL_ACME_CA", ""),
                    new HostPort("127.0.0.1", 0));
            assertThatThrownBy(new AcmeClient(settings, new AcmeAccountKey(() -> "ab".repeat(32)))::order)
                    .hasMessageContaining(message);
        } finally {
            authority.stop(0);
        }
    }
}
