package dev.anvil.standalone.setting;

import dev.anvil.cli.instance.DataFolder;
import dev.anvil.cli.instance.EnvFile;
import dev.anvil.cli.instance.InstanceVariableNames;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * The secrets of an instance: from the environment, or else from an earlier start, or else newly generated and stored
 * before they are used. Secrets from the environment are not stored in the data folder.
 *
 * @param decryptionKeys former encryption keys, separated by commas; they are never generated
 */
public record Secrets(
        String jwt, String encryptionKey, String cluster, String postgresPassword, String decryptionKeys) {
    public static final String POSTGRES_PASSWORD = "POSTGRES_PASSWORD";
    private static final int SECRET_BYTES = 32;

    /** @param random must be cryptographically secure */
    public static Secrets loadOrCreate(DataFolder folder, EnvironmentSecrets fromEnvironment, RandomGenerator random)
            throws IOException {
        Map<String, String> stored = new LinkedHashMap<>(
                Files.exists(folder.secrets()) ? EnvFile.read(folder.secrets()).values() : Map.of());
        int before = stored.size();
        Secrets secrets = new Secrets(
                find(InstanceVariableNames.JWT_SECRET, fromEnvironment, stored, random),
                find(InstanceVariableNames.SECRET_ENCRYPTION_KEY, fromEnvironment, stored, random),
                find(InstanceVariableNames.CLUSTER_SECRET, fromEnvironment, stored, random),
                find(POSTGRES_PASSWORD, fromEnvironment, stored, random),
                fromEnvironment
                        .values()
                        .getOrDefault(
                                InstanceVariableNames.SECRET_DECRYPTION_KEYS,
                                stored.getOrDefault(InstanceVariableNames.SECRET_DECRYPTION_KEYS, "")));
        if (stored.size() > before) {
            new EnvFile(stored).write(folder.secrets());
        }
        return secrets;
    }

    public Secrets withPostgresPassword(String password) {
        return new Secrets(jwt, encryptionKey, cluster, password, decryptionKeys);
    }

    /** All servers of a cluster are copies of the first one, and have its password. */
    public static void storePostgresPassword(DataFolder folder, String password) throws IOException {
        Map<String, String> stored = new LinkedHashMap<>(
                Files.exists(folder.secrets()) ? EnvFile.read(folder.secrets()).values() : Map.of());
        stored.put(POSTGRES_PASSWORD, password);
        new EnvFile(stored).write(folder.secrets());
    }

    /** Returns a {@code secrets.env} with all of these secrets. */
    public EnvFile toFile() {
        return new EnvFile(new TreeMap<>(Map.of(
                InstanceVariableNames.JWT_SECRET,
                jwt,
                InstanceVariableNames.SECRET_ENCRYPTION_KEY,
                encryptionKey,
                InstanceVariableNames.SECRET_DECRYPTION_KEYS,
                decryptionKeys,
                InstanceVariableNames.CLUSTER_SECRET,
                cluster,
                POSTGRES_PASSWORD,
                postgresPassword)));
    }

    private static String find(
            String name, EnvironmentSecrets fromEnvironment, Map<String, String> stored, RandomGenerator random) {
        String value = fromEnvironment.values().get(name);
        return value != null ? value : stored.computeIfAbsent(name, _ -> generate(random));
    }

    public static String generate(RandomGenerator random) {
        byte[] bytes = new byte[SECRET_BYTES];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    @Override
    public String toString() {
        return "Secrets[hidden]";
    }
}
