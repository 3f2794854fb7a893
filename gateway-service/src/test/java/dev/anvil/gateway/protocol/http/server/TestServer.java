package dev.anvil.gateway.protocol.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.gateway.protocol.http.SelfSigned;
import dev.anvil.gateway.security.admission.ClientMemory;
import dev.anvil.gateway.security.admission.MinRate;
import dev.anvil.gateway.security.admission.SlowTransferDetector;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.runtime.tls.PublicTlsBundleName;
import dev.anvil.s3.error.S3ErrorException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;

/** The S3 port with a handler of the test. Closing it checks that all memory has been released. */
final class TestServer implements AutoCloseable {
    final ClientMemory memory = new ClientMemory(256 << 20, 1, 1);

    private final EventLoops loops = EventLoops.create();
    private final S3Listener listener;
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();

    interface Handler {
        void handle(Exchange exchange, SlowTransferDetector transfer) throws Exception;
    }

    /** @param certificate the folder of {@link SelfSigned#write}, or null for a port without TLS */
    TestServer(@Nullable Path certificate, int maxConnections, Handler handler) {
        DefaultSslBundleRegistry bundles = new DefaultSslBundleRegistry();
        if (certificate != null) {
            PemSslStoreDetails files = PemSslStoreDetails.forCertificate(
                            "file:" + certificate.resolve("certificate.pem"))
                    .withPrivateKey("file:" + certificate.resolve("key.pem"));
            bundles.registerBundle(PublicTlsBundleName.BUNDLE, SslBundle.of(new PemSslStoreBundle(files, null)));
        }
        Duration silence = Duration.ofMinutes(1);
        HttpServer server = new HttpServer(
                adapt(handler),
                new ClientConnectionSettings(silence, maxConnections, 1, 64, new MinRate(1, silence)),
                memory,
                ClientTls.of(bundles, false),
                Http2Memory.open(new MemoryBudget(512 << 20, 512 << 20)),
                InstantSource.system());
        listener = new S3Listener(server, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), loops);
        listener.start();
    }

    private RequestHandler adapt(Handler handler) {
        return new RequestHandler() {
            @Override
            public void handle(Exchange exchange) {
                try {
                    handler.handle(exchange, new SlowTransferDetector(MinRate.NONE, exchange::abort, System::nanoTime));
                } catch (Exception | AssertionError e) {
                    failures.add(e);
                }
            }

            @Override
            public void refuse(Exchange exchange, S3ErrorException error) {
                answer(exchange, error.code().status(), error.text());
            }
        };
    }

    static ResponseHead head(int status, long length) {
        return new ResponseHead(status, List.of(), length, null, false);
    }

    static void answer(Exchange exchange, int status, String text) {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.respond(head(status, body.length), List.of(body));
    }

    static byte[] readBody(Exchange exchange, SlowTransferDetector transfer) throws IOException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        byte[] buffer = new byte[10_000];
        for (int count; (count = exchange.read(buffer, 0, buffer.length)) >= 0; ) {
            body.write(buffer, 0, count);
            exchange.awaitBody(exchange.silenceNanos(), transfer);
        }
        return body.toByteArray();
    }

    int port() {
        return listener.port();
    }

    void stop() {
        listener.stop();
    }

    @Override
    public void close() {
        try {
            stop();
            await().untilAsserted(() -> assertThat(memory.usedBytes()).isZero());
            assertThat(failures).isEmpty();
        } finally {
            loops.close();
        }
    }
}
