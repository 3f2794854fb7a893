package dev.anvil.client;

/**
 * An encryption key and the number of secrets that use it.
 *
 * @param first whether new secrets are encrypted with this key
 * @param held whether the metadata service has this key
 */
public record SecretsPerEncryptionKey(String keyId, boolean first, boolean held, long secrets) {
    static SecretsPerEncryptionKey of(dev.anvil.admin.v1.Key key) {
        return new SecretsPerEncryptionKey(key.getKeyId(), key.getFirst(), key.getHeld(), key.getSecrets());
    }
}
