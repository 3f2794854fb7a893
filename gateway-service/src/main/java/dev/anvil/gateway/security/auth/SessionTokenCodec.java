package dev.anvil.gateway.security.auth;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.github.benmanes.caffeine.cache.Cache;
import dev.anvil.model.crypto.AesGcm;
import dev.anvil.model.crypto.Hashes;
import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Creates and verifies session tokens. A token is the session, encrypted and authenticated by AES-GCM with a key that
 * all gateways of an installation derive from the same secret.
 */
public final class SessionTokenCodec {
    /** Requests contain the token in a header, whose length is limited. */
    public static final int MAX_CHARACTERS = 8 * 1024;

    /** The session, and its permissions in {@link AccessKeyResolver}. */
    private static final int SESSION_BYTES = 6 << 10;

    /** The token, and the decrypted session with its policies. */
    private static final int BYTES_PER_CHARACTER = 4;

    private static final String KEY_PURPOSE = "anvil-session-token-v1";
    private static final byte[] NO_CONTEXT = {};

    private final Supplier<List<String>> secrets;
    private final InstantSource clock;
    private final SecureRandom random = new SecureRandom();
    /** Omits empty values, because each request contains the token. */
    private final JsonMapper json = JsonMapper.builder()
            .changeDefaultPropertyInclusion(inclusion -> inclusion.withValueInclusion(JsonInclude.Include.NON_EMPTY))
            .build();

    /** The sessions of verified tokens, because clients send the same token with each request. */
    private final Cache<String, Verified> verifiedSessions;

    private record Verified(StsSession session, List<String> secrets) {}

    /**
     * @param secrets the first one encrypts, and tokens of all of them are accepted
     * @param memory for verified sessions
     */
    public SessionTokenCodec(List<String> secrets, InstantSource clock, MemoryAccount memory) {
        this(() -> secrets, clock, memory);
    }

    public SessionTokenCodec(Supplier<List<String>> secrets, InstantSource clock, MemoryAccount memory) {
        this.secrets = secrets;
        this.clock = clock;
        this.verifiedSessions =
                memory.cache((token, _) -> SESSION_BYTES + BYTES_PER_CHARACTER * token.length(), options -> options);
    }

    /** Returns the token, or empty if it would be longer than {@link #MAX_CHARACTERS}. */
    public Optional<String> issue(StsSession session) {
        String token = Base64.getEncoder()
                .encodeToString(AesGcm.encrypt(
                        keyOf(secrets.get().getFirst()), NO_CONTEXT, json.writeValueAsBytes(session), random));
        return token.length() > MAX_CHARACTERS ? Optional.empty() : Optional.of(token);
    }

    /** Returns the session of a valid token. The caller must compare its access key id with that of the request. */
    StsSession verify(String token) {
        List<String> accepted = secrets.get();
        Verified verified = verifiedSessions.getIfPresent(token);
        if (verified == null || !verified.secrets().equals(accepted)) {
            verified = new Verified(decrypt(token, accepted), accepted);
            verifiedSessions.put(token, verified);
        }
        StsSession session = verified.session();
        if (!clock.instant().isBefore(session.expires())) {
            throw new S3ErrorException(S3ErrorCode.EXPIRED_TOKEN);
        }
        return session;
    }

    /** Returns keys for other tokens that all gateways must accept. The first one encrypts. */
    public List<byte[]> keysFor(String purpose) {
        return secrets.get().stream()
                .map(secret -> Hashes.hmacSha256(secret.getBytes(StandardCharsets.UTF_8), purpose))
                .toList();
    }

    private static byte[] keyOf(String secret) {
        return Hashes.hmacSha256(secret.getBytes(StandardCharsets.UTF_8), KEY_PURPOSE);
    }

    private StsSession decrypt(String token, List<String> accepted) {
        if (token.length() > MAX_CHARACTERS) {
            throw new S3ErrorException(S3ErrorCode.INVALID_TOKEN);
        }
        try {
            byte[] bytes = Base64.getDecoder().decode(token);
            return accepted.stream()
                    .flatMap(secret -> AesGcm.decrypt(keyOf(secret), NO_CONTEXT, bytes).stream())
                    .findFirst()
                    .map(plain -> json.readValue(plain, StsSession.class))
                    .orElseThrow(() -> new S3ErrorException(S3ErrorCode.INVALID_TOKEN));
        } catch (IllegalArgumentException | JacksonException _) {
            // Not Base64, or issued by another version.
            throw new S3ErrorException(S3ErrorCode.INVALID_TOKEN);
        }
    }
}
