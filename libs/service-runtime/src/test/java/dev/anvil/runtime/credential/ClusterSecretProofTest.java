package dev.anvil.runtime.credential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.runtime.setting.InvalidSettingException;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

class ClusterSecretProofTest {
    private static final Instant NOW = Instant.parse("2026-05-06T07:08:09Z");

    private final ClusterSecretProof ours = at(NOW, "a-secret-of-the-cluster");

    @Test
    void acceptsTheClusterSecret() {
        assertThat(at(NOW.plusSeconds(200), "a-secret-of-the-cluster").accepts(ours.currentProof()))
                .isTrue();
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

    private static ClusterSecretProof at(Instant now, String secret) {
        return new ClusterSecretProof(ClusterSecret.of(secret), InstantSource.fixed(now));
    }
}
