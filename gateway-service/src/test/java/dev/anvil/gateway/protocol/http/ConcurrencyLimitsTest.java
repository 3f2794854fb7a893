package dev.anvil.gateway.protocol.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.runtime.memory.MemoryBudget;
import org.junit.jupiter.api.Test;

class ConcurrencyLimitsTest {
    @Test
    void limitsAreProportionalToASmallHeap() {
        assertThat(limits(512, 0, 0)).isEqualTo(new ConcurrencyLimits(64, 344));
        assertThat(limits(64, 0, 0)).isEqualTo(new ConcurrencyLimits(16, 64));
    }

    @Test
    void limitsHaveAMaximumForALargeHeap() {
        assertThat(limits(64 << 10, 0, 0)).isEqualTo(new ConcurrencyLimits(256, 8_192));
    }

    @Test
    void settingsTakePrecedence() {
        assertThat(limits(512, 100, 1_000)).isEqualTo(new ConcurrencyLimits(100, 1_000));
    }

    private static ConcurrencyLimits limits(long mebibytes, int maxRequests, int maxConnections) {
        return ConcurrencyLimits.of(new MemoryBudget(mebibytes << 20, mebibytes << 20), 1, maxRequests, maxConnections);
    }
}
