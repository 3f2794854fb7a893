package dev.anvil.console.admin;

import dev.anvil.client.ClusterInfo;
import dev.anvil.client.DrainFeasibility;
import dev.anvil.client.DriveSpace;
import dev.anvil.client.NodeInfo;
import dev.anvil.client.SweepState;
import dev.anvil.client.TaskCounts;
import dev.anvil.console.page.TemplateValueFormatter;
import dev.anvil.model.redundancy.RedundancyReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * A problem of the cluster, or a notice about it, on the home page of administrators.
 *
 * @param href the page with the details
 */
public record ClusterHealthFinding(Level level, String title, String explanation, String href) {
    private static final TemplateValueFormatter FORMAT = new TemplateValueFormatter();
    private static final Set<String> UNREACHABLE_STATES = Set.of("suspect", "down", "lost");
    private static final String CLUSTER_PAGE = "/admin/cluster";
    private static final double MAX_FAILURE_RATIO = 0.01;
    private static final int MAX_SHOWN = 8;

    /** The name of the level is part of a CSS class. */
    public enum Level {
        BAD,
        WARN,
        INFO
    }

    /**
     * Returns the most severe findings, in this order.
     *
     * @param recent the traffic of the last minutes
     */
    static List<ClusterHealthFinding> of(
            ClusterInfo cluster,
            RedundancyReport redundancy,
            TaskCounts tasks,
            SweepState sweep,
            TrafficTotals recent) {
        List<ClusterHealthFinding> findings = new ArrayList<>();
        List<NodeInfo> nodes = cluster.nodes();
        redundancy.findings().forEach(finding -> findings.add(of(finding)));
        addNodeFindings(nodes, " " + redundancy.summary() + ".", tasks, findings);
        cluster.warnings()
                .forEach(warning -> findings.add(
                        new ClusterHealthFinding(Level.WARN, "Warning of the cluster", warning, CLUSTER_PAGE)));
        addSpaceFinding(DriveSpace.of(nodes), findings);
        if (recent.failures() > recent.requests() * MAX_FAILURE_RATIO) {
            findings.add(new ClusterHealthFinding(
                    Level.BAD,
                    FORMAT.count(recent.failures(), "request", "requests") + " failed in the last five minutes",
                    "The logs of the gateways contain the causes.",
                    "/#traffic"));
        }
        if (sweep.halted()) {
            findings.add(new ClusterHealthFinding(
                    Level.WARN,
                    "Deletion of shards is halted",
                    "The catalogue was restored from a backup. Read \"After restoring a database\" in the documentation,"
                            + " then run `anvil admin sweep resume`.",
                    "/admin/tasks"));
        }
        long failed = tasks.count("", "dead-letter");
        if (failed > 0) {
            findings.add(new ClusterHealthFinding(
                    Level.WARN,
                    FORMAT.count(failed, "background task", "background tasks") + " failed permanently",
                    "See the errors and retry them.",
                    "/admin/tasks?state=dead-letter"));
        }
        findings.sort(Comparator.comparing(ClusterHealthFinding::level));
        return findings.stream().limit(MAX_SHOWN).toList();
    }

    private static ClusterHealthFinding of(RedundancyReport.Finding finding) {
        Level level = switch (finding.severity()) {
            case BAD -> Level.BAD;
            case WARN -> Level.WARN;
            case INFO -> Level.INFO;
        };
        return new ClusterHealthFinding(level, finding.title(), finding.explanation(), CLUSTER_PAGE);
    }

    private static void addNodeFindings(
            List<NodeInfo> nodes, String risk, TaskCounts tasks, List<ClusterHealthFinding> findings) {
        for (NodeInfo node : nodes) {
            if (UNREACHABLE_STATES.contains(node.state())) {
                findings.add(new ClusterHealthFinding(
                        Level.BAD,
                        "Node " + node.label() + " does not answer",
                        node.drives().isEmpty()
                                ? "Other nodes serve its clients. Check the machine and its network."
                                : "Start the node again, or retire it if it is lost." + risk,
                        CLUSTER_PAGE));
            } else if (!node.isDecommissioned()) {
                addDriveFindings(node, risk, findings);
            }
            if (node.state().equals("draining") && !node.drives().isEmpty() && tasks.count("drain", "pending") > 0) {
                DrainFeasibility.of(node, nodes)
                        .obstacle()
                        .ifPresent(obstacle -> findings.add(new ClusterHealthFinding(
                                Level.WARN,
                                "The drain of node " + node.label() + " cannot finish",
                                obstacle,
                                CLUSTER_PAGE)));
            }
        }
    }

    private static void addDriveFindings(NodeInfo node, String risk, List<ClusterHealthFinding> findings) {
        if (node.hasUnreachableDrives()) {
            findings.add(new ClusterHealthFinding(
                    Level.BAD,
                    "No other node reaches the drives of node " + node.label(),
                    "They add no redundancy. Open the port that `anvil status` names on this node, or correct its address.",
                    CLUSTER_PAGE));
        }
        node.drives().stream()
                .filter(drive -> drive.state().equals("down"))
                .forEach(drive -> findings.add(new ClusterHealthFinding(
                        Level.BAD,
                        "Drive " + node.nameOf(drive) + " of " + node.label() + " has failed",
                        (drive.problem().isEmpty() ? "It cannot be read" : drive.problem()) + "." + risk,
                        "/admin/cluster/drives/" + drive.driveId())));
        long full = node.drives().stream()
                .filter(drive -> drive.state().equals("read-only"))
                .count();
        if (full > 0) {
            findings.add(new ClusterHealthFinding(
                    Level.BAD,
                    FORMAT.count(full, "drive", "drives") + " of " + node.label()
                            + (full == 1 ? " is full" : " are full"),
                    "Files can still be read and deleted. Free some space on the disks, or add drives.",
                    CLUSTER_PAGE));
        }
    }

    private static void addSpaceFinding(DriveSpace space, List<ClusterHealthFinding> findings) {
        if (space.isAlmostFull()) {
            findings.add(new ClusterHealthFinding(
                    space.freeBytes() == 0 ? Level.BAD : Level.WARN,
                    space.freeBytes() == 0
                            ? "No space is left, so uploads fail"
                            : "Only " + FORMAT.bytes(space.freeBytes()) + " are free",
                    "Anvil uses " + FORMAT.bytes(space.usedBytes()) + ", other data and reserves "
                            + FORMAT.bytes(space.otherBytes()) + ". Delete something, or add drives.",
                    CLUSTER_PAGE));
        }
    }
}
