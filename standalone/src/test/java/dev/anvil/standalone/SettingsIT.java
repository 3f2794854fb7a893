package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Document;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of docs/operations/settings.md, and starts a node with the result. */
@RunsIn(Level.OPERATIONS)
class SettingsIT {
    @Test
    void fileReachesTheJvmTheServicesAndTheConsole(@TempDir Path folder) throws IOException {
        DataFolder data = new DataFolder(Files.createDirectory(folder.resolve("anvil-data")));
        String own = """
                # Written by hand
                ANVIL_ADMIN_CLIENT_ID=key-of-the-file
                ANVIL_ADMIN_CLIENT_SECRET=hush-hush-hush-hush-hush
                ANVIL_JAVA_OPTS='-XX:TieredStopAtLevel=1 -Dfrom=file' # a slow machine
                ANVIL_NODE_NAME=overridden
                """;
        Files.writeString(data.settings(), own);
        String commands = Document.read("docs/operations/settings.md").script("anvil config set");
        assertThat(new Tool(folder, Map.of("PATH", Checkout.root() + ":" + System.getenv("PATH")))
                        .run("bash", "-ec", commands)
                        .succeeded()
                        .output())
                .containsPattern("ANVIL_TRUSTED_PROXIES +10.0.0.0/8 +settings.env")
                .doesNotContain("ANVIL_HISTORY_RETENTION", "hush", "DEBUG");

        List<String> command = new ArrayList<>(List.of("env", "-u", "ANVIL_JAVA_OPTS", Checkout.anvil(), "up"));
        command.addAll(Instance.withFreePorts("127.0.0.1", "--data", data.toString(), "--console", "127.0.0.1:0"));
        Map<String, String> variables = Map.of(
                "ANVIL_NODE_NAME", "cellar", "ANVIL_LOGLEVEL", "debug", "ANVIL_BACKUP_SECRET_KEY", "hush-of-variable");
        try (Instance up = Instance.launch(command, data.root(), variables).awaitReady()) {
            assertThat(up.keys().id()).isEqualTo("key-of-the-file");
            assertThat(up.output()).containsOnlyOnce("Did you mean ANVIL_LOG_LEVEL?");
            assertThat(Path.of("/proc/" + up.pid(), "cmdline")).content().contains("-Dfrom=file");
            long console = up.awaitConsole()
                    .process()
                    .process()
                    .children()
                    .filter(child -> child.info().commandLine().orElse("").contains("console-process"))
                    .findFirst()
                    .orElseThrow()
                    .pid();
            assertThat(Path.of("/proc/" + console, "environ"))
                    .content()
                    .contains("ANVIL_TRUSTED_PROXIES=10.0.0.0/8")
                    .doesNotContain("hush");

            up.anvil("config", "set", "ANVIL_SIGV2=false").succeeded();
            assertThat(up.anvil("config", "show").succeeded().output())
                    .containsPattern("ANVIL_NODE_NAME +cellar +variable, overrides settings.env")
                    .containsPattern("HTTP_BIND_ADDR .* option --s3")
                    .containsPattern("JWT_SECRET +\\(hidden\\) +secrets.env")
                    .containsPattern("wait for a restart:\\s+NAME.*\\s+ANVIL_SIGV2 +false")
                    .contains("Did you mean ANVIL_LOG_LEVEL?")
                    .doesNotContain("hush");
            assertThat(data.startedSettings()).content().doesNotContain("hush-of-variable");
            assertThat(data.settings()).content().startsWith(own);
        }
    }
}
