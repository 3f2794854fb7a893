package dev.anvil.gateway.backend.setting;

import java.util.List;

/** Reads the stored settings from the catalogue. */
@FunctionalInterface
public interface SettingSource {
    List<StoredSetting> readAll();
}
