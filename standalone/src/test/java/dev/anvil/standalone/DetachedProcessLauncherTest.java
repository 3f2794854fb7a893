package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DetachedProcessLauncherTest {
    @Test
    void launcherShowsTheEncryptionKeyThatTheInstanceLeavesOut(@TempDir Path data) throws IOException {
        DataFolder folder = new DataFolder(data);
        String key = "ANVIL_SECRET_ENCRYPTION_KEY";
        assertThat(new DetachedProcessLauncher(folder, List.of(), System.out)
                        .withSecrets(key + ", which is in " + folder.secrets(), new EnvFile(Map.of(key, "00ff"))))
                .isEqualTo(key + "=00ff");
        assertThat(folder.keyShown()).exists();
    }
}
