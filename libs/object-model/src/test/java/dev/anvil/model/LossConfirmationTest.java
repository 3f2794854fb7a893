package dev.anvil.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.crypto.LossConfirmation;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class LossConfirmationTest {
    @Test
    void confirmationIsValidForItsSecretItsSubjectAndSomeMinutes() {
        Instant now = Instant.parse("2026-12-24T18:00:00Z");
        LossConfirmation confirmations = LossConfirmation.withSecret("secret");
        String confirmation = confirmations.create("node-1", now);

        assertThat(confirmations.accepts(confirmation, "node-1", now.minusSeconds(300)))
                .isTrue();
        assertThat(confirmations.accepts(confirmation, "node-1", now.plusSeconds(300)))
                .isTrue();
        assertThat(confirmations.accepts(confirmation, "node-1", now.plusSeconds(600)))
                .isFalse();
        assertThat(confirmations.accepts(confirmation, "node-2", now)).isFalse();
        assertThat(LossConfirmation.withSecret("other").accepts(confirmation, "node-1", now))
                .isFalse();
    }
}
