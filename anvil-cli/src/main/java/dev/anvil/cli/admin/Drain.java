package dev.anvil.cli.admin;

import dev.anvil.admin.v1.CountNodeShardsRequest;
import dev.anvil.admin.v1.Drive;
import dev.anvil.admin.v1.DriveShards;
import dev.anvil.admin.v1.GetDrainPreviewRequest;
import dev.anvil.admin.v1.GetDrainPreviewResponse;
import dev.anvil.admin.v1.GetRebalancingRequest;
import dev.anvil.admin.v1.NodeState;
import dev.anvil.admin.v1.SetNodeStateRequest;
import dev.anvil.cli.output.ConsentMixin;
import dev.anvil.cli.output.StatusLine;
import dev.anvil.client.AdminClient;
import dev.anvil.client.DrainCosts;
import dev.anvil.client.Listings;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.model.HumanReadableText;
import dev.anvil.status.DrainDelays;
import dev.anvil.status.NodeInfo;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The steps of a command that drains a node or a drive. */
final class Drain {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final int MAX_FAILED_POLLS = 90;

    private final AdminClient server;
    private final String id;
    private final String label;
    private boolean replaced;

    /** One or more calls that change nothing. */
    interface Poll<T> {
        T run() throws InterruptedException;
    }

    /** @param label names the node or drive in messages, as in {@code node second} */
    Drain(AdminClient server, String id, String label) {
        this.server = server;
        this.id = id;
        this.label = label;
    }

    /** Prints what the drain costs, fails if it would be refused, and asks if needed. Returns false for a dry run. */
    boolean approve(AdminCommandMixin admin, ConsentMixin consent, Optional<Drive> replacement) {
        var request = GetDrainPreviewRequest.newBuilder().setNodeId(id).setLossConfirmation(admin.confirmLoss(id));
        replacement.ifPresent(request::setReplacement);
        replaced = replacement.isPresent();
        GetDrainPreviewResponse preview = server.nodes().getDrainPreview(request.build());
        DrainCosts.sentences(preview, bytes -> new HumanReadableBytes(bytes).toString())
                .forEach(sentence -> System.err.println(HumanReadableText.escaped(sentence)));
        if (!preview.getObstacle().isEmpty()) {
            throw new CommandFailure(label + " cannot be drained. " + preview.getObstacle());
        }
        if (preview.getNeedsConsent() && !consent.isDryRun()) {
            consent.require();
        }
        return !consent.isDryRun();
    }

    void setState(AdminCommandMixin admin, NodeState state) {
        var _ = server.nodes()
                .setNodeState(SetNodeStateRequest.newBuilder()
                        .setNodeId(id)
                        .setState(state)
                        .setReplaced(replaced)
                        .setLossConfirmation(admin.confirmLoss(id))
                        .build());
    }

    /** Returns when no object has a shard there. Workers repeat what fails, so a delay is only reported. */
    void awaitEmpty() throws InterruptedException {
        long most = 0;
        String reported = "";
        try (StatusLine status = new StatusLine()) {
            while (true) {
                List<DriveShards> counts = despiteHandover(() -> server.nodes()
                        .countNodeShards(CountNodeShardsRequest.newBuilder()
                                .setNodeId(id)
                                .build())
                        .getDrivesList());
                long left = counts.stream().mapToLong(DriveShards::getShards).sum();
                if (left == 0) {
                    return;
                }
                Set<String> drives =
                        counts.stream().map(DriveShards::getDriveId).collect(Collectors.toSet());
                if (most > 0 && despiteHandover(() -> isCancelled(drives))) {
                    throw new CommandFailure("the drain of " + label + " was cancelled");
                }
                String delay = despiteHandover(() -> DrainDelays.of(
                                server.tasks().getRebalancing(GetRebalancingRequest.getDefaultInstance())))
                        .ofAny(drives)
                        .orElse(reported);
                if (!delay.equals(reported)) {
                    reported = delay;
                    status.show("");
                    System.err.println(
                            "The drain is delayed and will be tried again: " + HumanReadableText.escaped(delay));
                }
                most = Math.max(most, left);
                status.show(String.format(
                        Locale.ROOT,
                        "draining: %,d of %,d shards are left (%d %% done)",
                        left,
                        most,
                        100 * (most - left) / most));
                Thread.sleep(POLL_INTERVAL);
            }
        }
    }

    private boolean isCancelled(Set<String> drives) {
        return Listings.nodes(server).stream()
                .flatMap(node -> node.drives().stream())
                .anyMatch(drive -> drives.contains(drive.driveId()) && drive.state() == NodeInfo.State.UP);
    }

    /** Calls can fail while the primary of the catalogue hands over, which the drain itself may cause. */
    static <T> T despiteHandover(Poll<T> poll) throws InterruptedException {
        for (int failures = 0; ; failures++) {
            try {
                return poll.run();
            } catch (StatusRuntimeException e) {
                Status.Code code = e.getStatus().getCode();
                if ((code != Status.Code.UNAVAILABLE && code != Status.Code.DEADLINE_EXCEEDED)
                        || failures == MAX_FAILED_POLLS) {
                    throw e;
                }
                Thread.sleep(POLL_INTERVAL);
            }
        }
    }
}
