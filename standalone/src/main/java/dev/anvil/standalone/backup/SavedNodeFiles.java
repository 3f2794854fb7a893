package dev.anvil.standalone.backup;

import dev.anvil.cli.instance.DataFolder;
import dev.anvil.cli.instance.EnvFile;
import dev.anvil.cli.instance.InstanceVariableNames;
import dev.anvil.standalone.setting.PersistedStartOptions;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a new machine needs beside the databases and the drives.
 *
 * @param hostKey the identity of the node in Base64, or empty
 */
record SavedNodeFiles(EnvFile secrets, EnvFile settings, String hostKey) {
    static final String POSTGRES_PASSWORD = "POSTGRES_PASSWORD";

    static final List<String> SECRETS = List.of(
            BackupEncryption.KEY,
            BackupEncryption.FORMER_KEYS,
            InstanceVariableNames.JWT_SECRET,
            InstanceVariableNames.CLUSTER_SECRET);

    /** With a server of their own, the databases belong to no node, so the backup has only the secrets and the region. */
    static SavedNodeFiles of(DataFolder folder, Map<String, String> variables, boolean hasDatabases)
            throws IOException {
        Map<String, String> secrets = new TreeMap<>(variables);
        secrets.keySet().retainAll(SECRETS);
        Map<String, String> settings =
                new TreeMap<>(PersistedStartOptions.read(folder).values());
        if (!hasDatabases) {
            settings.keySet().retainAll(Set.of(InstanceVariableNames.NODE_REGION));
        }
        byte[] hostKey =
                hasDatabases && Files.exists(hostKeyOf(folder)) ? Files.readAllBytes(hostKeyOf(folder)) : new byte[0];
        return new SavedNodeFiles(
                new EnvFile(secrets), new EnvFile(settings), Base64.getEncoder().encodeToString(hostKey));
    }

    static SavedNodeFiles readFrom(DataInputStream in) throws IOException {
        return new SavedNodeFiles(EnvFile.parse(in.readUTF()), EnvFile.parse(in.readUTF()), in.readUTF());
    }

    void writeTo(DataOutputStream out) throws IOException {
        out.writeUTF(secrets.render());
        out.writeUTF(settings.render());
        out.writeUTF(hostKey);
    }

    /**
     * Returns the content of {@code secrets.env} after a restore. Secrets that were rotated since the backup do not go
     * back, and no encryption key is dropped.
     *
     * @param stored its present content
     * @param variables those with which the backup was decrypted
     */
    Map<String, String> mergeSecrets(Map<String, String> stored, Map<String, String> variables) {
        Map<String, String> merged = new TreeMap<>(stored);
        if (!stored.isEmpty() && !stored.containsKey(BackupEncryption.KEY)) {
            // This installation keeps its keys in its configuration, and they must not reach the disk.
            return merged;
        }
        Set<String> keys = new LinkedHashSet<>(BackupEncryption.keysIn(variables));
        keys.addAll(BackupEncryption.keysIn(secrets.values()));
        // A new machine may have been started once, which has generated secrets that belong to nothing.
        if (Collections.disjoint(keys, BackupEncryption.keysIn(stored))) {
            merged.putAll(secrets.values());
        }
        keys.addAll(BackupEncryption.keysIn(stored));
        List<String> all = List.copyOf(keys);
        merged.put(BackupEncryption.KEY, all.getFirst());
        if (all.size() > 1) {
            merged.put(BackupEncryption.FORMER_KEYS, String.join(",", all.subList(1, all.size())));
        }
        return merged;
    }

    /** Writes the settings and the identity of the node, unless the folder has its own. */
    void addMissingFiles(DataFolder folder) throws IOException {
        if (Files.notExists(folder.settings())) {
            new PersistedStartOptions(settings.values()).write(folder);
        }
        Path file = hostKeyOf(folder);
        if (!hostKey.isEmpty() && Files.notExists(file)) {
            // Only its owner can read a temporary file.
            Path temporary = Files.createTempFile(Files.createDirectories(file.getParent()), "host", ".new");
            Files.write(temporary, Base64.getDecoder().decode(hostKey), StandardOpenOption.DSYNC);
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private static Path hostKeyOf(DataFolder folder) {
        return folder.root().resolve("membership/host.key");
    }

    @Override
    public String toString() {
        return "SavedNodeFiles[hidden]";
    }
}
