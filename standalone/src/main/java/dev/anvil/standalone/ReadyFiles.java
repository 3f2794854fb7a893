package dev.anvil.standalone;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.standalone.peer.InitialTenantCreator;
import dev.anvil.standalone.setting.RememberedOptions;
import dev.anvil.standalone.setting.Secrets;
import dev.anvil.standalone.setting.ServiceRole;
import dev.anvil.standalone.setting.UpSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The files that exist while the instance is ready, with everything that clients and other nodes need. */
record ReadyFiles(
        UpSettings settings,
        Secrets secrets,
        Supplier<DatabaseUrls> databases,
        Optional<InitialTenantCreator.InitialAccessKey> accessKey,
        EnvFile services) {
    /**
     * Writes the process id first and the environment last, so that a program that waits for either file finds the rest
     * as well.
     */
    void write() throws IOException {
        DataFolder folder = settings.folder();
        services.write(folder.services());
        Path pid = folder.root().resolve(".anvil.pid.new");
        Files.writeString(pid, ProcessHandle.current().pid() + "\n");
        EnvFile env = env();
        Files.move(pid, folder.pid(), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        env.write(folder.env());
    }

    ReadyFiles with(Optional<InitialTenantCreator.InitialAccessKey> newKey) {
        return new ReadyFiles(settings, secrets, databases, newKey, services);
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
