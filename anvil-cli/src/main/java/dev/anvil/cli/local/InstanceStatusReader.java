package dev.anvil.cli.local;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.cli.connection.ConnectionOptions;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.RefusalReasonTrailer;
import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.InstanceLock;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.datafolder.ServiceAddresses;
import dev.anvil.datafolder.SupervisorPidFile;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.status.DriveSpace;
import dev.anvil.status.NodeInfo;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Determines the state of an instance: its data folder shows whether it runs, and its gateway reports the cluster. */
final class InstanceStatusReader {
    static final String READY = "ready";

    /** Other requests wait through a failover. The status asks nothing more after a call has exceeded this. */
    private static final Duration CLUSTER_DEADLINE = Duration.ofSeconds(3);

    /** A single machine has no failover. If it is busy, this command alone needs seconds for its first call. */
    private static final Duration SINGLE_MACHINE_DEADLINE = Duration.ofSeconds(15);

    /** Allows for a tunnel such as {@code kubectl port-forward}. */
    private static final Duration REMOTE_DEADLINE = Duration.ofSeconds(10);

    private static final String REFUSING = "refusing requests: ";
    private static final String OUTAGE = "the metadata service or its database does not answer";

    private final DataFolder folder;

    InstanceStatusReader(DataFolder folder) {
        this.folder = folder;
    }

    InstanceStatus status() throws IOException {
        OptionalLong pid = InstanceLock.holder(folder);
        if (pid.isEmpty()) {
            return SupervisorPidFile.isRunning(folder)
                    ? InstanceStatus.notReady(folder.toString(), "restarting after a crash", pid, Optional.empty())
                    : InstanceStatus.stopped(folder.toString());
        }
        if (!Files.exists(folder.pid()) || !Files.exists(folder.env())) {
            return InstanceStatus.notReady(
                    folder.toString(),
                    "starting or stopping",
                    pid,
                    LastWarning.in(folder.log(), startOf(pid.getAsLong())));
        }
        EnvFile env = EnvFile.read(folder.env());
        boolean inCluster = env.get(InstanceVariables.NETWORK).isPresent();
        Duration deadline = inCluster ? CLUSTER_DEADLINE : SINGLE_MACHINE_DEADLINE;
        CompletableFuture<InstanceHealth> ownHealth = CompletableFuture.supplyAsync(
                () -> InstanceHealth.fetch(env.get(InstanceVariables.MANAGEMENT).orElse(""), deadline.plusSeconds(1)),
                Thread.ofPlatform().daemon()::start);
        // A node without a gateway cannot report the cluster, and one without an access key cannot be asked.
        boolean hasView = env.get(InstanceVariables.ENDPOINT).isPresent()
                && env.get(InstanceVariables.ACCESS_KEY_ID).isPresent();
        GatewayReport report = hasView ? read(ConnectionOptions.to(folder.root()), deadline) : GatewayReport.NONE;
        InstanceHealth health = ownHealth.join();
        Source source = new Source(pid.getAsLong(), folder.toString(), env, services(report.view(), health), health);
        return status(report, source, deadline, inCluster);
    }

    /** Returns the state of a store that is known only by the API of a gateway. */
    static InstanceStatus remote(ConnectionOptions connection) {
        GatewayReport report = read(connection, REMOTE_DEADLINE);
        Optional<StatusRuntimeException> failure = report.failure();
        if (failure.isPresent()
                && !report.hasAnswered()
                && !RefusalReasonTrailer.isUnavailableBehindGateway(failure.get())) {
            // The usual message says whether to check the address, the port or the key.
            throw failure.get();
        }
        EnvFile env =
                new EnvFile(Map.of(InstanceVariables.ENDPOINT, connection.url().toString()));
        return status(report, new Source(0, "", env, List.of(), InstanceHealth.parse("", "")), REMOTE_DEADLINE, true);
    }

    /** What this machine knows about the process of the gateway. Most of it is empty for one that runs elsewhere. */
    private record Source(
            long pid, String folder, EnvFile env, List<InstanceStatus.Service> services, InstanceHealth health) {}

    private static GatewayReport read(ConnectionOptions connection, Duration deadline) {
        try (GatewayConnection server = connection.open().withDeadline(deadline)) {
            return GatewayReport.read(server);
        }
    }

    private static InstanceStatus status(GatewayReport report, Source source, Duration deadline, boolean inCluster) {
        Optional<ClusterView> view = report.view();
        InstanceHealth health = source.health();
        EnvFile env = source.env();
        Optional<String> whyNoPrimary = report.failure().flatMap(RefusalReasonTrailer::whyNoPrimary);
        Optional<RedundancyReport> redundancy = report.redundancy();
        List<Finding> findings = new ArrayList<>(report.findings());
        String state = READY;
        // The access token needs the catalogue too, so a silent gateway is not always a frozen one.
        if (report.hasTimedOut() && (report.hasAnswered() || health.failure().isEmpty())) {
            RedundancyReport unknown = RedundancyReport.unknown(null, noAnswer(deadline, inCluster));
            state = stateWithoutAnswer(findings, health);
            redundancy = Optional.of(unknown);
            findings.addAll(unknown.findings());
        } else if (report.failure().isPresent()) {
            state = stateAfter(
                    report.failure().get(),
                    report.hasAnswered() || source.folder().isEmpty());
            if (!report.hasAnswered()) {
                whyNoPrimary.map(Finding::ofOutage).ifPresent(findings::add);
            }
        }
        health.failure().ifPresent(findings::add);
        return new InstanceStatus(
                true,
                state,
                source.pid(),
                source.folder(),
                env.get(InstanceVariables.ENDPOINT).orElse(""),
                env.get(InstanceVariables.PUBLIC_URL)
                        .or(() -> env.get(InstanceVariables.S3_ENDPOINT))
                        .orElse(""),
                env.get(InstanceVariables.MANAGEMENT).orElse(""),
                env.get(InstanceVariables.REGION)
                        .or(() -> view.map(ClusterView::getRegion))
                        .orElse(""),
                view.map(ClusterView::getClusterAddress)
                        .filter(address -> !address.isEmpty())
                        .or(() -> env.get(InstanceVariables.CLUSTER))
                        .orElse(""),
                source.services(),
                health.tasks(),
                health.memory(),
                view.map(NodeInfo::all).orElse(List.of()),
                view.map(InstanceStatusReader::drives).orElse(List.of()),
                view.map(cluster -> DriveSpace.of(NodeInfo.all(cluster))).orElse(null),
                report.space().orElse(null),
                redundancy.orElse(null),
                health.coder(),
                report.rebalancing().orElse(null),
                findings,
                whyNoPrimary
                        .map(reason -> withoutPrimary(reason, health.warnings()))
                        .orElse(health.warnings()));
    }

    private static String noAnswer(Duration deadline, boolean inCluster) {
        return "The store has not answered within " + deadline.toSeconds() + " seconds. "
                + (inCluster
                        ? "A node may be frozen, or a failover is under way."
                        : "The machine may be overloaded, or the database may be stuck.");
    }

    /** A node whose requests only wait stays ready, so that a health check does not restart it during a failover. */
    private static String stateWithoutAnswer(List<Finding> findings, InstanceHealth health) {
        boolean refuses = findings.stream().anyMatch(Finding::isOutage)
                || !health.services().getOrDefault("metadata", "up").equals("up");
        return refuses ? REFUSING + OUTAGE : READY;
    }

    static String stateAfter(StatusRuntimeException failure, boolean viewWasRead) {
        Optional<String> reason = RefusalReasonTrailer.whyNoPrimary(failure);
        if (Set.of(Status.Code.UNAUTHENTICATED, Status.Code.PERMISSION_DENIED)
                .contains(failure.getStatus().getCode())) {
            return "running, but it refuses the key in anvil.env: see `anvil rotate admin-key --help`";
        }
        if (!viewWasRead && reason.isEmpty()) {
            return failure.getStatus().getCode() == Status.Code.UNIMPLEMENTED
                    ? "running, but its health is unknown, because ANVIL_ADMIN_API is false"
                    : "not responding";
        }
        return failure.getStatus().getCode() == Status.Code.UNAVAILABLE ? REFUSING + reason.orElse(OUTAGE) : READY;
    }

    /** All background tasks fail for the reason that the state gives, so their warnings are left out. */
    static List<String> withoutPrimary(String reason, List<String> warnings) {
        return warnings.stream()
                .filter(warning -> !warning.startsWith("the background task") || !warning.contains(reason))
                .toList();
    }

    private static Instant startOf(long pid) {
        return ProcessHandle.of(pid)
                .flatMap(process -> process.info().startInstant())
                .orElse(Instant.EPOCH);
    }

    private List<InstanceStatus.Service> services(Optional<ClusterView> view, InstanceHealth health)
            throws IOException {
        if (!Files.exists(folder.services())) {
            return List.of();
        }
        // The service that owns the management port is not in its own list.
        String defaultState = view.isPresent() || !health.services().isEmpty() ? "up" : "unknown";
        return ServiceAddresses.of(EnvFile.read(folder.services())).addresses().entrySet().stream()
                .map(entry -> new InstanceStatus.Service(
                        entry.getKey(), entry.getValue(), health.services().getOrDefault(entry.getKey(), defaultState)))
                .toList();
    }

    private static List<InstanceStatus.Drive> drives(ClusterView view) {
        return NodeInfo.all(view).stream()
                .flatMap(node -> node.drives().stream()
                        .map(drive -> new InstanceStatus.Drive(
                                drive.location(),
                                node.label(),
                                drive.driveId(),
                                drive.state(),
                                drive.problem(),
                                drive.capacityBytes(),
                                drive.usedBytes(),
                                drive.freeBytes())))
                .toList();
    }
}
