package dev.anvil.client;

import java.util.Map;
import java.util.TreeMap;

/**
 * A setting of all gateways.
 *
 * @param fields ordered by name, with a placeholder instead of each secret
 */
public record Setting(String name, Map<String, String> fields) {
    static Setting of(dev.anvil.admin.v1.Setting setting) {
        return new Setting(setting.getName(), new TreeMap<>(setting.getFieldsMap()));
    }
}
