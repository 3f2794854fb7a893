package dev.anvil.postgres.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerSizingTest {
    @ParameterizedTest
    @CsvSource({"78, 3000, 64", "2843, 30, 88", "2843, 500, 1000", "2843, 50000, 2132", "30000, 30, 937"})
    void buffersFollowTheCatalogueWithinTheBudget(long budgetMib, long catalogueMib, long buffersMib) {
        assertThat(ServerSizing.settings(budgetMib, catalogueMib, 100_000, 8).lines())
                .contains("shared_buffers = " + buffersMib + "MB");
    }

    @ParameterizedTest
    @CsvSource({
        "2843, 30, 99000, 1024",
        "2843, 50000, 99000, 2132",
        "30000, 50000, 99000, 4096",
        "30000, 50000, 12000, 1500"
    })
    void logFollowsTheBuffersWithinTheFreeSpace(long budgetMib, long catalogueMib, long freeMib, long logMib) {
        assertThat(ServerSizing.settings(budgetMib, catalogueMib, freeMib, 8).lines())
                .contains("max_wal_size = " + logMib + "MB");
    }
}
