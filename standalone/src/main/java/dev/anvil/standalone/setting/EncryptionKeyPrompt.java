package dev.anvil.standalone.setting;

import dev.anvil.cli.output.Terminal;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.vault.VaultClient;
import dev.anvil.runtime.vault.WrappedKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Finds the encryption key for a command that rebuilds a data folder. */
public final class EncryptionKeyPrompt {
    private static final String VARIABLE = InstanceVariables.SECRET_ENCRYPTION_KEY;
    private static final Predicate<String> VALID =
            Pattern.compile("[0-9a-fA-F]{64}").asMatchPredicate();

    private EncryptionKeyPrompt() {}

    /** Takes the key from the environment, or else from the data folder, or else asks for it. */
    public static String read(DataFolder folder, Map<String, String> environment) throws IOException {
        return read(folder, environment, _ -> true);
    }

    /**
     * Ignores a key in the data folder that does not fit.
     *
     * @param fits whether the key in the data folder is the wanted one. A start before the disks were mounted leaves
     *     a new key there
     */
    public static String read(DataFolder folder, Map<String, String> environment, Predicate<String> fits)
            throws IOException {
        String key = environment.getOrDefault(VARIABLE, "");
        if (key.isBlank() && Files.exists(folder.secrets())) {
            key = unwrap(EnvFile.read(folder.secrets()).get(VARIABLE).orElse(""), folder, environment);
            key = VALID.and(fits).test(key) ? key : "";
        }
        if (key.isBlank()) {
            key = Terminal.askSecret("Encryption key: ").orElse("");
        }
        // The first start shows the key with its name, and so it is kept and pasted.
        key = unwrap(key.replace(VARIABLE + "=", ""), folder, environment);
        if (!VALID.test(key)) {
            throw new InvalidSettingException(
                    VARIABLE,
                    key.isBlank() ? "not set" : key.length() + " characters long",
                    "set it to the 64 hexadecimal digits that the store had in its secrets.env, as of the last rotation");
        }
        return key;
    }

    private static String unwrap(String text, DataFolder folder, Map<String, String> environment) throws IOException {
        String key = text.strip();
        return VaultClient.isCiphertext(key)
                ? WrappedKeys.of(RememberedOptions.read(folder).addTo(environment))
                        .unwrap(Map.of(VARIABLE, key))
                        .getOrDefault(VARIABLE, "")
                : key;
    }
}
