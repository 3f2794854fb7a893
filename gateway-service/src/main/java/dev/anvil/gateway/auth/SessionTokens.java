package dev.anvil.gateway.auth;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.github.benmanes.caffeine.cache.Cache;
import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Creates and verifies session tokens. A token is the session, encrypted and authenticated by AES-GCM with a key that
 * all gateways of an installation derive from the same secret.
 */
public final class SessionTokens {
    /** Requests contain the token in a header, whose length is limited. */
    public static final int MAX_CHARACTERS = 8 * 1024;

    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    /** The session, and its permissions in {@link AccessKeyResolver}. */
    private static final int SESSION_BYTES = 6 << 10;

    /** The token, and the decrypted session with its policies. */
    private static final int BYTES_PER_CHARACTER = 4;

    private static final String MAC_ALGORITHM = "HmacSHA256";
    private static final byte[] KEY_PURPOSE = "anvil-session-token-v1".getBytes(StandardCharsets.US_ASCII);

    private final List<SecretKeySpec> keys;
    private final InstantSource clock;
    private final SecureRandom random = new SecureRandom();
    /** Omits empty values, because each request contains the token. */
    private final JsonMapper json = JsonMapper.builder()
            .changeDefaultPropertyInclusion(inclusion -> inclusion.withValueInclusion(JsonInclude.Include.NON_EMPTY))
            .build();

    /** The sessions of verified tokens, because clients send the same token with each request. */
    private final Cache<String, StsSession> verifiedSessions;

    /**
     * @param secrets the first one encrypts, and tokens of all of them are accepted
     * @param memory for verified sessions
     */
    public SessionTokens(List<String> secrets, InstantSource clock, MemoryAccount memory) {
        this.keys = secrets.stream().map(SessionTokens::deriveKey).toList();
        this.clock = clock;
        this.verifiedSessions =
                memory.cache((token, _) -> SESSION_BYTES + BYTES_PER_CHARACTER * token.length(), options -> options);
    }

    /** Returns the token, or empty if it would be longer than {@link #MAX_CHARACTERS}. */
    public Optional<String> issue(StsSession session) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        try {
            byte[] encrypted =
                    cipher(Cipher.ENCRYPT_MODE, keys.getFirst(), nonce).doFinal(json.writeValueAsBytes(session));
            byte[] bytes = Arrays.copyOf(nonce, NONCE_BYTES + encrypted.length);
            System.arraycopy(encrypted, 0, bytes, NONCE_BYTES, encrypted.length);
            String token = Base64.getEncoder().encodeToString(bytes);
            return token.length() > MAX_CHARACTERS ? Optional.empty() : Optional.of(token);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JVM cannot encrypt with AES-GCM", e);
        }
    }

    /** Returns the session of a valid token. The caller must compare its access key id with that of the request. */
    StsSession verify(String token) {
        StsSession session = verifiedSessions.getIfPresent(token);
        if (session == null) {
            session = decrypt(token);
            verifiedSessions.put(token, session);
        }
        if (!clock.instant().isBefore(session.expires())) {
            throw new S3ErrorException(S3ErrorCode.EXPIRED_TOKEN);
        }
        return session;
    }

    private StsSession decrypt(String token) {
        if (token.length() > MAX_CHARACTERS) {
            throw new S3ErrorException(S3ErrorCode.INVALID_TOKEN);
        }
        byte[] bytes;
        try {
            bytes = Base64.getDecoder().decode(token);
        } catch (IllegalArgumentException _) {
            throw new S3ErrorException(S3ErrorCode.INVALID_TOKEN);
        }
        if (bytes.length <= NONCE_BYTES) {
            throw new S3ErrorException(S3ErrorCode.INVALID_TOKEN);
        }
        for (SecretKeySpec key : keys) {
            try {
                byte[] plain = cipher(Cipher.DECRYPT_MODE, key, Arrays.copyOf(bytes, NONCE_BYTES))
                        .doFinal(bytes, NONCE_BYTES, bytes.length - NONCE_BYTES);
                return json.readValue(plain, StsSession.class);
            } catch (GeneralSecurityException _) {
                // Another key may have encrypted it.
            } catch (JacksonException _) {
                // Issued by another version.
                throw new S3ErrorException(S3ErrorCode.INVALID_TOKEN);
            }
        }
        throw new S3ErrorException(S3ErrorCode.INVALID_TOKEN);
    }

    private static Cipher cipher(int mode, SecretKeySpec key, byte[] nonce) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
        return cipher;
    }

    private static SecretKeySpec deriveKey(String secret) {
        try {
            Mac mac = Mac.getInstance(MAC_ALGORITHM);
            mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), MAC_ALGORITHM));
            return new SecretKeySpec(mac.doFinal(KEY_PURPOSE), "AES");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JVM does not support " + MAC_ALGORITHM, e);
        }
    }
}
