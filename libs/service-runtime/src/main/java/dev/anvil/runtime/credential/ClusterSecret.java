package dev.anvil.runtime.credential;

import dev.anvil.model.crypto.Hashes;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.springframework.util.function.SingletonSupplier;

/**
 * The secret that all processes of a cluster share. Requests contain only signatures that were made with it. It is
 * never logged, and transmitted only in encrypted form, to a node that joins and during a rotation.
 */
public final class ClusterSecret {
    public static final int MIN_CHARACTERS = 16;
    public static final String ALSO_ACCEPTED = "ANVIL_CLUSTER_SECRET_ALSO_ACCEPTED";

    private static final String VARIABLE = "ANVIL_CLUSTER_SECRET";

    /** The form of the secrets that Anvil, the chart and {@code openssl rand} generate. */
    private static final Pattern GENERATED = Pattern.compile("[0-9a-f]{32,}|[A-Za-z0-9+/=]{43,}");

    /** OWASP's recommendation for PBKDF2 with HMAC-SHA256. */
    private static final int ITERATIONS = 600_000;

    private final Supplier<List<Value>> values;
    private final boolean stretched;

    private record Value(Supplier<byte[]> plain, SingletonSupplier<byte[]> stretched) {}

    private ClusterSecret(Supplier<List<Value>> values, boolean stretched) {
        this.values = values;
        this.stretched = stretched;
    }

    public static ClusterSecret of(String secret) {
        return of(secret, "");
    }

    /** @param alsoAccepted the secrets that other processes may use during a rotation, separated by commas */
    public static ClusterSecret of(String secret, String alsoAccepted) {
        List<Value> values = Stream.concat(
                        Stream.of(value(VARIABLE, secret)),
                        LiveSecret.split(alsoAccepted).stream().map(other -> value(ALSO_ACCEPTED, other)))
                .toList();
        return new ClusterSecret(() -> values, false);
    }

    public static ClusterSecret following(LiveSecret secret) {
        return new ClusterSecret(secret.keys(text -> value(VARIABLE, text)), false);
    }

    private static Value value(String variable, String secret) {
        if (secret.length() < MIN_CHARACTERS) {
            throw new InvalidSettingException(
                    variable,
                    secret.isEmpty() ? "not set" : secret.length() + " characters long",
                    "set the same secret on all services of the cluster, with at least " + MIN_CHARACTERS
                            + " characters, for example from: openssl rand -hex 32");
        }
        byte[] key = secret.getBytes(StandardCharsets.UTF_8);
        return new Value(
                () -> key, SingletonSupplier.of(() -> GENERATED.matcher(secret).matches() ? key : stretch(secret)));
    }

    /**
     * Returns the secret for signatures that strangers receive, and with which they can test guesses offline. A secret
     * that a person may have chosen is stretched like a password, which is slow on purpose.
     */
    public ClusterSecret stretched() {
        // Otherwise the first peer would wait for it.
        values.get().forEach(value -> value.stretched().obtain());
        return new ClusterSecret(values, true);
    }

    private static byte[] stretch(String secret) {
        // Nodes share nothing but the secret, so the salt cannot be random.
        byte[] salt = "anvil-cluster-secret-v1".getBytes(StandardCharsets.UTF_8);
        try {
            return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(new PBEKeySpec(secret.toCharArray(), salt, ITERATIONS, 256))
                    .getEncoded();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM lacks PBKDF2", e);
        }
    }

    /** Signs a message for one purpose, so that the signature is not valid for any other. */
    public byte[] sign(String purpose, byte[] message) {
        return sign(values.get().getFirst(), purpose, message);
    }

    private byte[] sign(Value value, String purpose, byte[] message) {
        return Hashes.hmacSha256(
                stretched ? value.stretched().obtain() : value.plain().get(), purpose, message);
    }

    public boolean accepts(String purpose, byte[] message, byte[] signature) {
        for (Value value : values.get()) {
            if (MessageDigest.isEqual(sign(value, purpose, message), signature)) {
                return true;
            }
        }
        return false;
    }

    /** Returns another object after each step of a rotation. What was signed or verified before is then outdated. */
    public Object version() {
        return values.get();
    }

    @Override
    public String toString() {
        return "ClusterSecret[hidden]";
    }
}
