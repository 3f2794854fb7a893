package dev.anvil.cli.signin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.anvil.cli.connection.Profiles;
import dev.anvil.client.signin.OpenIdClient;
import dev.anvil.client.signin.SignInProvider;
import dev.anvil.client.signin.SignInTokens;
import dev.anvil.client.signin.StsClient;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.crypto.Hashes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sign-ins at a provider and a gateway that are one small server. */
class TerminalOidcSignInTest {
    private static final String ID_TOKEN = "eyJhbGciOiJSUzI1NiJ9."
            + Base64.getUrlEncoder()
                    .withoutPadding()
                    .encodeToString("{\"preferred_username\":\"alice smith\"}".getBytes(StandardCharsets.UTF_8))
            + ".AA";

    private final HttpClient http = HttpClient.newHttpClient();
    private final AtomicInteger refreshes = new AtomicInteger();
    private final AtomicInteger polls = new AtomicInteger();
    private final List<Map<String, String>> assumed = new ArrayList<>();
    private volatile String challenge = "";
    private volatile Instant expires = Instant.now().plus(Duration.ofHours(1));
    private HttpServer server;
    private SSLContext tls;

    @BeforeEach
    void start() throws IOException, NoSuchAlgorithmException {
        tls = SSLContext.getDefault();
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/idp/.well-known/openid-configuration", exchange -> answer(exchange, 200, """
                        {"issuer":"%1$s","authorization_endpoint":"%1$s/authorize","token_endpoint":"%1$s/token",
                         "device_authorization_endpoint":"%1$s/device"}""".formatted(issuer())));
        server.createContext("/idp/token", exchange -> token(exchange, form(exchange)));
        server.createContext("/idp/device", exchange -> {
            challenge = form(exchange).getOrDefault("code_challenge", "");
            answer(exchange, 200, """
                    {"device_code":"secret","user_code":"ABCD","verification_uri":"%s/go","interval":0,
                     "expires_in":600}""".formatted(issuer()));
        });
        server.createContext("/s3/", exchange -> sts(exchange, form(exchange)));
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
        http.shutdownNow();
    }

    private String issuer() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/idp";
    }

    private URI gateway() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/s3/");
    }

    private static void answer(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    private static Map<String, String> form(HttpExchange exchange) throws IOException {
        return parameters(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
    }

    private static Map<String, String> parameters(String query) {
        return Arrays.stream(query.split("&", -1))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> URLDecoder.decode(pair[1], StandardCharsets.UTF_8)));
    }

    private void token(HttpExchange exchange, Map<String, String> form) throws IOException {
        String tokens = """
                {"access_token":"a","token_type":"Bearer",
                 "id_token":"%s","refresh_token":"again"}""".formatted(ID_TOKEN);
        byte[] hash = Hashes.digest("SHA-256")
                .digest(form.getOrDefault("code_verifier", "").getBytes(StandardCharsets.UTF_8));
        boolean sameClient =
                Base64.getUrlEncoder().withoutPadding().encodeToString(hash).equals(challenge);
        boolean granted = switch (form.getOrDefault("grant_type", "")) {
            case "authorization_code" ->
                sameClient && form.getOrDefault("code", "").equals("one");
            case "refresh_token" ->
                form.getOrDefault("refresh_token", "").equals("again") && refreshes.incrementAndGet() > 0;
            default ->
                sameClient && form.getOrDefault("device_code", "").equals("secret") && polls.incrementAndGet() > 2;
        };
        String refusal = form.containsKey("device_code") ? "authorization_pending" : "invalid_grant";
        answer(exchange, granted ? 200 : 400, granted ? tokens : "{\"error\":\"" + refusal + "\"}");
    }

    private void sts(HttpExchange exchange, Map<String, String> form) throws IOException {
        if (form.getOrDefault("Action", "").equals("ListSignInProviders")) {
            answer(exchange, 200, """
                    <ListSignInProvidersResponse><ListSignInProvidersResult><Providers><member><Name>Acme</Name>
                    <Issuer>%s</Issuer><ClientId>anvil</ClientId><Scopes>openid</Scopes></member></Providers>
                    </ListSignInProvidersResult></ListSignInProvidersResponse>""".formatted(issuer()));
            return;
        }
        assumed.add(form);
        boolean accepted = form.getOrDefault("WebIdentityToken", "").equals(ID_TOKEN);
        answer(exchange, accepted ? 200 : 400, accepted ? """
                <R><AssumedRoleUser><Arn>arn:aws:sts::1:assumed-role/r/alice</Arn></AssumedRoleUser><Credentials>
                <AccessKeyId>ASIA1</AccessKeyId><SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken>
                <Expiration>%s</Expiration></Credentials></R>""".formatted(expires) : """
                <ErrorResponse><Error><Code>InvalidIdentityToken</Code><Message>no</Message></Error></ErrorResponse>""");
    }

    private SignInProvider provider() {
        try (StsClient sts = new StsClient(gateway(), tls)) {
            return sts.providers().getFirst();
        }
    }

    private int visit(URI url) {
        try {
            return http.send(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private SignInTokens signIn(Consumer<URI> browser) {
        try (OpenIdClient client = new OpenIdClient(provider(), tls)) {
            return new TerminalOidcSignIn(client, _ -> {}, browser)
                    .withBrowser(URI.create("http://127.0.0.1:0/callback"));
        }
    }

    @Test
    void providerCannotSendTheClientToALocalAddress() {
        String discovery = "/idp/.well-known/openid-configuration";
        server.removeContext(discovery);
        server.createContext(discovery, exchange -> answer(exchange, 200, """
                {"issuer":"%s","token_endpoint":"http://127.0.0.2:1/"}""".formatted(issuer())));

        try (OpenIdClient client = new OpenIdClient(provider(), tls)) {
            assertThatThrownBy(() -> client.refresh("again")).hasMessageContaining("local address");
        }
    }

    @Test
    void browserIsRedirectedWithACodeThatOnlyThisClientCanRedeem() {
        SignInTokens tokens = signIn(url -> {
            Map<String, String> query = parameters(url.getRawQuery());
            challenge = query.getOrDefault("code_challenge", "");
            String redirect = query.get("redirect_uri");
            assertThat(visit(URI.create(redirect + "?code=forged&state=guessed")))
                    .isEqualTo(400);
            assertThat(visit(URI.create(redirect + "?code=one&state=" + query.get("state"))))
                    .isEqualTo(200);
        });
        assertThat(tokens).isEqualTo(new SignInTokens(ID_TOKEN, "again"));
        assertThat(tokens.personName()).isEqualTo("alice-smith");
    }

    @Test
    void refusalOfTheProviderIsReported() {
        assertThatThrownBy(() -> signIn(url -> {
                    Map<String, String> query = parameters(url.getRawQuery());
                    visit(URI.create(query.get("redirect_uri") + "?error=access_denied&state=" + query.get("state")));
                }))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("access_denied");
    }

    @Test
    void codeIsConfirmedOnAnotherDevice() {
        List<String> lines = new ArrayList<>();
        try (OpenIdClient client = new OpenIdClient(provider(), tls)) {
            assertThat(new TerminalOidcSignIn(client, lines::add)
                            .withOtherDevice()
                            .idToken())
                    .isEqualTo(ID_TOKEN);
        }
        assertThat(lines).singleElement().asString().contains(issuer() + "/go", "ABCD");
        assertThat(polls).hasValue(3);
    }

    private SignInSession open() {
        return SignInSession.open(
                "localhost:50051",
                gateway(),
                null,
                provider(),
                "arn:aws:iam::1:role/r",
                Duration.ofHours(1),
                new SignInTokens(ID_TOKEN, "again"));
    }

    @Test
    void profileContainsTheSessionForItsOwnerOnly(@TempDir Path home) throws IOException {
        SignInSession session = open();
        Profiles profiles = Profiles.of(Map.of("XDG_CONFIG_HOME", home.toString()));
        Path file = profiles.save("work", session.toProfile());

        assertThat(SignInSession.of(profiles.find("work").orElseThrow())).contains(session);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(assumed)
                .singleElement()
                .satisfies(form -> assertThat(form)
                        .containsEntry("RoleArn", "arn:aws:iam::1:role/r")
                        .containsEntry("RoleSessionName", "alice-smith")
                        .containsEntry("DurationSeconds", "3600"));
        assertThat(session.toString()).doesNotContain("again", ID_TOKEN);
    }

    @Test
    void expiringSessionIsRenewedOnce(@TempDir Path home) throws Exception {
        expires = Instant.now().plusSeconds(60);
        Profiles profiles = Profiles.of(Map.of("XDG_CONFIG_HOME", home.toString()));
        profiles.save("work", open().toProfile());
        expires = Instant.parse("2100-01-01T00:00:00Z");

        SignInSession renewed =
                SignInSession.of(profiles.find("work").orElseThrow()).orElseThrow();
        assertThat(renewed.credentials().expires()).isEqualTo(expires);
        profiles.find("work");
        assertThat(refreshes).hasValue(1);
    }

    @Test
    void refusedTokenIsReportedWithTheCodeOfTheGateway() {
        assertThatThrownBy(() -> SignInSession.open(
                        "localhost:50051",
                        gateway(),
                        null,
                        provider(),
                        "",
                        Duration.ofHours(1),
                        new SignInTokens("other", "")))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("InvalidIdentityToken: no");
    }
}
