package dev.anvil.cli.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.client.CaFile;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.model.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConnectionSettingsResolverTest {
    @TempDir
    private Path home;

    private final Map<String, String> environment = new HashMap<>();
    private final List<String> notices = new ArrayList<>();

    @BeforeEach
    void setHomeFolder() {
        environment.put("HOME", home.toString());
    }

    private ConnectionSettingsResolver search() {
        return new ConnectionSettingsResolver(environment, home.resolve("anvil-data"), notices::add);
    }

    private static EnvFile lines(String endpoint, String id) {
        return new EnvFile(Map.of("ANVIL_ENDPOINT", endpoint, "AWS_ACCESS_KEY_ID", id, "AWS_SECRET_ACCESS_KEY", "s"));
    }

    private Path instance(String name, String endpoint) throws IOException {
        Path folder = Files.createDirectories(home.resolve(name));
        lines(endpoint, name).write(new DataFolder(folder).env());
        return folder;
    }

    @Test
    void stoppedDefaultInstanceIsNamedWithTheCommandThatStartsIt() throws IOException {
        Path folder = Files.createDirectories(home.resolve("anvil-data"));

        assertThatThrownBy(() -> search().clusterSecret(null, null, null))
                .hasMessageStartingWith("no running instance in " + folder + ": start it with `anvil up`");
    }

    @Test
    void ephemeralStoreIsAnnouncedUnlessItWasNamed() throws IOException {
        Path folder = instance("anvil-data", "http://127.0.0.1:50051");
        search().find(null, null, null, null);
        Files.createFile(new DataFolder(folder).ephemeralMark());
        search().find(folder, null, null, null);
        assertThat(notices).isEmpty();

        search().find(null, null, null, null);

        assertThat(notices).singleElement().asString().contains(folder.toString(), "keeps nothing");
    }

    @Test
    void dataFolderTakesPrecedenceOverTheEnvironment() throws IOException {
        environment.putAll(lines("elsewhere:1", "env").values());
        assertThat(search().find(instance("here", "http://127.0.0.1:50051"), null, null, null))
                .isEqualTo(new ConnectionSettings(
                        "127.0.0.1", 50_051, false, "here", "s", "", "us-east-1", Optional.empty()));
        assertThat(search().find(null, null, null, null).host()).isEqualTo("elsewhere");
    }

    @Test
    void fallsBackToTheDefaultProfileAndTheDefaultFolder() throws IOException {
        instance("anvil-data", "127.0.0.1:1");
        assertThat(search().find(null, null, null, null).clientId()).isEqualTo("anvil-data");
        Path _ = Profiles.of(environment).save("default", lines("https://s3.example.com", "me"));
        assertThat(search().find(null, null, null, null))
                .isEqualTo(new ConnectionSettings(
                        "s3.example.com", 443, true, "me", "s", "", "us-east-1", Optional.empty()));
    }

    @Test
    void authorityComesFromTheOptionTheProfileOrTheEnvironment() {
        Map<String, String> lines =
                new HashMap<>(lines("https://s3.example.com", "me").values());
        lines.put("ANVIL_CA_FILE", "/etc/anvil/ca.pem");
        Path _ = Profiles.of(environment).save("work", new EnvFile(lines));
        assertThat(search().find(null, "work", null, null).caFile()).contains(new CaFile(Path.of("/etc/anvil/ca.pem")));
        assertThat(search().find(null, "work", null, Path.of("other.pem")).caFile())
                .contains(new CaFile(Path.of("other.pem")));
        environment.putAll(lines);
        assertThat(search().find(null, null, null, null).caFile()).contains(new CaFile(Path.of("/etc/anvil/ca.pem")));
        assertThatThrownBy(() -> search().find(null, null, "127.0.0.1:50051", null))
                .hasMessageContainingAll("--ca-file", "ANVIL_CA_FILE", "https://");
    }

    @Test
    void authorityFileWithoutCertificateIsRefused() throws IOException {
        environment.putAll(lines("https://s3.example.com", "me").values());
        Path empty = Files.writeString(home.resolve("ca.pem"), "no certificate");
        assertThatThrownBy(() -> search().find(null, null, null, empty).connect())
                .isInstanceOf(CommandFailure.class)
                .hasMessageContainingAll("--ca-file", empty.toString());
        assertThatThrownBy(() -> search().find(null, null, null, home.resolve("none.pem"))
                        .connect())
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("cannot be read");
    }

    @Test
    void errorNamesTheMissingSettingAndTheRemedy() {
        assertThatThrownBy(() -> search().find(null, null, null, null))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContainingAll("--data", "anvil login", "ANVIL_ENDPOINT");
        assertThatThrownBy(() -> search().find(null, "work", null, null))
                .hasMessageContaining("anvil login --profile work");
        assertThatThrownBy(() -> search().find(home.resolve("none"), null, null, null))
                .hasMessageContaining("anvil up --data");
        environment.put("ANVIL_ENDPOINT", "h:1");
        assertThatThrownBy(() -> search().find(null, null, null, null)).hasMessageContaining("AWS_ACCESS_KEY_ID");
    }

    @Test
    void profileNameCannotEscapeItsFolder() {
        assertThatThrownBy(() -> search().find(null, "../../etc/passwd", null, null))
                .hasMessageContaining("not a valid profile name");
    }
}
