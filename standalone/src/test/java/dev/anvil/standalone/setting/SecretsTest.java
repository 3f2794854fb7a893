package dev.anvil.standalone.setting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretsTest {
    private static final EnvironmentSecrets NONE = new EnvironmentSecrets(Map.of());

    @TempDir
    private Path folder;

    @Test
    void generatesSecretsOnceAndReusesThem() throws IOException {
        DataFolder data = new DataFolder(folder);
        Secrets first = Secrets.loadOrCreate(data, NONE, new SecureRandom());
        Secrets second = Secrets.loadOrCreate(data, NONE, new SecureRandom());

        assertThat(second.toFile()).isEqualTo(first.toFile());
        assertThat(first.encryptionKey()).matches("[0-9a-f]{64}").isNotEqualTo(first.jwt());
        assertThat(first.cluster()).isNotEqualTo(first.jwt()).hasSize(64);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data.secrets())))
                .isEqualTo("rw-------");
        assertThat(first).hasToString("Secrets[hidden]");
    }

    @Test
    void keyThatVariablesPutInPlaceOfTheStoredOneIsStored() throws IOException {
        DataFolder data = new DataFolder(folder);
        String old = Secrets.loadOrCreate(data, NONE, new SecureRandom()).encryptionKey();
        String fresh = "ab".repeat(32);
        String name = "ANVIL_SECRET_ENCRYPTION_KEY";
        for (Map<String, String> variables : List.<Map<String, String>>of(
                Map.of(name, fresh, "ANVIL_SECRET_DECRYPTION_KEYS", old), Map.of(), Map.of(name, old))) {
            Secrets secrets = Secrets.loadOrCreate(data, new EnvironmentSecrets(variables), new SecureRandom());
            assertThat(secrets.state(SecretKind.ENCRYPTION_KEY).values()).containsExactly(fresh, old);
        }
    }

    @Test
    void aForeignKeyCannotBorrowTheFormerKeysOfTheFile() throws IOException {
        DataFolder data = new DataFolder(folder);
        String name = "ANVIL_SECRET_ENCRYPTION_KEY";
        EnvFile rotated = new EnvFile(Map.of(name, "bb".repeat(32), "ANVIL_SECRET_DECRYPTION_KEYS", "aa".repeat(32)));
        rotated.write(data.secrets());
        EnvironmentSecrets foreign = new EnvironmentSecrets(Map.of(name, "cc".repeat(32)));

        assertThatThrownBy(() -> Secrets.loadOrCreate(data, foreign, new SecureRandom()))
                .hasMessageContaining(name + " is a different key");
        assertThat(EnvFile.read(data.secrets())).isEqualTo(rotated);
    }

    @Test
    void secretsOfTheEnvironmentAreNotStored() throws IOException {
        DataFolder data = new DataFolder(folder);
        Secrets secrets =
                Secrets.loadOrCreate(data, new EnvironmentSecrets(Map.of("JWT_SECRET", "given")), new SecureRandom());

        assertThat(secrets.jwt()).isEqualTo("given");
        assertThat(EnvFile.read(data.secrets()).values())
                .containsOnlyKeys("ANVIL_SECRET_ENCRYPTION_KEY", "ANVIL_CLUSTER_SECRET", "POSTGRES_PASSWORD");
    }
}
