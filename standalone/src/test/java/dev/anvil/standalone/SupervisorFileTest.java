package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the script that restarts a detached instance, with a shell script instead of the instance. */
@Timeout(60)
class SupervisorFileTest {
    @TempDir
    private Path data;

    @Test
    void startsAgainAfterACrashUntilItIsStopped() throws Exception {
        Process supervisor = supervise("""
                echo "start after '$ANVIL_LAST_EXIT'" >> starts
                touch anvil.pid anvil.env
                if [ -z "$ANVIL_LAST_EXIT" ]; then kill -9 $$; fi
                kill -TERM $$""");
        assertThat(supervisor.waitFor()).isEqualTo(143);
        assertThat(data.resolve("starts")).hasContent("start after ''\nstart after '137'\n");
        assertThat(data.resolve("anvil.supervisor")).doesNotExist();
        assertThat(output()).contains("ended with exit code 137; restarting");
    }

    @Test
    void instanceThatWasReadyIsRestartedAtOnceHoweverOftenItCrashes() throws Exception {
        Process supervisor = supervise("""
                echo start >> starts
                touch anvil.pid
                if [ "$(wc -l < starts)" -lt 20 ]; then exit 3; fi""");
        assertThat(supervisor.waitFor()).isZero();
        assertThat(Files.readAllLines(data.resolve("starts"))).hasSize(20);
        assertThat(output()).doesNotContain("restarting in");
    }

    @Test
    void failedRestartIsRepeatedAfterAPause() throws Exception {
        Process supervisor = supervise("""
                echo start >> starts
                case $(wc -l < starts) in
                1) touch anvil.pid; exit 3;;
                2) exit 1;;
                esac""");
        assertThat(supervisor.waitFor()).isZero();
        assertThat(output()).contains("ended with exit code 1; restarting in 1 s");
    }

    @Test
    void failedFirstStartIsNotRepeated() throws Exception {
        assertThat(supervise("echo start >> starts; exit 2").waitFor()).isEqualTo(2);
        assertThat(data.resolve("starts")).hasContent("start\n");
    }

    @Test
    void instanceThatDoesNotStartWithNewSettingsIsStartedAgain() throws Exception {
        Process supervisor = supervise("""
                echo start >> starts
                case $(wc -l < starts) in
                    1) touch anvil.restart; exit 0;;
                    2) exit 2;;
                esac""");
        assertThat(supervisor.waitFor()).isZero();
        assertThat(data.resolve("starts")).hasContent("start\nstart\nstart\n");
    }

    @Test
    void instanceThatEntersANetworkGivesUpTheSerialCollector() throws Exception {
        Process supervisor = supervise("[ -e starts ] || touch anvil.restart; echo \"$2\" >> starts");

        assertThat(supervisor.waitFor()).isZero();
        assertThat(data.resolve("starts")).hasContent("-XX:+UseSerialGC\na b\n");
    }

    @Test
    void restartsNothingAfterItsFileIsDeleted() throws Exception {
        Process supervisor = supervise("echo start >> starts; touch anvil.pid; rm anvil.supervisor; exit 3");
        assertThat(supervisor.waitFor()).isEqualTo(3);
        assertThat(data.resolve("starts")).hasContent("start\n");
    }

    @Test
    void restartsNothingInAFolderThatCannotBeChanged() throws Exception {
        // Permissions would not stop root, but rm also fails on a directory.
        Process supervisor = supervise("echo start >> starts; mkdir anvil.pid || exit 0; exit 3");
        assertThat(supervisor.waitFor()).isEqualTo(3);
        assertThat(data.resolve("starts")).hasContent("start\n");
    }

    @Test
    void passesSignalsToTheInstanceAndWaitsForItsEnd() throws Exception {
        Process supervisor = supervise(
                "trap 'echo stopped >> starts; exit 143' TERM; echo start >> starts; while :; do sleep 0.05; done");
        while (!Files.exists(data.resolve("starts"))) {
            assertThat(supervisor.waitFor(20, TimeUnit.MILLISECONDS)).isFalse();
        }
        supervisor.destroy();
        assertThat(supervisor.waitFor()).isEqualTo(143);
        assertThat(data.resolve("starts")).hasContent("start\nstopped\n");
    }

    private Process supervise(String instance) throws IOException {
        try (InputStream script = DetachedProcessLauncher.class.getResourceAsStream("supervise.sh")) {
            return new ProcessBuilder(List.of(
                            "/bin/sh",
                            "-c",
                            new String(script.readAllBytes()),
                            "anvil-supervisor",
                            data.toString(),
                            "/bin/sh",
                            "-c",
                            instance,
                            "instance",
                            "-Danvil.alone",
                            "-XX:+UseSerialGC",
                            "a b"))
                    .directory(data.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(new File(data.toFile(), "output"))
                    .start();
        }
    }

    private String output() throws IOException {
        return Files.readString(data.resolve("output"));
    }
}
