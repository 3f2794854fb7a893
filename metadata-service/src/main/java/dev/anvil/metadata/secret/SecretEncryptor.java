package dev.anvil.metadata.secret;

import dev.anvil.model.crypto.AesGcm;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * Encrypts and decrypts secrets. An encrypted secret can only be decrypted for the owner that it was encrypted for, so
 * rows cannot be swapped.
 */
public final class SecretEncryptor {

    private final SecureRandom random = new SecureRandom();
    private volatile SequencedMap<String, byte[]> keys = new LinkedHashMap<>();

    /** Encrypts with the first key, and decrypts with any of them. */
    public SecretEncryptor(byte[] first, List<byte[]> others) {
        set(Stream.concat(Stream.of(first), others.stream()).toList());
    }

    void set(List<byte[]> newKeys) {
        SequencedMap<String, byte[]> byId = new LinkedHashMap<>();
        newKeys.forEach(key -> byId.putIfAbsent(AesGcm.idOf(key), key.clone()));
        keys = byId;
    }

    /** Returns the ids of all configured keys, beginning with the one that encrypts new secrets. */
    public List<String> keyIds() {
        return List.copyOf(keys.keySet());
    }

    public String keyId() {
        return keys.sequencedKeySet().getFirst();
    }

    public EncryptedSecret encrypt(String owner, String secret) {
        String keyId = keyId();
        return new EncryptedSecret(
                keyId,
                AesGcm.encrypt(
                        keyOf(owner, keyId),
                        owner.getBytes(StandardCharsets.UTF_8),
                        secret.getBytes(StandardCharsets.UTF_8),
                        random));
    }

    public String decrypt(String owner, EncryptedSecret secret) {
        return AesGcm.decrypt(keyOf(owner, secret.keyId()), owner.getBytes(StandardCharsets.UTF_8), secret.ciphertext())
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .orElseThrow(() -> new UnreadableSecretException(
                        "the secret of " + owner + " is damaged, or belongs to another owner"));
    }

    private byte[] keyOf(String owner, String id) {
        byte[] key = keys.get(id);
        if (key == null) {
            throw new UnreadableSecretException("the secret of " + owner + " was encrypted with a key (" + id
                    + ") that this process does not have (" + String.join(", ", keys.keySet()) + ")");
        }
        return key;
    }
}
