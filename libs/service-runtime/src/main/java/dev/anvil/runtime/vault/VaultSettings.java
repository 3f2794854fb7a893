package dev.anvil.runtime.vault;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.setting.UrlValidator;
import dev.anvil.runtime.tls.TrustedAuthorities;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.springframework.util.StringUtils;

/** The variables {@code ANVIL_VAULT_*}. Without an address, no vault is used. */
public record VaultSettings(String address, String token, String tokenFile, String key, String mount, String ca) {
    public static final String ADDRESS = "ANVIL_VAULT_ADDRESS";

    public VaultSettings {
        address = StringUtils.trimTrailingCharacter(address, '/');
        key = key.isEmpty() ? "anvil" : key;
        mount = mount.isEmpty() ? "transit" : StringUtils.trimTrailingCharacter(mount, '/');
        if (!address.isEmpty()) {
            throwIf(
                    !UrlValidator.isValid(address, "https", "http"),
                    ADDRESS,
                    address,
                    "give a URL such as https://vault.example.com:8200");
            throwIf(!key.matches("\\w[\\w.-]*"), "ANVIL_VAULT_KEY", key, "give the name of a key, such as anvil");
            throwIf(!mount.matches("\\w[\\w./-]*"), "ANVIL_VAULT_MOUNT", mount, "give a path such as transit");
            if (token.isEmpty() == tokenFile.isEmpty()) {
                throw new InvalidSettingException(
                        "ANVIL_VAULT_TOKEN",
                        token.isEmpty() ? "not set" : "set",
                        "set either it or ANVIL_VAULT_TOKEN_FILE");
            }
            if (!ca.isEmpty()) {
                var _ = TrustedAuthorities.checkedFile("ANVIL_VAULT_CA", ca);
            }
        }
    }

    /** @param variables returns an empty text for a variable that is not set */
    public static VaultSettings read(UnaryOperator<String> variables) {
        return new VaultSettings(
                variables.apply(ADDRESS).strip(),
                variables.apply("ANVIL_VAULT_TOKEN").strip(),
                variables.apply("ANVIL_VAULT_TOKEN_FILE").strip(),
                variables.apply("ANVIL_VAULT_KEY").strip(),
                variables.apply("ANVIL_VAULT_MOUNT").strip(),
                variables.apply("ANVIL_VAULT_CA").strip());
    }

    public static VaultSettings of(Map<String, String> variables) {
        return read(name -> variables.getOrDefault(name, ""));
    }

    public boolean isEnabled() {
        return !address.isEmpty();
    }

    @Override
    public String toString() {
        return "VaultSettings[" + address + "]";
    }
}
