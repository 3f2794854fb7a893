package dev.anvil.gateway.backend.sharedcache;

import dev.anvil.model.crypto.AesGcm;
import dev.anvil.model.crypto.Hashes;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Encrypts the entries of the shared cache. Each entry is bound to its name. Names are derived from the key, so they
 * reveal nothing.
 */
final class SharedCacheCipher {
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
        return AesGcm.encrypt(key, name, plain, random);
    }

    /** Returns empty if the entry is modified, belongs to another name, or was encrypted with another key. */
    Optional<byte[]> decrypt(byte[] name, byte[] entry) {
        return AesGcm.decrypt(key, name, entry);
    }
}
