package dev.anvil.model.crypto;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Proves that an administrator who accepts a loss of data also knows the cluster secret. A confirmation is valid for
 * one subject and for some minutes, and is no credential for calls between services.
 */
public final class LossConfirmation {
    /** The subject for resuming the sweep. That for removing a node is the node, as the request names it. */
    public static final String SWEEP = "the sweep";

    /** The subject for exporting the secrets of access keys. */
    public static final String EXPORT = "the export of secrets";

    private static final String PURPOSE = "anvil-accept-loss-v1";
    private static final Duration PERIOD = Duration.ofMinutes(5);

    private final BiFunction<String, byte[], byte[]> signer;

    /** @param signer signs a purpose and a message with the cluster secret */
    public LossConfirmation(BiFunction<String, byte[], byte[]> signer) {
        this.signer = signer;
    }

    public static LossConfirmation withSecret(String clusterSecret) {
        return new LossConfirmation(
                (purpose, message) -> Hashes.hmacSha256(clusterSecret.getBytes(UTF_8), purpose, message));
    }

    public String create(String subject, Instant now) {
        String message = now.getEpochSecond() / PERIOD.toSeconds() + " " + subject;
        return HexFormat.of().formatHex(signer.apply(PURPOSE, message.getBytes(UTF_8)));
    }

    /** Also accepts the neighbouring periods, because clocks differ. */
    public boolean accepts(String confirmation, String subject, Instant now) {
        return Stream.of(now.minus(PERIOD), now, now.plus(PERIOD))
                .anyMatch(time ->
                        MessageDigest.isEqual(create(subject, time).getBytes(UTF_8), confirmation.getBytes(UTF_8)));
    }
}
