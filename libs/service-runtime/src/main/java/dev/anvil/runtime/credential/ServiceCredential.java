package dev.anvil.runtime.credential;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Creates and verifies the proof that a caller knows the cluster secret: the current second with a signature. */
public final class ServiceCredential {
    /** The maximum difference between the clocks of two machines. */
    public static final Duration TOLERANCE = Duration.ofMinutes(5);

    private static final Duration RENEWAL = Duration.ofSeconds(30);
    private static final String PURPOSE = "anvil-service-call-v1";

    private final ClusterSecret secret;
    private final InstantSource clock;
    private volatile @Nullable Proof current;
    private volatile @Nullable Proof accepted;

    public ServiceCredential(ClusterSecret secret, InstantSource clock) {
        this.secret = secret;
        this.clock = clock;
    }

    private record Proof(long second, String text, Object secretVersion) {}

    /** Returns a proof, which is reused for a while to save signatures. */
    public String currentProof() {
        long now = clock.instant().getEpochSecond();
        Object version = secret.version();
        Proof proof = current;
        if (proof == null
                || !proof.secretVersion().equals(version)
                || Math.abs(now - proof.second()) > RENEWAL.toSeconds()) {
            proof = new Proof(now, now + "." + signatureOf(now), version);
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
        Object version = secret.version();
        if (lastAccepted != null
                && lastAccepted.text().equals(presented)
                && lastAccepted.secretVersion().equals(version)) {
            return true;
        }
        boolean isValid;
        try {
            isValid = secret.accepts(
                    PURPOSE, messageOf(second), Base64.getUrlDecoder().decode(presented.substring(dot + 1)));
        } catch (IllegalArgumentException _) {
            return false;
        }
        if (isValid) {
            accepted = new Proof(second, presented, version);
        }
        return isValid;
    }

    private String signatureOf(long second) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(secret.sign(PURPOSE, messageOf(second)));
    }

    private static byte[] messageOf(long second) {
        return Long.toString(second).getBytes(StandardCharsets.US_ASCII);
    }
}
