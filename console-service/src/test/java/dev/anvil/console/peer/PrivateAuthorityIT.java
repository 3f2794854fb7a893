package dev.anvil.console.peer;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.client.GatewayConnection;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import io.grpc.Server;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;

/** The server has no services, so a call that passes the handshake fails for another reason. */
@SuppressWarnings("NullAway.Init") // The server is started before all tests.
@RunsIn(Level.CI)
class PrivateAuthorityIT {
    private static Server gateway;
    private static String authority;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        String request = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=gateway"
                + " -keyout key.pem -out certificate.pem -addext subjectAltName=DNS:localhost";
        new Tool(folder, Map.of()).run(request.split(" ", -1)).succeeded();
        Path certificate = folder.resolve("certificate.pem");
        authority = certificate.toString();
        gateway = NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        TlsServerCredentials.create(
                                certificate.toFile(), folder.resolve("key.pem").toFile()))
                .build()
                .start();
    }

    @AfterAll
    static void stop() {
        gateway.shutdownNow();
    }

    @Test
    void apiTrustsOnlyAGivenAuthority() {
        assertThatThrownBy(() -> callApi("")).hasCauseInstanceOf(SSLHandshakeException.class);
        assertThatThrownBy(() -> callApi(authority))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageContaining("UNIMPLEMENTED");
    }

    @Test
    void s3TrustsOnlyAGivenAuthority() {
        assertThatThrownBy(() -> callS3("")).isInstanceOf(SSLHandshakeException.class);
        assertThatThrownBy(() -> callS3(authority))
                .isInstanceOf(IOException.class)
                .isNotInstanceOf(SSLHandshakeException.class);
    }

    private static GatewaySettings settings(String ca) {
        String url = "https://localhost:" + gateway.getPort();
        return new GatewaySettings(url, url, "", "", "us-east-1", ca);
    }

    private static void callApi(String ca) {
        try (GatewayConnection connection = ServiceClientConfiguration.connect(settings(ca))) {
            var _ = connection.token(List.of());
        }
    }

    private static void callS3(String ca) throws IOException {
        try (SdkHttpClient http = new ServiceClientConfiguration().httpClient(settings(ca))) {
            SdkHttpRequest get = SdkHttpRequest.builder()
                    .method(SdkHttpMethod.GET)
                    .uri(URI.create(settings(ca).s3Endpoint()))
                    .build();
            var _ = http.prepareRequest(
                            HttpExecuteRequest.builder().request(get).build())
                    .call();
        }
    }
}
