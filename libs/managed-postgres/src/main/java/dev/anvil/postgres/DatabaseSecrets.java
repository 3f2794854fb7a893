package dev.anvil.postgres;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import java.io.IOException;

/** The secrets of a running instance. Rotations change them, so callers must not keep the values. Thread-safe. */
public interface DatabaseSecrets {
    /** The name of the password of the included PostgreSQL in {@code secrets.env}. */
    String PASSWORD = "POSTGRES_PASSWORD";

    String postgresPassword();

    /** Stores the password durably. All servers of a cluster are copies of the first one, and have its password. */
    void adoptPostgresPassword(DataFolder folder, String password) throws IOException;

    String encryptionKey();

    /** Returns a {@code secrets.env} with all secrets, which a recovery brings back. */
    EnvFile toFile();
}
