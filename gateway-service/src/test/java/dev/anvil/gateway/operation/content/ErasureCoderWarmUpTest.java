package dev.anvil.gateway.operation.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.RedundancyScheme;
import org.junit.jupiter.api.Test;

class ErasureCoderWarmUpTest {
    @Test
    void coversAllPossibleSchemes() {
        for (int drives = 1; drives <= 200; drives++) {
            RedundancyScheme scheme = RedundancyScheme.forDrives(drives);
            assertThat(scheme.isCopies() || ErasureCoderWarmUp.SCHEMES.contains(scheme))
                    .as("%s, for %d drives", scheme, drives)
                    .isTrue();
        }
        assertThat(ErasureCoderWarmUp.SCHEMES)
                .contains(new RedundancyScheme(2, 2), new RedundancyScheme(4, 2), new RedundancyScheme(8, 4));
    }
}
