package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.cli.AnvilCli;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RunsIn(Level.CI)
class DetachIT {
    private static final Duration RESTART = Duration.ofMinutes(10);

    @TempDir
    private Path folder;

    private static Tool.Outcome anvil(String... arguments) {
        List<String> command = new ArrayList<>(List.of(Checkout.anvil()));
        command.addAll(List.of(arguments));
        return new Tool(Checkout.root(), Map.of()).run(command);
    }

    @Test
    void detachedInstanceRunsUntilItIsStopped() throws Exception {
        String data = folder.resolve("data").toString();
        DataFolder files = new DataFolder(Path.of(data));
        Tool.Outcome starter = anvil(
                "up",
                "--data",
                data,
                "--detach",
                "--drives",
                "4",
                "--api",
                "127.0.0.1:0",
                "--s3",
                "127.0.0.1:0",
                "--management",
                "127.0.0.1:0",
                "--console",
                "off",
                "--cluster",
                "/ip4/127.0.0.1/udp/0/quic-v1");
        assertThat(starter.status()).as(starter.output()).isZero();
        try {
            assertThat(starter.output()).contains("ready", "secret access key", "anvil down --data");
            EnvFile instance = EnvFile.read(files.nodeEnv());
            String secret = instance.get("AWS_SECRET_ACCESS_KEY").orElseThrow();
            assertThat(starter.output()).contains(secret);
            assertThat(files.console()).content().doesNotContain(secret);
            assertFilesWithSecretsAreReadableByTheOwnerOnly(files);

            Tool.Outcome status = anvil("status", "--json", "--data", data);
            assertThat(status.status()).as(status.output()).isZero();
            assertThat(status.output())
                    .contains("\"name\": \"storage-node\"", "\"parity\": 2", "\"disks\": 0", "drives/drive-4");
            String redundancy = "2+2. Does not survive the loss of a disk. Drives share a disk";
            assertThat(starter.output()).contains(redundancy);
            assertThat(anvil("status", "--data", data).output()).contains(redundancy);
            runClientCommands(data);
            assertRestartAfter("KILL", files);
            assertRestartAfter("STOP", files);
        } finally {
            Tool.Outcome down = anvil("down", "--data", data);
            assertThat(down.status()).as(down.output()).isZero();
        }
        assertThat(anvil("status", "--data", data).status()).isEqualTo(1);
        assertThat(files.pid()).doesNotExist();
        assertThat(files.supervisor()).doesNotExist();
    }

    private static boolean isReadyWithout(String pid, DataFolder files) throws IOException {
        try {
            return !Files.readString(files.pid()).strip().equals(pid) && Files.exists(files.env());
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    /** @param signal KILL for a crash, or STOP for a JVM that hangs */
    private static void assertRestartAfter(String signal, DataFolder files) throws Exception {
        String before = Files.readString(files.pid()).strip();
        assertThat(new ProcessBuilder("kill", "-" + signal, before).start().waitFor())
                .isZero();
        long end = System.nanoTime() + RESTART.toNanos();
        while (!isReadyWithout(before, files)) {
            assertThat(System.nanoTime()).as(Files.readString(files.console())).isLessThan(end);
            LockSupport.parkNanos(100_000_000);
        }
        String data = files.toString();
        assertThat(anvil("status", "--data", data).status()).isZero();
        assertThat(anvil("mb", "after-" + signal.toLowerCase(Locale.ROOT), "--data", data)
                        .status())
                .isZero();
        assertThat(Files.readString(files.log())).contains("Exit code 137");
    }

    private static void assertFilesWithSecretsAreReadableByTheOwnerOnly(DataFolder files) throws IOException {
        List<String> secrets = Files.readAllLines(files.nodeEnv()).stream()
                .filter(line -> line.matches("(AWS_SECRET_ACCESS_KEY|JWT_SECRET|ANVIL_.*(KEY|SECRET))=.*"))
                .map(line -> line.substring(line.indexOf('=') + 1))
                .filter(secret -> secret.length() > 16)
                .toList();
        assertThat(secrets).hasSizeGreaterThanOrEqualTo(4);
        try (Stream<Path> plain = Files.list(files.root()).filter(Files::isRegularFile)) {
            for (Path file : plain.toList()) {
                String text = Files.readString(file);
                if (secrets.stream().anyMatch(text::contains)) {
                    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                            .as(file.toString())
                            .isEqualTo("rw-------");
                }
            }
        }
    }

    private void runClientCommands(String data) throws Exception {
        Path file = Files.writeString(folder.resolve("words.txt"), "hello".repeat(100_000));
        Path copy = folder.resolve("copy.txt");
        for (List<String> command : List.of(
                List.of("mb", "words"),
                List.of("cp", file.toString(), "s3://words/a/hello"),
                List.of("cp", "s3://words/a/hello", copy.toString()),
                List.of("admin", "tenants", "create", "--name", "acme"),
                List.of("user", "create", "--tenant", "acme", "--name", "web", "--json"),
                List.of("user", "grant", "web", "--tenant", "acme", "--policy", "object:*|words/*"),
                List.of("admin", "nodes", "list"),
                List.of("admin", "tasks", "count"),
                List.of("auth", "token"),
                List.of("rm", "-r", "words"),
                List.of("rb", "words"))) {
            List<String> whole = new ArrayList<>(command);
            whole.addAll(List.of("--data", data));
            // These commands run in this process, because each start of a JVM takes seconds.
            StringWriter output = new StringWriter();
            int exitCode = AnvilCli.commandLine()
                    .setOut(new PrintWriter(output))
                    .setErr(new PrintWriter(output))
                    .execute(whole.toArray(String[]::new));
            assertThat(exitCode).as("%s: %s", whole, output).isZero();
        }
        assertThat(copy).hasSameBinaryContentAs(file);
    }
}
