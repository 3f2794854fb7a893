package dev.anvil.cli.admin;

import dev.anvil.admin.v1.NodeState;
import dev.anvil.admin.v1.SetNodeStateRequest;
import picocli.CommandLine.Option;

/** The options with which a node or a drive is removed although it has shards. */
final class LossOptions {
    @Option(
            names = "--accept-loss",
            description = "Remove it at once: its shards count as lost and are reconstructed from the other drives. If"
                    + " locked data exists, this needs --data DIR or ANVIL_CLUSTER_SECRET.")
    private boolean acceptLoss;

    @Option(
            names = "--even-if-unreadable",
            description = "With --accept-loss: remove it even while objects are unreadable, which may lose them for"
                    + " good.")
    private boolean evenIfUnreadable;

    boolean acceptsLoss() {
        return acceptLoss;
    }

    SetNodeStateRequest removalOf(String id, AdminCommandMixin admin) {
        return SetNodeStateRequest.newBuilder()
                .setNodeId(id)
                .setState(NodeState.NODE_STATE_DECOMMISSIONED)
                .setAcceptLoss(acceptLoss)
                .setEvenIfUnreadable(evenIfUnreadable)
                .setLossConfirmation(admin.confirmLoss(id))
                .build();
    }
}
