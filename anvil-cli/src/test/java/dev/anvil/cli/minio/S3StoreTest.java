package dev.anvil.cli.minio;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.anvil.cli.connection.S3Profile;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The import departs from defaults of AWS's SDK. These tests notice if an upgrade changes its requests. */
class S3StoreTest {
    private record Request(String line, Headers headers, String body, int port) {}

    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private final Queue<Integer> statuses = new ConcurrentLinkedQueue<>();
    private HttpServer server;
    private S3Store store;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        URI endpoint = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
        store = new S3Store(new S3Profile(endpoint, "north", "key", "secret", "", null), 2);
    }

    @AfterEach
    void stop() {
        store.close();
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            requests.add(new Request(
                    exchange.getRequestMethod() + " " + exchange.getRequestURI(),
                    exchange.getRequestHeaders(),
                    body,
                    exchange.getRemoteAddress().getPort()));
            Map.of("ETag", "\"tag\"", "Content-Type", "text/csv", "Expires", "never")
                    .forEach(exchange.getResponseHeaders()::set);
            exchange.getResponseHeaders().set("x-amz-meta-name", new String("Å".getBytes(UTF_8), ISO_8859_1));
            if (exchange.getRequestHeaders().containsKey("x-amz-checksum-mode")) {
                exchange.getResponseHeaders().set("Content-Encoding", "gzip");
            }
            boolean isGet = exchange.getRequestMethod().equals("GET");
            exchange.sendResponseHeaders(Objects.requireNonNullElse(statuses.poll(), 200), isGet ? 4 : -1);
            if (isGet) {
                exchange.getResponseBody().write("<a/>".getBytes(UTF_8));
            }
        }
    }

    @Test
    void onlyObjectsMayBeHuge() throws IOException {
        server.createContext("/minio", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                for (int i = 0; i < 65; i++) {
                    exchange.getResponseBody().write(new byte[1 << 20]);
                }
            }
        });

        assertThatThrownBy(() -> store.admin("info", Map.of())).hasMessageContaining("is longer than");
        try (var object = store.client().getObject(get -> get.bucket("minio").key("large"))) {
            assertThat(object.transferTo(OutputStream.nullOutputStream())).isEqualTo(65 << 20);
        }
    }

    @Test
    void objectIsCopiedUnchangedAndWithoutHashingIt() throws IOException {
        var version = new ListedVersion("/a//../b+", "null", false, Instant.EPOCH, "tag", 4, null);
        var transfer = new ObjectVersionTransfer(store, store, "files", false, MinioImport.Mode.COPY);
        for (int i = 0; i < 3; i++) {
            transfer.copy(version);
        }

        Request put = requests.getLast();
        assertThat(put.line().replace("%2F", "/")).isEqualTo("PUT /files//a//../b%2B?versionId=null");
        assertThat(put.body()).isEqualTo("<a/>");
        assertThat(put.headers().get("x-amz-content-sha256")).containsExactly("UNSIGNED-PAYLOAD");
        assertThat(put.headers().get("Content-Type")).containsExactly("text/csv");
        assertThat(put.headers().get("Content-Encoding")).containsExactly("gzip");
        assertThat(put.headers().get("x-amz-meta-name")).containsExactly("=?UTF-8?B?w4U=?=");
        assertThat(requests.stream().map(Request::port).distinct())
                .as("connections")
                .hasSize(2);
    }

    @Test
    void bucketIsCreatedWithItsMark() {
        statuses.add(404);
        assertThat(new BucketSettingsImport(store, store, "files", new ArrayList<>()).prepare(false))
                .isTrue();
        assertThat(requests)
                .filteredOn(request -> request.line().equals("PUT /files"))
                .singleElement()
                .extracting(Request::body)
                .asString()
                .contains(BucketSettingsImport.MARK);
    }

    @Test
    void nameOfABucketChangesNeitherTheHostNorTheSignature() {
        assertThat(store.document("files--x-s3", Map.of("policy", ""))).isEqualTo("<a/>");
        assertThat(requests).extracting(Request::line).containsExactly("GET /files--x-s3?policy=");
        assertThat(requests.getFirst().headers().getFirst("Authorization")).contains("/north/s3/aws4_request");
    }

    @Test
    void onlyTemporaryFailuresAreRepeated() {
        statuses.addAll(List.of(503, 403));
        assertThatThrownBy(() -> store.setting("files", "policy"))
                .hasMessageContainingAll("403", "127.0.0.1", "/files");
        assertThat(requests).extracting(Request::line).containsExactly("GET /files?policy=", "GET /files?policy=");
    }
}
