package dev.anvil.gateway.protocol.region;

import dev.anvil.model.crypto.Hashes;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;

/**
 * Signs the information that gateways exchange about forwarded requests. The purpose is part of the signature, which
 * distinguishes it from access tokens with the same secret.
 */
final class ForwardSigningKey {
    private static final String PURPOSE = "anvil-forwarded-request-v1";

    private final byte[] key;

    ForwardSigningKey(String secret) {
        this.key = secret.getBytes(StandardCharsets.UTF_8);
    }

    String sign(String text) {
        byte[] signature = Hashes.hmacSha256(key, PURPOSE, text.getBytes(StandardCharsets.UTF_8));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(signature);
    }

    boolean isSignatureOf(String text, String signature) {
        return MessageDigest.isEqual(
                sign(text).getBytes(StandardCharsets.US_ASCII), signature.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String toString() {
        return "ForwardSigningKey[hidden]";
    }
}
