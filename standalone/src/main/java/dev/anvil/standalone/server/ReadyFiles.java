package dev.anvil.standalone.server;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.standalone.lifecycle.InstanceContext;
import dev.anvil.standalone.peer.InitialTenantCreator.InitialAccessKey;
import dev.anvil.standalone.setting.RememberedOptions;
import dev.anvil.standalone.setting.Secrets;
import dev.anvil.standalone.setting.ServiceRole;
import dev.anvil.standalone.setting.UpSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The files that exist while the instance is ready, with everything that clients and other nodes need. */
final class ReadyFiles {
    private final DataFolder folder;

    /** Null unless the instance is ready. */
    private @Nullable Content content;

    private boolean withdrawn;

    ReadyFiles(DataFolder folder) {
        this.folder = folder;
    }

    synchronized void publish(Content first) throws IOException {
        if (withdrawn) {
            throw InstanceContext.stoppedEarly();
        }
        content = first;
        first.write();
    }

    /** Writes the present secrets and URLs of the databases, if the instance is ready. */
    synchronized void update() {
        if (content != null) {
            replace(content);
        }
    }

    synchronized void setAccessKey(Optional<InitialAccessKey> key) {
        if (content != null && !content.with(key).env().equals(content.env())) {
            replace(content.with(key));
        }
    }

    private void replace(Content changed) {
        try {
            changed.write();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        content = changed;
    }

    /** Deletes the files for good: a start that is still in progress cannot publish them afterwards. */
    synchronized void withdraw() throws IOException {
        withdrawn = true;
        content = null;
        delete();
    }

    void delete() throws IOException {
        Files.deleteIfExists(folder.pid());
        Files.deleteIfExists(folder.env());
        Files.deleteIfExists(folder.nodeEnv());
        Files.deleteIfExists(folder.services());
        Files.deleteIfExists(folder.startedSettings());
    }

    record Content(
            UpSettings settings,
            Secrets secrets,
            Supplier<DatabaseUrls> databases,
            Optional<InitialAccessKey> accessKey,
            EnvFile services) {
        /**
         * Writes the process id first and the environment last, so that a program that waits for either file finds the
         * rest as well.
         */
        void write() throws IOException {
            DataFolder folder = settings.folder();
            services.write(folder.services());
            nodeEnv().write(folder.nodeEnv());
            Path pid = folder.root().resolve(".anvil.pid.new");
            Files.writeString(pid, ProcessHandle.current().pid() + "\n");
            EnvFile env = env();
            Files.move(pid, folder.pid(), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            env.write(folder.env());
        }

        Content with(Optional<InitialAccessKey> newKey) {
            return new Content(settings, secrets, databases, newKey, services);
        }

        EnvFile env() {
            Map<String, String> variables = new LinkedHashMap<>();
            if (settings.roles().runs(ServiceRole.GATEWAY)) {
                variables.put(InstanceVariables.ENDPOINT, settings.apiUrl());
                variables.put(InstanceVariables.S3_ENDPOINT, settings.s3Url());
                settings.publicUrl().ifPresent(url -> variables.put(InstanceVariables.PUBLIC_URL, url));
                settings.consoleUrl().ifPresent(url -> variables.put(InstanceVariables.CONSOLE, url));
            }
            variables.put(InstanceVariables.MANAGEMENT, settings.managementUrl());
            variables.put(InstanceVariables.CLUSTER, settings.cluster().listen().text());
            settings.network().ifPresent(network -> variables.put(RememberedOptions.NETWORK, network.host()));
            accessKey.ifPresent(key -> {
                variables.put(InstanceVariables.ACCESS_KEY_ID, key.id());
                variables.put(InstanceVariables.SECRET_ACCESS_KEY, key.secret());
            });
            variables.put(InstanceVariables.REGION, settings.region().value());
            variables.put(InstanceVariables.NODE_REGION, settings.region().value());
            return new EnvFile(variables);
        }

        /** Clients must not get these: the cluster secret is the second factor for giving up locked data. */
        private EnvFile nodeEnv() {
            Map<String, String> variables = new LinkedHashMap<>(env().values());
            DatabaseUrls urls = databases.get();
            if (!urls.equals(DatabaseUrls.NONE)) {
                variables.putAll(urls.variables());
            }
            variables.put(InstanceVariables.JWT_SECRET, secrets.jwt());
            variables.put(InstanceVariables.SECRET_ENCRYPTION_KEY, secrets.encryptionKey());
            if (!secrets.decryptionKeys().isEmpty()) {
                variables.put(InstanceVariables.SECRET_DECRYPTION_KEYS, secrets.decryptionKeys());
            }
            variables.put(InstanceVariables.CLUSTER_SECRET, secrets.cluster());
            return new EnvFile(secrets.vault().wrap(variables));
        }
    }
}
