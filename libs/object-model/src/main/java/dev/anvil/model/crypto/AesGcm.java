package dev.anvil.model.crypto;

import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.random.RandomGenerator;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Authenticated encryption of short values. The result is a random salt, followed by the ciphertext and its tag.
 *
 * <p>With random nonces, a key of GCM may encrypt only 2^32 values (NIST SP 800-38D, 8.3), and a busy store wraps that
 * many data keys in days. So each value has a key of its own, derived from the salt, which begins with the nonce.
 */
public final class AesGcm {
    private static final int KEY_ID_BYTES = 8;
    private static final int SALT_BYTES = 16;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;

    private AesGcm() {}

    /**
     * Encrypts the value.
     *
     * @param context is not encrypted or stored, but must be the same for the decryption
     * @param random must be cryptographically strong, because a repeated salt breaks the encryption
     */
    public static byte[] encrypt(byte[] key, byte[] context, byte[] value, RandomGenerator random) {
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        byte[] encrypted = Arrays.copyOf(salt, SALT_BYTES + value.length + TAG_BYTES);
        try {
            cipher(Cipher.ENCRYPT_MODE, key, context, salt).doFinal(value, 0, value.length, encrypted, SALT_BYTES);
            return encrypted;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot encrypt with AES-GCM", e);
        }
    }

    /** Returns empty if the bytes were changed, or encrypted with another key or context. */
    public static Optional<byte[]> decrypt(byte[] key, byte[] context, byte[] encrypted) {
        if (encrypted.length < SALT_BYTES + TAG_BYTES) {
            return Optional.empty();
        }
        try {
            return Optional.of(cipher(Cipher.DECRYPT_MODE, key, context, Arrays.copyOf(encrypted, SALT_BYTES))
                    .doFinal(encrypted, SALT_BYTES, encrypted.length - SALT_BYTES));
        } catch (AEADBadTagException _) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot decrypt with AES-GCM", e);
        }
    }

    private static Cipher cipher(int mode, byte[] key, byte[] context, byte[] salt) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                mode,
                new SecretKeySpec(Hashes.hmacSha256(key, "anvil value", salt), "AES"),
                new GCMParameterSpec(TAG_BYTES * Byte.SIZE, salt, 0, NONCE_BYTES));
        cipher.updateAAD(context);
        return cipher;
    }

    /** Names a key without revealing it. */
    public static String idOf(byte[] key) {
        return HexFormat.of().formatHex(Hashes.hmacSha256(key, "anvil-secret-key-id"), 0, KEY_ID_BYTES);
    }
}
