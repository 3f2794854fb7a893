package dev.anvil.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.RebalancingState;
import dev.anvil.admin.v1.RebalancingStatus;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class RebalancingProgressFormatterTest {
    @Test
    void showsTheProgressAndTheExpectedEnd() {
        assertThat(text(RebalancingState.REBALANCING_STATE_MOVING, 3L << 30, 7_300, 0))
                .isEqualTo("moving: 1.0 GiB of about 4.0 GiB (25 %), done in about 2 h");
        assertThat(text(RebalancingState.REBALANCING_STATE_MOVING, 3L << 30, 0, 0))
                .endsWith("(25 %)");
    }

    @Test
    void saysHowToContinueAndWhatHasFailed() {
        assertThat(text(RebalancingState.REBALANCING_STATE_PAUSED, 0, 0, 0))
                .isEqualTo("paused; continue with `anvil admin rebalance resume`");
        assertThat(text(RebalancingState.REBALANCING_STATE_IDLE, 0, 0, 3))
                .matches(
                        "idle; the last pass began [0-9]+ \\w+ ago and moved 1.0 GiB; blobs that could not be moved: 3.*");
    }

    @Test
    void explainsTheUsedSpaceWhileOldShardsAreKept() {
        assertThat(RebalancingProgressFormatter.oldShards(RebalancingStatus.newBuilder()
                        .setState(RebalancingState.REBALANCING_STATE_IDLE)
                        .build()))
                .isEmpty();
        assertThat(RebalancingProgressFormatter.oldShards(RebalancingStatus.newBuilder()
                                .setState(RebalancingState.REBALANCING_STATE_IDLE)
                                .setKeepsOldShards(true)
                                .build())
                        .orElseThrow())
                .contains("shards that backups refer to");
    }

    private static String text(RebalancingState state, long remaining, long seconds, long failed) {
        return RebalancingProgressFormatter.of(RebalancingStatus.newBuilder()
                .setState(state)
                .setMovedBytes(1L << 30)
                .setRemainingBytes(remaining)
                .setRemainingSeconds(seconds)
                .setFailedBlobs(failed)
                .setStartedMillis(Instant.parse("2026-01-01T00:00:00Z").toEpochMilli())
                .build());
    }
}
