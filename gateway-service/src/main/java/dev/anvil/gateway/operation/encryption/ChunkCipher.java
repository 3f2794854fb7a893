package dev.anvil.gateway.operation.encryption;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts and decrypts the chunks of one blob. The key is unique to the blob, so the chunk number serves as nonce. The
 * nonce also marks the last chunk, so that truncation is detected. Not thread-safe.
 */
final class ChunkCipher {
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = EncryptedRanges.TAG_BYTES * Byte.SIZE;

    private final SecretKeySpec key;
    private final Cipher cipher;

    ChunkCipher(byte[] key) {
        this.key = new SecretKeySpec(key, "AES");
        try {
            this.cipher = Cipher.getInstance("AES/GCM/NoPadding");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JVM does not support AES-GCM", e);
        }
    }

    /** Returns the number of bytes written to {@code encrypted}. */
    int encrypt(long number, boolean last, byte[] plain, int length, byte[] encrypted) {
        try {
            return init(Cipher.ENCRYPT_MODE, number, last).doFinal(plain, 0, length, encrypted, 0);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot encrypt a chunk", e);
        }
    }

    int decrypt(long number, boolean last, byte[] encrypted, int length, byte[] plain) {
        try {
            return init(Cipher.DECRYPT_MODE, number, last).doFinal(encrypted, 0, length, plain, 0);
        } catch (AEADBadTagException e) {
            throw new DamagedContentException(
                    "chunk " + number + " is damaged, or was encrypted with a different key", e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot decrypt a chunk", e);
        }
    }

    private Cipher init(int mode, long number, boolean last) throws GeneralSecurityException {
        byte[] nonce = ByteBuffer.allocate(NONCE_BYTES)
                .putLong(number)
                .putInt(last ? 1 : 0)
                .array();
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
        return cipher;
    }
}
