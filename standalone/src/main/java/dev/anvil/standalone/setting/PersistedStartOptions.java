package dev.anvil.standalone.setting;

import dev.anvil.cli.instance.DataFolder;
import dev.anvil.cli.instance.EnvFile;
import dev.anvil.client.ClientFailure;
import dev.anvil.model.FailureMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Options of earlier starts and the settings of a joined cluster, by variable. They are stored in the data folder and
 * apply if neither an option nor a variable overrides them. Variables of the environment are not stored: they are in a
 * configuration that is read at every start.
 */
public record PersistedStartOptions(Map<String, String> values) {
    public static final String NETWORK = "ANVIL_NETWORK";
    static final String API = "API_LISTEN_ADDR";
    static final String S3 = "HTTP_BIND_ADDR";
    static final String CLUSTER = "CLUSTER_LISTEN_ADDR";
    static final String MANAGEMENT = "MANAGEMENT_BIND_ADDR";
    static final String CONSOLE = "CONSOLE_BIND_ADDR";
    static final String REGION = "REGION";
    public static final String METADATA = "METADATA_ADDRS";
    public static final String ROLES = "ANVIL_ROLES";
    public static final String CATALOGUE = "ANVIL_CATALOGUE_ADDRS";

    /** Other names of the same settings. */
    private static final Map<String, String> SYNONYMS = Map.of(API, "GRPC_BIND_ADDR", CLUSTER, "QUIC_BIND_ADDR");

    private static final List<String> WITH_PASSWORD = List.of("GLOBAL_DATABASE_URL", "REGIONAL_DATABASE_URL");

    public PersistedStartOptions {
        values = Map.copyOf(values);
    }

    public static PersistedStartOptions read(DataFolder folder) {
        try {
            return new PersistedStartOptions(
                    Files.exists(folder.settings())
                            ? EnvFile.read(folder.settings()).values()
                            : Map.of());
        } catch (IOException e) {
            throw new ClientFailure(folder.settings() + " cannot be read: " + FailureMessage.of(e), e);
        }
    }

    /** Replaces the values of the options that are given. */
    PersistedStartOptions with(UpOptions options) {
        Map<String, String> merged = new HashMap<>(values);
        put(merged, NETWORK, options.network);
        put(merged, API, options.api);
        put(merged, S3, options.s3);
        put(merged, CLUSTER, options.cluster);
        put(merged, MANAGEMENT, options.management);
        put(merged, CONSOLE, options.console);
        put(merged, REGION, options.region);
        put(merged, ROLES, options.roles);
        if (options.backupTo != null) {
            // As an absolute path, because a later start may have another working directory.
            merged.put(
                    BackupSettings.PLACE,
                    BackupSettings.read(options.backupTo, Map.of()).place().orElse(UpSettings.OFF));
        }
        return new PersistedStartOptions(merged);
    }

    private static void put(Map<String, String> settings, String name, @Nullable String value) {
        if (value != null) {
            settings.put(name, value.strip());
        }
    }

    public PersistedStartOptions with(String name, String value) {
        Map<String, String> merged = new HashMap<>(values);
        merged.put(name, value);
        return new PersistedStartOptions(merged);
    }

    /** Returns the environment with the stored values that it does not override. */
    public Map<String, String> addTo(Map<String, String> environment) {
        Map<String, String> all = new HashMap<>(environment);
        values.forEach((name, value) -> {
            if (isUnset(environment, name) && isUnset(environment, SYNONYMS.getOrDefault(name, name))) {
                all.put(name, value);
            }
        });
        return all;
    }

    private static boolean isUnset(Map<String, String> environment, String name) {
        return environment.getOrDefault(name, "").isBlank();
    }

    /** Writes the file if it has changed. */
    public void write(DataFolder folder) throws IOException {
        if (!values.equals(read(folder).values)) {
            Files.createDirectories(folder.root());
            Map<String, String> sorted = new LinkedHashMap<>();
            values.keySet().stream().sorted().forEach(name -> sorted.put(name, values.get(name)));
            new EnvFile(sorted).write(folder.settings());
        }
    }

    /** Does not contain the URLs of databases, which have passwords. */
    @Override
    public String toString() {
        return values.entrySet().stream()
                .filter(value -> !WITH_PASSWORD.contains(value.getKey()))
                .map(value -> value.getKey() + "=" + value.getValue())
                .sorted()
                .collect(Collectors.joining(" "));
    }
}
