package dev.anvil.console.browser;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Latency;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Attacks a console with the smallest heap that it accepts, while another browser uses it. */
@RunsIn({Level.CI, Level.LATENCY})
class HostileBrowsersIT {
    private static final String FORM = "application/x-www-form-urlencoded";

    /** Each client has an address of its own, as on Linux all addresses of 127.0.0.0/8 belong to the machine. */
    private static final String ATTACKER = "127.0.0.66";

    private static final Duration MAX_RESPONSE_TIME = Duration.ofSeconds(2);
    private static final int CONNECTIONS = 1_500;
    private static final int REQUESTS_DURING_ATTACK = 50;

    @TempDir
    private static Path folder;

    private static Instance store;
    private static SmallConsole console;
    private static String session;

    /** A well-behaved person. */
    private final HttpClient person = client("127.0.0.1");

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        store = Instance.up(folder.resolve("data"), Map.of(), "--drives", "1");
        console = SmallConsole.start(store);
        try (HttpClient http = client("127.0.0.1")) {
            HttpResponse<String> response =
                    signIn(http, store.value("AWS_ACCESS_KEY_ID"), store.value("AWS_SECRET_ACCESS_KEY"));
            session = response.headers().firstValue("Set-Cookie").orElseThrow().split(";", 2)[0];
            assertThat(send(http, "POST", "/buckets", FORM, "name=files".getBytes(UTF_8))
                            .statusCode())
                    .isEqualTo(302);
        }
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (console != null) {
            console.close();
        }
        if (store != null) {
            store.close();
        }
    }

    /** The JVM of the console exits when its heap is exhausted. */
    @AfterEach
    void consoleIsRunning() {
        person.close();
        assertThat(console.isRunning()).isTrue();
    }

    private static HttpClient client(String address) {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .localAddress(InetAddress.ofLiteral(address))
                .build();
    }

    private static HttpResponse<String> signIn(HttpClient http, String key, String secret, String... headers)
            throws IOException, InterruptedException {
        String form = "accessKeyId=" + key + "&secretAccessKey=" + URLEncoder.encode(secret, UTF_8);
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(console.url() + "/sign-in"))
                .header("Content-Type", FORM)
                .header("Origin", console.url())
                .POST(HttpRequest.BodyPublishers.ofString(form));
        for (int i = 0; i < headers.length; i += 2) {
            request.header(headers[i], headers[i + 1]);
        }
        return http.send(request.build(), BodyHandlers.ofString());
    }

    private static HttpResponse<String> send(HttpClient http, String method, String path, String type, byte[] body)
            throws IOException, InterruptedException {
        return http.send(
                HttpRequest.newBuilder(URI.create(console.url() + path))
                        .header("Cookie", session)
                        .header("Accept", "text/html")
                        .header("Content-Type", type)
                        .header("Origin", console.url())
                        .method(method, HttpRequest.BodyPublishers.ofByteArray(body))
                        .build(),
                BodyHandlers.ofString());
    }

    private static HttpResponse<String> get(HttpClient http, String path) throws IOException, InterruptedException {
        return send(http, "GET", path, "text/plain", new byte[0]);
    }

    /** Uses the console as a person does and returns the slowest responses. Browsers repeat a request once. */
    private void assertUsable() throws IOException, InterruptedException {
        List<Duration> durations = new ArrayList<>();
        for (int i = 0; i < REQUESTS_DURING_ATTACK; i++) {
            long startNanos = System.nanoTime();
            int status;
            try {
                status = get(person, "/sign-in").statusCode();
            } catch (IOException _) {
                status = get(person, "/sign-in").statusCode();
            }
            durations.add(Duration.ofNanos(System.nanoTime() - startNanos));
            assertThat(status).isEqualTo(200);
        }
        durations.sort(null);
        Latency.assertAtMost("The second slowest page", durations.get(REQUESTS_DURING_ATTACK - 2), MAX_RESPONSE_TIME);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "POST /sign-in HTTP/1.1\r\nHost: HOST\r\nContent-Type: FORM\r\nContent-Length: 262144\r\n\r\na",
                "POST /sign-in HTTP/1.1\r\nHost: HOST\r\nContent-Type: FORM\r\nContent-Length: 16000\r\n\r\na",
                "POST /sign-in HTTP/1.1\r\nHost: HOST\r\nOrigin: http://HOST\r\nContent-Length: 9\r\n"
                        + "Content-Type: Application/X-Www-Form-Urlencoded\r\n\r\na",
                "POST /buckets/files/delete HTTP/1.1\r\nHost: HOST\r\nOrigin: http://HOST\r\nCookie: SESSION\r\n"
                        + "Content-Type: application/json\r\nContent-Length: 16000\r\n\r\n{",
                "GET /sign-in HTTP/1.1\r\nHost: HOST\r\nX-Long: LONG",
                "",
            })
    void incompleteRequestsLeaveRoomForOthers(String sent) throws IOException, InterruptedException {
        byte[] bytes = sent.replace("HOST", console.address())
                .replace("FORM", FORM)
                .replace("LONG", "a".repeat(14_000))
                .replace("SESSION", session)
                .getBytes(ISO_8859_1);
        List<Socket> sockets = new ArrayList<>();
        try {
            for (int i = 0; i < CONNECTIONS; i++) {
                Socket socket = new Socket();
                sockets.add(socket);
                socket.bind(new InetSocketAddress(ATTACKER, 0));
                socket.connect(new InetSocketAddress(console.host(), console.port()));
                socket.getOutputStream().write(bytes);
            }
            assertUsable();
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    /** Otherwise each connection could occupy the memory of the largest form. */
    @Test
    void formWithoutALengthIsRefusedBeforeItIsRead() throws IOException {
        try (Socket socket = new Socket(console.host(), console.port())) {
            socket.setSoTimeout(10_000);
            socket.getOutputStream()
                    .write(("POST /sign-in HTTP/1.1\r\nHost: " + console.address() + "\r\nOrigin: " + console.url()
                                    + "\r\nContent-Type: " + FORM + "\r\nTransfer-Encoding: chunked\r\n\r\n7ff00\r\na")
                            .getBytes(ISO_8859_1));
            assertThat(socket.getInputStream().readNBytes(12))
                    .asString(ISO_8859_1)
                    .isEqualTo("HTTP/1.1 413");
        }
    }

    /** Each file is small, and needs much memory or time when it is shown without limits. */
    @Test
    void previewsOfHostileFilesShareTheirMemory() throws Exception {
        Map<String, String> files = Map.of(
                "table.md", "|a".repeat(5_000) + "\n" + "|-".repeat(5_000) + "\n" + "|\n".repeat(5_000),
                "emphasis.md", "*a* ".repeat(32_000),
                "references.md", "[a]: <u\n".repeat(15_000),
                "nested.md", ">".repeat(30_000),
                "objects.json", "[" + "{\"a\":1},".repeat(32_000) + "1]",
                "columns.csv", "a,".repeat(130_000),
                "escaped.txt", "&\"".repeat(130_000));
        for (Map.Entry<String, String> file : files.entrySet()) {
            String path = "/buckets/files/uploads/whole?key=" + file.getKey();
            assertThat(send(person, "PUT", path, "text/plain", file.getValue().getBytes(UTF_8))
                            .statusCode())
                    .isEqualTo(200);
        }
        try (ExecutorService attackers = Executors.newVirtualThreadPerTaskExecutor();
                HttpClient attacker = client(ATTACKER)) {
            List<Future<Integer>> pages = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                for (String name : files.keySet()) {
                    pages.add(attackers.submit(() ->
                            get(attacker, "/buckets/files/object?key=" + name).statusCode()));
                }
            }
            assertUsable();
            for (Future<Integer> page : pages) {
                assertThat(page.get()).isEqualTo(200);
            }
        }
    }

    @Test
    void pagesOfLargeSettingsShareTheirMemory() throws Exception {
        String path = "/buckets/files/settings/lifecycle";
        String rules = IntStream.range(0, 1_000)
                .mapToObj(i ->
                        "{\"ID\":\"%d\",\"Status\":\"Enabled\",\"Filter\":{\"Prefix\":\"%d%s\"},\"Expiration\":{\"Days\":9}}"
                                .formatted(i, i, "p".repeat(330)))
                .collect(Collectors.joining(",", "json={\"Rules\":[", "]}"));
        assertThat(send(person, "POST", path, FORM, rules.getBytes(UTF_8)).statusCode())
                .isEqualTo(302);

        try (ExecutorService attackers = Executors.newVirtualThreadPerTaskExecutor();
                HttpClient attacker = client(ATTACKER)) {
            List<Future<Integer>> pages = new ArrayList<>();
            for (int i = 0; i < 60; i++) {
                pages.add(attackers.submit(() -> get(attacker, path).statusCode()));
            }
            for (Future<Integer> page : pages) {
                assertThat(page.get()).isIn(200, 503);
            }
        }
        assertThat(get(person, path).statusCode()).isEqualTo(200);
    }

    @Test
    void keysThatXmlCannotRepresentAreListedAndDeleted() throws IOException, InterruptedException {
        for (String key : List.of("odd/a%01b", "odd/sub%02/c", "odd/plain+%2B%2541")) {
            assertThat(send(person, "PUT", "/buckets/files/uploads/whole?key=" + key, "text/plain", new byte[1])
                            .statusCode())
                    .isEqualTo(200);
        }
        assertThat(get(person, "/buckets/files?prefix=odd/").body()).contains("a%01b", "sub%02", "plain +%41");
        assertThat(get(person, "/buckets/files/object?key=odd/a%01b").statusCode())
                .isEqualTo(200);

        HttpRequest deletion = HttpRequest.newBuilder(URI.create(console.url() + "/buckets/files/delete"))
                .headers("Cookie", session, "Origin", console.url(), "Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"keys\":[\"odd/\"]}"))
                .build();
        assertThat(person.send(deletion, BodyHandlers.ofString()).body()).contains("\"problems\":[]");
        assertThat(get(person, "/buckets/files?prefix=odd/").body()).doesNotContain("a%01b", "sub%02", "plain +%41");
    }

    /** An internal error would write a stack trace into the log. */
    @Test
    void malformedCookieAndJsonAreErrorsOfTheClient() throws IOException, InterruptedException {
        HttpRequest callback = HttpRequest.newBuilder(URI.create(console.url() + "/sign-in/callback"))
                .header("Cookie", "anvil_console_sign_in=a.b.c.%")
                .build();

        assertThat(person.send(callback, BodyHandlers.discarding()).statusCode())
                .isEqualTo(401);
        assertThat(send(person, "POST", "/buckets/files/delete", "application/json", "{".getBytes(UTF_8))
                        .statusCode())
                .isEqualTo(400);
    }

    @Test
    void wrongSecretsBlockOnlyTheirAddress() throws IOException, InterruptedException {
        String key = store.value("AWS_ACCESS_KEY_ID");
        try (HttpClient attacker = client(ATTACKER)) {
            int refused = 0;
            for (int i = 0; i < 150; i++) {
                int status = signIn(attacker, key, "wrong", "X-Forwarded-For", "192.0.2." + i)
                        .statusCode();
                refused += status == 429 ? 1 : 0;
            }
            assertThat(refused).isGreaterThanOrEqualTo(100);
        }
        assertThat(signIn(person, key, store.value("AWS_SECRET_ACCESS_KEY")).statusCode())
                .isEqualTo(302);
    }
}
