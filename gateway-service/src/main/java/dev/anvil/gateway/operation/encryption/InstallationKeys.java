package dev.anvil.gateway.operation.encryption;

import dev.anvil.model.crypto.Hashes;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * The current and previous keys of the installation by id. The ids reveal nothing about the keys. Empty if none is
 * configured; clients can then only use their own keys.
 */
final class InstallationKeys {
    private static final int KEY_ID_BYTES = 8;

    private volatile SequencedMap<String, byte[]> keys = new LinkedHashMap<>();

    InstallationKeys(List<byte[]> keys) {
        set(keys);
    }

    void set(List<byte[]> newKeys) {
        SequencedMap<String, byte[]> byId = new LinkedHashMap<>();
        for (byte[] key : newKeys) {
            String id = HexFormat.of()
                    .formatHex(Hashes.hmacSha256(key, "anvil object key id", new byte[0]), 0, KEY_ID_BYTES);
            byId.putIfAbsent(id, key.clone());
        }
        keys = byId;
    }

    /** Returns the key that wraps new data keys. */
    Map.Entry<String, byte[]> current() {
        Map.Entry<String, byte[]> first = keys.firstEntry();
        if (first == null) {
            throw new S3ErrorException(
                    S3ErrorCode.NOT_IMPLEMENTED,
                    "Server-side encryption requires ANVIL_SECRET_ENCRYPTION_KEY, which is not set on this gateway.");
        }
        return first;
    }

    List<String> formerIds() {
        return keys.keySet().stream().skip(1).toList();
    }

    byte[] withId(String id) {
        byte[] key = keys.get(id);
        if (key == null) {
            throw new IllegalStateException("unknown encryption key of an object: " + id + "; this gateway has "
                    + keys.keySet() + " (ANVIL_SECRET_ENCRYPTION_KEY and ANVIL_SECRET_DECRYPTION_KEYS)");
        }
        return key;
    }

    @Override
    public String toString() {
        return "InstallationKeys[hidden]";
    }
}
