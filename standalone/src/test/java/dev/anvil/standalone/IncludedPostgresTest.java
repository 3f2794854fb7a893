package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The other tests notice missing programs only for the processor on which they run. */
class IncludedPostgresTest {
    @ParameterizedTest
    @ValueSource(strings = {"x86_64", "arm_64"})
    void theServerHasTheProgramsForEachProcessor(String processor) {
        assertThat(StandaloneApplication.class.getResource("/postgres-linux-" + processor + ".txz"))
                .isNotNull();
    }
}
