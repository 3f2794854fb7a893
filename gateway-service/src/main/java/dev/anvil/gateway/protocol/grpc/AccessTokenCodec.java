package dev.anvil.gateway.protocol.grpc;

import dev.anvil.gateway.security.auth.SecretFingerprint;
import dev.anvil.runtime.failure.ServiceFailure;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Creates and verifies JSON Web Tokens (RFC 7519) with HS256. A token contains the user's id and optional scopes; the
 * user's policies are looked up for each request, so that revoking one takes effect at once.
 */
final class AccessTokenCodec {
    static final Duration LIFETIME = Duration.ofHours(1);
    private static final String ISSUER = "anvil";
    private static final String ALGORITHM = "HS256";
    private static final int MAX_CHARACTERS = 16 * 1024;

    /**
     * The claims of a token, named as in RFC 7519; times are in seconds. The session token is empty if there is none.
     *
     * @param user the user of a permanent access key, because another user can get the same client id after a deletion
     * @param secretHash identifies the secret of that key. The hash has a key, because clients can read the claims
     */
    record Claims(
            String iss,
            String sub,
            String user,
            String secretHash,
            long iat,
            long exp,
            List<String> scopes,
            String session) {
        Claims {
            scopes = List.copyOf(scopes);
        }
    }

    private record Header(String alg, String typ) {}

    private final Supplier<List<AccessTokenSigningKey>> keys;
    private final InstantSource clock;
    private final JsonMapper json = JsonMapper.builder().build();

    /** @param keys the first one signs, and tokens of all of them are accepted */
    AccessTokenCodec(Supplier<List<AccessTokenSigningKey>> keys, InstantSource clock) {
        this.keys = keys;
        this.clock = clock;
    }

    /**
     * @param secret the secret with which the token ends, or empty if it ends with its session
     * @param session the session token, if the credentials are temporary
     */
    String issue(String clientId, String user, String secret, List<String> scopes, String session) {
        Instant now = clock.instant();
        AccessTokenSigningKey signingKey = keys.get().getFirst();
        Claims claims = new Claims(
                ISSUER,
                clientId,
                user,
                secret.isEmpty() ? "" : hash(signingKey, secret),
                now.getEpochSecond(),
                now.plus(LIFETIME).getEpochSecond(),
                scopes,
                session);
        String signingInput = encode(json.writeValueAsBytes(new Header(ALGORITHM, "JWT")))
                + "."
                + encode(json.writeValueAsBytes(claims));
        return signingInput + "." + encode(signingKey.sign(signingInput));
    }

    Claims verify(String token) {
        int dot = token.lastIndexOf('.');
        if (token.length() > MAX_CHARACTERS || dot < 0) {
            throw invalidToken("invalid access token");
        }
        String signingInput = token.substring(0, dot);
        byte[] signature = token.substring(dot + 1).getBytes(StandardCharsets.UTF_8);
        if (keys.get().stream()
                .map(key -> encode(key.sign(signingInput)).getBytes(StandardCharsets.US_ASCII))
                .noneMatch(expected -> MessageDigest.isEqual(expected, signature))) {
            throw invalidToken("the access token was not signed by this cluster");
        }
        Claims claims = parse(signingInput);
        if (clock.instant().getEpochSecond() >= claims.exp()) {
            throw invalidToken("the access token has expired: request a new one");
        }
        return claims;
    }

    /** Returns whether the token was requested with this secret. */
    boolean matchesSecret(Claims claims, String secret) {
        return keys.get().stream().anyMatch(key -> hash(key, secret).equals(claims.secretHash()));
    }

    /** Users choose their secrets. A fingerprint has no dot, so its signature is never that of a token. */
    private static String hash(AccessTokenSigningKey key, String secret) {
        return encode(key.sign(SecretFingerprint.of(secret).value()));
    }

    private Claims parse(String signingInput) {
        int dot = signingInput.indexOf('.');
        try {
            Map<?, ?> header = json.readValue(decode(signingInput.substring(0, Math.max(0, dot))), Map.class);
            if (!ALGORITHM.equals(header.get("alg"))) {
                throw invalidToken("the access token was not signed by " + ALGORITHM);
            }
            return json.readValue(decode(signingInput.substring(dot + 1)), Claims.class);
        } catch (JacksonException | IllegalArgumentException _) {
            throw invalidToken("invalid access token");
        }
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static byte[] decode(String text) {
        return Base64.getUrlDecoder().decode(text);
    }

    private static ServiceFailure invalidToken(String message) {
        return new ServiceFailure(ServiceFailure.Kind.UNAUTHENTICATED, "INVALID_TOKEN", message);
    }
}
