package dev.anvil.console.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonParser;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.FileChooser;
import com.microsoft.playwright.FrameLocator;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.Response;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import com.unboundid.util.LDAPSDKException;
import dev.anvil.admin.v1.AdminRole;
import dev.anvil.admin.v1.CreateTenantRequest;
import dev.anvil.admin.v1.CreateUserRequest;
import dev.anvil.admin.v1.GetRebalancingRequest;
import dev.anvil.admin.v1.PauseRebalancingRequest;
import dev.anvil.admin.v1.PolicyRequest;
import dev.anvil.admin.v1.RebalancingState;
import dev.anvil.admin.v1.SetBucketPublicAccessRequest;
import dev.anvil.admin.v1.TaskType;
import dev.anvil.admin.v1.UserWithSecret;
import dev.anvil.api.v1.CreateBucketRequest;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.Listings;
import dev.anvil.client.ShortPolicies;
import dev.anvil.console.ConsoleApplication;
import dev.anvil.console.bucket.BucketSettingDocument;
import dev.anvil.model.ShortPolicy;
import dev.anvil.runtime.setting.PostgresUrl;
import dev.anvil.testkit.AddressLock;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;

/** The main journeys through the console, with a browser and a real store. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@RunsIn(Level.CI)
@ExtendWith(AddressLock.class)
class ConsoleIT {
    /** Slow machines need more than the default. */
    private static final double TIMEOUT_MILLIS = 30_000;

    private static final int PART_BYTES = 16 << 20;
    private static final long UPLOAD_BYTES = Long.getLong("anvil.console.upload-bytes", 2 * PART_BYTES + 1_000);

    /** See {@code session.js}. */
    private static final String BROWSER_ID = "0123456789abcdef".repeat(2);

    /** Only an address, at which nothing answers. */
    private static final String GRAFANA = "http://127.0.0.1:3000/";

    private static final String DIRECTORY_ACCOUNT = "111122223333";

    /** Gateways report their traffic every ten seconds, and the page asks for it as often. */
    private static final int SAMPLE_MILLIS = 60_000;

    private static final String READ_MINUTES = """
        {
          "Statement": {
            "Effect": "Allow",
            "Action": ["s3:GetObject", "s3:ListBucket", "s3:ListAllMyBuckets", "s3:GetBucketLocation"],
            "Resource": "*"
          }
        }\
        """;

    @TempDir
    private static Path folder;

    private static InMemoryDirectoryServer directory;
    private static Store store;
    private static Playwright playwright;
    private static Browser browser;

    private BrowserContext context;
    private Page page;
    private final List<String> problems = new ArrayList<>();

    @BeforeAll
    static void start() throws IOException, InterruptedException, LDAPSDKException {
        assumeTrue(
                Browsers.find().isPresent(), "these tests need Chromium, for example Debian's chromium-headless-shell");
        PlaywrightAssertions.setDefaultAssertionTimeout(TIMEOUT_MILLIS);
        directory = directory();
        store = Store.start(
                folder.resolve("data"),
                1,
                Map.of(
                        "ANVIL_CONSOLE_GRAFANA",
                        GRAFANA,
                        "ANVIL_EVENTS_WEBHOOKS_0_NAME",
                        "shop",
                        "ANVIL_EVENTS_WEBHOOKS_0_URL",
                        GRAFANA,
                        "ANVIL_TRUSTED_PROXIES",
                        "127.0.0.1",
                        "ANVIL_IDENTITY_LDAP_URL",
                        "ldap://127.0.0.1:" + directory.getListenPort(),
                        "ANVIL_IDENTITY_LDAP_BIND_DN",
                        "uid={},dc=example",
                        "ANVIL_IDENTITY_LDAP_ROLES",
                        "cn=staff,dc=example=arn:aws:iam::" + DIRECTORY_ACCOUNT + ":role/staff"));
        playwright = Browsers.playwright();
        browser = Browsers.launch(playwright);
    }

    /** A directory with one person. */
    private static InMemoryDirectoryServer directory() throws LDAPSDKException {
        InMemoryDirectoryServerConfig config = new InMemoryDirectoryServerConfig("dc=example");
        config.setSchema(null);
        config.setListenerConfigs(
                InMemoryListenerConfig.createLDAPConfig("ldap", InetAddress.getLoopbackAddress(), 0, null));
        InMemoryDirectoryServer server = new InMemoryDirectoryServer(config);
        server.add("dn: dc=example", "objectClass: top", "dc: example");
        server.add(
                "dn: uid=grace,dc=example",
                "objectClass: top",
                "uid: grace",
                "userPassword: compiler",
                "memberOf: cn=staff,dc=example");
        server.startListening();
        return server;
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (playwright != null) {
            playwright.close();
        }
        if (store != null) {
            store.close();
        }
        if (directory != null) {
            directory.shutDown(true);
        }
    }

    @BeforeEach
    void open() {
        open(new Browser.NewContextOptions().setBaseURL(store.console()));
    }

    private void open(Browser.NewContextOptions options) {
        context = browser.newContext(options);
        page = context.newPage();
        page.onPageError(problems::add);
        page.onConsoleMessage(message -> {
            // Includes every violation of the Content-Security-Policy, but not requests that a test aborts.
            if (message.type().equals("error")
                    && !message.text().contains("status of 4")
                    && !message.text().contains("Status Error Code 4")
                    && !message.text().contains("net::ERR_FAILED")) {
                problems.add(message.text());
            }
        });
    }

    @AfterEach
    void close() {
        context.close();
        assertThat(problems).isEmpty();
    }

    /** Begins a session of the administrator without opening a page. */
    private void signIn() {
        signIn(store.value("AWS_ACCESS_KEY_ID"), store.value("AWS_SECRET_ACCESS_KEY"));
    }

    /** Sends the request of the form, and stores what its page would store. */
    private void signIn(String accessKeyId, String secret) {
        context.clearCookies();
        context.addInitScript("if (window === top && location.origin === '%s') localStorage['anvil.browser'] = '%s'"
                .formatted(store.console(), BROWSER_ID));
        data().post("/sign-in", "accessKeyId", accessKeyId, "secretAccessKey", secret, "browser", BROWSER_ID);
    }

    private void signInWithTheForm() {
        signInWithTheForm(store.value("AWS_ACCESS_KEY_ID"), store.value("AWS_SECRET_ACCESS_KEY"));
    }

    private void signInWithTheForm(String accessKeyId, String secret) {
        page.navigate("/buckets");
        page.getByLabel("Access key ID").fill(accessKeyId);
        page.getByLabel("Secret access key").fill(secret);
        click("Sign in");
        assertThat(heading("Buckets")).isVisible();
    }

    private SampleData data() {
        return new SampleData(page, store.console());
    }

    private void click(String button) {
        page.getByRole(
                        AriaRole.BUTTON,
                        new Page.GetByRoleOptions().setName(button).setExact(true))
                .click();
    }

    private Locator heading(String name) {
        return page.getByRole(
                AriaRole.HEADING, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    /** The frame that shows the content of a file. */
    private FrameLocator content() {
        return page.frameLocator("iframe[sandbox][srcdoc]");
    }

    private Locator link(String name) {
        return page.getByRole(
                AriaRole.LINK, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    /** Creates and opens a bucket with versioning that has text files with their key as content. */
    private void createBucket(String name, String... keys) {
        data().post("/buckets", "name", name, "versions", "true");
        fillAndOpen(name, keys);
    }

    private void fillAndOpen(String bucket, String... keys) {
        for (String key : keys) {
            data().put(bucket, key, "text/plain", key);
        }
        page.navigate("/buckets/" + bucket);
    }

    private void createBucketInTheDialog(String name) {
        page.navigate("/buckets");
        click("Create bucket");
        Locator dialog = page.getByRole(AriaRole.DIALOG);
        dialog.getByLabel("Name").fill(name);
        dialog.getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName("Create bucket"))
                .click();
        assertThat(page.getByText("Created the bucket " + name)).isVisible();
        assertThat(heading(name)).isAttached();
    }

    private FileChooser chooseUpload(String kind) {
        page.locator("summary", new Page.LocatorOptions().setHasText("Upload")).click();
        return page.waitForFileChooser(() -> click(kind));
    }

    private static FilePayload text(String name, String content) {
        return new FilePayload(name, "text/plain", content.getBytes(StandardCharsets.UTF_8));
    }

    private void upload(String name, String type, byte[] content) {
        chooseUpload("Files").setFiles(new FilePayload(name, type, content));
        assertThat(link(name)).isVisible();
    }

    private void upload(String name, String content) {
        upload(name, "text/plain", content.getBytes(StandardCharsets.UTF_8));
    }

    private void assertAccessible() {
        assertThat(Accessibility.violations(page)).as(page.url()).isEmpty();
    }

    /** The link expires, so this test is the first. */
    @Test
    @Order(1)
    void linkPrintedAtTheStartSignsInOnce() throws IOException {
        page.navigate(store.link());
        assertThat(heading("Home")).isVisible();
        page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Sign out"))
                .click();
        assertThat(heading("Sign in")).isVisible();
        page.navigate(store.link());
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("has been used or has expired");
        assertAccessible();
    }

    @Test
    void peopleOfTheDirectorySignInWithTheirPassword() {
        try (GatewayConnection api = store.api()) {
            var _ = api.administration()
                    .tenants()
                    .createTenant(CreateTenantRequest.newBuilder()
                            .setName("staff")
                            .setAccountId(DIRECTORY_ACCOUNT)
                            .build());
        }
        UserWithSecret owner = createUser("owner", "staff", "*|*");
        signIn(owner.getUser().getClientId(), owner.getClientSecret());
        data().post("/buckets", "name", "of-the-staff");
        SampleData data = data();
        data.post("/access/roles", "name", "staff");
        data.post("/access/roles/staff/trust", "document", """
                {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": {"Federated": "ldap"},
                  "Action": "sts:AssumeRoleWithLDAPIdentity"}]}""");
        data.post("/access/roles/staff", "action", "attach", "value", "arn:aws:iam::aws:policy/AmazonS3FullAccess");
        context.clearCookies();

        page.navigate("/buckets/of-the-staff");
        link("Sign in with name and password").click();
        page.getByLabel("Name").fill("grace");
        page.getByLabel("Password").fill("wrong");
        click("Sign in");
        assertThat(page.getByRole(AriaRole.ALERT)).hasText("The name or the password is wrong.");
        page.getByLabel("Password").fill("compiler");
        click("Sign in");
        upload("hello.txt", "hello");
    }

    @Test
    void replicasBehindAProxyShareSessions(@TempDir Path proxyFolder) throws IOException, InterruptedException {
        assumeTrue(ConsoleProxy.isInstalled(), "this test needs nginx and OpenSSL");
        try (ConfigurableApplicationContext replica = new SpringApplicationBuilder(ConsoleApplication.class)
                        .properties("spring.config.name=console")
                        .run(
                                "--server.address=127.0.0.1",
                                "--server.port=0",
                                "--anvil.trusted-proxies=127.0.0.1",
                                "--anvil.console.cluster-secret=" + store.value("ANVIL_CLUSTER_SECRET"),
                                "--anvil.console.s3-endpoint=" + store.value("ANVIL_S3_ENDPOINT"),
                                "--anvil.console.api-endpoint=" + store.value("ANVIL_ENDPOINT"));
                ConsoleProxy proxy = ConsoleProxy.start(
                        proxyFolder,
                        URI.create(store.console()).getAuthority(),
                        "127.0.0.1:" + replica.getEnvironment().getRequiredProperty("local.server.port"))) {
            open(new Browser.NewContextOptions().setBaseURL(proxy.url()).setIgnoreHTTPSErrors(true));
            // nginx alternates between the replicas, so these requests are distributed over both.
            signInWithTheForm();
            createBucketInTheDialog("two-replicas");
            assertThat(context.cookies())
                    .anyMatch(cookie -> cookie.name.startsWith("__Host-")
                            && Boolean.TRUE.equals(cookie.secure)
                            && Boolean.TRUE.equals(cookie.httpOnly));
            upload("hello.txt", "hello");
            link("hello.txt").click();
            assertThat(content().locator("pre")).hasText("hello");
            page.navigate("/buckets");
            click("Sign out");
            assertThat(heading("Sign in")).isVisible();
            page.navigate("/buckets");
            assertThat(heading("Sign in")).isVisible();
        }
    }

    @Test
    void uploadsPreviewsSharesDeletesAndRestoresAFile() throws IOException, InterruptedException {
        signInWithTheForm();
        createBucketInTheDialog("journey");
        upload("notes.md", "# Minutes\n\nHello");
        link("notes.md").click();
        assertThat(content().locator("h1")).hasText("Minutes");

        click("Share");
        String url = page.getByLabel("The link", new Page.GetByLabelOptions().setExact(true))
                .inputValue();
        assertThat(page.getByText("Expires on")).isVisible();
        try (HttpClient anonymous = HttpClient.newHttpClient()) {
            assertThat(anonymous
                            .send(HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString())
                            .body())
                    .isEqualTo("# Minutes\n\nHello");
        }
        page.keyboard().press("Escape");

        link("journey").click();
        page.getByLabel("Select notes.md").check();
        click("Delete");
        assertThat(link("notes.md")).isHidden();
        click("Undo");
        assertThat(link("notes.md")).isVisible();
    }

    @Test
    void theNameOfAFileCannotAddToItsSuggestedCommand() {
        signIn();
        createBucket("quoted-names");
        upload("a';id;'.txt", "content");
        link("a';id;'.txt").click();

        assertThat(page.locator("main")).containsText("aws s3 cp 's3://quoted-names/a'\\'';id;'\\''.txt' . ");
    }

    @Test
    void renamesFilesAndDownloadsFoldersAsZip() throws IOException {
        signIn();
        createBucket("folders");
        page.navigate("/buckets/folders?prefix=2026/");
        upload("a.txt", "first");
        link("a.txt").click();
        page.getByLabel("More actions").click();
        click("Rename, copy or move");
        page.getByLabel("New path").fill("2026/summer/b.txt");
        click("Rename or move");
        assertThat(heading("b.txt")).isAttached();

        page.navigate("/buckets/folders");
        page.getByLabel("Select 2026").check();
        Download download = page.waitForDownload(() -> click("Download"));
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(download.path()))) {
            assertThat(zip.getNextEntry().getName()).isEqualTo("2026/summer/b.txt");
            assertThat(zip.readAllBytes()).asString().isEqualTo("first");
            assertThat(zip.getNextEntry()).isNull();
        }
    }

    @Test
    @RunsIn({Level.CI, Level.TRANSFERS})
    void largeUploadContinuesAfterAReload() throws IOException {
        int parts = (int) Math.ceilDiv(UPLOAD_BYTES, PART_BYTES);
        double limit = TIMEOUT_MILLIS + UPLOAD_BYTES / 2_000.0;
        signIn();
        createBucket("large");
        Path file = randomFile("film.bin", UPLOAD_BYTES);
        int awaited = Math.max(3, parts / 2);
        // With a route, Playwright would copy the bodies of all requests into this process.
        CDPSession blocking = context.newCDPSession(page);
        blocking.send("Network.enable");
        blocking.send(
                "Network.setBlockedURLs",
                JsonParser.parseString("{urls: ['*/uploads/*/" + (parts - 1) + "?*']}")
                        .getAsJsonObject());
        page.locator("summary", new Page.LocatorOptions().setHasText("Upload")).click();
        page.waitForResponse(
                response -> response.url().contains("/" + awaited + "?") && response.ok(),
                new Page.WaitForResponseOptions().setTimeout(limit),
                () -> page.waitForFileChooser(() -> click("Files")).setFiles(file));
        page.onDialog(Dialog::accept);
        page.reload();
        blocking.detach();
        assertThat(page.getByText("Interrupted")).isVisible();
        Set<String> sent = new HashSet<>();
        page.onRequest(request -> {
            if (request.method().equals("PUT")) {
                sent.add(request.url());
            }
        });
        page.waitForFileChooser(() -> click("Choose the file")).setFiles(file);
        assertThat(link("film.bin")).isVisible(new LocatorAssertions.IsVisibleOptions().setTimeout(limit));
        assertThat(sent)
                .as("only the missing parts are sent")
                .isNotEmpty()
                .hasSizeLessThan(Math.min(parts, parts - awaited + 5));
        link("film.bin").click();
        Download download = page.waitForDownload(
                new Page.WaitForDownloadOptions().setTimeout(limit),
                () -> link("Download").click());
        assertThat(Files.mismatch(download.path(), file)).isEqualTo(-1);
    }

    private static Path randomFile(String name, long size) throws IOException {
        Path file = folder.resolve(name);
        Random random = new Random(28);
        byte[] block = new byte[1 << 20];
        try (OutputStream out = Files.newOutputStream(file)) {
            for (long left = size; left > 0; left -= block.length) {
                random.nextBytes(block);
                out.write(block, 0, (int) Math.min(left, block.length));
            }
        }
        return file;
    }

    @Test
    void scriptsInNamesAndContentAreNotExecuted() {
        List<String> dialogs = new ArrayList<>();
        page.onDialog(dialog -> {
            dialogs.add(dialog.message());
            dialog.dismiss();
        });
        signIn();
        createBucket("hostile");
        String name = "<img src=x onerror=alert(1)>.html";
        upload(name, "text/html", "<script>alert(2)</script>".getBytes(StandardCharsets.UTF_8));
        upload("image.svg", "image/svg+xml", """
                <svg xmlns="http://www.w3.org/2000/svg"><script>alert(3)</script></svg>""".getBytes(StandardCharsets.UTF_8));
        link(name).click();
        assertThat(content().locator("pre")).hasText("<script>alert(2)</script>");
        page.navigate("/buckets/hostile/content?show=true&key=image.svg");
        problems.removeIf(problem -> problem.contains("sandboxed"));
        page.navigate("/buckets/hostile?prefix="
                + URLEncoder.encode("\"><script>alert(4)</script>/", StandardCharsets.UTF_8));
        assertThat(page.getByText("This folder is empty")).isVisible();
        assertThat(dialogs).isEmpty();
    }

    @Test
    void markdownRunsNoScriptAndLoadsNothing() {
        signIn();
        createBucket("markdown");
        upload("notes.md", """
                # Costs in $& and $'
                <script>alert(1)</script>

                Text <code><img/src=/loaded onerror=alert(2)// </code></pre>
                <meta http-equiv="refresh" content="0;url=/loaded">

                [script](javascript:alert(3)) ![outside](http://127.0.0.1:9/loaded) ![<img src=/loaded>](/loaded)
                [quoted](https://example.com/"onclick="a 'b" onclick="c') ![" onerror="d](data:image/png,)

                - [ ] open
                - [x] done

                | size |
                | ---- |
                | 12   |
                """);
        List<String> requests = new ArrayList<>();
        page.onRequest(request -> requests.add(request.url()));
        link("notes.md").click();

        assertThat(content().locator("h1")).hasText("Costs in $& and $'");
        assertThat(content().locator("li")).hasText(new String[] {"☐ open", "☑ done"});
        assertThat(content().locator("td")).hasText("12");
        assertThat(content().locator("article")).containsText("<script>alert(1)</script>");
        assertThat(content().locator("[href]:not(link)")).hasText("quoted");
        assertThat(content().locator("script, body meta, img:not([src^=data]), [onclick], [onerror]"))
                .hasCount(0);
        assertThat(page.locator("iframe")).hasAttribute("sandbox", "allow-popups allow-popups-to-escape-sandbox");
        assertThat(requests).noneMatch(url -> url.contains("loaded"));
        page.goBack();
        assertThat(page.getByLabel("Select notes.md")).isVisible();
    }

    /** Each of them would need gigabytes, minutes or a deep stack. */
    @Test
    void complexMarkdownIsShownAsText() {
        signIn();
        createBucket("complex");
        Map<String, String> files = Map.of(
                "wide.md", "|a".repeat(5_000) + "\n" + "|-".repeat(5_000) + "\n" + "a\n".repeat(5_000),
                "cells.md", "|a".repeat(50) + "\n" + "|-".repeat(50) + "\n" + ("|a".repeat(50) + "\n").repeat(1_500),
                "address.md", "[a]: http://host/" + "%".repeat(60_000) + "\n\n" + "[a] ".repeat(15_000),
                "quotations.md", ">".repeat(60_000));
        files.forEach(this::upload);
        for (String name : files.keySet()) {
            page.navigate("/buckets/complex/object?key=" + name);
            assertThat(page.locator("iframe")).isVisible();
            assertThat(content().locator("div > pre")).isVisible();
            page.waitForCondition(() -> page.workers().isEmpty());
        }
    }

    /** The attributes would create a bucket if htmx processed them. */
    @Test
    void contentOfUsersIsNeverAPartOfAPage() {
        signIn();
        createBucket("takeover");
        upload("handbook.txt", """
                <div id="page"><h1>Taken over</h1>
                <div hx-post="/buckets" hx-trigger="load" hx-vals='{"name": "created-by-content"}'></div></div>""");
        upload("notes.md", "text/markdown", """
                [handbook](/buckets/takeover/content?key=handbook.txt) and [site](https://example.com/)""".getBytes(StandardCharsets.UTF_8));
        link("notes.md").click();
        assertThat(content().getByText("handbook")).not().hasAttribute("href", Pattern.compile(".*"));
        assertThat(content().getByText("site")).hasAttribute("target", "_blank");
        assertThat(content().getByText("site")).hasAttribute("rel", Pattern.compile("noopener"));

        // As if a page had such a link after all. The second answer reaches htmx, but is not a page of the console.
        for (String address : List.of("/buckets/takeover/content?key=handbook.txt", "/imitation")) {
            page.route(
                    "**/imitation",
                    route -> route.fulfill(new Route.FulfillOptions()
                            .setContentType("text/html")
                            .setBody("<div id='page'><h1>Taken over</h1></div>")));
            page.evaluate("address => htmx.ajax('GET', address, {target: '#page', select: '#page'})", address);
            assertThat(heading("notes.md")).isAttached();
            assertThat(heading("Taken over")).hasCount(0);
        }
        page.navigate("/buckets");
        assertThat(link("takeover")).isVisible();
        assertThat(link("created-by-content")).hasCount(0);
    }

    /** Browsers send a cookie to all ports of a host. */
    @Test
    void aPublicPageCannotAddASession() {
        String session = sessionOfAttacker("adds-cookie");
        signInWithTheForm();
        openPublicPage("games", "document.cookie = 'anvil_console=" + session + "; path=/buckets'");
        assertThat(sessionCookies()).hasSize(2).contains(session);

        page.navigate("/buckets/games");
        assertThat(heading("Sign in")).isVisible();
        assertThat(sessionCookies()).isEmpty();
        signInWithTheForm();
        page.navigate("/buckets/games");
        assertThat(page.locator(".person-name"))
                .hasAttribute("title", Pattern.compile(store.value("AWS_ACCESS_KEY_ID")));
    }

    /** Browsers keep a limited number of cookies for a host. */
    @Test
    void aPublicPageCannotReplaceTheSession() {
        String session = sessionOfAttacker("replaces-cookie");
        signInWithTheForm();
        Page open = context.newPage();
        open.navigate("/buckets");
        openPublicPage("puzzles", """
                for (let i = 0; i < 400; i++) {
                  document.cookie = `c${i}=;path=/`;
                }
                document.cookie = 'anvil_console=%s;path=/buckets';""".formatted(session));
        assertThat(sessionCookies()).containsExactly(session);

        open.getByText("Create bucket").first().click();
        open.getByRole(AriaRole.DIALOG).getByLabel("Name").fill("in-foreign-account");
        open.getByRole(AriaRole.DIALOG).getByText("Create bucket").last().click();
        assertThat(open.getByLabel("Secret access key")).isVisible();
        assertThat(sessionCookies()).isEmpty();

        page.reload();
        assertThat(sessionCookies()).containsExactly(session);
        page.navigate("/buckets/puzzles?prefix=a/");
        assertThat(heading("Sign in")).isVisible();
        assertThat(sessionCookies()).isEmpty();
        page.getByLabel("Access key ID").fill(store.value("AWS_ACCESS_KEY_ID"));
        page.getByLabel("Secret access key").fill(store.value("AWS_SECRET_ACCESS_KEY"));
        click("Sign in");
        assertThat(page.locator(".person-name"))
                .hasAttribute("title", Pattern.compile(store.value("AWS_ACCESS_KEY_ID")));
        assertThat(page).hasURL(Pattern.compile("/buckets/puzzles\\?prefix=a/$"));
        page.navigate("/buckets");
        assertThat(link("in-foreign-account")).hasCount(0);
    }

    /** Signs another user in with a browser of its own, and returns the cookie. */
    private String sessionOfAttacker(String name) {
        UserWithSecret attacker = createUser(name, "default", "*|*");
        signInWithTheForm(attacker.getUser().getClientId(), attacker.getClientSecret());
        String session = sessionCookies().getFirst();
        context.close();
        open();
        return session;
    }

    private List<String> sessionCookies() {
        // Returns when the browser has stored the cookies that scripts have set.
        page.evaluate("document.cookie");
        return context.cookies().stream()
                .filter(cookie -> cookie.name.equals("anvil_console"))
                .map(cookie -> cookie.value)
                .toList();
    }

    /** Opens a public object with a script, which the signed-in person has stored. */
    private void openPublicPage(String bucket, String script) {
        SampleData data = data();
        data.post("/buckets", "name", bucket);
        data.put(
                bucket,
                "game.html",
                "text/html",
                ("<title>Game</title><script>" + script + "</script>").getBytes(StandardCharsets.UTF_8));
        data.post("/buckets/" + bucket + "/public", "open", "true");
        page.navigate(store.value("ANVIL_S3_ENDPOINT") + "/" + bucket + "/game.html");
        assertThat(page).hasTitle("Game");
    }

    /** The row of a setting, with its summary. */
    private Locator setting(String title) {
        return page.locator(
                ".setting-row",
                new Page.LocatorOptions().setHas(page.getByText(title, new Page.GetByTextOptions().setExact(true))));
    }

    private void openSetting(String title) {
        setting(title).click();
        assertThat(setting(title)).hasAttribute("aria-expanded", "true");
    }

    private void saveJson(String document) {
        page.getByText("Edit as JSON").click();
        json().fill(document);
        click("Save JSON");
    }

    @Test
    void bucketSettingsAreFormsAndJson() {
        signIn();
        createBucket("configured");
        link("Settings").click();

        assertThat(setting("Versioning")).containsText("On");
        openSetting("Versioning");
        page.getByLabel("Suspended").check();
        click("Save");
        assertThat(setting("Versioning")).containsText("Suspended");

        openSetting("Lifecycle");
        page.getByLabel("Keys that begin with").fill("logs/");
        page.getByLabel("Delete files").fill("30");
        click("Add rule");
        assertThat(page.getByText("Delete after 30 days.")).isVisible();
        saveJson(json().inputValue().replace("30", "7"));
        assertThat(page.getByText("Delete after 7 days.")).isVisible();
        click("Remove the rule");
        assertThat(setting("Lifecycle")).containsText("Off");

        openSetting("Tags");
        page.getByLabel("Tags").fill("team=research\nstage=production");
        click("Save");
        assertThat(setting("Tags")).containsText("stage=production");
        saveJson("{\"TagSet\": ");
        assertThat(page.getByRole(AriaRole.ALERT)).containsText("This is not valid JSON");

        openSetting("Policy");
        click("Refuse connections without TLS");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("can lock you out");
        clickInDialog("Cancel");
        click("Anyone may read the files");
        clickInDialog("Make public");
        assertThat(json()).hasValue(Pattern.compile("arn:aws:s3:::configured/\\*"));
        openSetting("Public access");
        click("Make private");
        click("Let anyone list and read the files");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("Make configured public?");
        assertThat(setting("Public access")).containsText("Private");
        clickInDialog("Make public");
        assertThat(setting("Public access")).containsText("no access key is needed");
    }

    @Test
    void websitesEventsAndAccessLogsAreSwitchedOnAndOff() {
        createPlainBucket("served").post("/buckets", "name", "served-logs");
        page.navigate("/buckets/served/settings/website");
        click("Switch on");
        assertThat(setting("Website")).containsText("On, with index.html");
        click("Switch off");
        assertThat(setting("Website")).containsText("Off");

        openSetting("Access logs");
        page.getByLabel("Bucket for the logs").fill("served-logs");
        click("Switch on");
        assertThat(setting("Access logs")).containsText("Stored in served-logs/served/");
        click("Switch off");
        assertThat(setting("Access logs")).containsText("Off");

        openSetting("Events");
        page.getByLabel("Name of the target").fill("shop");
        page.getByLabel("Keys that end with").fill(".json");
        click("Add rule");
        assertThat(page.locator(".rules")).containsText("suffix .json");
        click("Remove the rule");
        assertThat(setting("Events")).containsText("Off");
    }

    private String stored(String bucket, String key) {
        return page.request()
                .get(store.console() + "/buckets/" + bucket + "/content?key=" + key)
                .text();
    }

    @Test
    void filesAreReplacedOnlyAfterAQuestion() {
        SampleData data = createPlainBucket("asked", "a.txt");

        chooseUpload("Files").setFiles(new FilePayload[] {text("a.txt", "new"), text("b.txt", "new")});
        clickInDialog("Skip");
        assertNames("a.txt", "b.txt");
        assertThat(page.locator("#usage")).containsText("2 files");
        assertThat(stored("asked", "a.txt")).isEqualTo("a.txt");

        click("Menu of b.txt");
        click("Rename");
        page.getByLabel("New name").fill("a.txt");
        clickInDialog("Rename");
        assertThat(page.getByText("exists already in asked")).isVisible();
        assertThat(stored("asked", "a.txt")).isEqualTo("a.txt");
        clickInDialog("Replace");
        assertNames("a.txt");

        chooseUpload("Files").setFiles(text("a.txt", "newest"));
        page.waitForResponse("**/uploads/whole?*", () -> clickInDialog("Replace"));
        assertThat(stored("asked", "a.txt")).isEqualTo("newest");

        // The file appears between the check and the upload.
        page.route("**/uploads/existing", route -> route.fulfill(new Route.FulfillOptions().setBody("[]")));
        data.put("asked", "c.txt", "text/plain", "of a colleague");
        chooseUpload("Files").setFiles(text("c.txt", "mine"));
        assertThat(page.getByText("A file with this name exists already.")).isVisible();
        assertThat(stored("asked", "c.txt")).isEqualTo("of a colleague");
    }

    @Test
    void reloadDuringTheUploadOfAFolderReportsTheMissingFiles() throws IOException {
        Path trip = Files.createDirectory(folder.resolve("trip"));
        for (String name : List.of("a", "b", "late-1", "late-2", "late-3")) {
            Files.writeString(trip.resolve(name), name);
        }
        createPlainBucket("reloaded");
        Pattern late = Pattern.compile("uploads/whole.*late");
        page.route(late, Route::abort);
        page.waitForFileChooser(() -> click("Upload a folder")).setFiles(trip);
        assertThat(page.locator(".transfers")).containsText("2 done");
        assertThat(heading("This bucket is empty")).hasCount(0);
        // Otherwise the page could repeat a request while it is unloaded, which the route might not see.
        click("Pause");
        assertThat(page.locator(".transfers")).containsText("Paused");

        page.onDialog(Dialog::accept);
        page.reload();
        page.unroute(late);
        assertThat(page.getByText("3 of 5 files are missing")).isVisible();
        page.waitForFileChooser(() -> click("Choose the folder again")).setFiles(trip);

        assertThat(page.locator(".transfers")).containsText("Uploaded 3 files");
        assertThat(page.locator(".folder-table td.number")).containsText("5 files");
        page.reload();
        assertThat(page.evaluate("localStorage.getItem('anvil.batches')")).isNull();
    }

    /** The file is larger than what the server reads of a refused request by itself. */
    @Test
    void fullQuotaIsNamed() {
        createPlainBucket("limited").post("/buckets/limited/settings/quota", "size", "1KiB");

        chooseUpload("Files").setFiles(new FilePayload("large.bin", "", new byte[4 << 20]));

        assertThat(page.locator(".transfers")).containsText("The quota is used up");
    }

    @Test
    void theFormOfATenantSetsItsLimits() {
        signIn();
        data().post("/access/tenants", "name", "restricted");
        data().post("/admin/tenants/restricted/quota", "maxHistory", "7d", "maxLock", "");

        page.navigate("/access/tenants?q=restricted");
        page.getByLabel("Actions for restricted").click();
        page.getByText("Change quota").click();

        assertThat(page.getByLabel("Longest history")).hasValue("7 days");
        assertThat(page.getByLabel("Longest lock")).isEmpty();
        assertThat(page.locator("#quota")).containsText("count towards the quota");
    }

    @Test
    void quotaFormsAskIfHistoryIsAtStake() {
        createPlainBucket("squeezed", "a.txt").put("squeezed", "a.txt", "text/plain", "newer");
        Locator question = page.locator(".dialog-question");

        page.navigate("/buckets/squeezed/settings/quota");
        page.locator("input[name=size]").fill("1GiB");
        click("Save");
        assertThat(question).containsText("deleted for good");
        click("Change");
        assertThat(page.getByLabel("Used part of the quota")).isVisible();

        page.navigate("/access/tenants?q=default");
        page.getByLabel("Actions for default").click();
        page.getByText("Change quota").click();
        clickInDialog("Save");
        assertThat(question).containsText("longest history is deleted for good");
        click("Change");
        assertThat(page.getByLabel("Longest history")).isHidden();
    }

    @Test
    void filtersFindPresentAndDeletedFiles() throws IOException {
        SampleData data = createPlainBucket("sieve", "2026/notes.txt");
        data.put("sieve", "2026/Lake.jpg", "image/jpeg", SampleData.photo(0));

        click("Filters");
        page.getByLabel("Content type").fill("image/*");
        page.getByLabel("Newer than").fill("soon");
        clickInDialog("Search");
        assertThat(page.getByText("'soon' is not valid")).isVisible();
        page.getByLabel("Newer than").fill("1d");
        clickInDialog("Search");
        assertNames("Lake.jpg");
        assertThat(page.getByText("Found 1 file with")).isVisible();

        page.getByLabel("Search by name").fill("*.txt");
        assertThat(heading("No file matches")).isVisible();
        link("Reset").click();
        assertNames("notes.txt");

        data.delete("sieve", List.of("2026/Lake.jpg"));
        page.navigate("/buckets/sieve?deleted=true&larger=1");
        assertThat(page.locator(".entry .name")).hasText("Lake.jpg");
    }

    @Test
    void filesAreFoundShownAsThumbnailsAndLinked() throws IOException {
        SampleData data = createPlainBucket("gallery", "2026/summer/notes.txt");
        data.put("gallery", "2026/summer/Lake.jpg", "image/jpeg", SampleData.photo(0));
        context.grantPermissions(List.of("clipboard-read", "clipboard-write"));

        page.getByLabel("Search by name").fill("lake");
        assertNames("Lake.jpg");
        assertThat(page.getByText("Searched all 2 files of this bucket")).isVisible();
        assertThat(page.locator(".thumb img")).hasAttribute("src", Pattern.compile("^data:image/"));
        click("Copy a link to Lake.jpg");
        assertThat(page.getByText("Copied a link")).isVisible();
        assertThat(page.request()
                        .get(String.valueOf(page.evaluate("navigator.clipboard.readText()")))
                        .body())
                .isEqualTo(SampleData.photo(0));

        link("Lake.jpg").click();
        assertThat(link("Next file")).isVisible();
        page.keyboard().press("ArrowRight");
        assertThat(heading("notes.txt")).isAttached();
        assertThat(link("Previous file")).isVisible();
        page.waitForLoadState();
        page.keyboard().press("Control+k");
        page.getByRole(AriaRole.COMBOBOX).fill("summ");
        assertThat(page.getByRole(AriaRole.OPTION).first()).containsText("gallery/2026/");
        page.keyboard().press("Enter");
        assertNames("Lake.jpg", "notes.txt");
    }

    @Test
    void paletteListsASettingOnceAndThenAsksForTheBucket() {
        createPlainBucket("palette-one");
        data().post("/buckets", "name", "palette-two");
        page.navigate("/buckets/palette-one?at=never");
        assertThat(heading("palette-one has no snapshot or history at never")).isVisible();
        page.navigate("/buckets/palette-none");
        assertThat(heading("There is no bucket palette-none")).isVisible();
        link("Go to the buckets").click();
        assertThat(link("palette-two")).isVisible();

        page.keyboard().press("Control+k");
        page.getByRole(AriaRole.COMBOBOX).fill("lifecy");
        Locator settings = page.locator("[data-title=Settings]").getByRole(AriaRole.OPTION);
        assertThat(settings).hasCount(1);
        settings.click();
        page.keyboard().type("palette-t");
        assertThat(settings).hasText("Lifecycle of palette-two");
        page.keyboard().press("Enter");
        assertThat(page).hasURL(Pattern.compile("/buckets/palette-two/settings/lifecycle$"));
    }

    @Test
    void pageOfAUserShowsThePermissionsOfTheGroups() {
        signIn();
        data().post("/access/groups", "name", "editors");
        data().post("/access/groups/editors", "action", "attach", "value", "arn:aws:iam::aws:policy/IAMReadOnlyAccess");
        data().post("/access/groups/editors/grants", "level", "WRITE", "bucket", "articles", "folder", "drafts");
        data().post("/access/users", "name", "editor");
        data().post("/access/users/editor", "action", "join", "value", "editors");

        page.navigate("/access/users/editor");
        assertThat(page.locator("li", new Page.LocatorOptions().setHasText("From the group editors")))
                .containsText(new String[] {"IAMReadOnlyAccess", "May read and write articles/drafts/"});
    }

    @Test
    void deletedFilesCanBeFoundAndRestored() {
        signIn();
        createBucket("recycled", "a.txt");
        upload("b.txt", "a longer text");
        page.getByLabel("Select a.txt").check();
        click("Delete");
        assertThat(link("a.txt")).isHidden();

        page.getByLabel("Deleted files").click();
        assertThat(link("a.txt")).isVisible();
        assertThat(link("b.txt")).isHidden();
        assertThat(page.getByText("You are looking at deleted files")).isVisible();
        page.getByLabel("Select a.txt").check();
        click("Restore");
        assertThat(heading("No deleted files")).isVisible();

        page.getByLabel("Deleted files").click();
        assertThat(page.locator("a.name")).hasText(new String[] {"a.txt", "b.txt"});
        assertThat(page.locator(".folder-table time").first()).hasText(Pattern.compile("just now|ago"));
        assertThat(page.locator(".folder-table time").first())
                .hasAttribute("title", Pattern.compile("\\d:\\d\\d:\\d\\d"));
        link("Size").click();
        assertThat(page.locator("a.name")).hasText(new String[] {"b.txt", "a.txt"});
    }

    /** Creates a bucket without versioning that has text files with their key as content. */
    private SampleData createPlainBucket(String name, String... keys) {
        signIn();
        data().post("/buckets", "name", name);
        fillAndOpen(name, keys);
        return data();
    }

    private void assertNames(String... names) {
        assertThat(page.locator("a.name")).hasText(names);
    }

    private void clickInDialog(String button) {
        page.getByRole(AriaRole.DIALOG)
                .getByRole(
                        AriaRole.BUTTON,
                        new Locator.GetByRoleOptions().setName(button).setExact(true))
                .click();
    }

    @Test
    void deletionWithoutVersioningCanBeUndone() {
        SampleData data = createPlainBucket("undone", "a.txt", "b.txt", "docs/c.txt", "docs/earlier.txt");
        data.delete("undone", List.of("docs/earlier.txt"));
        page.getByLabel("Select a.txt").check();
        page.getByLabel("Select docs").check();
        click("Delete");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("can be restored from the history");
        clickInDialog("Delete");
        assertNames("b.txt");
        click("Undo");
        assertNames("docs", "a.txt", "b.txt");
        link("docs").click();
        assertNames("c.txt");

        link("c.txt").click();
        page.getByLabel("More actions").click();
        click("Delete");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("from the history for 1 day");
        clickInDialog("Delete");
        assertThat(heading("This folder is empty")).isVisible();
        click("Undo");
        assertNames("c.txt");
    }

    @Test
    void deletedFilesOfTheHistoryAreRestoredInOneChange() {
        String[] keys =
                IntStream.range(10, 35).mapToObj(number -> "logs/" + number).toArray(String[]::new);
        createPlainBucket("emptied", keys).delete("emptied", List.of("logs/"));
        page.getByLabel("Deleted files").click();
        assertThat(page.locator("a.name")).hasText(keys);
        page.getByLabel("Select all").check();
        click("Restore");
        assertThat(page.getByText("Restored 25 files")).isVisible();
        page.navigate("/buckets/emptied/settings/history");
        assertThat(page.locator(".entries li")).containsText("25 added");
    }

    @Test
    void restoreOfUnencryptedFilesIntoABucketWithEncryptionNeedsConsent() {
        SampleData data = createPlainBucket("stricter", "a.txt");
        String before = data.now("stricter");
        data.delete("stricter", List.of("a.txt"));
        data.post("/buckets/stricter/settings/encryption", "algorithm", "AES256");

        page.navigate("/buckets/stricter?at=" + before);
        click("Restore the bucket");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("1 not encrypted as required");
        clickInDialog("Restore");
        clickInDialog("Accept");

        assertThat(page.getByText("Restored 1 file")).isVisible();
    }

    @Test
    void pastCanBeBrowsedDownloadedAndRestored() throws IOException {
        SampleData data = createPlainBucket("earlier", "docs/a.txt", "docs/b.txt");
        String before = data.now("earlier");
        data.put("earlier", "docs/a.txt", "text/plain", "overwritten");
        data.delete("earlier", List.of("docs/b.txt"));

        page.navigate("/buckets/earlier?at=" + before);
        assertThat(page.getByText("You are looking at the past")).isVisible();
        assertThat(page.getByText("Upload")).hasCount(0);
        assertThat(page.locator(".later-change")).hasText("Changed since then");
        link("docs").click();
        assertNames("a.txt", "b.txt");
        assertThat(page.locator(".later-change")).hasText(new String[] {"Replaced since then", "Deleted since then"});
        link("a.txt").click();
        assertThat(content().locator("pre")).hasText("docs/a.txt");
        assertThat(page.waitForDownload(() -> link("Download").click()).path()).hasContent("docs/a.txt");

        link("docs").click();
        page.getByLabel("Select b.txt").check();
        click("Restore");
        assertThat(page.getByText("Restored 1 file")).isVisible();
        assertThat(page.getByText("You are looking at the past")).hasCount(0);
        assertNames("a.txt", "b.txt");
        link("a.txt").click();
        assertThat(content().locator("pre")).hasText("overwritten");
    }

    @Test
    void massDeletionIsShownWithAButtonThatUndoesIt() throws SQLException {
        List<String> keys = IntStream.range(100, 220).mapToObj(i -> i + ".txt").toList();
        SampleData data = createPlainBucket("cleared", keys.toArray(String[]::new));
        try (S3Client job = data.writer("cleanup-job", "cleared")) {
            List<ObjectIdentifier> all = keys.stream()
                    .map(key -> ObjectIdentifier.builder().key(key).build())
                    .toList();
            job.deleteObjects(request -> request.bucket("cleared").delete(delete -> delete.objects(all)));
        }
        data.put("cleared", "0-new.txt", "text/plain", "of a colleague");
        data.put("cleared", "101.txt", "text/plain", "of a colleague");
        // The upkeep would do this within half a minute.
        execute("begin; lock usage_delta; select fold_usage(1000000); commit;"
                + " select examine_removals(buckets_to_examine())");

        page.reload();
        assertThat(page.getByText("120 files were deleted or overwritten")).isVisible();
        link("Home").click();
        assertThat(page.locator(".findings code")).containsText(new String[] {"anvil history cleared"});
        page.getByText("120 objects in cleared were deleted or overwritten").click();
        click("Undo");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("the changes by cleanup-job");
        clickInDialog("Undo");

        assertThat(page.getByText("Undid the changes of 119 files. Skipped 1 file"))
                .isVisible();
        assertThat(link("100.txt")).isVisible();
        assertThat(link("0-new.txt")).isVisible();
        assertThat(page.getByText("That is unusual")).hasCount(0);

        keys.forEach(key -> data.put("cleared", key, "text/plain", "on purpose"));
        execute("begin; lock usage_delta; select fold_usage(1000000); commit;"
                + " select examine_removals(buckets_to_examine())");
        page.reload();
        click("Dismiss the warning");
        assertThat(page.getByText("That is unusual")).hasCount(0);
    }

    @Test
    void undoByAuthorKeepsTheWorkOfOthersAndCanBeUndone() {
        SampleData data = createPlainBucket("shared-work", "deleted.txt", "repaired.txt");
        try (S3Client agent = data.writer("wild+agent", "shared-work")) {
            agent.deleteObject(request -> request.bucket("shared-work").key("deleted.txt"));
            for (String key : List.of("junk.txt", "repaired.txt")) {
                agent.putObject(request -> request.bucket("shared-work").key(key), RequestBody.fromString("junk"));
            }
        }
        data.put("shared-work", "repaired.txt", "text/plain", "by hand");
        Locator dialog = page.getByRole(AriaRole.DIALOG);

        page.navigate("/buckets/shared-work/activity");
        click("Undo by author");
        page.getByLabel("User, role or access key").fill("wild+agent");
        clickInDialog("Preview");
        assertThat(dialog.locator("td .badge")).hasText(new String[] {"Conflict", "Will bring back", "Will delete"});
        assertThat(dialog).containsText("1 to bring back");
        page.getByLabel("Keep the files").check();
        assertThat(dialog.locator("td .badge")).hasText(new String[] {"Conflict", "Will bring back"});
        assertThat(page.locator(".htmx-settling")).hasCount(0);
        page.getByLabel("Keep the files").uncheck();
        assertThat(dialog).containsText("junk.txt");
        clickInDialog("Undo");
        page.locator(".notice").getByText("Undo").click();
        assertThat(page.getByText("Put back 2 files")).isVisible();
        page.navigate("/buckets/shared-work");
        assertNames("junk.txt", "repaired.txt");

        data.put("shared-work", "later.txt", "text/plain", "of a colleague");
        page.navigate("/buckets/shared-work/settings/history");
        page.locator(".entries button").first().click();
        clickInDialog("Undo");
        assertNames("deleted.txt", "later.txt", "repaired.txt");
        link("repaired.txt").click();
        assertThat(content().locator("pre")).hasText("by hand");
    }

    @Test
    void undoOffersTheDeletionsAndKeepsTheUploadsBeforeThem() {
        SampleData data = createPlainBucket("synced", "deleted.txt", "kept.txt");
        data.delete("synced", List.of("deleted.txt"));
        Locator plan = page.getByRole(AriaRole.DIALOG).locator("td .badge");

        assertThat(link("Undo and activity")).hasText("Undo");
        link("Undo and activity").click();
        page.locator(".bursts button").first().click();
        assertThat(plan).hasText(new String[] {"Will bring back"});
        assertThat(page.locator(".htmx-settling")).hasCount(0);
        page.getByLabel("Keep the files").uncheck();
        assertThat(plan).hasText(new String[] {"Will delete"});
        assertThat(page.locator(".htmx-settling")).hasCount(0);
        page.getByLabel("Keep the files").check();
        assertThat(plan).hasText(new String[] {"Will bring back"});
        clickInDialog("Undo");

        assertThat(page.getByText("Undid the changes of 1 file")).isVisible();
        page.navigate("/buckets/synced");
        assertNames("deleted.txt", "kept.txt");
    }

    @Test
    void feedSliderAndFilesNameTheAuthor() {
        String key = "a+b & c/<i>.txt";
        SampleData data = createPlainBucket("traced", key);
        link("a+b & c").click();
        assertNames("<i>.txt");
        link("Undo and activity").click();
        click("Switch on");
        assertThat(page.getByText("No events yet")).isVisible();
        data.put("traced", "elsewhere.txt", "text/plain", "in another folder");
        try (S3Client intern = data.writer("intern", "traced")) {
            intern.putObject(request -> request.bucket("traced").key(key), RequestBody.fromString("draft"));
            intern.deleteObject(request -> request.bucket("traced").key(key));
        }

        page.reload();
        assertThat(page.locator(".bursts")).containsText("intern wrote 1 file and deleted 1 file");
        assertThat(page.locator(".events tbody tr")).hasCount(2);
        assertThat(page.locator(".events tbody tr"))
                .containsText(new String[] {"Deleted " + key + " intern", "Written " + key + " intern"});

        page.navigate("/buckets/traced");
        page.getByTitle("intern wrote 1 file and deleted 1 file").click();
        assertNames("a+b & c", "elsewhere.txt");

        page.navigate("/buckets/traced?deleted=true");
        assertThat(page.locator(".deleter")).containsText("Deleted by intern");
        link(key).click();
        assertThat(page.locator(".edits li"))
                .containsText(new String[] {"Deleted by intern", "Replaced by intern", "Written by"});
        click("Restore the file");
        assertNames("<i>.txt");
    }

    @Test
    void aLongPreviewLoadsItsFurtherPages() throws SQLException {
        createPlainBucket("paged", "paged.txt");
        execute("""
                insert into object_version
                select copy.* from object_version o, generate_series(1, 1200) as i, jsonb_populate_record(
                    o::object_version, jsonb_build_object('key', 'many/' || i, 'blob_id', null, 'size', 0)) as copy
                where o.key = 'paged.txt'""");
        page.navigate("/buckets/paged/activity");

        page.locator(".bursts button").first().click();

        assertThat(page.locator("#restore")).containsText("1,201 to delete");
        assertThat(page.locator("#restore")).not().containsText("Comparing further files");
    }

    @Test
    void deletedTaskIsNoLongerCounted() throws SQLException {
        signIn();
        execute("GLOBAL_DATABASE_URL", """
                insert into task (type, region, subject, state, due, created)
                values (%d, 'elsewhere', 'abandoned', 'DEAD_LETTER', now(), now())""".formatted(TaskType.TASK_TYPE_EXPIRE_VALUE));
        page.navigate("/admin/tasks?state=dead-letter");
        Locator count = link("Apply lifecycle rules: 1 failed");
        assertThat(count).isVisible();

        page.locator("tr", new Page.LocatorOptions().setHasText("Bucket abandoned"))
                .getByTitle("Delete the task")
                .click();
        clickInDialog("Delete");

        assertThat(count).hasCount(0);
    }

    @Test
    void sliderMovesBetweenThePastAndThePresent() {
        createPlainBucket("slid", "a.txt");
        Locator slider = page.getByRole(AriaRole.SLIDER);
        // The script of the slider is loaded after the page.
        assertThat(slider).hasAttribute("aria-valuetext", "Now");
        slider.press("Home");
        assertThat(page.getByText("You are looking at the past")).isVisible();
        assertThat(slider).hasAttribute("aria-valuetext", Pattern.compile("ago"));
        assertThat(slider).isFocused();
        slider.press("End");
        assertThat(page.getByText("You are looking at the past")).hasCount(0);
        assertNames("a.txt");
    }

    @Test
    void snapshotsAreCreatedRestoredLockedAndDeleted() {
        SampleData data = createPlainBucket("snapped", "a.txt");
        link("Snapshots").click();
        for (String name : List.of("clean", "spare")) {
            click("Create snapshot");
            page.getByLabel("Name").fill(name);
            clickInDialog("Create");
            assertThat(link(name)).isVisible();
        }
        click("Delete spare");
        clickInDialog("Delete");
        assertNames("clean");
        click("Lock clean");
        page.getByLabel("Locked until").fill(SampleData.inThreeMonths());
        clickInDialog("Lock");
        assertThat(page.getByLabel("Delete clean")).isDisabled();

        data.put("snapped", "b.txt", "text/plain", "later");
        link("clean").click();
        assertNames("a.txt");
        click("Restore the bucket");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("1 to delete");
        clickInDialog("Restore");
        assertThat(page.getByText("You are looking at the past")).hasCount(0);
        assertNames("a.txt");
        data.put("snapped", "c.txt", "text/plain", "after the restore");
        click("Undo");
        assertNames("a.txt", "b.txt", "c.txt");
    }

    @Test
    void branchWithAConflictIsReviewedAndMerged() {
        SampleData data = createPlainBucket("trunk", "a.txt");
        link("Branches").click();
        click("Create branch");
        page.getByLabel("Name").fill("trunk-draft");
        clickInDialog("Create");
        assertThat(page.getByText("This is a branch of")).isVisible();
        upload("b.txt", "new");
        data.put("trunk-draft", "a.txt", "text/plain", "draft");
        data.put("trunk", "a.txt", "text/plain", "hotfix");

        link("Review changes").click();
        assertThat(page.locator("main tbody tr")).containsText(new String[] {"Conflict", "b.txt"});
        click("Merge");
        page.getByLabel("Overwrite 1 file").check();
        click("Merge now");
        assertThat(heading("trunk")).isAttached();
        assertNames("a.txt", "b.txt");
        link("a.txt").click();
        assertThat(content().locator("pre")).hasText("draft");

        page.navigate("/buckets/trunk-draft/merge");
        assertThat(heading("Nothing to merge")).isVisible();
        click("Delete branch");
        clickInDialog("Delete");
        assertThat(heading("No branches yet")).isVisible();
    }

    @Test
    void deletionIsFinalIfTheHistoryIsOff() {
        createPlainBucket("forgetful", "a.txt");
        page.navigate("/buckets/forgetful/settings/history");
        page.getByLabel("Keep deleted and overwritten files").selectOption("0");
        click("Save");
        assertThat(page.getByText("Only snapshots can be restored")).isVisible();
        link("forgetful").click();
        page.getByLabel("Select a.txt").check();
        click("Delete");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("This cannot be undone");
    }

    @Test
    void deletedBucketReturnsWithItsFiles() {
        createPlainBucket("dropped", "a.txt").delete("dropped", List.of("a.txt"));
        page.reload();
        click("Delete this bucket");
        click("Restore dropped");
        assertThat(heading("dropped")).isAttached();
        assertNames("a.txt");
    }

    @Test
    void comparesRestoresAndDeletesVersions() {
        signIn();
        createBucket("drafts");
        SampleData data = data();
        data.put("drafts", "plan.txt", "text/plain", "title\nfirst draft\n");
        data.put("drafts", "plan.txt", "text/plain", "title\nsecond draft\n");
        page.reload();
        link("plan.txt").click();
        assertThat(content().locator("pre")).containsText("second draft");
        link("Changes of this version").click();
        assertThat(content().locator(".diff-removed")).hasText("first draft");
        assertThat(content().locator(".diff-added")).hasText("second draft");

        click("Restore the earlier version");
        assertThat(content().locator("pre")).containsText("first draft");
        assertThat(page.locator(".timeline:not(.edits) li"))
                .containsText(new String[] {"Version 3", "Version 2", "Version 1"});
        page.getByLabel("Delete this version").last().click();
        click("Delete");
        assertThat(page.locator(".timeline:not(.edits) li")).hasCount(2);
    }

    @Test
    void editsMetadataAndTags() {
        signIn();
        createBucket("labelled", "notes.txt");
        link("notes.txt").click();
        page.getByLabel("Edit the tags").click();
        page.getByLabel("One tag in each line").fill("stage=draft");
        click("Save");
        assertThat(page.getByText("stage = draft")).isVisible();

        page.getByLabel("Edit the metadata").click();
        Locator dialog = page.getByRole(AriaRole.DIALOG);
        assertThat(dialog).containsText("creates a new version");
        dialog.getByLabel("Content type").fill("text/markdown");
        dialog.getByLabel("Cache control").fill("max-age=60");
        dialog.getByLabel("Your own metadata").fill("author=Ada");
        click("Save");
        assertThat(page.locator(".facts")).containsText("text/markdown");
        assertThat(page.locator(".facts")).containsText("max-age=60");
        assertThat(page.locator(".facts")).containsText("Ada");
        assertThat(page.getByText("stage = draft")).isVisible();
        assertThat(content().locator("pre")).hasText("notes.txt");
    }

    /** The setting as the AWS CLI takes it. */
    private Locator json() {
        return page.getByLabel("The setting as JSON");
    }

    @Test
    void readOnlyUserSeesOnlyPermittedActions() {
        signIn();
        createBucket("read-only");
        upload("q3.txt", "fine");
        List<String> reader = createUserWithPolicy("reads-and-lists", "AmazonS3ReadOnlyAccess");
        List<String> objectReader = createUserWithPolicy("reads-objects", "readonly");
        signIn(reader.get(0), reader.get(1));
        page.navigate("/buckets");
        assertNoChanges();

        page.navigate("/buckets/read-only");
        assertThat(link("q3.txt")).isVisible();
        page.getByLabel("Select q3.txt").check();
        assertThat(page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Download")))
                .isVisible();
        assertNoChanges();
        link("q3.txt").click();
        assertThat(content().locator("pre")).hasText("fine");
        assertNoChanges();
        for (BucketSettingDocument setting : BucketSettingDocument.values()) {
            page.navigate("/buckets/read-only/settings/" + setting.path());
            assertThat(heading("Settings")).isVisible();
            assertNoChanges();
        }

        signIn(objectReader.get(0), objectReader.get(1));
        page.navigate("/buckets");
        assertThat(link("read-only")).hasCount(0);
        assertNoChanges();
        page.navigate("/buckets/read-only/object?key=q3.txt");
        assertThat(content().locator("pre")).hasText("fine");
        assertNoChanges();
    }

    /** Returns the access key of a new user with this managed policy. */
    private List<String> createUserWithPolicy(String name, String policy) {
        SampleData data = data();
        data.post("/access/users", "name", name);
        data.post("/access/users/" + name, "action", "attach", "value", "arn:aws:iam::aws:policy/" + policy);
        page.navigate("/access/users/" + name);
        click("Create key");
        assertThat(page.getByText("It is not shown again")).isVisible();
        return page.locator("main code").allTextContents();
    }

    /** Only buttons that read or copy something are left. */
    private void assertNoChanges() {
        Locator changes = page.locator("main summary:not(.as-json *), main button:not([data-copy], [data-act=download],"
                + " [data-link], [data-act=link], [data-act=path], [data-menu], [data-view], [data-whole],"
                + " [data-dialog=share], [data-dialog=choose-time], [data-dialog=filters], dialog *)");
        assertThat(changes.evaluateAll("buttons => buttons.map(button => button.outerHTML)"))
                .as("buttons on %s", page.url())
                .isEqualTo(List.of());
    }

    @Test
    void filesCanBeManagedWithTheKeyboard() {
        signIn();
        createBucket("keyboard");
        upload("a.txt", "first");
        upload("b.txt", "second");
        page.keyboard().press("ArrowDown");
        page.keyboard().press("ArrowDown");
        assertThat(link("b.txt")).isFocused();
        page.keyboard().press("x");
        assertThat(page.getByLabel("Select b.txt")).isChecked();
        // The bucket keeps versions, so nothing is asked and the deletion can be undone.
        page.keyboard().press("Delete");
        assertThat(link("b.txt")).hasCount(0);
        // It is hidden while files are selected.
        Locator filter = page.getByLabel("Search by name");
        assertThat(filter).isVisible();
        page.keyboard().press("/");
        assertThat(filter).isFocused();
        page.keyboard().type("a");
        assertThat(link("a.txt")).isVisible();
    }

    @Test
    void creatingAnExistingBucketDoesNotChangeIt() {
        signIn();
        SampleData data = data();
        data.post("/buckets", "name", "unversioned");
        page.navigate("/buckets");
        click("Create bucket");
        page.getByRole(AriaRole.DIALOG).getByLabel("Name").fill("unversioned");
        page.getByRole(AriaRole.DIALOG).getByText("Create bucket").last().click();
        assertThat(page.getByRole(AriaRole.DIALOG).getByRole(AriaRole.ALERT))
                .containsText("The bucket unversioned exists already");
        page.navigate("/buckets/unversioned/settings/versioning");
        assertThat(json()).hasValue("");
    }

    /** A page of the folder has 100 files. */
    @Test
    void selectAllSelectsTheWholeFolder() throws IOException {
        signIn();
        data().post("/buckets", "name", "many-files", "versions", "true");
        SampleData data = data();
        for (int number = 0; number < 130; number++) {
            data.put("many-files", "file-" + number, "", new byte[1]);
        }
        page.setViewportSize(390, 800);
        page.navigate("/buckets/many-files");
        assertThat(Objects.requireNonNull(page.getByLabel("Menu of file-0").boundingBox()).x)
                .as("the columns fill the table of a phone")
                .isGreaterThan(300);

        page.getByLabel("Select all").check();
        assertThat(page.locator(".selection-count")).hasText("100 selected");
        click("Select all 130 files");
        try (ZipFile zip =
                new ZipFile(page.waitForDownload(() -> click("Download")).path().toFile())) {
            assertThat(zip.size()).isEqualTo(130);
        }
        click("Delete");
        clickInDialog("Delete");
        assertThat(heading("This bucket is empty")).isVisible();
    }

    @Test
    void manyBucketsCanBeSearched() {
        try (GatewayConnection api = store.api()) {
            for (int number = 0; number < 12; number++) {
                var _ = api.buckets()
                        .createBucket(CreateBucketRequest.newBuilder()
                                .setBucketName("many-" + number)
                                .build());
            }
        }
        signIn();
        page.navigate("/buckets");
        page.getByLabel("Search for buckets").fill("many-11");
        assertThat(page.locator("#buckets tbody tr")).hasCount(1);
        assertThat(link("many-11")).isVisible();
    }

    @Test
    void userOfAnotherTenantSeesNoBuckets() {
        signIn();
        data().post("/buckets", "name", "ours");
        UserWithSecret otherUser = createUser("other-user", "other-tenant", "*|*");
        signIn(otherUser.getUser().getClientId(), otherUser.getClientSecret());
        page.navigate("/buckets");
        assertThat(heading("No buckets yet")).isVisible();
        page.navigate("/buckets/ours");
        assertThat(heading("You do not have permission")).isVisible();
    }

    @Test
    void administratorSeesHealthTrafficAndNodes() throws IOException {
        signIn();
        createBucket("posters");
        createBucket("newer-than-posters");
        page.navigate("/buckets/posters");
        assertThat(page.locator(".person")).containsText("admin");
        try (GatewayConnection server = store.api()) {
            var _ = server.administration()
                    .buckets()
                    .setBucketPublicAccess(SetBucketPublicAccessRequest.newBuilder()
                            .setName("posters")
                            .setPublic(true)
                            .build());
        }
        page.route("**/home/traffic?*", Route::abort);
        link("Home").click();
        assertThat(page.getByText("The charts are not up to date")).isVisible();
        page.unroute("**/home/traffic?*");
        assertThat(page.locator(".findings")).containsText("Anvil runs on a single disk");
        assertThat(page.locator(".changes li").first()).containsText("admin made posters public");
        assertThat(page.locator(".changes time").first()).hasText(Pattern.compile("just now|ago"));
        assertThat(page.locator(".halves a.name").first()).hasText("posters");
        assertThat(page.evaluate("document.fonts.load('14px Inter').then(fonts => fonts.length)"))
                .isEqualTo(1);
        assertFreeSpaceIsThatOfTheDisk();
        assertThat(page.locator("[data-series=reads] output"))
                .not()
                .hasText("–", new LocatorAssertions.HasTextOptions().setTimeout(SAMPLE_MILLIS));
        assertThat(page.getByText("The charts are not up to date")).isHidden();
        assertThat(link("Grafana")).hasAttribute("href", GRAFANA);
        link("Cluster").click();
        assertThat(page.locator(".drive")).hasCount(1);
        assertThat(page.getByText("Does not survive the loss of a disk")).isVisible();
        assertThat(page.locator("#catalogue"))
                .containsText(folder.resolve("data/postgres").toString());
        page.locator(".drive").click();
        assertThat(heading("The drive works")).isVisible();
        assertThat(page.locator(".facts"))
                .containsText(folder.resolve("data/drives/drive-1").toString());
        click("Remove");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("Its node has no other drive in service");
        page.keyboard().press("Escape");
        click("Replace");
        click("Release");
        assertThat(page.getByText("objects may depend on")).isVisible();
        page.navigate("/admin/cluster");
        click("Add a drive");
        page.getByLabel("Mount point")
                .fill(folder.resolve("data/drives/drive-1").toString());
        click("Add");
        assertThat(page.getByText("The drive is in service")).isVisible();
        click("Add a node");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("Other machines cannot reach this node");
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("anvil join TOKEN");
        page.keyboard().press("Escape");
        click("Drain");
        Locator dialog = page.getByRole(AriaRole.DIALOG);
        assertThat(dialog).containsText("anvil admin nodes drain");
        assertThat(dialog).containsText("a drain does not move it");
        assertThat(dialog).containsText("No other node has a drive that takes shards");
        assertThat(dialog.getByText("Drain", new Locator.GetByTextOptions().setExact(true)))
                .isDisabled();
        page.navigate(dialog.locator("form").getAttribute("action") + "/retire");
        assertThat(page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Retire")))
                .isDisabled();
    }

    @Test
    void homeWithdrawsItsFindingsWhenItCannotBeRefreshed() {
        signIn();
        page.clock().install();
        page.navigate("/");
        assertThat(page.locator(".findings")).isVisible();
        page.route("**/home/status", route -> route.fulfill(new Route.FulfillOptions().setStatus(429)));
        page.clock().fastForward(10_000);
        assertThat(page.getByText("its health and its redundancy are unknown")).isVisible();
        assertThat(page.locator(".findings")).isHidden();
    }

    private static void execute(String sql) throws SQLException {
        execute("REGIONAL_DATABASE_URL", sql);
    }

    private static void execute(String databaseVariable, String sql) throws SQLException {
        PostgresUrl url = PostgresUrl.parse(databaseVariable, store.value(databaseVariable));
        try (Connection connection = DriverManager.getConnection(url.jdbcUrl(), url.user(), url.password());
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** The reserve is not free, and other programs write to the disk meanwhile. */
    private void assertFreeSpaceIsThatOfTheDisk() throws IOException {
        String[] shown = page.locator("#free-space").innerText().split(" ", -1);
        double bytes = Double.parseDouble(shown[0]) * Math.pow(1_024, "BKMGTP".indexOf(shown[1].charAt(0)));
        long free = Files.getFileStore(folder).getUsableSpace();
        assertThat(bytes).isBetween(0.98 * free - (4L << 30), 1.02 * free + (1L << 30));
    }

    @Test
    void administratorResumesTheRebalancing() throws SQLException {
        execute("""
                with added as (
                    insert into backup (name, place, newest_blob) values ('kept', '/backups', null_version())
                    returning number)
                insert into kept_blob select gen_random_uuid(), gen_random_uuid(), number from added""");
        try (GatewayConnection server = store.api()) {
            var _ = server.administration()
                    .tasks()
                    .pauseRebalancing(
                            PauseRebalancingRequest.newBuilder().setPaused(true).build());
            signIn();
            page.navigate("/admin/cluster");
            assertThat(page.getByText("Rebalancing is paused")).isVisible();
            assertThat(page.locator("#rebalancing")).containsText("The used space includes moved and deleted");
            assertAccessible();
            click("Resume");
            assertThat(page.getByText("Rebalancing was resumed")).isVisible();
            assertThat(server.administration()
                            .tasks()
                            .getRebalancing(GetRebalancingRequest.getDefaultInstance())
                            .getState())
                    .isNotEqualTo(RebalancingState.REBALANCING_STATE_PAUSED);
        }
    }

    @Test
    void administratorManagesTheUsersOfAnotherTenant() {
        signIn();
        page.navigate("/access/users/admin");
        assertThat(page.getByText("Allows everything")).isVisible();
        link("Access").click();
        link("Tenants").click();
        click("Create tenant");
        page.getByRole(AriaRole.DIALOG).getByLabel("Name").fill("research");
        page.getByRole(AriaRole.DIALOG).getByText("Create tenant").last().click();
        assertThat(heading("No users yet")).isVisible();
        createUserInTheDialog("analyst", "READ", "samples", "");
        link("Done").click();

        assertThat(page.getByText("May read samples")).isVisible();
        assertMay("Allowed", "s3:GetObject", "samples/cat.jpg");
        assertMay("Denied", "s3:PutObject", "samples/cat.jpg");
        try (GatewayConnection api = store.api()) {
            var _ = api.administration()
                    .users()
                    .grantPolicy(PolicyRequest.newBuilder()
                            .setTenant("research")
                            .setUser("analyst")
                            .setPolicy(ShortPolicies.message(ShortPolicy.parse("object:delete|samples/*")))
                            .build());
        }
        page.reload();
        assertThat(page.getByText("Allows s3:DeleteObject, s3:DeleteObjectVersion on samples/*"))
                .isVisible();
        link("Audit log").click();
        page.getByLabel("Search").fill("research/analyst");
        assertThat(page.locator("#entries li")).hasCount(1);
        link("Cluster").click();
        link("Tasks").click();
        assertThat(page.getByLabel("State")).isVisible();
    }

    @Test
    void userWhoMayOnlyUploadHasAPage() {
        signIn();
        createBucket("inbox");
        link("Access").click();
        List<String> key = createUserInTheDialog("scanner", "UPLOAD", "inbox", "");
        signIn(key.get(0), key.get(1));
        page.navigate("/buckets");
        assertThat(page.getByText("Upload only")).isVisible();
        link("inbox").click();
        assertThat(heading("Upload files here")).isVisible();
        page.locator("summary", new Page.LocatorOptions().setHasText("Upload")).click();
        Response stored = page.waitForResponse(
                response -> response.url().contains("/uploads/whole"),
                () -> page.waitForFileChooser(() -> click("Files"))
                        .setFiles(new FilePayload("scan.txt", "text/plain", new byte[5])));
        assertThat(stored.ok()).isTrue();
    }

    /** Returns the access key and the secret. */
    private List<String> createUserInTheDialog(String name, String level, String bucket, String folder) {
        click("Create user");
        Locator dialog = page.getByRole(AriaRole.DIALOG);
        dialog.getByLabel("Name").fill(name);
        dialog.getByLabel("What is allowed").selectOption(level);
        dialog.getByLabel("Folder").fill(folder);
        dialog.getByLabel("Bucket").fill(bucket);
        assertThat(dialog.getByLabel("The resulting policy")).containsText("arn:aws:s3:::" + bucket + "/" + folder);
        dialog.getByText("Create user").last().click();
        assertThat(page.getByText("It is not shown again")).isVisible();
        return page.locator("main code").allTextContents();
    }

    @Test
    void userOfOneFolderFindsItAndADeniedRequestIsExplainedAndAllowed() throws IOException {
        signIn();
        createBucket("team-files");
        upload("rules.txt", "Be kind");
        link("Access").click();
        List<String> key = createUserInTheDialog("carla", "WRITE", "team-files", "carla");
        assertThat(Files.readString(
                        page.waitForDownload(() -> link("Download").click()).path()))
                .contains("AWS_SECRET_ACCESS_KEY=" + key.get(1));
        assertAccessible();

        signIn(key.get(0), key.get(1));
        page.navigate("/buckets");
        assertThat(link("Access")).hasCount(0);
        assertThat(link("Requests")).hasCount(0);
        link("team-files/carla/").click();
        upload("notes.txt", "Mine");
        assertThat(page.locator(".breadcrumbs a")).hasText(new String[] {"Buckets"});
        page.getByLabel("Search by name").fill("rules");
        assertThat(page.getByText("Searched 1 file of this folder")).isVisible();
        assertThat(link("Search the whole bucket")).hasCount(0);
        String rules = "/buckets/team-files/content?key=rules.txt";
        assertThat(page.request().get(rules).status()).isEqualTo(403);
        assertThat(page.request().get("/requests").status()).isEqualTo(403);

        signIn();
        page.navigate("/requests?user=carla");
        assertThat(page.locator(".request-what")).containsText(new String[] {"rules.txt", "notes.txt"});
        assertThat(page.locator(".request-table")).not().containsText(Pattern.compile("ListObjects|DescribeBucket"));
        page.locator("tr", new Page.LocatorOptions().setHasText("rules.txt"))
                .getByText("Why?")
                .click();
        assertThat(page.getByRole(AriaRole.DIALOG)).containsText("carla lacks s3:GetObject");
        assertAccessible();
        click("Allow this");
        assertThat(page.getByText("Allows s3:GetObject on team-files/rules.txt"))
                .isVisible();

        signIn(key.get(0), key.get(1));
        assertThat(page.request().get(rules).text()).isEqualTo("Be kind");
    }

    /** The other store is the same one, with another bucket. */
    @Test
    void replicatesABucketToAnotherStore() {
        signIn();
        createBucket("originals", "june.txt");
        link("Cluster").click();
        link("Second site").click();
        assertThat(heading("No bucket is replicated")).isVisible();
        click("Replicate a bucket");
        Locator dialog = page.getByRole(AriaRole.DIALOG);
        assertAccessible();
        dialog.getByLabel("Bucket").first().fill("originals");
        dialog.getByLabel("Address of the other store").fill(store.value("ANVIL_S3_ENDPOINT") + "/copies");
        dialog.getByLabel("Access key").fill(store.value("AWS_ACCESS_KEY_ID"));
        dialog.getByLabel("Secret key").fill("wrong");
        clickInDialog("Replicate");
        assertThat(dialog.getByRole(AriaRole.ALERT)).containsText("check the access key");
        dialog.getByLabel("Secret key").fill(store.value("AWS_SECRET_ACCESS_KEY"));
        dialog.getByText("Replicate").last().click();
        assertThat(page.getByText("up to date")).isVisible();
        assertAccessible();

        page.navigate("/buckets/copies");
        assertThat(link("june.txt")).isVisible();
        page.navigate("/buckets/originals/settings/replication");
        assertThat(page.getByText("Replicate to another site")).isVisible();
        link("Cluster").click();
        link("Second site").click();
        click("Stop the replication of originals to " + store.value("ANVIL_S3_ENDPOINT") + "/copies");
        click("Delete");
        assertThat(heading("No bucket is replicated")).isVisible();

        click("Add a target");
        dialog.getByLabel("Name of the target").fill("copies");
        dialog.getByLabel("Address of the other store").fill(store.value("ANVIL_S3_ENDPOINT"));
        dialog.getByLabel("Access key").fill(store.value("AWS_ACCESS_KEY_ID"));
        dialog.getByLabel("Secret key").fill(store.value("AWS_SECRET_ACCESS_KEY"));
        clickInDialog("Add");
        assertThat(page.locator("td.mono")).hasText("arn:aws:s3:::copies");
        assertAccessible();
        click("Delete the target copies");
        click("Delete");
        assertThat(page.locator("td.mono")).hasCount(0);
    }

    @Test
    void viewerSeesOnlyPermittedButtons() {
        UserWithSecret viewer = createUser("viewer", "default", AdminRole.ADMIN_ROLE_READ_ONLY_VIEWER, "*|*");
        signIn(viewer.getUser().getClientId(), viewer.getClientSecret());
        for (String path : List.of("/admin/cluster", "/access/tenants", "/admin/tasks", "/admin/replications")) {
            page.navigate(path);
            assertThat(page.locator("h1")).isVisible();
            assertThat(page.locator("main form[method=post]")).hasCount(0);
        }
        UserWithSecret user = createUser("without-role", "default", "*|*");
        signIn(user.getUser().getClientId(), user.getClientSecret());
        page.navigate("/");
        assertThat(heading("Buckets")).isVisible();
        assertThat(link("Home")).hasCount(0);
        page.navigate("/admin/cluster");
        assertThat(heading("You do not have permission")).isVisible();
    }

    @Test
    void followedLinkExplainsThatPermissionIsMissing() {
        signIn();
        data().post("/buckets", "name", "closed");
        UserWithSecret visitor = createUser("visitor", "default", "bucket:list|*");
        signIn(visitor.getUser().getClientId(), visitor.getClientSecret());
        page.navigate("/buckets");
        link("closed").click();
        assertThat(heading("You do not have permission")).isVisible();
    }

    private static UserWithSecret createUser(String name, String tenant, String... policies) {
        return createUser(name, tenant, AdminRole.ADMIN_ROLE_NONE, policies);
    }

    private static UserWithSecret createUser(String name, String tenant, AdminRole role, String... policies) {
        try (GatewayConnection api = store.api()) {
            if (Listings.tenants(api.administration()).stream()
                    .noneMatch(each -> each.getName().equals(tenant))) {
                var _ = api.administration()
                        .tenants()
                        .createTenant(
                                CreateTenantRequest.newBuilder().setName(tenant).build());
            }
            return api.administration()
                    .users()
                    .createUser(CreateUserRequest.newBuilder()
                            .setTenant(tenant)
                            .setName(name)
                            .setAdminRole(role)
                            .addAllPolicies(List.of(policies).stream()
                                    .map(ShortPolicy::parse)
                                    .map(ShortPolicies::message)
                                    .toList())
                            .build());
        }
    }

    @Test
    void aNewUserWithAPolicyAndAKeyCanSignIn() {
        signIn();
        createBucket("minutes", "june.txt");
        link("Access").click();
        click("Create user");
        Locator dialog = page.getByRole(AriaRole.DIALOG);
        dialog.getByLabel("Name").fill("reader");
        dialog.getByLabel("Create an access key").uncheck();
        dialog.getByText("Create user").last().click();
        assertThat(heading("reader")).isVisible();

        link("Write a policy").click();
        page.getByLabel("Name").fill("read-minutes");
        Locator policy = page.getByLabel("The policy as JSON");
        policy.fill(READ_MINUTES.replace("s3:GetObject", "s3:GetObjct"));
        assertThat(page.getByText("Unknown action s3:GetObjct")).isVisible();
        page.getByText("Line 4", new Page.GetByTextOptions().setExact(true)).click();
        assertThat(policy).isFocused();
        policy.fill(READ_MINUTES);
        assertThat(page.getByText("No mistakes found")).isVisible();
        assertMay("Allowed", "s3:GetObject", "minutes/june.txt");
        click("Save");
        assertThat(link("read-minutes")).isVisible();
        assertThatThrownBy(() -> data().post(
                                "/access/users/reader/policy",
                                "policy",
                                "read-minutes",
                                "document",
                                READ_MINUTES,
                                "isNew",
                                "true"))
                .hasMessageContaining("exists already");
        assertMay("Allowed", "s3:GetObject", "minutes/june.txt");
        assertMay("Denied", "s3:DeleteObject", "minutes/june.txt");

        click("Create key");
        assertThat(page.getByText("It is not shown again")).isVisible();
        List<String> key = page.locator("main code").allTextContents();
        context.clearCookies();
        signInWithTheForm(key.get(0), key.get(1));
        link("minutes").click();
        assertThat(link("june.txt")).isVisible();
        assertThat(link("Access")).hasCount(0);
        page.navigate("/access/users");
        assertThat(heading("You cannot see users")).isVisible();
        assertThat(page.locator("main button:not([data-copy])")).hasCount(0);
    }

    /** Asks the form of the page whether an action is allowed. */
    private void assertMay(String answer, String action, String resource) {
        page.getByLabel("Action", new Page.GetByLabelOptions().setExact(true)).fill(action);
        page.getByLabel("Resource", new Page.GetByLabelOptions().setExact(true)).fill(resource);
        click("Test");
        assertThat(page.locator("#answer")).containsText(answer);
    }

    @Test
    void theEditorCompletesActions() {
        signIn();
        page.navigate("/access/policy");
        Locator policy = page.getByLabel("The policy as JSON");
        policy.pressSequentially("{\"Statement\": {\"Action\": \"s3:getobjectt");
        assertThat(page.getByRole(AriaRole.OPTION)).hasCount(2);
        assertAccessible();
        policy.press("Enter");
        assertThat(policy).hasValue("{\"Statement\": {\"Action\": \"s3:GetObjectTagging\"");
    }

    @Test
    void allPagesAreAccessible() throws IOException {
        signIn();
        data().create();
        // The contrast of text that a dialog has no space for is not checked.
        page.setViewportSize(1280, 1400);
        Accessibility.preload(page);
        List<String> violations = new ArrayList<>(violations(ConsolePage.ALL));
        context.clearCookies();
        violations.addAll(violations(ConsolePage.WITHOUT_SESSION));
        assertThat(violations).isEmpty();

        page.evaluate("""
                document.querySelector('h1').style.color = 'black';
                document.querySelector('main').append(document.createElement('button'))""");
        assertThat(Accessibility.violations(page))
                .as("the check finds mistakes")
                .anyMatch(violation -> violation.startsWith("DARK: color-contrast"))
                .anyMatch(violation -> violation.startsWith("LIGHT: button-name"));
    }

    private List<String> violations(List<ConsolePage> pages) {
        List<String> violations = new ArrayList<>();
        for (ConsolePage each : pages) {
            each.open(page);
            Accessibility.violations(page).forEach(violation -> violations.add(each.name() + ": " + violation));
        }
        return violations;
    }
}
