package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.cli.local.TrainingRun;
import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.ChildProcess;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code standalone/create-aot-cache} with scripts in place of the training run. */
@RunsIn(Level.CI)
class AotCacheScriptTest {
    @TempDir
    private Path folder;

    @BeforeEach
    void install() throws IOException {
        Files.copy(Checkout.root().resolve("standalone/create-aot-cache"), folder.resolve("create-aot-cache"));
        Files.createFile(folder.resolve("standalone.jar"));
    }

    @Test
    void startDoesNotWaitForTheRunWhichHasTheLowestPriority() throws IOException {
        script("sleep", "until [ -e minute-over ] || [ ! -e sleep ]; do /bin/sleep 0.05; done");
        script("training-run", "nice >\"$1\"");

        assertThat(start("true").exitCode()).isZero();
        assertThat(cache()).doesNotExist();

        Files.createFile(folder.resolve("minute-over"));
        await().until(() -> Files.exists(cache()));
        assertThat(cache().resolve("services.aot")).hasContent("19");
    }

    @Test
    void runEndsWithTheInstanceAndIsNotCountedAsFailed() throws IOException {
        // The shell that watches the instance also gets the signals for its process group.
        script("sleep", "[ -e runs ] || exit 0; if [ \"$1\" = 1 ]; then kill -INT $PPID $$; fi; /bin/sleep 0.05");
        script("training-run", "trap '' TERM; touch runs; while [ -e runs ]; do sleep; done");
        script("instance", "while [ -e instance ]; do /bin/sleep 0.05; done");
        Tool tool = new Tool(folder, Map.of());
        ChildProcess instance = tool.start(
                List.of("sh", "./instance", folder.resolve("standalone.jar").toString()));
        assertThat(start("true", "up").exitCode()).isZero();
        await().until(() -> Files.exists(folder.resolve("runs")));

        Files.delete(folder.resolve("instance"));

        assertThat(instance.exitCode()).isZero();
        tool.run("flock", "--wait", "60", "caches/aot.lock", "true").succeeded();
        assertThat(folder.resolve("caches")).isDirectoryNotContaining("glob:**/aot-*");
    }

    @Test
    void cancelledRunLeavesNoProcess() throws IOException, InterruptedException {
        script("sleep", "[ ! -e runs ] || /bin/sleep 0.05");
        // Like a PostgreSQL that is starting: outside the process group, and without a pid file.
        script("server", "cd caches/aot-new/data/postgres/data; touch \"${0%/*}/runs\"; exec /bin/sleep 600");
        script("training-run", "mkdir -p \"$2/postgres/data\"; setsid \"$PWD/server\" & wait");
        script("instance", "while [ -e instance ]; do /bin/sleep 0.05; done");
        Tool tool = new Tool(folder, Map.of());
        try (ChildProcess instance = tool.start(
                List.of("sh", "./instance", folder.resolve("standalone.jar").toString()))) {
            assertThat(start("true", "up --ephemeral").exitCode()).isZero();
            await().until(() -> Files.exists(folder.resolve("runs")));

            TrainingRun.of(instance.process().toHandle()).orElseThrow().cancel(Duration.ofMinutes(1));
        }

        // Every process of the run has inherited the lock.
        tool.run("flock", "--nonblock", "caches/aot.lock", "true").succeeded();
        assertThat(folder.resolve("caches")).isDirectoryNotContaining("glob:**/aot-*");
    }

    @Test
    void nearlyFullDiskIsLeftToTheStore() throws IOException {
        script("sleep", "");
        script("df", "touch asked; echo header; echo disk 9000000 8400000 600000");
        script("training-run", "touch runs");

        assertThat(start("true").exitCode()).isZero();

        await().until(() -> Files.exists(folder.resolve("asked")));
        new Tool(folder, Map.of()).run("flock", "caches/aot.lock", "true").succeeded();
        assertThat(folder.resolve("runs")).doesNotExist();
    }

    @Test
    void concurrentStartsWaitForOneRun() throws IOException {
        script("training-run", "echo run >>runs; touch \"$1\"");

        for (ChildProcess start : List.of(start("wait"), start("wait"), start("wait"))) {
            assertThat(start.exitCode()).isZero();
            assertThat(cache().resolve("services.aot")).exists();
        }
        assertThat(folder.resolve("runs")).hasContent("run");
    }

    @Test
    void cacheOfAReplacedBuildIsNotUsed() throws IOException {
        script("training-run", "touch \"$1\" new.jar; mv new.jar standalone.jar");

        assertThat(start("wait").exitCode()).isZero();
        assertThat(cache()).doesNotExist();
    }

    @Test
    void failedRunIsNeitherUsedNorAwaitedAgain() throws IOException {
        script("training-run", "echo run >>runs; touch \"$1\"; exit 1");

        assertThat(List.of(start("wait").exitCode(), start("wait").exitCode())).containsOnly(0);
        assertThat(cache().resolveSibling("aot-new")).doesNotExist();
        assertThat(cache()).doesNotExist();
        assertThat(folder.resolve("runs")).hasContent("run");
    }

    private Path cache() {
        return folder.resolve("caches/aot-1");
    }

    private void script(String name, String commands) throws IOException {
        Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\ncd \"${0%/*}\"\n" + commands + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private ChildProcess start(String mode) {
        return start(mode, "up --ephemeral");
    }

    private ChildProcess start(String mode, String arguments) {
        String script = folder.resolve("create-aot-cache").toString();
        return new Tool(folder, Map.of("ANVIL_TRAINING_RUN", mode, "PATH", folder + ":" + System.getenv("PATH")))
                .start(List.of("bash", script, cache().toString(), "/jdk", folder.toString(), "load.jar", arguments));
    }
}
