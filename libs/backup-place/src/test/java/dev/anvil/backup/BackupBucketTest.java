package dev.anvil.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The store is hostile. {@code BackupBucketIT} uses a real one. */
@Timeout(120)
class BackupBucketTest {
    private static final Map<String, String> KEYS =
            Map.of("ANVIL_BACKUP_ACCESS_KEY", "id", "ANVIL_BACKUP_SECRET_KEY", "secret");

    private final AtomicInteger requests = new AtomicInteger();

    @Test
    void anEndlessDocumentIsRefused() throws IOException {
        assertListingFails("longer than", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            byte[] spaces = " ".repeat(1 << 16).getBytes(StandardCharsets.UTF_8);
            while (true) {
                exchange.getResponseBody().write(spaces);
            }
        });
    }

    @Test
    void endlessPagesAreRefused() throws IOException {
        assertListingFails("too many objects", exchange -> {
            String page = "<r><NextContinuationToken>" + requests.incrementAndGet() + "</NextContinuationToken></r>";
            exchange.getResponseHeaders().add("Connection", "close");
            exchange.sendResponseHeaders(200, page.length());
            exchange.getResponseBody().write(page.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
    }

    @Test
    void aRedirectIsNotFollowed() throws IOException {
        assertListingFails("307", exchange -> {
            requests.incrementAndGet();
            exchange.getResponseHeaders().add("Location", "/elsewhere");
            exchange.sendResponseHeaders(307, -1);
        });

        assertThat(requests).hasValue(1);
    }

    private static void assertListingFails(String message, HttpHandler store) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", store);
        server.start();
        try (BackupPlace place = BackupPlace.of(
                "http://127.0.0.1:" + server.getAddress().getPort() + "/b", KEYS, InstantSource.system())) {
            assertThatThrownBy(() -> place.list("")).hasStackTraceContaining(message);
        } finally {
            server.stop(0);
        }
    }
}
