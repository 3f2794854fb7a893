package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.standalone.setting.RememberedOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigCommandsTest {
    private final DataFolder folder;

    ConfigCommandsTest(@TempDir Path data) {
        folder = new DataFolder(data);
    }

    private String config(int exitCode, String arguments) {
        StringWriter output = new StringWriter();
        int actual = StandaloneApplication.commandLine()
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(("config " + arguments + " --data " + folder).split(" "));
        assertThat(actual).as(output.toString()).isEqualTo(exitCode);
        return output.toString();
    }

    @ParameterizedTest
    @CsvSource({
        "ANVIL_TRUSTED_PROXY=10.0.0.5, Did you mean ANVIL_TRUSTED_PROXIES?",
        "ANVIL_TRUSTED_PROXIES=10.0.0.0/99, ANVIL_TRUSTED_PROXIES is",
        "HTTP_BIND_ADDR=9000, HOST:PORT",
        "ANVIL_METADATA_PORT=1, runs alone",
        "ANVIL_CLUSTER_SECRET=0123456789abcdef, secrets.env",
        "ANVIL_ZONE, argument 2 is not NAME=VALUE"
    })
    void invalidSettingChangesNothing(String assignment, String message) {
        assertThat(config(2, "set ANVIL_SIGV2=false " + assignment)).contains(message);
        assertThat(folder.root()).isEmptyDirectory();
    }

    @Test
    void checkNamesTheLineOfEachMistake() throws IOException {
        Files.writeString(folder.settings(), """
                ANVIL_LOGLEVEL=debug
                ANVIL_HISTORY_RETENTION=long
                ANVIL_DATABASE_POOL_SIZE=many
                ANVIL_CONSOLE_SESSION_LIFETIME=1s
                ANVIL_EVENTS_CA=/missing.pem
                ANVIL_SHUTDOWN_DELAY=1h
                ANVIL_ZONE=a
                ANVIL_ZONE=b
                ANVIL_CODER=fast
                """);
        assertThat(config(2, "check"))
                .contains(
                        "settings.env:1: ANVIL_LOGLEVEL is not a setting of Anvil. Did you mean ANVIL_LOG_LEVEL?",
                        "settings.env:2: ANVIL_HISTORY_RETENTION is not valid: give a duration",
                        "settings.env:3: ANVIL_DATABASE_POOL_SIZE is not valid: give a whole number",
                        "settings.env:4: ANVIL_CONSOLE_SESSION_LIFETIME",
                        "settings.env:5: ANVIL_EVENTS_CA",
                        "settings.env:6: ANVIL_SHUTDOWN_DELAY",
                        "settings.env:7: ANVIL_ZONE has another value",
                        "settings.env:9: ANVIL_CODER");
    }

    @Test
    void secretsAreHiddenAlsoUnderAMisspeltName() throws IOException {
        Files.writeString(folder.secrets(), "JWT_SECRET=hush");
        Files.writeString(folder.settings(), """
                ANVIL_BACKUP_SECRET_KEY=hush
                ANVIL_BACKUP_SECRT_KEY=hush
                ANVIL_EVENTS_WEBHOOKS_1_URL=https://example.com/hush
                ANVIL_TRACING_ENDPOINT=https://user:hush@example.com
                """);
        assertThat(config(0, "show --all") + config(0, "show --json") + RememberedOptions.read(folder))
                .containsPattern("ANVIL_BACKUP_SECRET_KEY +\\(hidden\\) +settings.env")
                .containsPattern("ANVIL_ADMIN_API +true +default")
                .doesNotContain("hush");
    }

    @Test
    void nodeCanBeConfiguredBeforeItJoins() throws IOException {
        config(0, "set ANVIL_ZONE=cellar");
        NewNodeDataFolder.require(folder).restore();
        assertThat(config(0, "show ANVIL_ZONE")).contains("cellar", "failure domain");
    }
}
