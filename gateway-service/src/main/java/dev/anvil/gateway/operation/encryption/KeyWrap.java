package dev.anvil.gateway.operation.encryption;

import dev.anvil.model.crypto.AesGcm;
import java.security.SecureRandom;
import java.util.Base64;

/** Wraps a key with {@link AesGcm}, and encodes the result in Base64. */
final class KeyWrap {

    private KeyWrap() {}

    /** @param additionalData authenticated data that is required to unwrap the key; may be empty */
    static String wrap(byte[] wrappingKey, byte[] key, byte[] additionalData, SecureRandom random) {
        return Base64.getEncoder().encodeToString(AesGcm.encrypt(wrappingKey, additionalData, key, random));
    }

    static byte[] unwrap(byte[] wrappingKey, String wrapped, byte[] additionalData) {
        return AesGcm.decrypt(wrappingKey, additionalData, Base64.getDecoder().decode(wrapped))
                .orElseThrow(() -> new IllegalStateException("the wrapped key of an object is damaged"));
    }
}
