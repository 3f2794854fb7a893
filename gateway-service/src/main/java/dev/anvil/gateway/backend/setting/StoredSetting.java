package dev.anvil.gateway.backend.setting;

import java.util.Map;

/**
 * A setting of all gateways.
 *
 * @param name {@code TYPE}, or {@code TYPE/ID} if there can be several
 */
public record StoredSetting(String name, Map<String, String> fields) {
    public StoredSetting {
        fields = Map.copyOf(fields);
    }

    public String type() {
        int slash = name.indexOf('/');
        return slash < 0 ? name : name.substring(0, slash);
    }

    /** Returns the part of the name after the type, which may be empty. */
    public String id() {
        int slash = name.indexOf('/');
        return slash < 0 ? "" : name.substring(slash + 1);
    }

    /** Returns an empty string if the field is not set. */
    public String field(String field) {
        return fields.getOrDefault(field, "");
    }

    /** Does not contain the fields, some of which are secrets. */
    @Override
    public String toString() {
        return name;
    }
}
