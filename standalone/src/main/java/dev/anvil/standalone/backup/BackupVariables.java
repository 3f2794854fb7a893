package dev.anvil.standalone.backup;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.model.CommandFailure;
import dev.anvil.postgres.CatalogueSchemas;
import dev.anvil.postgres.DatabaseSecrets;
import dev.anvil.postgres.DriveAccess;
import dev.anvil.postgres.NodeSettings;
import dev.anvil.postgres.backup.BackupEnvironment;
import dev.anvil.postgres.backup.DriveContents;
import dev.anvil.postgres.member.CatalogueTakeover;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.setting.KnownSetting;
import dev.anvil.runtime.vault.WrappedKeys;
import dev.anvil.standalone.database.DatabaseWiring;
import dev.anvil.standalone.database.StoredNodeSettings;
import dev.anvil.standalone.service.RunningServices;
import dev.anvil.standalone.setting.RememberedOptions;
import dev.anvil.standalone.setting.SecretKind;
import dev.anvil.standalone.setting.SecretState;
import dev.anvil.standalone.setting.Secrets;
import dev.anvil.standalone.setting.SettingsFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The data folder and the variables with which backups are created and restored. The folder may be empty.
 *
 * @param services present within the process of the instance
 */
record BackupVariables(DataFolder folder, Map<String, String> variables, Optional<RunningServices> services)
        implements BackupEnvironment {

    /** As for {@code anvil up}, the variables of the process override the files of the folder. */
    static BackupVariables read(DataFolder folder, Map<String, String> process) throws IOException {
        WrappedKeys vault = WrappedKeys.of(RememberedOptions.read(folder).addTo(process));
        Map<String, String> variables = new HashMap<>(SettingsFile.read(folder).values());
        for (Path file : List.of(folder.secrets(), folder.databases())) {
            variables.putAll(vault.unwrap(EnvFile.valuesIn(file)));
        }
        Map<String, String> given = new HashMap<>(vault.unwrap(process));
        given.values().removeIf(String::isBlank);
        // In compose files, this is the password of another server.
        given.remove(DatabaseSecrets.PASSWORD);
        given.putAll(Secrets.inEffect(variables, given));
        variables.putAll(given);
        return new BackupVariables(folder, variables, Optional.empty());
    }

    /** The databases and secrets of the running instance are the right ones, whatever a shell has set. */
    BackupVariables ofRunningInstance() throws IOException {
        Map<String, String> all = new HashMap<>(variables);
        all.putAll(WrappedKeys.of(variables).unwrap(EnvFile.valuesIn(folder.nodeEnv())));
        return new BackupVariables(folder, all, services);
    }

    BackupVariables within(RunningServices running) {
        return new BackupVariables(folder, variables, Optional.of(running));
    }

    BackupVariables withKey(String encryptionKey) {
        Map<String, String> all = new HashMap<>(variables);
        all.put(InstanceVariables.SECRET_ENCRYPTION_KEY, encryptionKey);
        return new BackupVariables(folder, all, services);
    }

    @Override
    public DriveContents openDrives() throws IOException {
        if (services.isEmpty()) {
            return ClusterDrives.connect(folder, variables);
        }
        ServiceChannelFactory channels = services.get().channels();
        return new ClusterDrives(channels.open(services.get().membership()), channels);
    }

    /** A cache that it shared with its original would give the new store the buckets and keys of that one. */
    @Override
    public void adoptSettings(String saved, Optional<String> region) throws IOException {
        Map<String, String> adopted =
                new TreeMap<>(new SettingsFile(folder.settings(), saved.lines().toList()).values());
        adopted.keySet()
                .removeIf(name -> !name.equals(InstanceVariables.NODE_REGION)
                        && KnownSetting.named(name)
                                .filter(setting ->
                                        setting.isShared() && setting.section() != KnownSetting.Section.CACHES)
                                .isEmpty());
        region.ifPresent(name -> adopted.put(InstanceVariables.NODE_REGION, name));
        adopted.keySet().removeAll(SettingsFile.read(folder).values().keySet());
        SettingsFile.update(folder, file -> file.with(adopted));
    }

    @Override
    public void requireNoLaterKey() throws IOException {
        SecretState known = SecretState.in(variables, SecretKind.ENCRYPTION_KEY);
        SecretState stored = SecretState.in(Secrets.readFile(folder), SecretKind.ENCRYPTION_KEY);
        boolean hasBegun = !stored.rotating().isEmpty() && !stored.rotating().equals(known.rotating());
        if (hasBegun || !known.replaced().containsAll(stored.replaced())) {
            throw new CommandFailure("the encryption key was rotated while the backup began: create another backup");
        }
    }

    @Override
    public Set<String> sharedSecretNames() {
        return SecretKind.allVariables();
    }

    @Override
    public Optional<String> storedRegion() {
        return Optional.ofNullable(SettingsFile.read(folder).values().get(InstanceVariables.NODE_REGION));
    }

    @Override
    public NodeSettings settings() {
        return new StoredNodeSettings(folder);
    }

    @Override
    public DriveAccess drives() {
        return DatabaseWiring.DRIVES;
    }

    @Override
    public CatalogueSchemas schemas() {
        return DatabaseWiring.schemas();
    }

    @Override
    public CatalogueTakeover checkTakeover(Consumer<String> progress) throws IOException {
        return DatabaseWiring.checkTakeover(folder, variables, progress);
    }

    @Override
    public String toString() {
        return "BackupVariables[" + folder + "]";
    }
}
