package dev.anvil.cli.output;

import dev.anvil.client.Rebalancing;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Describes the progress of the rebalancing in one line. */
public final class RebalancingProgressFormatter {
    private RebalancingProgressFormatter() {}

    public static String of(Rebalancing rebalancing) {
        String progress = rebalancing.remainingBytes() == 0
                ? ""
                : ": " + new HumanReadableBytes(rebalancing.movedBytes()) + " of about "
                        + new HumanReadableBytes(rebalancing.totalBytes()) + " ("
                        + 100 * rebalancing.movedBytes() / rebalancing.totalBytes() + " %)";
        String text = switch (rebalancing.state()) {
            case IDLE -> idle(rebalancing);
            case CHECKING -> "checking where objects are stored";
            case MOVING -> "moving" + progress + end(Duration.ofSeconds(rebalancing.remainingSeconds()));
            case WAITING -> "waiting for repairs or drains" + progress;
            case PAUSED -> "paused" + progress + "; continue with `anvil admin rebalance resume`";
        };
        return rebalancing.failedBlobs() == 0
                ? text
                : text + "; blobs that could not be moved: " + rebalancing.failedBlobs()
                        + " (see the log of the workers)";
    }

    /** Explains why more space is used after shards have moved. */
    public static Optional<String> oldShards(Rebalancing rebalancing) {
        return rebalancing.keepsOldShards()
                ? Optional.of("the used space includes moved and deleted shards that backups refer to")
                : Optional.empty();
    }

    private static String idle(Rebalancing rebalancing) {
        if (rebalancing.started().isEmpty()) {
            return "idle";
        }
        return "idle; the last pass began " + HumanReadableText.ago(Instant.parse(rebalancing.started()))
                + " and moved "
                + (rebalancing.movedBytes() == 0 ? "nothing" : new HumanReadableBytes(rebalancing.movedBytes()));
    }

    private static String end(Duration remaining) {
        if (remaining.isZero()) {
            return "";
        }
        return ", done in about " + HumanReadableText.about(remaining);
    }
}
