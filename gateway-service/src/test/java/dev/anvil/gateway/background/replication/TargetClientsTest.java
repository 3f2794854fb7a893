package dev.anvil.gateway.background.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.anvil.catalogue.bucket.ReplicationTarget;
import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.runtime.tls.TrustedAuthorities;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;

class TargetClientsTest {
    private final BlockingQueue<String> paths = new LinkedBlockingQueue<>();
    private final TargetClients clients = new TargetClients(
            new TrustedAuthorities("ANVIL_REPLICATION_CA", ""),
            LocalAddressFilter.allowing(Set.of("127.0.0.1"), SystemDefaultDnsResolver.INSTANCE));
    private HttpServer store;

    @BeforeEach
    void start() throws IOException {
        store = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        store.createContext("/", exchange -> {
            paths.add(exchange.getRequestURI().getRawPath());
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        store.start();
    }

    @AfterEach
    void stop() {
        clients.close();
        store.stop(0);
    }

    @Test
    void largeDocumentsAreNotRead() {
        store.createContext("/large", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(("<a>" + " ".repeat(2 << 20) + "</a>").getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        URI endpoint = URI.create("http://127.0.0.1:" + store.getAddress().getPort());
        S3Client client = clients.clientOf(new ReplicationTarget(endpoint, "large", "us-east-1", "id", "key", true));

        assertThatThrownBy(() -> client.getBucketVersioning(request -> request.bucket("large")))
                .hasStackTraceContaining("is longer than");
        assertThat(client.getObjectAsBytes(request -> request.bucket("large").key("k"))
                        .asByteArray()
                        .length)
                .isGreaterThan(2 << 20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost", "0.0.0.0", "[::ffff:127.0.0.1]"})
    void localAddressesAreNotContacted(String host) {
        URI endpoint = URI.create("http://" + host + ":" + store.getAddress().getPort());
        S3Client client = clients.clientOf(new ReplicationTarget(endpoint, "b", "us-east-1", "id", "key", true));

        assertThatThrownBy(() -> client.headBucket(request -> request.bucket("b")))
                .isInstanceOfSatisfying(
                        SdkException.class,
                        error -> assertThat(ReplicationErrorClassifier.describe(error))
                                .contains("ANVIL_ALLOWED_LOCAL_HOSTS"));
        assertThat(paths).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"invoice", "/invoice", "/", "//", "a//b", "a/", "./a", "../a", "a b+c%2F"})
    void keysAreSentUnchanged(String key) {
        for (String end : new String[] {"", "/"}) {
            URI endpoint = URI.create("http://127.0.0.1:" + store.getAddress().getPort() + end);
            S3Client client = clients.clientOf(new ReplicationTarget(endpoint, "b", "us-east-1", "id", "key", true));
            var _ = client.deleteObject(request -> request.bucket("b").key(key));
            assertThat(paths.remove())
                    .as("endpoint %s", endpoint)
                    .startsWith("/b/")
                    .satisfies(path -> assertThat(
                                    URLDecoder.decode(path.substring(3).replace("+", "%2B"), StandardCharsets.UTF_8))
                            .isEqualTo(key));
        }
    }
}
