package dev.anvil.standalone.setting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.datafolder.DataFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class EphemeralSettingsTest {
    @TempDir
    private Path folder;

    @Test
    void publishedKeyIsRecognizedAlsoInVariables() throws IOException {
        assertThat(List.of(
                        read(Map.of()),
                        read(Map.of(
                                "ANVIL_ADMIN_CLIENT_ID", "mine", "ANVIL_ADMIN_CLIENT_SECRET", "anvil-test-secret"))))
                .allMatch(EphemeralSettings::usesPublishedKey);
    }

    @Test
    void variablesOfARealStoreAreIgnored() throws IOException {
        Map<String, String> real = Map.of(
                "ANVIL_DATA", "/srv/anvil",
                "ANVIL_DRIVES", "/mnt/d{1...6}",
                "ANVIL_BACKUP_TO", "/backups",
                "ANVIL_CLUSTER_SECRET", "the secret of a real cluster",
                "BOOTSTRAP_ADDRS", "/ip4/127.0.0.1/udp/7443/quic-v1",
                "METADATA_ADDRS", "127.0.0.1:50061",
                "REGIONAL_DATABASE_URL", "postgres://anvil:secret@127.0.0.1/real");

        UpSettings settings = read(real);

        assertThat(settings.environment().values()).doesNotContainAnyElementsOf(real.values());
        assertThat(settings.drives().folders()).containsExactly(folder.resolve("drives/drive-1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--drives", "--network", "--roles", "--backup-to", "--domain"})
    void optionOfALastingStoreIsRefused(String option) {
        assertThatThrownBy(() -> read(Map.of(), option, "value"))
                .hasMessageStartingWith(option + " is given with --ephemeral");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--s3", "--api", "--console"})
    void addressForOtherMachinesNeedsAnOwnKey(String option) throws IOException {
        Map<String, String> key = Map.of("ANVIL_ADMIN_CLIENT_ID", "mine", "ANVIL_ADMIN_CLIENT_SECRET", "my-own-secret");

        assertThatThrownBy(() -> read(Map.of(), option, "0.0.0.0:9100")).hasMessageContaining("is public");
        assertThat(read(key, option, "0.0.0.0:9100").environment()).containsAllEntriesOf(key);
    }

    private UpSettings read(Map<String, String> variables, String... arguments) throws IOException {
        UpOptions options = CommandLine.populateCommand(new UpOptions(), arguments);
        return EphemeralSettings.read(new DataFolder(folder), options, variables, _ -> {});
    }
}
