package dev.anvil.gateway.operation.encryption;

import dev.anvil.catalogue.attribute.EncryptionContext;
import dev.anvil.catalogue.attribute.KmsKeyReference;

/**
 * Wraps and unwraps data keys with named keys, which never leave the provider: a key management service, or this
 * installation. The format of wrapped keys is the provider's own.
 */
public interface KeyProvider {
    /** Returns whether new data may be encrypted with the key. Existing data is decrypted in any case. */
    boolean has(KmsKeyReference key);

    String wrap(KmsKeyReference key, EncryptionContext context, byte[] dataKey);

    byte[] unwrap(KmsKeyReference key, EncryptionContext context, String wrapped);
}
