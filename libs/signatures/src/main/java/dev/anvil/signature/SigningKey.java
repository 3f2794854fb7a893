package dev.anvil.signature;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.anvil.model.crypto.Hashes;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import javax.crypto.Mac;

/** The key that is derived from a secret for one credential scope, which is the same for all requests of a day. */
final class SigningKey {
    private record Source(String secret, CredentialScope scope) {}

    private static final Cache<Source, SigningKey> DERIVED = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumSize(1_000)
            .expireAfterAccess(Duration.ofMinutes(10))
            .build();

    /** Never used itself. A clone costs less than finding the provider and preparing the key again. */
    private final Mac prototype;

    private SigningKey(byte[] key) {
        this.prototype = Hashes.mac("HmacSHA256", key);
    }

    /** Only keys for S3 are kept, because other services are seldom called. */
    static SigningKey of(String secret, CredentialScope scope) {
        if (!scope.service().equals(CredentialScope.SERVICE)) {
            return derive(secret, scope);
        }
        return DERIVED.get(new Source(secret, scope), source -> derive(source.secret(), source.scope()));
    }

    private static SigningKey derive(String secret, CredentialScope scope) {
        byte[] day = Hashes.hmacSha256(("AWS4" + secret).getBytes(StandardCharsets.UTF_8), scope.day());
        byte[] region = Hashes.hmacSha256(day, scope.region());
        byte[] service = Hashes.hmacSha256(region, scope.service());
        return new SigningKey(Hashes.hmacSha256(service, scope.terminal()));
    }

    /** Compares in constant time, so that the signature cannot be guessed by measuring time. */
    boolean isSignatureOf(String stringToSign, String signature) {
        return MessageDigest.isEqual(
                sign(stringToSign).getBytes(StandardCharsets.UTF_8), signature.getBytes(StandardCharsets.UTF_8));
    }

    String sign(String stringToSign) {
        try {
            Mac mac = (Mac) prototype.clone();
            return HexFormat.of().formatHex(mac.doFinal(stringToSign.getBytes(StandardCharsets.UTF_8)));
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("the JVM's implementation of HMAC cannot be cloned", e);
        }
    }
}
