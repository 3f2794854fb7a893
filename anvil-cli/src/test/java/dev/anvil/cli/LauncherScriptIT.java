package dev.anvil.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The script {@code anvil} in a tree that is not built. */
@RunsIn(Level.CI)
class LauncherScriptIT {
    @ParameterizedTest
    @ValueSource(strings = {"", "help", "--help", "up --help", "help join", "cp -h", "admin tenants --help"})
    void helpNeedsNoBuild(String arguments, @TempDir Path tree) throws Exception {
        Files.copy(Path.of("../anvil"), tree.resolve("anvil"));
        Files.createSymbolicLink(tree.resolve("deploy"), Path.of("../deploy").toRealPath());
        Files.copy(
                Path.of("run-client.sh"),
                Files.createDirectory(tree.resolve("anvil-cli")).resolve("run-client.sh"));
        Files.createSymbolicLink(tree.resolve("anvil-cli/src"), Path.of("src").toRealPath());
        Process process = new ProcessBuilder("bash", "-c", "bash anvil " + arguments)
                .directory(tree.toFile())
                .redirectErrorStream(true)
                .start();
        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .startsWith("Usage: ");
        assertThat(process.waitFor()).isZero();
        assertThat(tree.toFile().list()).containsExactlyInAnyOrder("anvil", "deploy", "anvil-cli");
    }
}
