package dev.anvil.catalogue.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.runtime.failure.ServiceFailure;
import org.junit.jupiter.api.Test;

class PostgresTextValidatorTest {
    @Test
    void delimiterHasAtMost32Bytes() {
        assertThat(PostgresTextValidator.delimiter("a".repeat(32))).hasSize(32);
        assertThatThrownBy(() -> PostgresTextValidator.delimiter("\u00e4".repeat(17)))
                .isInstanceOf(ServiceFailure.class)
                .hasMessageContaining("32 bytes");
    }
}
