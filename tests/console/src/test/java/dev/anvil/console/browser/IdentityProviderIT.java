package dev.anvil.console.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import dev.anvil.admin.v1.AdminRole;
import dev.anvil.admin.v1.CreateIdentityProviderRequest;
import dev.anvil.admin.v1.CreateTenantRequest;
import dev.anvil.admin.v1.CreateUserRequest;
import dev.anvil.admin.v1.UserWithSecret;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.ShortPolicies;
import dev.anvil.model.ShortPolicy;
import dev.anvil.testkit.AddressLock;
import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.FreePorts;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** People sign in at real identity providers, for the console and for {@code anvil login}. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@RunsIn(Level.CI)
@ExtendWith(AddressLock.class)
class IdentityProviderIT {
    private static final double TIMEOUT_MILLIS = 60_000;
    private static final String ACCOUNT = "444455556666";
    private static final String SECRET = "secret-of-the-client";
    private static final Pattern URL = Pattern.compile("https?://\\S+");

    private static final String KEYCLOAK_VERSION = "26.7.3";
    private static final String KEYCLOAK_REALM = """
            {"realm": "acme", "enabled": true, "sslRequired": "none", "groups": [{"name": "staff"}],
             "users": [{"username": "alice", "enabled": true, "email": "alice@example.org", "emailVerified": true,
                        "firstName": "Alice", "lastName": "Smith", "groups": ["/staff"],
                        "credentials": [{"type": "password", "value": "password"}]}],
             "clients": [{"clientId": "anvil", "publicClient": true, "standardFlowEnabled": true,
                          "redirectUris": ["http://127.0.0.1/*"],
                          "attributes": {"pkce.code.challenge.method": "S256",
                                         "oauth2.device.authorization.grant.enabled": "true"},
                          "protocolMappers": [{"name": "groups", "protocol": "openid-connect",
                                               "protocolMapper": "oidc-group-membership-mapper",
                                               "config": {"full.path": "false", "id.token.claim": "true",
                                                          "claim.name": "groups"}}]}]}""";

    @TempDir
    private Path folder;

    @Test
    void springAuthorizationServer() throws Exception {
        int port = FreePorts.one();
        String issuer = "http://127.0.0.1:" + port;
        String client = "--spring.security.oauth2.authorizationserver.client.anvil.";
        try (ConfigurableApplicationContext _ = new SpringApplicationBuilder(AuthorizationServer.class)
                .run(
                        "--spring.config.name=none",
                        "--server.address=127.0.0.1",
                        "--server.port=" + port,
                        "--spring.security.user.name=alice",
                        "--spring.security.user.password=password",
                        "--spring.security.oauth2.authorizationserver.issuer=" + issuer,
                        client + "registration.client-id=anvil",
                        client + "registration.client-secret={noop}" + SECRET,
                        client + "registration.client-authentication-methods=client_secret_post",
                        client + "registration.authorization-grant-types=authorization_code,refresh_token",
                        client
                                + "registration.redirect-uris=http://127.0.0.1/callback,http://127.0.0.1/sign-in/callback",
                        client + "registration.scopes=openid,profile,email",
                        client + "require-proof-key=true")) {
            signIn(issuer, SECRET, page -> {
                page.getByLabel("Username").fill("alice");
                page.getByLabel("Password").fill("password");
                page.getByRole(AriaRole.BUTTON).click();
            });
        }
    }

    @Test
    @RunsIn(Level.PROXIES)
    void keycloak() throws Exception {
        int port = FreePorts.one();
        String issuer = "http://127.0.0.1:" + port + "/realms/acme";
        Process keycloak = startKeycloak(port);
        try {
            awaitAnswer(URI.create(issuer + "/.well-known/openid-configuration"), keycloak);
            signIn(issuer, "", page -> {
                page.locator("#username").fill("alice");
                page.locator("#password").fill("password");
                page.locator("#kc-login").click();
            });
        } finally {
            keycloak.descendants().forEach(ProcessHandle::destroy);
            keycloak.destroy();
        }
    }

    /** What a person does at the sign-in page of the provider. */
    private interface SignInPage {
        void complete(Page page);
    }

    private void signIn(String issuer, String clientSecret, SignInPage signInPage) throws Exception {
        assumeTrue(
                Browsers.find().isPresent(), "these tests need Chromium, for example Debian's chromium-headless-shell");
        PlaywrightAssertions.setDefaultAssertionTimeout(TIMEOUT_MILLIS);
        Map<String, String> settings = Map.of(
                "ANVIL_IDENTITY_PROVIDERS_0_ISSUER",
                issuer,
                "ANVIL_IDENTITY_PROVIDERS_0_CLIENT",
                "anvil",
                "ANVIL_IDENTITY_PROVIDERS_0_SECRET",
                clientSecret,
                "ANVIL_IDENTITY_PROVIDERS_0_NAME",
                "Acme",
                "ANVIL_IDENTITY_PROVIDERS_0_ROLES",
                "staff=arn:aws:iam::" + ACCOUNT + ":role/staff");
        try (Store store = Store.start(folder.resolve("data"), 1, settings);
                Playwright playwright = Browsers.playwright();
                Browser browser = Browsers.launch(playwright)) {
            createRole(store, browser, issuer);

            Page console = browser.newPage();
            console.navigate(store.console());
            console.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("Sign in with Acme"))
                    .click();
            signInPage.complete(console);
            assertThat(console.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName("of-the-staff")))
                    .isVisible();

            // The provider recognises the browser from now on.
            login(store, clientSecret, console, "DISPLAY", ":0");
            assertThat(console.locator("body")).containsText("The sign-in is complete");
            assertThat(anvil(store, clientSecret, "ls")).contains("of-the-staff");
            if (issuer.contains("/realms/")) {
                login(store, clientSecret, console, "DISPLAY", "");
            }
        }
    }

    /** Creates the account of the staff with a bucket, and the role that people of the provider may assume. */
    private static void createRole(Store store, Browser browser, String issuer) {
        UserWithSecret owner;
        try (GatewayConnection api = store.api()) {
            var _ = api.administration()
                    .tenants()
                    .createTenant(CreateTenantRequest.newBuilder()
                            .setName("staff")
                            .setAccountId(ACCOUNT)
                            .build());
            var _ = api.administration()
                    .iam()
                    .createIdentityProvider(CreateIdentityProviderRequest.newBuilder()
                            .setTenant("staff")
                            .setIssuer(issuer)
                            .addAllClientIds(List.of("anvil"))
                            .build())
                    .getArn();
            owner = api.administration()
                    .users()
                    .createUser(CreateUserRequest.newBuilder()
                            .setTenant("staff")
                            .setName("owner")
                            .setAdminRole(AdminRole.ADMIN_ROLE_NONE)
                            .addPolicies(ShortPolicies.message(ShortPolicy.parse("*|*")))
                            .build());
        }
        String provider = URI.create(issuer).getAuthority() + URI.create(issuer).getPath();
        Page page = browser.newPage();
        page.navigate(store.console());
        page.getByLabel("Access key ID").fill(owner.getUser().getClientId());
        page.getByLabel("Secret access key").fill(owner.getClientSecret());
        page.getByRole(
                        AriaRole.BUTTON,
                        new Page.GetByRoleOptions().setName("Sign in").setExact(true))
                .click();
        assertThat(page.getByRole(
                        AriaRole.HEADING,
                        new Page.GetByRoleOptions().setName("Buckets").setExact(true)))
                .isVisible();
        SampleData data = new SampleData(page, store.console());
        data.post("/buckets", "name", "of-the-staff");
        data.post("/access/roles", "name", "staff");
        data.post("/access/roles/staff/trust", "document", """
                {"Statement": {"Effect": "Allow", "Action": "sts:AssumeRoleWithWebIdentity",
                  "Principal": {"Federated": "arn:aws:iam::%s:oidc-provider/%s"},
                  "Condition": {"ForAnyValue:StringEquals": {"%2$s:groups": "staff"}}}}""".formatted(ACCOUNT, provider));
        data.post("/access/roles/staff", "action", "attach", "value", "arn:aws:iam::aws:policy/AmazonS3FullAccess");
        page.context().clearCookies();
        page.close();
    }

    /** Runs {@code anvil login} and opens the page that it names. */
    private void login(Store store, String clientSecret, Page page, String variable, String value) throws Exception {
        Process login = command(
                store, clientSecret, Map.of(variable, value), "login", "--endpoint", store.value("ANVIL_ENDPOINT"));
        List<String> lines = new ArrayList<>();
        try (BufferedReader output = login.inputReader()) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                lines.add(line);
                Matcher url = URL.matcher(line);
                if (url.find()) {
                    page.navigate(url.group());
                    confirmDevice(page);
                }
            }
        }
        assertThat(login.waitFor()).as(String.join("\n", lines)).isZero();
        assertThat(lines.getLast()).startsWith("signed in as arn:aws:sts::" + ACCOUNT + ":assumed-role/staff/alice");
    }

    /** Keycloak asks whether the device may sign in. */
    private static void confirmDevice(Page page) {
        if (page.url().contains("/realms/")) {
            page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Yes"))
                    .click();
        }
    }

    private String anvil(Store store, String clientSecret, String... arguments) throws Exception {
        Process process = command(store, clientSecret, Map.of(), arguments);
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    private Process command(Store store, String clientSecret, Map<String, String> environment, String... arguments)
            throws IOException {
        List<String> command = new ArrayList<>(List.of(Checkout.anvil()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectInput(new File("/dev/null"));
        builder.environment().put("XDG_CONFIG_HOME", folder.resolve("config").toString());
        builder.environment().put("ANVIL_SIGN_IN_CLIENT_SECRET", clientSecret);
        builder.environment().putAll(environment);
        builder.environment().values().removeIf(String::isEmpty);
        return builder.start();
    }

    private Path downloadKeycloak() throws IOException, InterruptedException {
        Process maven = new ProcessBuilder(
                        "mvn",
                        "-B",
                        "-q",
                        "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:unpack",
                        "-Dartifact=org.keycloak:keycloak-quarkus-dist:" + KEYCLOAK_VERSION + ":zip",
                        "-DoutputDirectory=" + folder,
                        "-DmarkersDirectory=" + folder)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(maven.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (maven.waitFor() != 0) {
            throw new IOException("Maven could not download Keycloak:\n" + output);
        }
        return folder.resolve("keycloak-" + KEYCLOAK_VERSION);
    }

    private Process startKeycloak(int port) throws IOException, InterruptedException {
        Path distribution = downloadKeycloak();
        Files.writeString(
                Files.createDirectories(distribution.resolve("data/import")).resolve("acme.json"), KEYCLOAK_REALM);
        ProcessBuilder builder = new ProcessBuilder(
                        "bash",
                        distribution.resolve("bin/kc.sh").toString(),
                        "start-dev",
                        "--db=dev-mem",
                        "--import-realm",
                        "--http-host=127.0.0.1",
                        "--http-port=" + port)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("keycloak.log").toFile())
                .redirectInput(new File("/dev/null"));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return builder.start();
    }

    private void awaitAnswer(URI url, Process server) throws Exception {
        try (HttpClient http = HttpClient.newHttpClient()) {
            while (true) {
                try {
                    if (http.send(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.discarding())
                                    .statusCode()
                            == 200) {
                        return;
                    }
                } catch (IOException _) {
                    // It does not listen yet.
                }
                if (server.waitFor(500, TimeUnit.MILLISECONDS)) {
                    throw new AssertionError(Files.readString(folder.resolve("keycloak.log")));
                }
            }
        }
    }
}
