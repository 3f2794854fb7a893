package dev.anvil.metadata.secret;

import dev.anvil.runtime.setting.InvalidSettingException;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The keys that encrypt secrets in the database.
 *
 * @param secretEncryptionKey for new secrets; set as {@code ANVIL_SECRET_ENCRYPTION_KEY}
 * @param secretDecryptionKeys further keys for existing secrets, separated by commas, during a key rotation; set as
 * {@code ANVIL_SECRET_DECRYPTION_KEYS}
 */
@ConfigurationProperties("anvil")
record SecretSettings(
        @DefaultValue("") String secretEncryptionKey,
        @DefaultValue("") String secretDecryptionKeys) {
    static final String DECRYPTION_VARIABLE = "ANVIL_SECRET_DECRYPTION_KEYS";
    static final String ENCRYPTION_VARIABLE = "ANVIL_SECRET_ENCRYPTION_KEY";
    private static final int KEY_DIGITS = 64;

    SecretEncryptor encryptor() {
        return new SecretEncryptor(
                key(ENCRYPTION_VARIABLE, secretEncryptionKey),
                Stream.of(secretDecryptionKeys.split(","))
                        .filter(key -> !key.isBlank())
                        .map(key -> key(DECRYPTION_VARIABLE, key))
                        .toList());
    }

    private static byte[] key(String variable, String text) {
        String digits = text.strip();
        if (digits.length() != KEY_DIGITS || !digits.chars().allMatch(HexFormat::isHexDigit)) {
            throw new InvalidSettingException(
                    variable,
                    digits.isEmpty()
                            ? "not set"
                            : "not " + KEY_DIGITS + " hex digits (" + digits.length() + " characters)",
                    "set the same " + KEY_DIGITS
                            + " hex digits on all metadata services, for example from: openssl rand -hex 32");
        }
        return HexFormat.of().parseHex(digits);
    }

    @Override
    public String toString() {
        return "SecretSettings[hidden]";
    }
}
