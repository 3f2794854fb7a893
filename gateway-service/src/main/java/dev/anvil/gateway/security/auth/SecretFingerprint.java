package dev.anvil.gateway.security.auth;

import dev.anvil.model.crypto.Hashes;

/**
 * Identifies one secret of an access key, so that sessions and access tokens end with it. It would help to guess a weak
 * secret, so it leaves the gateway only encrypted or hashed with a key.
 */
public record SecretFingerprint(String value) {
    private static final int CHARACTERS = 32;

    public static SecretFingerprint of(String secret) {
        return new SecretFingerprint(Hashes.sha256Hex(secret).substring(0, CHARACTERS));
    }

    @Override
    public String toString() {
        return "SecretFingerprint[hidden]";
    }
}
