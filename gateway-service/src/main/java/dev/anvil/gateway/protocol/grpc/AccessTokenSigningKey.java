package dev.anvil.gateway.protocol.grpc;

import dev.anvil.model.crypto.Hashes;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.nio.charset.StandardCharsets;

/** Signs access tokens with HMAC-SHA256. {@link #toString} does not reveal the key. */
final class AccessTokenSigningKey {
    static final int MIN_CHARACTERS = 16;

    private final byte[] key;

    private AccessTokenSigningKey(byte[] key) {
        this.key = key;
    }

    static AccessTokenSigningKey of(String secret) {
        return of("JWT_SECRET", secret);
    }

    static AccessTokenSigningKey of(String variable, String secret) {
        if (secret.length() < MIN_CHARACTERS) {
            throw new InvalidSettingException(
                    variable,
                    secret.isEmpty() ? "not set" : secret.length() + " characters long",
                    "set the same secret on all gateways, with at least " + MIN_CHARACTERS
                            + " characters, for example from: openssl rand -hex 32");
        }
        return new AccessTokenSigningKey(secret.getBytes(StandardCharsets.UTF_8));
    }

    byte[] sign(String text) {
        return Hashes.hmacSha256(key, text.getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public String toString() {
        return "AccessTokenSigningKey[hidden]";
    }
}
