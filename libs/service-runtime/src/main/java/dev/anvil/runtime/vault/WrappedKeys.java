package dev.anvil.runtime.vault;

import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.log.StartupWaitLog;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Converts the encryption keys of the installation between their form in memory and their form in files and variables,
 * where the vault has wrapped them. The vault is asked once for each key, so files can be written again without it.
 */
public final class WrappedKeys {
    private static final List<String> VARIABLES =
            List.of("ANVIL_SECRET_ENCRYPTION_KEY", "ANVIL_SECRET_DECRYPTION_KEYS");

    private final VaultSettings settings;
    private final Map<String, String> wrappedByKey = new HashMap<>();
    private final Map<String, String> keyByWrapped = new HashMap<>();

    public WrappedKeys(VaultSettings settings) {
        this.settings = settings;
    }

    public static WrappedKeys of(Map<String, String> environment) {
        return new WrappedKeys(VaultSettings.of(environment));
    }

    /** Like {@link #unwrap}, but waits for a vault that is unreachable or sealed, as it is after a power failure. */
    public Map<String, String> awaitUnwrapped(Map<String, String> variables) {
        StartupWaitLog wait = new StartupWaitLog("the encryption key", InstantSource.system());
        return wait.await(
                () -> unwrap(variables),
                failure -> failure instanceof ServiceFailure e && e.is(RefusalReason.VAULT_AWAY),
                failure -> ((ServiceFailure) failure).message());
    }

    /** Returns the variables with their keys in clear. */
    public synchronized Map<String, String> unwrap(Map<String, String> variables) {
        return convert(variables, text -> VaultClient.isCiphertext(text) ? unwrapKey(text) : text);
    }

    /** Returns the variables as they may be stored. Without a vault they stay the same. */
    public synchronized Map<String, String> wrap(Map<String, String> variables) {
        return convert(
                variables,
                text -> !settings.isEnabled() || text.isEmpty() || VaultClient.isCiphertext(text)
                        ? text
                        : wrapKey(text));
    }

    private String unwrapKey(String wrapped) {
        if (!settings.isEnabled()) {
            throw new InvalidSettingException(
                    VaultSettings.ADDRESS, "not set", "set it to the vault that has wrapped the encryption key");
        }
        String key = keyByWrapped.get(wrapped);
        if (key == null) {
            try (VaultClient vault = new VaultClient(settings)) {
                key = new String(vault.decrypt(wrapped, ""), StandardCharsets.US_ASCII).strip();
            }
            if (!key.matches("[0-9a-fA-F]{64}")) {
                throw new InvalidSettingException(
                        VARIABLES.getFirst(), "'" + wrapped + "'", "let the vault wrap exactly 64 hexadecimal digits");
            }
            keyByWrapped.put(wrapped, key);
            wrappedByKey.putIfAbsent(key, wrapped);
        }
        return key;
    }

    private String wrapKey(String key) {
        String wrapped = wrappedByKey.get(key);
        if (wrapped == null) {
            try (VaultClient vault = new VaultClient(settings)) {
                wrapped = vault.encrypt(key.getBytes(StandardCharsets.US_ASCII), "");
            }
            // The result may replace the only copy of the key.
            if (!unwrapKey(wrapped).equals(key)) {
                throw RefusalReason.VAULT_REFUSED.failure(
                        "the vault at " + settings.address() + " returns another key");
            }
        }
        return wrapped;
    }

    private static Map<String, String> convert(Map<String, String> variables, UnaryOperator<String> conversion) {
        Map<String, String> converted = new LinkedHashMap<>(variables);
        for (String name : VARIABLES) {
            converted.computeIfPresent(
                    name,
                    (_, keys) -> Arrays.stream(keys.split(",", -1))
                            .map(String::strip)
                            .map(conversion)
                            .collect(Collectors.joining(",")));
        }
        return converted;
    }
}
