package dev.anvil.gateway.protocol.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.runtime.memory.MemoryBudget;
import org.junit.jupiter.api.Test;

class ConcurrencyLimitsTest {
    @Test
    void permitsFollowTheMemory() {
        assertThat(limits(64, 0, 0).requests()).isEqualTo(16);
        assertThat(limits(512, 0, 0).requests()).isEqualTo(39);
        assertThat(limits(16 << 10, 0, 0).requests()).isGreaterThan(1_000);
    }

    @Test
    void connectionsLeaveFilesToTheDrives() {
        ConcurrencyLimits limits = limits(16 << 10, 0, 0);

        assertThat(limits.connections()).isEqualTo(12_500);
        assertThat(limits.http2Connections()).isEqualTo(2_500);
    }

    @Test
    void settingsTakePrecedence() {
        ConcurrencyLimits limits = limits(512, 100, 200);

        assertThat(limits.minRequests()).isEqualTo(100);
        assertThat(limits.requests()).isEqualTo(100);
        assertThat(limits.connections()).isEqualTo(200);
        assertThat(limits.bytes()).isGreaterThan(300L << 20);
    }

    private static ConcurrencyLimits limits(long mebibytes, int maxRequests, int maxConnections) {
        return ConcurrencyLimits.of(
                new MemoryBudget(mebibytes << 20, mebibytes << 20), false, 20_000, maxRequests, maxConnections);
    }
}
