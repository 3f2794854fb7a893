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
    void consoleIsAProcessOfItsOwn() throws Exception {
        Path data = folder.resolve("data");
        Map<String, String> settings =
                Map.of("CONSOLE_BIND_ADDR", "127.0.0.1:" + FreePorts.one(), "ANVIL_CLUSTER_SECRET", CLUSTER_SECRET);
        ProcessHandle restarted;
        try (Instance up = Instance.up(data, settings);
                S3Client s3 = up.client()) {

            Matcher link = LINK.matcher(up.output());
            assertThat(link.find()).isTrue();
            ProcessHandle console = console(up);
            assertSecretsAreHidden(up, console);

            assertThat(signIn(link).statusCode())
                    .as("the console answers as soon as the link is printed")
                    .isEqualTo(302);
            assertThat(signIn(link).statusCode()).as("the link works once").isEqualTo(401);

            await(
                    "the instance has the metrics of the console",
                    () -> get(up, "ANVIL_MANAGEMENT", "/actuator/prometheus")
                            .filter(metrics -> metrics.contains("anvil_console_requests_total{service=\"console\"}"))
                            .isPresent());

            assertThat(console.destroyForcibly()).isTrue();
            assertThat(s3.listBuckets().buckets()).isEmpty();
            await(
                    "the console is restarted",
                    () -> get(up, "ANVIL_CONSOLE", "/sign-in").isPresent());
            ProcessHandle hanging = console(up);
            assertThat(hanging.pid()).isNotEqualTo(console.pid());

            await(
                    "the console has reported its start",
                    () -> get(up, "ANVIL_MANAGEMENT", "/actuator/prometheus")
                            .filter(metrics -> metrics.contains("anvil_console_requests_total"))
                            .isPresent());
            assertThat(new ProcessBuilder("kill", "-STOP", String.valueOf(hanging.pid()))
                            .start()
                            .waitFor())
                    .isZero();
            await("the hanging console is killed", () -> !hanging.isAlive());
            await(
                    "the console is restarted again",
                    () -> get(up, "ANVIL_CONSOLE", "/sign-in").isPresent());
            restarted = console(up);
            assertThat(up.log())
                    .contains("The process of the console ended (exit code 137)", "Started ConsoleApplication");
            up.kill();
            await("the console ends with the instance", () -> !restarted.isAlive());
        }
    }

    private static ProcessHandle console(Instance up) {
        List<ProcessHandle> found = ProcessHandle.of(up.pid())
                .orElseThrow()
                .children()
                .filter(child -> commandLine(child).contains("console-process"))
                .toList();
        assertThat(found).hasSize(1);
        return found.getFirst();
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
        try {
            HttpRequest page = HttpRequest.newBuilder(URI.create(up.value(addressVariable) + path))
                    .build();
            return Optional.of(http.send(page, HttpResponse.BodyHandlers.ofString()))
                    .filter(response -> response.statusCode() == 200)
                    .map(HttpResponse::body);
        } catch (IOException _) {
            return Optional.empty();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private HttpResponse<Void> signIn(Matcher link) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(link.group(1) + link.group(2)))
                .headers("Origin", link.group(1), "Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(link.group(3)))
                .build();
        return http.send(request, HttpResponse.BodyHandlers.discarding());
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
