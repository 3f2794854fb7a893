package dev.anvil.runtime.credential;

import dev.anvil.model.crypto.Hashes;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.regex.Pattern;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * The secret that all processes of a cluster share. Requests contain only signatures that were made with it. It is
 * never logged, and transmitted only to a node that joins, encrypted.
 */
public final class ClusterSecret {
    public static final int MIN_CHARACTERS = 16;

    /** The form of the secrets that Anvil, the chart and {@code openssl rand} generate. */
    private static final Pattern GENERATED = Pattern.compile("[0-9a-f]{32,}|[A-Za-z0-9+/=]{43,}");

    /** OWASP's recommendation for PBKDF2 with HMAC-SHA256. */
    private static final int ITERATIONS = 600_000;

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

    /**
     * Returns the secret for signatures that strangers receive, and with which they can test guesses offline. A secret
     * that a person may have chosen is stretched like a password, which is slow on purpose.
     */
    public ClusterSecret stretched() {
        String secret = new String(key, StandardCharsets.UTF_8);
        if (GENERATED.matcher(secret).matches()) {
            return this;
        }
        // Nodes share nothing but the secret, so the salt cannot be random.
        byte[] salt = "anvil-cluster-secret-v1".getBytes(StandardCharsets.UTF_8);
        try {
            return new ClusterSecret(SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(new PBEKeySpec(secret.toCharArray(), salt, ITERATIONS, 256))
                    .getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM lacks PBKDF2", e);
        }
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
