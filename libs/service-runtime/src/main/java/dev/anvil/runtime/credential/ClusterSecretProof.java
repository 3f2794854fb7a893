package dev.anvil.runtime.credential;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Creates and verifies the proof that a caller knows the cluster secret: the current second with a signature. */
public final class ClusterSecretProof {
    /** The maximum difference between the clocks of two machines. */
    public static final Duration TOLERANCE = Duration.ofMinutes(5);

    private static final Duration RENEWAL = Duration.ofSeconds(30);
    private static final String PURPOSE = "anvil-service-call-v1";

    private final ClusterSecret secret;
    private final InstantSource clock;
    private volatile @Nullable Proof current;
    private volatile @Nullable Proof accepted;

    public ClusterSecretProof(ClusterSecret secret, InstantSource clock) {
        this.secret = secret;
        this.clock = clock;
    }

    private record Proof(long second, String text) {}

    /** Returns a proof, which is reused for a while to save signatures. */
    public String currentProof() {
        long now = clock.instant().getEpochSecond();
        Proof proof = current;
        if (proof == null || Math.abs(now - proof.second()) > RENEWAL.toSeconds()) {
            proof = new Proof(now, now + "." + signatureOf(now));
            current = proof;
        }
        return proof.text();
    }

    public boolean accepts(@Nullable String presented) {
        int dot = presented == null ? -1 : presented.indexOf('.');
        if (presented == null || dot < 1 || dot > 12) {
            return false;
        }
        long second;
        try {
            second = Long.parseLong(presented, 0, dot, 10);
        } catch (NumberFormatException _) {
            return false;
        }
        if (Math.abs(clock.instant().getEpochSecond() - second) > TOLERANCE.toSeconds()) {
            return false;
        }
        // All calls of a caller within half a minute carry the same proof, so the last accepted one is remembered.
        Proof lastAccepted = accepted;
        if (lastAccepted != null && lastAccepted.text().equals(presented)) {
            return true;
        }
        byte[] expected = signatureOf(second).getBytes(StandardCharsets.US_ASCII);
        boolean isValid =
                MessageDigest.isEqual(expected, presented.substring(dot + 1).getBytes(StandardCharsets.UTF_8));
        if (isValid) {
            accepted = new Proof(second, presented);
        }
        return isValid;
    }

    private String signatureOf(long second) {
        byte[] message = Long.toString(second).getBytes(StandardCharsets.US_ASCII);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(secret.sign(PURPOSE, message));
    }
}
