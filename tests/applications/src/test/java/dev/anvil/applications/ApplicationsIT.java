package dev.anvil.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The programs run one after the other, so that each line of the instance's log belongs to one of them. */
@RunsIn({Level.CI, Level.APPLICATIONS})
class ApplicationsIT {
    private static final Duration TIME_LIMIT = Duration.ofMinutes(15);
    private static final int SHOWN_CHARACTERS = 6000;
    private static final int SHOWN_REQUESTS = 20;
    private static final Path OUTPUTS = Program.MODULE.resolve("target/applications");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path folder;

    private static ProxiedInstance instance;

    @BeforeAll
    static void start() throws Exception {

        // Some programs run as a user of their own.
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.createDirectories(OUTPUTS);
        install("harness", List.of("debian:curl", "debian:nginx", "debian:openssl"));
        instance = ProxiedInstance.start(folder);
    }

    @AfterAll
    static void stop() {
        if (instance != null) {
            instance.close();
        }
    }

    static List<Program> programs() throws IOException {
        return Program.select(System.getProperty("anvil.applications", "quick"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("programs")
    void programWorksWithTheConfigurationOfItsPage(Program program) throws Exception {
        long start = System.nanoTime();
        install(program.name(), program.packages());
        long installed = System.nanoTime();
        run(program.name(), program.script(), program.page().blocks(), program.expectedRefusals());
        System.out.printf(
                "%s passed in %d s, after %d s of installation%n",
                program,
                Duration.ofNanos(System.nanoTime() - installed).toSeconds(),
                Duration.ofNanos(installed - start).toSeconds());
    }

    @Test
    void refusalThatAProgramHidesFailsItsTest() throws Exception {
        Path script = Files.writeString(folder.resolve("hiding.sh"), """
                s3 PUT /hiding
                s3 PUT /hiding/key --data text --header 'If-None-Match: *'
                s3 PUT /hiding/key --data text --header 'If-None-Match: *' || true
                """);
        assertThatThrownBy(() -> run("hiding", script, Map.of(), List.of()))
                .hasMessageContainingAll("did not report", "PutObject:PreconditionFailed (412 for PUT /hiding/key)");
    }

    @Test
    void commandThatFailsInTheMiddleOfAScriptFailsItsTest() throws Exception {
        Path script = Files.writeString(folder.resolve("failing.sh"), "s3 GET /\nfalse | cat\ntrue\n");
        assertThatThrownBy(() -> run("failing", script, Map.of(), List.of())).hasMessageContaining("exit code 1");
    }

    private static void install(String name, List<String> packages) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Program.MODULE.resolve("harness/install").toString());
        if (Boolean.getBoolean("anvil.applications.newest")) {
            command.add("--newest");
        }
        command.addAll(List.of(name, packagesOf(name).toString()));
        command.addAll(packages);
        assertThat(execute(new ProcessBuilder(command), name + "-installation"))
                .withFailMessage(() -> "The installation of " + name + " failed" + endOf(name + "-installation"))
                .isZero();
    }

    private static void run(String name, Path script, Map<String, String> blocks, List<String> expectedRefusals)
            throws Exception {
        URI endpoint = instance.endpointOf(name);
        Path home = Files.createTempDirectory(folder, name + "-");
        Files.setPosixFilePermissions(home, Files.getPosixFilePermissions(folder));
        for (Map.Entry<String, String> block : blocks.entrySet()) {
            Path file = home.resolve(block.getKey());
            Files.createDirectories(file.getParent());
            Files.writeString(file, instance.fillIn(block.getValue(), endpoint));
        }
        ProcessBuilder builder = new ProcessBuilder(
                        Program.MODULE.resolve("harness/run").toString(), script.toString())
                .directory(home.toFile());
        // A program gets its settings from its page alone.
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment().putAll(instance.variables());
        builder.environment()
                .putAll(Map.of(
                        "ANVIL_S3_ENDPOINT", endpoint.toString(),
                        "HOME", home.toString(),
                        "JAVA_HOME", System.getProperty("java.home"),
                        "PACKAGES", packagesOf(name).toString()));

        String start = instance.markLog();
        int exitCode = execute(builder, name);
        List<String> log = instance.logSince(start);

        List<LoggedRequest> requests =
                log.stream().flatMap(line -> LoggedRequest.parse(line).stream()).toList();
        List<LoggedRequest> refused = requests.stream()
                .filter(request -> request.isUnexpected(expectedRefusals))
                .limit(SHOWN_REQUESTS)
                .toList();
        assertThat(exitCode)
                .withFailMessage(() -> "%s ended with exit code %d in %s. Refused requests: %s%s"
                        .formatted(name, exitCode, home, refused, endOf(name)))
                .isZero();
        assertThat(requests).as("requests of %s", name).isNotEmpty();
        assertThat(refused).as("refusals that %s did not report", name).isEmpty();
        assertThat(log.stream().filter(line -> line.contains(" ERROR ")))
                .as("errors of the server while %s ran", name)
                .isEmpty();
    }

    /** Returns a link to the folder in the cache. */
    private static Path packagesOf(String name) {
        return OUTPUTS.resolve(name + "-packages");
    }

    private static int execute(ProcessBuilder builder, String output) throws IOException, InterruptedException {
        Process process = builder.redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(OUTPUTS.resolve(output + ".log").toFile())
                .start();
        if (!process.waitFor(TIME_LIMIT)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroy();
            throw new AssertionError(output + " did not end within " + TIME_LIMIT + endOf(output));
        }
        return process.exitValue();
    }

    private static String endOf(String output) {
        Path file = OUTPUTS.resolve(output + ".log");
        try {
            String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
            return "\nThe end of " + file + ":\n" + text.substring(Math.max(0, text.length() - SHOWN_CHARACTERS));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
