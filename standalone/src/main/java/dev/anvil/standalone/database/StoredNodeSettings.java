package dev.anvil.standalone.database;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.postgres.NodeSettings;
import dev.anvil.standalone.setting.RememberedOptions;
import dev.anvil.standalone.setting.SettingsFile;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Keeps the facts about the databases in {@code settings.env}. */
public record StoredNodeSettings(DataFolder folder) implements NodeSettings {
    private static final String EXTERNAL = "ANVIL_EXTERNAL_DATABASES";
    private static final String JOINED = "BOOTSTRAP_ADDRS";

    @Override
    public boolean hasJoined() {
        return values().containsKey(JOINED);
    }

    @Override
    public boolean knowsMembers() {
        return !values().getOrDefault(RememberedOptions.CATALOGUE, "").isBlank();
    }

    @Override
    public void rememberMembers(List<String> addresses) throws IOException {
        SettingsFile.update(folder, file -> file.with(RememberedOptions.CATALOGUE, String.join(",", addresses)));
    }

    @Override
    public boolean hasExternalDatabases() {
        return values().containsKey(EXTERNAL);
    }

    @Override
    public void rememberExternalDatabases() throws IOException {
        SettingsFile.update(folder, file -> file.with(EXTERNAL, "true"));
    }

    private Map<String, String> values() {
        return SettingsFile.read(folder).values();
    }
}
