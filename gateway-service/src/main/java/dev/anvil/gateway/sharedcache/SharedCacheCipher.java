package dev.anvil.gateway.sharedcache;

import dev.anvil.model.crypto.Hashes;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts the entries of the shared cache. Each entry has a key that is derived from a random salt, and is bound to
 * its name. Names are derived from the key as well, so they reveal nothing.
 */
final class SharedCacheCipher {
    private static final int SALT_BYTES = 16;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    private final byte[] key;
    private final SecureRandom random = new SecureRandom();

    SharedCacheCipher(byte[] installationKey) {
        this.key = Hashes.hmacSha256(installationKey, "anvil shared cache".getBytes(StandardCharsets.UTF_8));
    }

    byte[] nameOf(SharedCache.Kind kind, String entryKey) {
        byte[] name = Hashes.hmacSha256(key, ("name\0" + kind + "\0" + entryKey).getBytes(StandardCharsets.UTF_8));
        return ("anvil:" + HexFormat.of().formatHex(name)).getBytes(StandardCharsets.US_ASCII);
    }

    byte[] encrypt(byte[] name, byte[] plain) {
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        try {
            byte[] encrypted = cipher(Cipher.ENCRYPT_MODE, salt, name).doFinal(plain);
            byte[] all = Arrays.copyOf(salt, SALT_BYTES + encrypted.length);
            System.arraycopy(encrypted, 0, all, SALT_BYTES, encrypted.length);
            return all;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JVM cannot encrypt with AES-GCM", e);
        }
    }

    /** Returns empty if the entry is modified, belongs to another name, or was encrypted with another key. */
    Optional<byte[]> decrypt(byte[] name, byte[] encrypted) {
        if (encrypted.length < SALT_BYTES + TAG_BITS / Byte.SIZE) {
            return Optional.empty();
        }
        try {
            return Optional.of(cipher(Cipher.DECRYPT_MODE, Arrays.copyOf(encrypted, SALT_BYTES), name)
                    .doFinal(encrypted, SALT_BYTES, encrypted.length - SALT_BYTES));
        } catch (AEADBadTagException _) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JVM cannot decrypt with AES-GCM", e);
        }
    }

    /** Each salt results in a new key that is used once, so the nonce can be constant. */
    private Cipher cipher(int mode, byte[] salt, byte[] name) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                mode,
                new SecretKeySpec(Hashes.hmacSha256(key, salt), "AES"),
                new GCMParameterSpec(TAG_BITS, new byte[NONCE_BYTES]));
        cipher.updateAAD(name);
        return cipher;
    }
}
