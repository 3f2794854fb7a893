package dev.anvil.gateway.backend.sharedcache;

import dev.anvil.model.crypto.AesGcm;
import dev.anvil.model.crypto.Hashes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Encrypts the entries of the shared cache. Each entry has a key that is derived from a random salt, and is bound to
 * its name. Names are derived from the key as well, so they reveal nothing.
 */
final class SharedCacheCipher {
    private static final int SALT_BYTES = 16;

    private volatile byte[] key;
    private final SecureRandom random = new SecureRandom();

    SharedCacheCipher(byte[] installationKey) {
        this.key = derive(installationKey);
    }

    /** The entries of the former key are no longer found. */
    void use(byte[] installationKey) {
        key = derive(installationKey);
    }

    private static byte[] derive(byte[] installationKey) {
        return Hashes.hmacSha256(installationKey, "anvil shared cache".getBytes(StandardCharsets.UTF_8));
    }

    byte[] nameOf(SharedCache.Kind kind, String entryKey) {
        byte[] name = Hashes.hmacSha256(key, ("name\0" + kind + "\0" + entryKey).getBytes(StandardCharsets.UTF_8));
        return ("anvil:" + HexFormat.of().formatHex(name)).getBytes(StandardCharsets.US_ASCII);
    }

    byte[] encrypt(byte[] name, byte[] plain) {
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        byte[] encrypted = AesGcm.encrypt(Hashes.hmacSha256(key, salt), name, plain, random);
        return ByteBuffer.allocate(SALT_BYTES + encrypted.length)
                .put(salt)
                .put(encrypted)
                .array();
    }

    /** Returns empty if the entry is modified, belongs to another name, or was encrypted with another key. */
    Optional<byte[]> decrypt(byte[] name, byte[] entry) {
        if (entry.length < SALT_BYTES) {
            return Optional.empty();
        }
        byte[] entryKey = Hashes.hmacSha256(key, Arrays.copyOf(entry, SALT_BYTES));
        return AesGcm.decrypt(entryKey, name, Arrays.copyOfRange(entry, SALT_BYTES, entry.length));
    }
}
