package dev.anvil.postgres.backup;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.postgres.DatabaseSecrets;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.postgres.database.LocalCatalogue;
import dev.anvil.postgres.drive.InstanceFiles;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.json.JsonMapper;

/** What a new machine needs beside the databases and the drives. */
record SavedNodeFiles(EnvFile secrets, InstanceFiles others) {

    /** External databases belong to no node, so their backup has only the secrets and the region. */
    static SavedNodeFiles of(BackupEnvironment environment, DatabaseUrls databases) throws IOException {
        DataFolder folder = environment.folder();
        boolean hasDatabases = new LocalCatalogue(folder).hasAddress(databases);
        Set<String> shared = environment.sharedSecretNames();
        Map<String, String> secrets = new TreeMap<>(environment.variables());
        // The other nodes sign in to the restored server with the password that they have.
        secrets.keySet()
                .removeIf(name -> !shared.contains(name) && !(hasDatabases && name.equals(DatabaseSecrets.PASSWORD)));
        Map<String, String> region = environment
                .storedRegion()
                .map(name -> Map.of(InstanceVariables.NODE_REGION, name))
                .orElse(Map.of());
        return new SavedNodeFiles(
                new EnvFile(secrets),
                hasDatabases
                        ? InstanceFiles.readWithoutSecrets(folder)
                        : InstanceFiles.of(folder.settings().getFileName().toString(), new EnvFile(region)));
    }

    static SavedNodeFiles readFrom(DataInputStream in) throws IOException {
        return JsonMapper.shared().readValue(in.readNBytes(in.readInt()), SavedNodeFiles.class);
    }

    void writeTo(DataOutputStream out) throws IOException {
        byte[] json = JsonMapper.shared().writeValueAsBytes(this);
        out.writeInt(json.length);
        out.write(json);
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
        // On a new machine, the file may have nothing but the key for the bucket of the backups.
        boolean hasOwnSecrets = stored.keySet().stream().anyMatch(name -> !name.startsWith("ANVIL_BACKUP_"));
        if (hasOwnSecrets && !stored.containsKey(BackupEncryption.KEY)) {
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

    /** A new store gets its own secrets and identity, so that the nodes of its original do not accept it. */
    SavedNodeFiles withOnlyEncryptionKeys() {
        Map<String, String> keys = new TreeMap<>(secrets.values());
        keys.keySet().retainAll(Set.of(BackupEncryption.KEY, BackupEncryption.FORMER_KEYS));
        return new SavedNodeFiles(new EnvFile(keys), new InstanceFiles(Map.of()));
    }

    /** Writes the settings and the identity of the node, unless the folder has its own. */
    void addMissingFiles(DataFolder folder) throws IOException {
        Map<String, String> missing = new TreeMap<>(others.contents());
        missing.keySet().removeIf(name -> !Files.notExists(folder.root().resolve(name)));
        new InstanceFiles(missing).write(folder, ".replaced");
    }
}
