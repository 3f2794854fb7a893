package dev.anvil.standalone.setting;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.runtime.setting.KnownSetting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The values of the {@link SettingsFile}: the operator's settings, the options of earlier starts, and the settings of a
 * joined cluster. Variables of the environment are not stored: they are in a configuration that is read at every start.
 */
public record RememberedOptions(Map<String, String> values) {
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

    public RememberedOptions {
        values = Map.copyOf(values);
    }

    public static RememberedOptions read(DataFolder folder) {
        return new RememberedOptions(SettingsFile.read(folder).values());
    }

    /** Replaces the values of the options that are given. */
    RememberedOptions with(UpOptions options) {
        Map<String, String> merged = new HashMap<>(values);
        put(merged, NETWORK, options.network);
        put(merged, HttpsSettings.DOMAIN, options.domain);
        put(merged, HttpsSettings.CERTIFICATE, absolute(options.tlsCertificate));
        put(merged, HttpsSettings.KEY, absolute(options.tlsKey));
        put(merged, InstanceVariables.PUBLIC_URL, options.publicUrl);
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
        return new RememberedOptions(merged);
    }

    private static @Nullable String absolute(@Nullable String file) {
        return file == null || file.equals(UpSettings.OFF)
                ? file
                : Path.of(file.strip()).toAbsolutePath().toString();
    }

    private static void put(Map<String, String> settings, String name, @Nullable String value) {
        if (value != null) {
            KnownSetting.synonyms(name).forEach(settings::remove);
            settings.put(name, value.strip());
        }
    }

    public RememberedOptions with(String name, String value) {
        Map<String, String> merged = new HashMap<>(values);
        merged.put(name, value);
        return new RememberedOptions(merged);
    }

    /** Returns the environment with the stored values that it does not override. */
    public Map<String, String> addTo(Map<String, String> environment) {
        return SettingSources.over(environment, values);
    }

    /** Makes these the values of the file. {@link SettingsFile#update} changes single ones while the node runs. */
    public void write(DataFolder folder) throws IOException {
        SettingsFile.update(
                folder,
                file -> file.with(values)
                        .without(file.values().keySet().stream()
                                .filter(name -> Collections.disjoint(KnownSetting.synonyms(name), values.keySet()))
                                .toList()));
    }

    /** Does not contain secrets. */
    @Override
    public String toString() {
        return values.entrySet().stream()
                .map(value -> value.getKey() + "=" + KnownSetting.masked(value.getKey(), value.getValue()))
                .sorted()
                .collect(Collectors.joining(" "));
    }
}
