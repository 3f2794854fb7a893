package dev.anvil.gateway.operation.encryption;

import dev.anvil.catalogue.attribute.EncryptionContext;
import dev.anvil.catalogue.attribute.KmsKeyReference;
import dev.anvil.model.crypto.Hashes;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Set;

/**
 * Named keys without a key management service. Each is derived from the installation's key, the tenant and the name, so
 * nothing is stored and all gateways have the same keys. Data keys that were wrapped with previous installation keys
 * can be unwrapped.
 */
final class LocalKeyProvider implements KeyProvider {
    private final InstallationKeys installationKeys;
    private final Set<String> allowedNames;
    private final SecureRandom random = new SecureRandom();

    /** @param allowedNames the permitted names; if empty, any name is permitted */
    LocalKeyProvider(InstallationKeys installationKeys, Set<String> allowedNames) {
        this.installationKeys = installationKeys;
        this.allowedNames = Set.copyOf(allowedNames);
    }

    @Override
    public boolean has(KmsKeyReference key) {
        return allowedNames.isEmpty() || allowedNames.contains(key.name());
    }

    @Override
    public String wrap(KmsKeyReference key, EncryptionContext context, byte[] dataKey) {
        Map.Entry<String, byte[]> current = installationKeys.current();
        return current.getKey() + ":"
                + KeyWrap.wrap(derive(current.getValue(), key), dataKey, additionalData(context), random);
    }

    @Override
    public byte[] unwrap(KmsKeyReference key, EncryptionContext context, String wrapped) {
        int colon = wrapped.indexOf(':');
        byte[] installationKey = installationKeys.withId(wrapped.substring(0, Math.max(colon, 0)));
        return KeyWrap.unwrap(derive(installationKey, key), wrapped.substring(colon + 1), additionalData(context));
    }

    private static byte[] derive(byte[] installationKey, KmsKeyReference key) {
        byte[] name = (key.owner() + "/" + key.name()).getBytes(StandardCharsets.UTF_8);
        return Hashes.hmacSha256(installationKey, "anvil named key", name);
    }

    private static byte[] additionalData(EncryptionContext context) {
        return context.json().getBytes(StandardCharsets.UTF_8);
    }
}
