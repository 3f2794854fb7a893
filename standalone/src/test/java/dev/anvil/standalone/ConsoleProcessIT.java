package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.FreePorts;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

@RunsIn(Level.CI)
class ConsoleProcessIT {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Pattern LINK = Pattern.compile("(http://[^/]+)(/sign-in/link)\\?(key=\\S+)");
    private static final String CLUSTER_SECRET = "cluster-secret-of-this-test";

    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir
    private Path folder;

    @Test
    void consoleIsAProcessOfItsOwnThatRunsWhileItIsUsed() throws Exception {
        Path data = folder.resolve("data");
        Map<String, String> settings = Map.of(
                "CONSOLE_BIND_ADDR",
                "127.0.0.1:" + FreePorts.one(),
                "ANVIL_CLUSTER_SECRET",
                CLUSTER_SECRET,
                "ANVIL_CONSOLE_JAVA_OPTS",
                "-Danvil.console-idle-seconds=2");
        try (Instance up = Instance.up(data, settings);
                S3Client s3 = up.client()) {

            Matcher link = LINK.matcher(up.output());
            assertThat(link.find()).isTrue();
            assertThat(consoles(up)).as("processes before the first request").isEmpty();

            String cookie;
            // The open connection of a browser keeps the process.
            try (HttpClient browser = HttpClient.newHttpClient()) {
                HttpResponse<Void> signedIn = signIn(browser, link);
                assertThat(signedIn.statusCode()).isEqualTo(302);
                cookie = signedIn.headers()
                        .firstValue("Set-Cookie")
                        .orElseThrow()
                        .split(";", 2)[0];
                assertThat(signIn(browser, link).statusCode())
                        .as("the link works once")
                        .isEqualTo(401);
                assertSecretsAreHidden(up, console(up));
                await("the instance has the metrics of the console", () -> hasConsoleMetrics(up));
            }
            await("the unused console ends", () -> up.log().contains("The console is unused"));
            assertThat(consoles(up)).isEmpty();
            assertThat(get(up, "ANVIL_MANAGEMENT", "/actuator/health")).isPresent();
            assertThat(up.log()).doesNotContain("The process of the console ended");

            HttpRequest buckets = HttpRequest.newBuilder(URI.create(link.group(1) + "/buckets"))
                    .header("Cookie", cookie)
                    .build();
            assertThat(http.send(buckets, HttpResponse.BodyHandlers.discarding())
                            .statusCode())
                    .as("the session outlives the process")
                    .isEqualTo(200);
            assertThat(signIn(http, link).statusCode())
                    .as("the link stays used")
                    .isEqualTo(401);

            ProcessHandle hanging = console(up);
            await("the console has reported its start", () -> hasConsoleMetrics(up));
            assertThat(new ProcessBuilder("kill", "-STOP", String.valueOf(hanging.pid()))
                            .start()
                            .waitFor())
                    .isZero();
            assertThat(s3.listBuckets().buckets()).isEmpty();
            await("the hanging console is killed", () -> !hanging.isAlive());
            await(
                    "the console is restarted",
                    () -> get(up, "ANVIL_CONSOLE", "/sign-in").isPresent());
            ProcessHandle restarted = console(up);
            assertThat(up.log())
                    .contains("The process of the console ended (exit code 137)", "Started ConsoleApplication");
            up.kill();
            await("the console ends with the instance", () -> {
                // Requests prevent the end that follows from being unused.
                return get(link.group(1) + "/sign-in").isEmpty() && !restarted.isAlive();
            });
        }
    }

    private boolean hasConsoleMetrics(Instance up) {
        return get(up, "ANVIL_MANAGEMENT", "/actuator/prometheus")
                .filter(metrics -> metrics.contains("anvil_console_requests_total{service=\"console\"}"))
                .isPresent();
    }

    private static ProcessHandle console(Instance up) {
        List<ProcessHandle> found = consoles(up);
        assertThat(found).hasSize(1);
        return found.getFirst();
    }

    private static List<ProcessHandle> consoles(Instance up) {
        return ProcessHandle.of(up.pid())
                .orElseThrow()
                .children()
                .filter(child -> commandLine(child).contains("console-process"))
                .toList();
    }

    private static String commandLine(ProcessHandle process) {
        return read(Path.of("/proc", String.valueOf(process.pid()), "cmdline"));
    }

    private static void assertSecretsAreHidden(Instance up, ProcessHandle console) throws IOException {
        String environment = read(Path.of("/proc", String.valueOf(console.pid()), "environ"));
        assertThat(environment).contains("PATH=");
        for (String secret : List.of(
                CLUSTER_SECRET,
                up.value("AWS_SECRET_ACCESS_KEY"),
                up.value("JWT_SECRET"),
                up.value("GLOBAL_DATABASE_URL"))) {
            assertThat(commandLine(console) + environment).doesNotContain(secret);
        }
    }

    /** Returns the body, or nothing if the server does not answer with status 200. */
    private Optional<String> get(Instance up, String addressVariable, String path) {
        return get(up.value(addressVariable) + path);
    }

    private Optional<String> get(String url) {
        try {
            HttpRequest page =
                    HttpRequest.newBuilder(URI.create(url)).timeout(LIMIT).build();
            return Optional.of(http.send(page, HttpResponse.BodyHandlers.ofString()))
                    .filter(response -> response.statusCode() == 200)
                    .map(HttpResponse::body);
        } catch (IOException _) {
            return Optional.empty();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static HttpResponse<Void> signIn(HttpClient browser, Matcher link)
            throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(link.group(1) + link.group(2)))
                .headers("Origin", link.group(1), "Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(link.group(3)))
                .build();
        return browser.send(request, HttpResponse.BodyHandlers.discarding());
    }

    /** Returns an empty text if the process has ended. */
    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException _) {
            return "";
        }
    }

    private static void await(String what, BooleanSupplier condition) {
        long end = System.nanoTime() + LIMIT.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as(what).isLessThan(end);
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        }
    }
}
