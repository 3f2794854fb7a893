package dev.anvil.standalone.setting;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.runtime.setting.KnownSetting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The values of the {@link SettingsFile}: the operator's settings, the options of earlier starts, and the settings of a
 * joined cluster. Variables of the environment are not stored: they are in a configuration that is read at every start.
 */
public record RememberedOptions(Map<String, String> values) {
    public static final String NETWORK = InstanceVariables.NETWORK;
    public static final String METADATA = "METADATA_ADDRS";
    public static final String ROLES = "ANVIL_ROLES";
    public static final String CATALOGUE = "ANVIL_CATALOGUE_ADDRS";

    /** The data folder has its own list of the drives, and the others request an action of this start only. */
    private static final Set<KnownSetting> NOT_REMEMBERED = Set.of(
            KnownSetting.ANVIL_DRIVES, KnownSetting.ANVIL_BUCKETS, KnownSetting.ANVIL_SEED, KnownSetting.INIT_CLUSTER);

    public RememberedOptions {
        values = Map.copyOf(values);
    }

    public static RememberedOptions read(DataFolder folder) {
        return new RememberedOptions(SettingsFile.read(folder).values());
    }

    /** Returns the values of the file, replaced by those of the options that are given. */
    static RememberedOptions of(SettingSources sources) {
        Map<String, String> merged = new HashMap<>(sources.file());
        sources.options().forEach((name, value) -> {
            KnownSetting setting = KnownSetting.valueOf(name);
            if (!NOT_REMEMBERED.contains(setting)) {
                setting.names().forEach(merged::remove);
                merged.put(name, value.equals(UpSettings.OFF) ? value : withAbsolutePath(setting, value));
            }
        });
        return new RememberedOptions(merged);
    }

    /** A later start may have another working directory. */
    private static String withAbsolutePath(KnownSetting setting, String value) {
        return switch (setting) {
            case ANVIL_TLS_CERTIFICATE, ANVIL_TLS_KEY ->
                Path.of(value).toAbsolutePath().toString();
            case ANVIL_BACKUP_TO -> BackupSettings.parsePlace(setting.option().orElseThrow(), value);
            default -> value;
        };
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
