package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.datafolder.DataFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestartForRemoteAccessTest {
    private static final String ADDRESS = "203.0.113.1";

    private final DataFolder folder;
    private final RestartForRemoteAccess restart;

    RestartForRemoteAccessTest(@TempDir Path data) throws IOException {
        folder = new DataFolder(data);
        restart = new RestartForRemoteAccess(folder, Duration.ZERO);
        Files.writeString(folder.settings(), "# Our node\nANVIL_NETWORK=" + ADDRESS);
        Files.writeString(
                folder.supervisor(), String.valueOf(ProcessHandle.current().pid()));
        Files.createFile(folder.console());
    }

    @Test
    void slowStartKeepsTheAddress() {
        assertThatThrownBy(() -> restart.await(ADDRESS, 0)).hasMessageContaining("is still restarting");
        assertThat(folder.settings()).content().contains(ADDRESS);
    }

    @Test
    void failedStartLosesTheAddressUnlessTheNextAttemptUsesIt() throws Exception {
        Files.writeString(folder.console(), "anvil: ended with exit code 2; restarting in 1 s");
        assertThatThrownBy(() -> restart.await(ADDRESS, 0)).hasMessageContaining("does not start with --network");
        assertThat(folder.settings()).hasContent("# Our node");

        Files.writeString(folder.env(), "ANVIL_NETWORK=" + ADDRESS);
        restart.await(ADDRESS, 0);
        assertThat(folder.settings()).content().contains(ADDRESS);
    }
}
