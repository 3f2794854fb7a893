package dev.anvil.standalone.setting;

import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.credential.LiveSecret;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.vault.VaultClient;
import dev.anvil.runtime.vault.VaultSettings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The secrets that are set in the environment, by variable. Missing ones are generated. */
public record EnvironmentSecrets(Map<String, String> values, VaultSettings vault) {
    private static final int MIN_JWT_CHARACTERS = 32;

    public EnvironmentSecrets {
        values = Map.copyOf(values);
    }

    public EnvironmentSecrets(Map<String, String> values) {
        this(values, VaultSettings.of(Map.of()));
    }

    public static EnvironmentSecrets of(Map<String, String> environment) {
        Map<String, String> values = new LinkedHashMap<>();
        SettingValue.of(environment, InstanceVariables.JWT_SECRET).ifPresent(setting -> {
            if (setting.value().length() < MIN_JWT_CHARACTERS) {
                throw invalid(
                        setting,
                        "give at least " + MIN_JWT_CHARACTERS + " characters, for example from: openssl rand -hex 32");
            }
            values.put(InstanceVariables.JWT_SECRET, setting.value());
        });
        SettingValue.of(environment, InstanceVariables.SECRET_ENCRYPTION_KEY).ifPresent(setting -> {
            if (!isKey(setting.value())) {
                throw invalid(setting, "give exactly 64 hexadecimal digits, for example from: openssl rand -hex 32");
            }
            values.put(InstanceVariables.SECRET_ENCRYPTION_KEY, setting.value());
        });
        SettingValue.of(environment, InstanceVariables.CLUSTER_SECRET, "CLUSTER_SECRET")
                .ifPresent(setting -> {
                    if (setting.value().length() < ClusterSecret.MIN_CHARACTERS) {
                        throw invalid(
                                setting,
                                "give at least " + ClusterSecret.MIN_CHARACTERS
                                        + " characters, for example from: openssl rand -hex 32");
                    }
                    values.put(InstanceVariables.CLUSTER_SECRET, setting.value());
                });
        SettingValue.of(environment, InstanceVariables.SECRET_DECRYPTION_KEYS).ifPresent(setting -> {
            if (!LiveSecret.split(setting.value()).stream().allMatch(EnvironmentSecrets::isKey)) {
                throw invalid(setting, "give keys of 64 hexadecimal digits, separated by commas");
            }
            values.put(InstanceVariables.SECRET_DECRYPTION_KEYS, setting.value().replaceAll("\\s", ""));
        });
        for (SecretKind kind : List.of(SecretKind.TOKEN_SECRET, SecretKind.CLUSTER_SECRET)) {
            SettingValue.of(environment, kind.othersVariable()).ifPresent(setting -> {
                if (LiveSecret.split(setting.value()).stream()
                        .anyMatch(other -> other.length() < ClusterSecret.MIN_CHARACTERS)) {
                    throw invalid(
                            setting,
                            "give secrets of at least " + ClusterSecret.MIN_CHARACTERS
                                    + " characters, separated by commas");
                }
                values.put(kind.othersVariable(), setting.value());
            });
        }
        return new EnvironmentSecrets(values, VaultSettings.of(environment));
    }

    private static boolean isKey(String text) {
        return text.matches("[0-9a-fA-F]{64}") || VaultClient.isCiphertext(text);
    }

    private static InvalidSettingException invalid(SettingValue setting, String fix) {
        return new InvalidSettingException(setting.name(), setting.value().length() + " characters long", fix);
    }

    @Override
    public String toString() {
        return "EnvironmentSecrets" + values.keySet();
    }
}
