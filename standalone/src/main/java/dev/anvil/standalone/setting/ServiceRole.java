package dev.anvil.standalone.setting;

import dev.anvil.runtime.setting.InvalidSettingException;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** The services that a node can run. By default it runs all of them. */
public enum ServiceRole {
    GATEWAY("gateway"),
    METADATA("metadata"),
    STORAGE("storage"),
    MEMBERSHIP("membership"),
    WORKER("worker");

    private final String label;

    ServiceRole(String label) {
        this.label = label;
    }

    static Set<ServiceRole> parse(SettingValue setting) {
        EnumSet<ServiceRole> roles = EnumSet.noneOf(ServiceRole.class);
        for (String word : setting.value().split(",", -1)) {
            roles.add(
                    Arrays.stream(values())
                            .filter(role -> role.label.equals(word.strip().toLowerCase(Locale.ROOT)))
                            .findFirst()
                            .orElseThrow(
                                    () -> new InvalidSettingException(
                                            setting.name(),
                                            "'" + setting.value() + "'",
                                            "give one or more of gateway, metadata, storage, membership, worker, separated by commas")));
        }
        return roles;
    }

    @Override
    public String toString() {
        return label;
    }
}
