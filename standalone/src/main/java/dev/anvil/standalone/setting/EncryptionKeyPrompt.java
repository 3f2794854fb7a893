package dev.anvil.standalone.setting;

import dev.anvil.cli.instance.DataFolder;
import dev.anvil.cli.instance.EnvFile;
import dev.anvil.cli.instance.InstanceVariableNames;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.Objects;

/** Finds the encryption key for a command that rebuilds a data folder. */
public final class EncryptionKeyPrompt {
    private static final String VARIABLE = InstanceVariableNames.SECRET_ENCRYPTION_KEY;

    private EncryptionKeyPrompt() {}

    /** Takes the key from the environment, or else from the data folder, or else asks for it. */
    public static String read(DataFolder folder, Map<String, String> environment) throws IOException {
        String key = environment.getOrDefault(VARIABLE, "");
        if (key.isBlank() && Files.exists(folder.secrets())) {
            key = EnvFile.read(folder.secrets()).get(VARIABLE).orElse("");
        }
        if (key.isBlank() && System.console() != null && System.console().isTerminal()) {
            key = new String(
                    Objects.requireNonNullElse(System.console().readPassword("Encryption key: "), new char[0]));
        }
        if (!key.strip().matches("[0-9a-fA-F]{64}")) {
            throw new InvalidSettingException(
                    VARIABLE,
                    key.isBlank() ? "(not set)" : "(" + key.length() + " characters)",
                    "set it to the 64 hexadecimal digits that the first start has shown, and that were in secrets.env");
        }
        return key.strip();
    }
}
