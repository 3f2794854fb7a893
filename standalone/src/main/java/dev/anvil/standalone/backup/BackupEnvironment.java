package dev.anvil.standalone.backup;

import dev.anvil.client.ClientFailure;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.InstanceLock;
import dev.anvil.runtime.setting.PostgresUrl;
import dev.anvil.runtime.vault.WrappedKeys;
import dev.anvil.standalone.member.MemberFolder;
import dev.anvil.standalone.postgres.EmbeddedPostgres;
import dev.anvil.standalone.setting.DatabaseUrls;
import dev.anvil.standalone.setting.EncryptionKeyPrompt;
import dev.anvil.standalone.setting.RememberedOptions;
import dev.anvil.standalone.setting.SecretKind;
import dev.anvil.standalone.setting.SecretState;
import dev.anvil.standalone.setting.Secrets;
import dev.anvil.standalone.setting.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The data folder and the variables with which backups are created and restored. The folder may be empty. */
record BackupEnvironment(DataFolder folder, Map<String, String> variables) {
    @FunctionalInterface
    interface DatabaseWork<T> {
        T run(DatabaseUrls databases) throws IOException, SQLException, InterruptedException;
    }

    /** As for {@code anvil up}, the variables of the process override the files of the folder. */
    static BackupEnvironment read(DataFolder folder, Map<String, String> process) throws IOException {
        WrappedKeys vault = WrappedKeys.of(RememberedOptions.read(folder).addTo(process));
        Map<String, String> variables = new HashMap<>(SettingsFile.read(folder).values());
        for (Path file : List.of(folder.secrets(), folder.databases())) {
            variables.putAll(vault.unwrap(variablesIn(file)));
        }
        Map<String, String> given = new HashMap<>(vault.unwrap(process));
        given.values().removeIf(String::isBlank);
        // In compose files, this is the password of another server.
        given.remove(Secrets.POSTGRES_PASSWORD);
        given.putAll(Secrets.inEffect(variables, given));
        variables.putAll(given);
        return new BackupEnvironment(folder, variables);
    }

    static Map<String, String> variablesIn(Path file) throws IOException {
        return Files.notExists(file) ? Map.of() : EnvFile.read(file).values();
    }

    /** The databases and secrets of the running instance are the right ones, whatever a shell has set. */
    BackupEnvironment ofRunningInstance() throws IOException {
        Map<String, String> all = new HashMap<>(variables);
        all.putAll(vault().unwrap(variablesIn(folder.env())));
        return new BackupEnvironment(folder, all);
    }

    /** Asks for the encryption key if it is not known, as on a new machine. */
    BackupEnvironment withKey() throws IOException {
        Map<String, String> all = new HashMap<>(variables);
        all.put(BackupEncryption.KEY, EncryptionKeyPrompt.read(folder, variables));
        return new BackupEnvironment(folder, all);
    }

    /** Fails if the catalogue may have a key by now that these variables lack. */
    void requireNoLaterKey() throws IOException {
        SecretState known = SecretState.in(variables, SecretKind.ENCRYPTION_KEY);
        SecretState stored = SecretState.in(Secrets.readFile(folder), SecretKind.ENCRYPTION_KEY);
        boolean hasBegun = !stored.rotating().isEmpty() && !stored.rotating().equals(known.rotating());
        if (hasBegun || !known.replaced().containsAll(stored.replaced())) {
            throw new ClientFailure("the encryption key was rotated while the backup began: create another backup");
        }
    }

    WrappedKeys vault() {
        return WrappedKeys.of(variables);
    }

    BackupEncryption encryption() {
        return new BackupEncryption(variables);
    }

    BackupPlace place(String address) {
        return BackupPlace.of(address, variables);
    }

    SavedNodeFiles nodeFiles(DatabaseUrls databases) throws IOException {
        return SavedNodeFiles.of(folder, variables, EmbeddedPostgres.hasAddress(folder.postgres(), databases));
    }

    /** Returns empty for the included PostgreSQL. A shell may still have its URLs from an earlier anvil.env. */
    Optional<DatabaseUrls> externalDatabases() throws IOException {
        Optional<DatabaseUrls> urls = DatabaseUrls.of(variables);
        if (urls.isPresent()
                && PostgresUrl.parse("GLOBAL_DATABASE_URL", urls.get().global())
                        .password()
                        .equals(variables.get(Secrets.POSTGRES_PASSWORD))) {
            return DatabaseUrls.read(folder.databases());
        }
        return urls;
    }

    /** For commands. If the instance is stopped, its included PostgreSQL runs for the time of the work. */
    <T> T withDatabases(DatabaseWork<T> work) throws IOException, SQLException, InterruptedException {
        Optional<DatabaseUrls> running =
                InstanceLock.holder(folder).isPresent() ? DatabaseUrls.of(variables) : externalDatabases();
        if (running.isPresent()) {
            return work.run(running.get());
        }
        if (new MemberFolder(folder).sharesCatalogue()) {
            throw new ClientFailure("this node is stopped, and shares the catalogue with other nodes: start it, or run"
                    + " the command on one of them");
        }
        String password = variables.get(Secrets.POSTGRES_PASSWORD);
        if (password == null || !EmbeddedPostgres.hasDatabases(folder.postgres())) {
            throw new ClientFailure(folder + " has no catalogue: give the data folder of a member with --data"
                    + " DIR, or set GLOBAL_DATABASE_URL and REGIONAL_DATABASE_URL");
        }
        try (InstanceLock _ = InstanceLock.acquire(folder)
                        .orElseThrow(() -> new ClientFailure(
                                "the instance in " + folder + " is starting or stopping: try again in a moment"));
                TemporaryPostgres server = new TemporaryPostgres(folder.postgres())) {
            return work.run(server.start(password));
        }
    }

    @Override
    public String toString() {
        return "BackupEnvironment[" + folder + "]";
    }
}
