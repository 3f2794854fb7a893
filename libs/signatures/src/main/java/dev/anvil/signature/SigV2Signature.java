package dev.anvil.signature;

import dev.anvil.model.crypto.Hashes;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;

/** Signature version 2: HMAC-SHA1 with the secret, in Base64. */
final class SigV2Signature {

    private SigV2Signature() {}

    /** Compares in constant time, so that the signature cannot be guessed by measuring time. */
    static boolean isSignatureOf(String text, String secret, String signature) {
        return MessageDigest.isEqual(
                sign(text, secret).getBytes(StandardCharsets.UTF_8), signature.getBytes(StandardCharsets.UTF_8));
    }

    private static String sign(String text, String secret) {
        return Base64.getEncoder()
                .encodeToString(Hashes.hmac(
                        "HmacSHA1", secret.getBytes(StandardCharsets.UTF_8), text.getBytes(StandardCharsets.UTF_8)));
    }
}
