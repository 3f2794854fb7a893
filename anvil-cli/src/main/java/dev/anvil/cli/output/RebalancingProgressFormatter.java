package dev.anvil.cli.output;

import dev.anvil.admin.v1.RebalancingStatus;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.model.HumanReadableText;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Describes the progress of the rebalancing in one line. */
public final class RebalancingProgressFormatter {
    private RebalancingProgressFormatter() {}

    public static String of(RebalancingStatus rebalancing) {
        long total = rebalancing.getMovedBytes() + rebalancing.getRemainingBytes();
        String progress = rebalancing.getRemainingBytes() == 0
                ? ""
                : ": " + new HumanReadableBytes(rebalancing.getMovedBytes()) + " of about "
                        + new HumanReadableBytes(total) + " ("
                        + 100 * rebalancing.getMovedBytes() / total + " %)";
        String text = switch (rebalancing.getState()) {
            case REBALANCING_STATE_IDLE -> idle(rebalancing);
            case REBALANCING_STATE_CHECKING, REBALANCING_STATE_UNSPECIFIED, UNRECOGNIZED ->
                "checking where objects are stored";
            case REBALANCING_STATE_MOVING ->
                "moving" + progress + end(Duration.ofSeconds(rebalancing.getRemainingSeconds()));
            case REBALANCING_STATE_WAITING -> "waiting for repairs" + progress;
            case REBALANCING_STATE_PAUSED -> "paused" + progress + "; continue with `anvil admin rebalance resume`";
        };
        return rebalancing.getFailedBlobs() == 0
                ? text
                : text + "; blobs that could not be moved: " + rebalancing.getFailedBlobs()
                        + " (see the log of the workers)";
    }

    /** Explains why more space is used after shards have moved. */
    public static Optional<String> oldShards(RebalancingStatus rebalancing) {
        return rebalancing.getKeepsOldShards()
                ? Optional.of("the used space includes moved and deleted shards that backups refer to")
                : Optional.empty();
    }

    private static String idle(RebalancingStatus rebalancing) {
        if (rebalancing.getStartedMillis() == 0) {
            return "idle";
        }
        return "idle; the last pass began "
                + HumanReadableText.ago(Instant.ofEpochMilli(rebalancing.getStartedMillis()), Instant.now())
                + " and moved "
                + (rebalancing.getMovedBytes() == 0 ? "nothing" : new HumanReadableBytes(rebalancing.getMovedBytes()));
    }

    private static String end(Duration remaining) {
        if (remaining.isZero()) {
            return "";
        }
        return ", done in about " + HumanReadableText.about(remaining);
    }
}
