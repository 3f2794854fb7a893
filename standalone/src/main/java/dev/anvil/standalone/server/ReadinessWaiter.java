package dev.anvil.standalone.server;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.DriveId;
import dev.anvil.standalone.output.StartupProgress;
import dev.anvil.standalone.peer.MembershipClient;
import dev.anvil.standalone.service.RunningServices;
import dev.anvil.standalone.setting.ServiceRole;
import dev.anvil.standalone.setting.UpSettings;
import dev.anvil.status.NodeInfo;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Waits until this node's drives are known to the cluster, so that clients can use the instance. */
final class ReadinessWaiter {
    private static final Duration TIMEOUT = Duration.ofSeconds(45);
    private static final Duration GATEWAY_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /** A drained node starts like any other. */
    private static final Set<NodeInfo.State> SERVING =
            Set.of(NodeInfo.State.UP, NodeInfo.State.DRAINING, NodeInfo.State.DECOMMISSIONED);

    private ReadinessWaiter() {}

    static void await(UpSettings settings, RunningServices services, StartupProgress progress)
            throws InterruptedException {
        if (!settings.roles().runs(ServiceRole.GATEWAY) && !settings.roles().runs(ServiceRole.STORAGE)) {
            return;
        }
        try (MembershipClient client = new MembershipClient(services.channels().open(services.membership()))) {
            await(settings, services.hostId(), client::get, progress);
            awaitGateway(services, drives(client.get(), services.hostId()));
        }
    }

    /** The gateway receives the view a moment later, and until then it would report the drives as missing. */
    private static void awaitGateway(RunningServices services, List<NodeInfo.Drive> drives)
            throws InterruptedException {
        List<DriveId> ids =
                drives.stream().map(drive -> DriveId.parse(drive.driveId())).toList();
        long end = System.nanoTime() + GATEWAY_TIMEOUT.toNanos();
        while (System.nanoTime() < end
                && services.gatewayView()
                        .filter(view -> !view.nodesByDrive().keySet().containsAll(ids))
                        .isPresent()) {
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private static void await(UpSettings settings, String host, Supplier<ClusterView> view, StartupProgress progress)
            throws InterruptedException {
        int expected = settings.roles().runs(ServiceRole.STORAGE)
                ? settings.drives().folders().size()
                : 0;
        long end = System.nanoTime() + TIMEOUT.toNanos();
        List<NodeInfo.Drive> drives = drives(view.get(), host);
        // A node announces all of its drives at once.
        while (drives.isEmpty() && expected > 0) {
            if (System.nanoTime() > end) {
                throw new CommandFailure("the cluster does not know the drives of this node after "
                        + TIMEOUT.toSeconds() + " s: " + reason(settings) + "see "
                        + settings.folder().log());
            }
            Thread.sleep(POLL_INTERVAL);
            drives = drives(view.get(), host);
        }
        warning(drives, expected).ifPresent(progress::print);
    }

    /** Full and broken drives do not prevent the start, since the other drives can serve all objects. */
    static Optional<String> warning(List<NodeInfo.Drive> drives, int expected) {
        long writable = drives.stream()
                .filter(drive -> drive.state() == NodeInfo.State.UP)
                .count();
        return writable >= expected
                ? Optional.empty()
                : Optional.of("WARNING: only " + writable + " of " + expected
                        + " drives accept data; the others are loading, missing, full or broken, see `anvil status`");
    }

    private static String reason(UpSettings settings) {
        return settings.cluster().bootstrap().isEmpty()
                ? ""
                : "check that the node can reach " + settings.cluster().bootstrap()
                        + " and uses the same ANVIL_CLUSTER_SECRET; ";
    }

    /** Returns this node's drives in any state, or all drives if the host is unknown. */
    static List<NodeInfo.Drive> drives(ClusterView view, String host) {
        return view.getNodesList().stream()
                .filter(service -> SERVING.contains(NodeInfo.State.of(service))
                        && (host.isEmpty() || service.getProcessNodeId().equals(host)))
                .flatMap(service -> NodeInfo.drivesOf(service, view).stream())
                .toList();
    }
}
