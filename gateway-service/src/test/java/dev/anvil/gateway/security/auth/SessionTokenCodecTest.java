package dev.anvil.gateway.security.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.memory.LargeMemory;
import dev.anvil.model.AdminRole;
import dev.anvil.runtime.credential.LiveSecret;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SessionTokenCodecTest {
    private static final Instant NOW = Instant.parse("2026-11-20T10:00:00Z");
    private static final String SECRET = "0123456789abcdef";

    static StsSession session(String roleId, List<String> policies) {
        return session(null, roleId, policies);
    }

    /** Returns a session that the user with this access key has requested. */
    static StsSession userSession(Credential key, String... policies) {
        return session(
                StsSession.Parent.of(key.clientId(), key.user(), SecretFingerprint.of(key.clientSecret())),
                null,
                List.of(policies));
    }

    private static StsSession session(
            StsSession.@Nullable Parent parent, @Nullable String roleId, List<String> policies) {
        return new StsSession(
                "ASIA0000000000000000",
                "secret",
                NOW,
                Instant.parse("2100-01-01T00:00:00Z"),
                parent,
                roleId,
                "eve",
                policies,
                List.of(),
                List.of(),
                "",
                "",
                "",
                "",
                List.of(),
                AdminRole.NONE);
    }

    private static SessionTokenCodec tokens(Instant now, String... secrets) {
        return new SessionTokenCodec(List.of(secrets), InstantSource.fixed(now), LargeMemory.account());
    }

    @Test
    void anyGatewayWithTheSameSecretVerifiesATokenUntilItExpires() {
        StsSession session = session("AROA", List.of("{}"));
        String token = tokens(NOW, SECRET).issue(session).orElseThrow();
        assertThat(token).doesNotContain(SECRET);
        assertThat(tokens(NOW, SECRET).verify(token)).isEqualTo(session);
        assertThat(tokens(NOW, "another secret..", SECRET).verify(token)).isEqualTo(session);
        assertRefused(tokens(session.expires(), SECRET), token, S3ErrorCode.EXPIRED_TOKEN);
        assertRefused(tokens(NOW, "another secret.."), token, S3ErrorCode.INVALID_TOKEN);
    }

    @Test
    void expiredTokenIsRefusedDespiteTheCache() {
        StsSession session = session("AROA", List.of());
        Instant[] now = {NOW};
        SessionTokenCodec tokens = new SessionTokenCodec(List.of(SECRET), () -> now[0], LargeMemory.account());
        String token = tokens.issue(session).orElseThrow();
        assertThat(tokens.verify(token)).isEqualTo(session);
        now[0] = session.expires();
        assertRefused(tokens, token, S3ErrorCode.EXPIRED_TOKEN);
    }

    @Test
    void tokenOfAReplacedSecretIsRefusedDespiteTheCache() {
        LiveSecret secret = new LiveSecret(List.of(SECRET));
        SessionTokenCodec tokens = new SessionTokenCodec(secret.keys(value -> value), () -> NOW, LargeMemory.account());
        StsSession session = session("AROA", List.of());
        String token = tokens.issue(session).orElseThrow();
        assertThat(tokens.verify(token)).isEqualTo(session);
        secret.set(List.of("another secret.."));
        assertRefused(tokens, token, S3ErrorCode.INVALID_TOKEN);
    }

    @Test
    void changedTokenIsRefused() {
        SessionTokenCodec tokens = tokens(NOW, SECRET);
        byte[] token = Base64.getDecoder()
                .decode(tokens.issue(session("AROA", List.of())).orElseThrow());
        for (int i = 0; i < token.length; i += 7) {
            byte[] changed = token.clone();
            changed[i] ^= 1;
            assertRefused(tokens, Base64.getEncoder().encodeToString(changed), S3ErrorCode.INVALID_TOKEN);
        }
        for (String nonsense : List.of("", "a", "????", "AAAA", "A".repeat(20_000))) {
            assertRefused(tokens, nonsense, S3ErrorCode.INVALID_TOKEN);
        }
    }

    @Test
    void tokenFitsIntoAHeader() {
        assertThat(tokens(NOW, SECRET).issue(session("AROA", List.of("x".repeat(10_000)))))
                .isEmpty();
    }

    private static void assertRefused(SessionTokenCodec tokens, String token, S3ErrorCode code) {
        assertThatThrownBy(() -> tokens.verify(token))
                .isInstanceOfSatisfying(
                        S3ErrorException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(code));
    }
}
