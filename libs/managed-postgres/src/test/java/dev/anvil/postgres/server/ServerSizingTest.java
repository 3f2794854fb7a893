// SPDX-License-Identifier: Apache-2.0
package dev.anvil.postgres.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerSizingTest {
    @ParameterizedTest
    @CsvSource({"78, 3000, 64", "2843, 30, 88", "2843, 500, 1000", "2843, 50000, 2132", "30000, 30, 937"})
    void buffersFollowTheCatalogueWithinTheBudget(long budgetMib, long catalogueMib, long buffersMib) {
        assertThat(ServerSizing.settings(budgetMib, catalogueMib, 8).lines())
                .contains("shared_buffers = " + buffersMib + "MB");
    }
}
