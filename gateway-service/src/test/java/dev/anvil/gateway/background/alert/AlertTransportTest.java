package dev.anvil.gateway.background.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.backend.setting.StoredSetting;
import dev.anvil.gateway.protocol.http.SelfSigned;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.finding.Finding.Kind;
import dev.anvil.model.finding.Finding.Severity;
import dev.anvil.runtime.tls.TrustedAuthorities;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import javax.net.ssl.SSLSocketFactory;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class AlertTransportTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    private static final AlertMessage MESSAGE = new AlertMessage(
            "eu",
            NOW,
            List.of(new Finding(Kind.DRIVE_FAILED, "n:/d", Severity.BAD, "Drive <!channel>\r\nX: y", "Replace it.")),
            List.of(),
            List.of(new Finding(Kind.SPACE_LOW, Severity.WARN, "Little space", "")),
            List.of());
    private static final String ACCOUNT = " to=a@example.com,b@example.com user=anvil password=secret";

    @TempDir
    private static Path folder;

    private static SSLSocketFactory tls;

    private final List<String> received = new CopyOnWriteArrayList<>();
    private String authorities = folder.resolve("certificate.pem").toString();
    private Set<String> allowedHosts = Set.of("127.0.0.1");
    private Duration timeout = Duration.ofMinutes(2);

    private interface Conversation {
        void hold(Socket client) throws IOException;
    }

    @BeforeAll
    static void createCertificate() throws Exception {
        var _ = SelfSigned.write(folder);
        PemSslStoreDetails files = PemSslStoreDetails.forCertificate("file:" + folder.resolve("certificate.pem"))
                .withPrivateKey("file:" + folder.resolve("key.pem"));
        tls = SslBundle.of(new PemSslStoreBundle(files, null))
                .createSslContext()
                .getSocketFactory();
    }

    @Test
    void slackGetsEscapedText() throws IOException {
        assertThat(JsonMapper.shared()
                        .readTree(post("format=slack"))
                        .path("text")
                        .asString())
                .contains("[Anvil eu] Drive &lt;!channel&gt;", "Replace it.", "Over: Little space.");
    }

    @Test
    void ntfyGetsATitleAndAPriority() throws IOException {
        assertThat(post("format=ntfy token=tk")).contains("Replace it.");
        assertThat(received)
                .contains("Title [[Anvil eu] Drive <!channel>  X: y]", "Priority [high]", "Authorization [Bearer tk]");
    }

    @Test
    void alertmanagerGetsTheEndOfEachAlert() throws IOException {
        JsonNode alerts = JsonMapper.shared().readTree(post("format=alertmanager user=a password=b"));
        assertThat(alerts.findValuesAsString("alertname")).containsExactly("anvil-space-low", "anvil-drive-failed");
        assertThat(alerts.findValuesAsString("endsAt")).containsExactly(NOW.toString(), "2030-01-01T01:00:00Z");
        assertThat(received).contains("Authorization [Basic YTpi]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"smtp", "smtps"})
    void mailNeedsATrustedCertificateForItsPassword(String scheme) throws IOException {
        Conversation server =
                client -> smtp(scheme.equals("smtps") ? tls.createSocket(client, null, true) : client, true);
        send(scheme, ACCOUNT, server);
        assertThat(received)
                .contains("RCPT TO:<b@example.com>", "Over: Little space.", "AUTH LOGIN")
                .anyMatch(line -> line.startsWith("Subject: [Anvil eu] Drive"));
        received.clear();
        authorities = "";
        assertThatThrownBy(() -> send(scheme, ACCOUNT, server)).hasMessageContaining("certif");
        assertThat(received).doesNotContain("AUTH LOGIN");
    }

    @Test
    void onlyMailWithoutAPasswordIsSentWithoutVerifiedTls() throws IOException {
        authorities = "";
        assertThatThrownBy(() -> send("smtp", ACCOUNT, client -> smtp(client, false)))
                .hasMessageContaining("STARTTLS");
        send("smtp", " to=a@example.com", client -> smtp(client, false));
        send("smtp", " to=a@example.com", client -> smtp(client, true));
        assertThat(received)
                .doesNotContain("AUTH LOGIN")
                .filteredOn("DATA"::equals)
                .hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"smtp, ' to=a@example.com'", "http, '/secret format=slack'"})
    void hostileReceiversAreRefused(String scheme, String rest) {
        assertThatThrownBy(() -> send(scheme, rest, client -> {
                    while (true) {
                        client.getOutputStream().write(new byte[4_096]);
                    }
                }))
                .hasMessageFindingMatch("too long|line length");
        allowedHosts = Set.of();
        assertThatThrownBy(() -> send(scheme, rest, _ -> {})).hasMessageContaining("ANVIL_ALLOWED_LOCAL_HOSTS");
        allowedHosts = Set.of("127.0.0.1");
        timeout = Duration.ofMillis(100);
        assertThatThrownBy(() -> send(
                        scheme, rest, client -> client.getInputStream().transferTo(OutputStream.nullOutputStream())))
                .isInstanceOf(IOException.class)
                .hasMessageNotContaining("secret");
    }

    @ParameterizedTest
    @CsvSource({
        "url=ftp://example.com/secret, url is not a valid address",
        "url=https://a:secret@example.com, url is an address with a user",
        "url=https://example.com/secret, format is not set",
        "url=https://ntfy.sh/a format=mail, format is 'mail'",
        "url=https://ntfy.sh/a delay=soon, delay is 'soon'",
        "url=https://ntfy.sh/a to=a@example.com, to is set",
        "url=smtp://example.com to=ops, to is 'ops'",
        "url=smtp://example.com to=a@example.com password=secret, user is not set"
    })
    void aWrongFieldIsNamed(String fields, String message) {
        assertThatThrownBy(() -> receiver(fields))
                .hasMessageStartingWith(message)
                .hasMessageNotContaining("secret");
    }

    private static AlertReceiver receiver(String fields) {
        return AlertReceiver.TYPE.parse(new StoredSetting(
                "alert/a",
                Arrays.stream(fields.split(" ", -1))
                        .map(field -> field.split("=", 2))
                        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]))));
    }

    private void send(String fields) throws IOException {
        LocalAddressFilter filter = LocalAddressFilter.allowing(allowedHosts, SystemDefaultDnsResolver.INSTANCE);
        try (AlertTransport transport =
                new AlertTransport(new TrustedAuthorities("CA", authorities), filter, timeout)) {
            transport.send(receiver(fields), MESSAGE);
        }
    }

    /** Failures of the server are expected, because the client hangs up on it. */
    private void send(String scheme, String rest, Conversation conversation) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.startVirtualThread(new FutureTask<>(() -> {
                try (Socket client = server.accept()) {
                    conversation.hold(client);
                    return true;
                }
            }));
            send("url=" + scheme + "://127.0.0.1:" + server.getLocalPort() + rest);
        }
    }

    /** Returns the body of the request. */
    private String post(String fields) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.getRequestHeaders().forEach((name, values) -> received.add(name + " " + values));
            received.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(200, -1);
        });
        server.start();
        try {
            send("url=http://127.0.0.1:" + server.getAddress().getPort() + " " + fields);
            return received.getLast();
        } finally {
            server.stop(0);
        }
    }

    private void smtp(Socket client, boolean offersTls) throws IOException {
        client.getOutputStream().write("220 ready\r\n".getBytes(StandardCharsets.UTF_8));
        answerCommands(client, offersTls);
    }

    private void answerCommands(Socket client, boolean offersTls) throws IOException {
        BufferedReader lines =
                new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            received.add(line);
            String answer = switch (line.split(" ", 2)[0]) {
                case "EHLO" -> "250-hello\r\n" + (offersTls ? "250-STARTTLS\r\n" : "") + "250 AUTH LOGIN\r\n";
                case "STARTTLS" -> "220 begin\r\n";
                case "AUTH" -> "235 accepted\r\n";
                case "DATA" -> "354 begin\r\n";
                case "MAIL", "RCPT", "." -> "250 accepted\r\n";
                default -> "";
            };
            client.getOutputStream().write(answer.getBytes(StandardCharsets.UTF_8));
            if (line.equals("STARTTLS")) {
                answerCommands(tls.createSocket(client, null, true), false);
                return;
            }
        }
    }
}
