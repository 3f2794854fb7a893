package dev.anvil.client;

import dev.anvil.admin.v1.RebalancingStatus;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * The progress of moving shards to new drives and schemes. The numbers are those of the running pass, or else of the
 * last one.
 *
 * @param remainingBytes an estimate
 * @param remainingSeconds the expected time until the end; 0 if it is not known
 * @param failedBlobs the blobs that could not be moved, which the next pass tries again
 * @param started the start of the pass; empty if there was none
 * @param keepsOldShards whether the used space includes moved or deleted shards that backups refer to
 */
public record Rebalancing(
        State state,
        long movedBytes,
        long remainingBytes,
        long remainingSeconds,
        long failedBlobs,
        String started,
        boolean keepsOldShards) {
    /** What the rebalancing does at the moment. */
    public enum State {
        IDLE,
        /** A pass is running, but has not found anything to move. */
        CHECKING,
        MOVING,
        /** Repairs or drains are running. */
        WAITING,
        PAUSED
    }

    static Rebalancing of(RebalancingStatus message) {
        return new Rebalancing(
                switch (message.getState()) {
                    case REBALANCING_STATE_IDLE -> State.IDLE;
                    case REBALANCING_STATE_MOVING -> State.MOVING;
                    case REBALANCING_STATE_WAITING -> State.WAITING;
                    case REBALANCING_STATE_PAUSED -> State.PAUSED;
                    case REBALANCING_STATE_CHECKING, REBALANCING_STATE_UNSPECIFIED, UNRECOGNIZED -> State.CHECKING;
                },
                message.getMovedBytes(),
                message.getRemainingBytes(),
                message.getRemainingSeconds(),
                message.getFailedBlobs(),
                message.getStartedMillis() == 0
                        ? ""
                        : Instant.ofEpochMilli(message.getStartedMillis())
                                .truncatedTo(ChronoUnit.SECONDS)
                                .toString(),
                message.getKeepsOldShards());
    }

    public long totalBytes() {
        return movedBytes + remainingBytes;
    }
}
