package dev.anvil.gateway.background.finding;

import static dev.anvil.model.QuantityFormat.count;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.admin.v1.Node;
import dev.anvil.model.HumanReadableText;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.finding.Finding.Kind;
import dev.anvil.model.finding.Finding.Severity;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.status.DrainDelays;
import dev.anvil.status.NodeInfo;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.util.StringUtils;

/** The findings about nodes and their drives. The subject of a drive is {@code NODE:FOLDER}. */
final class NodeFindings {
    private static final String WORKER = "gc-worker";
    private static final Set<NodeInfo.State> UNREACHABLE_STATES =
            Set.of(NodeInfo.State.SUSPECT, NodeInfo.State.DOWN, NodeInfo.State.LOST);

    /** A killed service is declared down after at most this time, and its successor may be up by then. */
    private static final Duration DETECTION_TIME = Duration.ofSeconds(15);

    /** Services that start together have all registered after this time. */
    private static final Duration START_TIME = Duration.ofSeconds(30);

    private NodeFindings() {}

    /** @param report empty while the catalogue does not answer */
    static List<Finding> of(ClusterView cluster, Optional<RedundancyReport> report, Instant now) {
        String risk = report.map(known -> " " + known.summary() + ".").orElse("");
        boolean allReadable = report.filter(known -> known.isReadable() && !known.isCounting())
                .isPresent();
        List<Finding> findings = new ArrayList<>();
        List<NodeInfo> nodes = NodeInfo.active(cluster);
        List<NodeInfo> unreachable = nodes.stream()
                .filter(node -> UNREACHABLE_STATES.contains(node.state()))
                .toList();
        for (NodeInfo node : nodes) {
            Optional<Finding> maintenance = maintenanceOf(node, subjectOf(node, nodes), cluster);
            maintenance.ifPresent(findings::add);
            if (UNREACHABLE_STATES.contains(node.state()) && isStatelessService(node)) {
                ofStoppedService(node, nodes, subjectOf(node, unreachable)).ifPresent(findings::add);
            } else if (UNREACHABLE_STATES.contains(node.state())) {
                findings.add(new Finding(
                        Kind.NODE_DOWN,
                        // The subject stays the same when a replacement with the same name joins.
                        subjectOf(node, unreachable),
                        Severity.BAD,
                        "Node " + node.label() + " does not answer",
                        adviceFor(node, allReadable && maintenance.isEmpty(), risk)));
            } else {
                addDrives(node, subjectOf(node, nodes), risk, findings);
            }
        }
        findings.addAll(ofMissingWorkers(cluster, nodes, now));
        cluster.getWarningsList()
                .forEach(warning -> findings.add(new Finding(
                        Kind.MEMBERSHIP,
                        Severity.WARN,
                        "Nodes cannot reach each other",
                        StringUtils.capitalize(warning) + ".")));
        return findings;
    }

    private static boolean isStatelessService(NodeInfo node) {
        return node.roles().size() == 1 && Set.of("gateway", "metadata", WORKER).containsAll(node.roles());
    }

    /** A service that was killed stays in the list for minutes, even if another one has long taken its place. */
    private static Optional<Finding> ofStoppedService(NodeInfo stopped, List<NodeInfo> nodes, String subject) {
        String role = stopped.roles().getFirst();
        List<NodeInfo> running = running(role, nodes);
        if (running.stream()
                .anyMatch(other -> other.since().isAfter(stopped.since().minus(DETECTION_TIME)))) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                Kind.NODE_DOWN,
                subject,
                Severity.WARN,
                "The " + role + " service " + stopped.label() + " does not answer",
                (running.isEmpty() ? "" : "Other instances do its work. ")
                        + "It keeps no data. Start it again, or start another one."));
    }

    private static List<NodeInfo> running(String role, List<NodeInfo> nodes) {
        return nodes.stream()
                .filter(node -> node.roles().contains(role) && !UNREACHABLE_STATES.contains(node.state()))
                .toList();
    }

    /** Without any of the other services, requests fail, which has findings of its own. */
    private static List<Finding> ofMissingWorkers(ClusterView cluster, List<NodeInfo> nodes, Instant now) {
        boolean hasStarted = !cluster.getSettling()
                && running("gateway", nodes).stream()
                        .anyMatch(gateway -> gateway.since().plus(START_TIME).isBefore(now));
        return hasStarted && running(WORKER, nodes).isEmpty()
                ? List.of(new Finding(
                        Kind.SERVICE_MISSING,
                        WORKER,
                        Severity.BAD,
                        "No worker is running",
                        "Nothing is repaired, and no space is freed. Start or scale up the gc-worker-service, or start"
                                + " a node with the role worker."))
                : List.of();
    }

    /** Workers also report which drives have returned, so without one the advice for degraded objects is outdated. */
    static void replaceAdviceIfNoWorker(List<Finding> findings) {
        if (findings.stream()
                .anyMatch(finding -> finding.kind() == Kind.SERVICE_MISSING
                        && finding.subject().equals(WORKER))) {
            findings.replaceAll(finding -> finding.kind() == Kind.OBJECTS_DEGRADED
                    ? new Finding(
                            finding.kind(),
                            finding.severity(),
                            finding.title(),
                            "This does not change until a worker runs. Do not remove a drive or stop a node.")
                    : finding);
        }
    }

    private static Optional<Finding> maintenanceOf(NodeInfo node, String subject, ClusterView cluster) {
        return node.drives().stream()
                .map(NodeInfo.Drive::driveId)
                .filter(cluster::containsMaintenanceUntilMillis)
                .findAny()
                .map(drive -> Instant.ofEpochMilli(cluster.getMaintenanceUntilMillisOrThrow(drive)))
                .map(until -> new Finding(
                        Kind.MAINTENANCE,
                        subject,
                        Severity.INFO,
                        "Node " + node.label() + " is in maintenance until " + HumanReadableText.utcTime(until),
                        "Until then, its shards are not rebuilt while its drives are away. To end this, run"
                                + " `anvil admin nodes maintenance " + node.nodeId() + " --end`."));
    }

    /** Giving up a node is advised only after a long absence, and if every object is readable without it. */
    private static String adviceFor(NodeInfo node, boolean allReadable, String risk) {
        if (node.drives().isEmpty()) {
            return "Other nodes serve its clients. Check the machine and its network.";
        }
        String removal = " If it is gone for good, add a replacement, and then run `anvil admin nodes decommission "
                + node.nodeId() + " --accept-loss`.";
        String start = node.roles().size() == 1
                ? "Find out why its pod, container or service does not run, and read its log."
                : "Start the node again.";
        return start + (allReadable && node.state() == NodeInfo.State.LOST ? removal : "") + risk;
    }

    /** All services of a process announce the same text. That of an unreachable node is outdated. */
    static List<Finding> ofTasks(ClusterView cluster) {
        Map<String, String> problems = cluster.getNodesList().stream()
                .filter(service -> !service.getTaskProblems().isEmpty())
                .collect(Collectors.toMap(NodeInfo::idOf, Node::getTaskProblems, (first, _) -> first));
        List<NodeInfo> nodes = NodeInfo.active(cluster);
        return nodes.stream()
                .filter(node -> problems.containsKey(node.nodeId()) && !UNREACHABLE_STATES.contains(node.state()))
                .map(node -> new Finding(
                        Kind.TASK_STUCK,
                        subjectOf(node, nodes),
                        Severity.WARN,
                        "Background work on node " + node.label() + " is stuck",
                        "It reports that " + problems.get(node.nodeId()) + ". Its log has the details."
                                + " If a task makes no progress, check the disks and restart the node."))
                .toList();
    }

    static List<Finding> ofDrains(List<NodeInfo> nodes, DrainDelays delays) {
        List<Finding> findings = new ArrayList<>();
        for (NodeInfo node : nodes) {
            delays.ofAny(node.drives().stream()
                            // The delay of a cancelled drain remains until the next scan.
                            .filter(drive -> drive.state() != NodeInfo.State.UP)
                            .map(NodeInfo.Drive::driveId)
                            .toList())
                    .ifPresent(reason -> findings.add(new Finding(
                            Kind.DRAIN_STUCK,
                            subjectOf(node, nodes),
                            Severity.WARN,
                            "A drain on node " + node.label() + " is delayed",
                            "Its last attempt: " + reason
                                    + ". If the other drives are full, add drives or delete objects.")));
        }
        return findings;
    }

    /** Names are not unique. */
    private static String subjectOf(NodeInfo node, List<NodeInfo> nodes) {
        return nodes.stream()
                                .filter(other -> other.label().equals(node.label()))
                                .count()
                        > 1
                ? node.address()
                : node.label();
    }

    private static void addDrives(NodeInfo node, String subject, String risk, List<Finding> findings) {
        if (node.hasUnreachableDrives()) {
            findings.add(
                    new Finding(
                            Kind.DRIVES_UNREACHABLE,
                            subject,
                            Severity.BAD,
                            "No other node reaches the drives of node " + node.label(),
                            "They add no redundancy. Open the port of the drives for the other nodes, or correct the address that this node announces."));
        }
        for (NodeInfo.Drive drive : node.drives()) {
            conditionOf(drive, risk)
                    .ifPresent(condition -> findings.add(new Finding(
                            condition.kind(),
                            subject + ":" + drive.location(),
                            condition.severity(),
                            "Drive " + node.nameOf(drive) + " of " + node.label() + " " + condition.predicate(),
                            condition.advice(),
                            "/admin/cluster/drives/" + drive.driveId())));
        }
        List<NodeInfo.Drive> full = node.drives().stream()
                .filter(drive -> drive.state() == NodeInfo.State.READ_ONLY)
                .toList();
        if (!full.isEmpty()) {
            findings.add(new Finding(
                    Kind.DRIVES_FULL,
                    subject,
                    Severity.BAD,
                    count(full.size(), "drive", "drives") + " of " + node.label()
                            + (full.size() == 1 ? " is full" : " are full"),
                    problemOf(full.getFirst())
                            + " New objects go to other drives while enough of them have room."
                            + " Free some space, or add drives."));
        }
    }

    private record DriveCondition(Kind kind, Severity severity, String predicate, String advice) {}

    private static Optional<DriveCondition> conditionOf(NodeInfo.Drive drive, String risk) {
        if (drive.slow() && drive.isReadable()) {
            return Optional.of(new DriveCondition(
                    Kind.DRIVE_SLOW,
                    Severity.WARN,
                    "is slow",
                    problemOf(drive) + " Requests avoid it where that costs no redundancy."
                            + " Check its SMART values and its cable, and whether another program uses it."));
        }
        return switch (drive.state()) {
            case DOWN ->
                Optional.of(
                        drive.isBeingReplaced()
                                ? new DriveCondition(
                                        Kind.DRIVE_FAILED,
                                        Severity.WARN,
                                        "is being replaced",
                                        "Mount an empty disk at " + drive.location() + "." + risk)
                                : new DriveCondition(
                                        Kind.DRIVE_FAILED, Severity.BAD, "has failed", problemOf(drive) + risk));
            case LOADING ->
                Optional.of(new DriveCondition(
                        Kind.DRIVE_LOADING,
                        Severity.WARN,
                        "is " + drive.problem(),
                        "It returns by itself. Do not replace it." + risk));
            case UP ->
                drive.problem().isEmpty()
                        ? Optional.empty()
                        : Optional.of(new DriveCondition(
                                Kind.DRIVE_WARNING,
                                Severity.WARN,
                                "has a warning",
                                problemOf(drive) + " Check the disk, and run `anvil admin verify --contents`."));
            default -> Optional.empty();
        };
    }

    private static String problemOf(NodeInfo.Drive drive) {
        return "The drive in " + drive.location() + " reports: "
                + (drive.problem().isEmpty() ? "it takes no data" : drive.problem()) + ".";
    }
}
