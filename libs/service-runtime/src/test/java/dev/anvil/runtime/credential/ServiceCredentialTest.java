package dev.anvil.runtime.credential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.runtime.setting.InvalidSettingException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServiceCredentialTest {
    private static final Instant NOW = Instant.parse("2026-05-06T07:08:09Z");

    private final ServiceCredential ours = at(NOW, "a-secret-of-the-cluster");

    @Test
    void acceptsTheClusterSecret() {
        assertThat(at(NOW.plusSeconds(200), "a-secret-of-the-cluster").accepts(ours.currentProof()))
                .isTrue();
    }

    @Test
    void followsARotationAlthoughProofsAreRemembered() {
        LiveSecret secret = new LiveSecret(List.of("a-secret-of-the-cluster"));
        ServiceCredential rotating = new ServiceCredential(ClusterSecret.following(secret), InstantSource.fixed(NOW));
        String old = rotating.currentProof();

        secret.set(List.of("the-next-secret-of-it", "a-secret-of-the-cluster"));
        assertThat(rotating.currentProof())
                .isEqualTo(at(NOW, "the-next-secret-of-it").currentProof());
        assertThat(rotating.accepts(old)).isTrue();

        secret.set(List.of("the-next-secret-of-it"));
        assertThat(rotating.accepts(old)).isFalse();
    }

    @Test
    void refusesAnotherSecret() {
        assertThat(at(NOW, "the-secret-of-another").accepts(ours.currentProof()))
                .isFalse();
    }

    @Test
    void refusesExpiredCredentials() {
        assertThat(at(NOW.plusSeconds(301), "a-secret-of-the-cluster").accepts(ours.currentProof()))
                .isFalse();
    }

    @Test
    void refusesInvalidCredentials() {
        for (String garbage :
                new String[] {"", ".", "x.y", "1.", "99999999999999999999.abc", ours.currentProof() + "x"}) {
            assertThat(ours.accepts(garbage)).as(garbage).isFalse();
        }
        assertThat(ours.accepts(null)).isFalse();
    }

    @Test
    void refusesAShortSecretWithoutRevealingIt() {
        assertThatThrownBy(() -> ClusterSecret.of("short"))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining("ANVIL_CLUSTER_SECRET")
                .hasMessageNotContaining("short)");
    }

    private static ServiceCredential at(Instant now, String secret) {
        return new ServiceCredential(ClusterSecret.of(secret), InstantSource.fixed(now));
    }
}
