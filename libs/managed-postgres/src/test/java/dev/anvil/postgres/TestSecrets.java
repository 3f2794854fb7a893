package dev.anvil.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.InstanceVariables;
import java.util.Map;
import java.util.TreeMap;

/** All nodes of a test have the same password from their first start. */
public record TestSecrets(String postgresPassword, String encryptionKey) implements DatabaseSecrets {
    @Override
    public void adoptPostgresPassword(DataFolder folder, String password) {
        assertThat(password).isEqualTo(postgresPassword);
    }

    @Override
    public EnvFile toFile() {
        return new EnvFile(new TreeMap<>(
                Map.of(PASSWORD, postgresPassword, InstanceVariables.SECRET_ENCRYPTION_KEY, encryptionKey)));
    }
}
