package dev.anvil.gateway.protocol.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.ProxyKind;
import dev.anvil.testkit.RunningProxy;
import dev.anvil.testkit.RunsIn;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the contract through the proxies of {@code deploy/proxy}. Caddy with one port speaks HTTP/2 to the gateway. */
@RunsIn(Level.PROXIES)
@ParameterizedClass
@EnumSource(names = {"NGINX", "CADDY", "CADDY_ONE_PORT"})
@SuppressWarnings("NullAway.Init") // The static fields are set before all tests.
class ProxiedWireIT extends WireContract {
    @TempDir
    static Path folder;

    private static SSLContext context;
    private static TestGateway behind;
    private static RunningProxy proxy;

    private final ProxyKind kind;

    ProxiedWireIT(ProxyKind kind) {
        super(behind);
        this.kind = kind;
    }

    @BeforeAll
    static void start() throws Exception {
        context = SelfSigned.write(folder).context();
        behind = startGateway("--anvil.trusted-proxies=127.0.0.1");
    }

    @AfterAll
    static void stop() {
        behind.close();
    }

    @BeforeParameterizedClassInvocation
    static void startProxy(ProxyKind kind) {
        proxy = RunningProxy.start(
                kind,
                folder.resolve(kind.name()),
                new ProxyKind.Gateways(List.of(behind.s3Port()), List.of(behind.apiPort())),
                folder.resolve("certificate.pem"),
                folder.resolve("key.pem"));
    }

    @AfterParameterizedClassInvocation
    static void stopProxy() {
        proxy.close();
    }

    @BeforeEach
    void awaitProxy() {
        await(kind + " reaches the gateway").ignoreExceptions().until(() -> {
            try (RawClient client = client()) {
                return client.exchange(get("/ready")).status() == 200;
            }
        });
    }

    @Test
    void uploadForAnUnknownHostNameIsStoredOrRefused() throws IOException {
        String key = "for-another-name-" + kind;
        try (RawClient client = client()) {
            String put = RawClient.signed("PUT", "other.test", "/photos/" + key, KEY, SECRET, "Content-Length: 1\r\n");
            int status = client.exchange(put + "x").status();

            assertThat(status).isEqualTo(gateway.store().object("photos", key) == null ? 421 : 200);
        }
    }

    @Test
    void uploadOfAClientThatClosesItsOutputIsNotAcknowledgedUnlessStored() throws IOException {
        String key = "half-closed-" + kind;
        try (RawClient client = client()) {
            client.send(signed("PUT", "/photos/" + key, "Content-Length: 5\r\n") + "hello");
            client.closeOutput();
            if (client.receive(false).status() == 200) {
                assertThat(gateway.store().object("photos", key)).isNotNull();
            }
        } catch (EOFException | SocketException _) {
            // nginx takes the client for gone, and answers nothing.
        }
    }

    @Override
    RawClient connect(String from) throws IOException {
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket();
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setServerNames(List.of(new SNIHostName("localhost")));
        socket.setSSLParameters(parameters);
        return new RawClient(socket, proxy.port(), from);
    }
}
