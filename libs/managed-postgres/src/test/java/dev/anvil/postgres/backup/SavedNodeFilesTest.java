package dev.anvil.postgres.backup;

import static dev.anvil.postgres.backup.BackupEncryption.FORMER_KEYS;
import static dev.anvil.postgres.backup.BackupEncryption.KEY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.datafolder.EnvFile;
import dev.anvil.postgres.drive.InstanceFiles;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SavedNodeFilesTest {
    private static final String JWT = "JWT_SECRET";
    private static final Map<String, String> SAVED = Map.of(KEY, "b", FORMER_KEYS, "a", JWT, "saved");

    private final SavedNodeFiles node = new SavedNodeFiles(new EnvFile(SAVED), new InstanceFiles(Map.of()));

    @Test
    void newMachineGetsAllSecrets() {
        assertThat(node.mergeSecrets(Map.of(), Map.of(KEY, "b"))).isEqualTo(SAVED);
        assertThat(node.mergeSecrets(Map.of(KEY, "x", JWT, "generated"), Map.of(KEY, "b")))
                .as("after a first start")
                .isEqualTo(Map.of(KEY, "b", FORMER_KEYS, "a,x", JWT, "saved"));
    }

    @Test
    void rotatedSecretsDoNotGoBack() {
        assertThat(node.mergeSecrets(Map.of(KEY, "c", JWT, "rotated"), Map.of(KEY, "c", FORMER_KEYS, "b")))
                .isEqualTo(Map.of(KEY, "c", FORMER_KEYS, "b,a", JWT, "rotated"));
    }

    @Test
    void keysOfTheConfigurationAreNotStored() {
        assertThat(node.mergeSecrets(Map.of(JWT, "own"), Map.of(KEY, "b"))).isEqualTo(Map.of(JWT, "own"));
    }
}
