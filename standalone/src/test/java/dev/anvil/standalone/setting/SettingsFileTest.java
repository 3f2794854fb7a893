package dev.anvil.standalone.setting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.standalone.join.JoinVariables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsFileTest {
    private final DataFolder folder;

    SettingsFileTest(@TempDir Path data) {
        folder = new DataFolder(data);
    }

    @Test
    void rememberedOptionsChangeOnlyTheirLines() throws IOException {
        String text = """
                # Our proxy
                export ANVIL_TRUSTED_PROXIES="10.0.0.5"
                ANVIL_ZONE= # none yet

                #REGION=old
                %s  # opened in the firewall
                """;
        Files.writeString(folder.settings(), text.formatted("GRPC_BIND_ADDR=127.0.0.1:1"));
        UpOptions options = new UpOptions(folder.root(), Map.of());
        options.api = "127.0.0.1:2";
        options.region = "new";

        UpSettings settings = UpSettings.read(options, Map.of());
        settings.remembered().write(folder);

        assertThat(folder.settings()).hasContent(text.formatted("API_LISTEN_ADDR=127.0.0.1:2") + "REGION=new\n");
        assertThat(settings.environment())
                .containsEntry("ANVIL_TRUSTED_PROXIES", "10.0.0.5")
                .containsEntry("ANVIL_ZONE", "");
        assertThat(settings.sources().options()).containsOnlyKeys("API_LISTEN_ADDR", "REGION");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a #b", "it's", "'", "\"a\"", " a ", "$HOME\\", "(uid={})"})
    void valueIsReadAsItWasWritten(String value) throws IOException {
        SettingsFile.update(folder, file -> file.with("NAME", value));
        assertThat(SettingsFile.read(folder).values()).isEqualTo(Map.of("NAME", value));
    }

    @ParameterizedTest
    @ValueSource(strings = {"NAME: hush", "NAME='hush", "TWO NAMES=hush"})
    void malformedLineStopsAStartButNotARunningNode(String line) throws IOException {
        Files.writeString(folder.settings(), "\n" + line);
        SettingsFile.update(folder, file -> file.with("REGION", "new"));
        assertThatThrownBy(() -> UpSettings.read(new UpOptions(folder.root(), Map.of()), Map.of()))
                .hasMessageContaining("settings.env:2 is not a setting")
                .hasMessageNotContaining("hush");
    }

    @Test
    void fileOverridesTheDefaultsOfTheImage() throws IOException {
        Files.writeString(folder.settings(), "GRPC_BIND_ADDR=127.0.0.1:1");
        UpSettings settings = UpSettings.read(
                new UpOptions(folder.root(), Map.of()),
                Map.of("ANVIL_DEFAULT_BIND", "0.0.0.0", "ANVIL_STORAGE_PORT", "tcp://10.0.0.1:50071"));
        assertThat(settings.api()).hasToString("127.0.0.1:1");
        assertThat(settings.s3()).hasToString("0.0.0.0:9000");
    }

    @Test
    void joiningNodeGetsOnlyTheSharedSettings() throws IOException {
        Files.writeString(folder.settings(), "ANVIL_NETWORK=203.0.113.1\nANVIL_ZONE=a\nANVIL_TRUSTED_PROXIES=10.0.0.5");
        UpSettings settings = UpSettings.read(new UpOptions(folder.root(), Map.of()), Map.of());
        Secrets secrets = Secrets.loadOrCreate(folder, settings.secrets(), new SecureRandom());
        assertThat(JoinVariables.forNewNode(settings, secrets, Optional.empty()))
                .containsEntry("ANVIL_TRUSTED_PROXIES", "10.0.0.5")
                .doesNotContainKeys("ANVIL_ZONE", "ANVIL_NETWORK");
    }
}
