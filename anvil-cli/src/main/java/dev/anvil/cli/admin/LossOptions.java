package dev.anvil.cli.admin;

import dev.anvil.admin.v1.NodeState;
import dev.anvil.admin.v1.RemovalPreview;
import dev.anvil.admin.v1.SetNodeStateRequest;
import dev.anvil.cli.output.ConsentMixin;
import dev.anvil.client.AdminClient;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.HumanReadableText;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import picocli.CommandLine.Option;

/** The options with which a node or a drive is removed although it has shards. */
final class LossOptions {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final int MAX_ATTEMPTS = 5;

    @Option(
            names = "--accept-loss",
            description =
                    "Give it up without a drain, because it is gone for good. Its shards are rebuilt from the other"
                            + " drives. Refused while it works.")
    private boolean acceptLoss;

    @Option(
            names = "--even-if-unreadable",
            description = "With --accept-loss: remove it even while objects are unreadable, which may lose them for"
                    + " good.")
    private boolean evenIfUnreadable;

    boolean acceptsLoss() {
        return acceptLoss;
    }

    /** Shows what would be lost, and asks. Then it removes the node or the drive, unless this is a dry run. */
    void remove(String id, String label, AdminCommandMixin admin, AdminClient server, ConsentMixin consent)
            throws InterruptedException {
        RemovalPreview preview = awaitCount(
                () -> server.nodes().getRemovalPreview(request(id, evenIfUnreadable ? Long.MAX_VALUE : 0, admin)));
        preview.getLossesList().forEach(loss -> System.err.println(HumanReadableText.escaped(loss)));
        if (!preview.getObstacle().isEmpty()) {
            throw new CommandFailure(label + " cannot be removed. " + preview.getObstacle());
        }
        if (preview.getLossesCount() == 0) {
            System.err.println("No object has a shard there.");
        }
        if (consent.isDryRun()) {
            return;
        }
        if (acceptLoss) {
            consent.require();
        }
        // A further count may have begun, for example because the replacement has joined.
        Drain.Poll<RemovalPreview> again =
                () -> server.nodes().getRemovalPreview(request(id, preview.getUnreadableObjects(), admin));
        for (int attempt = 1; ; attempt++) {
            try {
                var _ = server.nodes().setNodeState(request(id, preview.getUnreadableObjects(), admin));
                return;
            } catch (StatusRuntimeException e) {
                if (attempt == MAX_ATTEMPTS
                        || e.getStatus().getCode() != Status.Code.FAILED_PRECONDITION
                        || !awaitCount(again).getObstacle().isEmpty()) {
                    throw e;
                }
            }
        }
    }

    private static RemovalPreview awaitCount(Drain.Poll<RemovalPreview> poll) throws InterruptedException {
        RemovalPreview preview = Drain.despiteHandover(poll);
        if (preview.getCounting()) {
            System.err.println("Waiting until a worker has counted the objects; `anvil status` shows the progress.");
        }
        while (preview.getCounting()) {
            Thread.sleep(POLL_INTERVAL);
            preview = Drain.despiteHandover(poll);
        }
        return preview;
    }

    private SetNodeStateRequest request(String id, long acceptedUnreadable, AdminCommandMixin admin) {
        return SetNodeStateRequest.newBuilder()
                .setNodeId(id)
                .setState(NodeState.NODE_STATE_DECOMMISSIONED)
                .setAcceptLoss(acceptLoss)
                .setAcceptedUnreadableObjects(acceptedUnreadable)
                .setLossConfirmation(admin.confirmLoss(id))
                .build();
    }
}
