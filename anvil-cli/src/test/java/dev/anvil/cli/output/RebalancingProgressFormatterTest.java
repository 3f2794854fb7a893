package dev.anvil.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.client.Rebalancing;
import org.junit.jupiter.api.Test;

class RebalancingProgressFormatterTest {
    @Test
    void showsTheProgressAndTheExpectedEnd() {
        assertThat(text(Rebalancing.State.MOVING, 3L << 30, 7_300, 0))
                .isEqualTo("moving: 1.0 GiB of about 4.0 GiB (25 %), done in about 2 h");
        assertThat(text(Rebalancing.State.MOVING, 3L << 30, 0, 0)).endsWith("(25 %)");
    }

    @Test
    void saysHowToContinueAndWhatHasFailed() {
        assertThat(text(Rebalancing.State.PAUSED, 0, 0, 0))
                .isEqualTo("paused; continue with `anvil admin rebalance resume`");
        assertThat(text(Rebalancing.State.IDLE, 0, 0, 3))
                .matches(
                        "idle; the last pass began [0-9]+ \\w+ ago and moved 1.0 GiB; blobs that could not be moved: 3.*");
    }

    @Test
    void explainsTheUsedSpaceWhileOldShardsAreKept() {
        assertThat(RebalancingProgressFormatter.oldShards(
                        new Rebalancing(Rebalancing.State.IDLE, 0, 0, 0, 0, "", false)))
                .isEmpty();
        assertThat(RebalancingProgressFormatter.oldShards(new Rebalancing(Rebalancing.State.IDLE, 0, 0, 0, 0, "", true))
                        .orElseThrow())
                .contains("shards that backups refer to");
    }

    private static String text(Rebalancing.State state, long remaining, long seconds, long failed) {
        return RebalancingProgressFormatter.of(
                new Rebalancing(state, 1L << 30, remaining, seconds, failed, "2026-01-01T00:00:00Z", false));
    }
}
