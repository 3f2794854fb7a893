package dev.anvil.runtime.credential;

import dev.anvil.model.crypto.Hashes;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.nio.charset.StandardCharsets;

/**
 * The secret that all processes of a cluster share. Requests contain only signatures that were made with it. It is
 * never logged, and transmitted only to a node that joins, encrypted.
 */
public final class ClusterSecret {
    public static final int MIN_CHARACTERS = 16;

    private final byte[] key;

    private ClusterSecret(byte[] key) {
        this.key = key;
    }

    public static ClusterSecret of(String secret) {
        if (secret.length() < MIN_CHARACTERS) {
            throw new InvalidSettingException(
                    "ANVIL_CLUSTER_SECRET",
                    secret.isEmpty() ? "(not set)" : "(" + secret.length() + " characters)",
                    "set the same secret on all services of the cluster, with at least " + MIN_CHARACTERS
                            + " characters, for example from: openssl rand -hex 32");
        }
        return new ClusterSecret(secret.getBytes(StandardCharsets.UTF_8));
    }

    /** Signs a message for one purpose, so that the signature is not valid for any other. */
    public byte[] sign(String purpose, byte[] message) {
        return Hashes.hmacSha256(key, purpose, message);
    }

    @Override
    public String toString() {
        return "ClusterSecret[hidden]";
    }
}
