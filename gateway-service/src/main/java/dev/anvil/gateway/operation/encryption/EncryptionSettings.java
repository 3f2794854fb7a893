package dev.anvil.gateway.operation.encryption;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import dev.anvil.catalogue.attribute.KmsKeyReference;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.Name;

/**
 * The key that wraps the data keys of objects, set as {@code ANVIL_SECRET_ENCRYPTION_KEY}, previous ones for
 * decryption, set as {@code ANVIL_SECRET_DECRYPTION_KEYS}, and the names of keys that clients may use.
 */
@ConfigurationProperties("anvil")
record EncryptionSettings(
        @Name("secret-encryption-key") @DefaultValue("") String installationKey,
        @Name("secret-decryption-keys") @DefaultValue("") String formerKeys,
        @Name("kms.keys") @DefaultValue("") String keyNames,

        @Name("kms.default-key") @DefaultValue(DEFAULT_KEY_NAME)
        String defaultKeyName) {
    /** AWS's name for the default key. */
    static final String DEFAULT_KEY_NAME = "aws/s3";

    private static final int KEY_DIGITS = 64;

    EncryptionSettings {
        for (String name : split(keyNames)) {
            checkName("ANVIL_KMS_KEYS", name);
        }
        if (!defaultKeyName.isBlank()) {
            checkName("ANVIL_KMS_DEFAULT_KEY", defaultKeyName.strip());
        }
    }

    Optional<String> nameByDefault() {
        return Optional.of(defaultKeyName.strip()).filter(name -> !name.isEmpty());
    }

    /** Returns the permitted names including the default, or an empty set if any name is permitted. */
    Set<String> allowedKeyNames() {
        Set<String> names = new LinkedHashSet<>(split(keyNames));
        if (!names.isEmpty()) {
            nameByDefault().ifPresent(names::add);
        }
        return names;
    }

    InstallationKeys installationKeys() {
        List<byte[]> keys = new ArrayList<>();
        if (!installationKey.isBlank()) {
            keys.add(key("ANVIL_SECRET_ENCRYPTION_KEY", installationKey.strip()));
        }
        split(formerKeys).forEach(former -> keys.add(key("ANVIL_SECRET_DECRYPTION_KEYS", former)));
        return new InstallationKeys(keys);
    }

    private static List<String> split(String list) {
        return Arrays.stream(list.split(",", -1))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    private static void checkName(String variable, String name) {
        throwIf(
                !KmsKeyReference.isName(name),
                variable,
                name,
                "a key name has 1 to 256 characters: letters, digits and : / _ . = @ + -; separate several names by"
                        + " commas");
    }

    private static byte[] key(String variable, String digits) {
        if (digits.length() != KEY_DIGITS || !digits.chars().allMatch(HexFormat::isHexDigit)) {
            throw new InvalidSettingException(
                    variable,
                    "not " + KEY_DIGITS + " hex digits (" + digits.length() + " characters)",
                    "set the same " + KEY_DIGITS + " hex digits as on the metadata services");
        }
        return HexFormat.of().parseHex(digits);
    }

    @Override
    public String toString() {
        return "EncryptionSettings[hidden]";
    }
}
