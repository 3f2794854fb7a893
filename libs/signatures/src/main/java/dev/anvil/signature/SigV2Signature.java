package dev.anvil.signature;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Signature version 2: HMAC-SHA1 with the secret, in Base64. */
final class SigV2Signature {
    private static final String ALGORITHM = "HmacSHA1";

    private SigV2Signature() {}

    /** Compares in constant time, so that the signature cannot be guessed by measuring time. */
    static boolean isSignatureOf(String text, String secret, String signature) {
        return MessageDigest.isEqual(
                sign(text, secret).getBytes(StandardCharsets.UTF_8), signature.getBytes(StandardCharsets.UTF_8));
    }

    private static String sign(String text, String secret) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), ALGORITHM));
            return Base64.getEncoder().encodeToString(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JVM does not support " + ALGORITHM, e);
        }
    }
}
