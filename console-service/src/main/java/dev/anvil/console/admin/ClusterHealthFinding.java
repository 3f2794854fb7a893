package dev.anvil.console.admin;

import dev.anvil.client.ClusterInfo;
import dev.anvil.client.NodeInfo;
import dev.anvil.client.SweepState;
import dev.anvil.client.TaskCounts;
import dev.anvil.client.TrafficStatistics;
import dev.anvil.console.page.TemplateFormat;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Something that an administrator should know about.
 *
 * @param href the page with the details
 */
public record ClusterHealthFinding(Level level, String title, String explanation, String href) {
    private static final TemplateFormat FORMAT = new TemplateFormat();
    private static final Set<String> UNREACHABLE_STATES = Set.of("suspect", "down", "lost");
    private static final double ALMOST_FULL = 0.85;
    private static final double FULL = 0.95;
    private static final double MANY_ERRORS = 0.01;

    /** The name of the level is part of a CSS class. */
    public enum Level {
        BAD,
        WARN,
        INFO
    }

    /**
     * Returns the findings, the most severe first.
     *
     * @param recent the traffic of the last minutes
     */
    static List<ClusterHealthFinding> of(
            ClusterInfo cluster, TaskCounts tasks, SweepState sweep, List<TrafficStatistics> recent) {
        List<ClusterHealthFinding> findings = new ArrayList<>();
        for (NodeInfo node : cluster.nodes()) {
            if (UNREACHABLE_STATES.contains(node.state())) {
                findings.add(new ClusterHealthFinding(
                        Level.BAD,
                        "Node " + node.address() + " does not answer",
                        node.drives().isEmpty()
                                ? "Other nodes serve its clients. Check the machine and its network."
                                : "Objects are read from the other drives. Start the node again, or retire it if it is lost.",
                        "/admin/cluster"));
            } else if (!node.state().equals("decommissioned")) {
                addDriveFindings(node, findings);
            }
        }
        cluster.warnings()
                .forEach(warning -> findings.add(
                        new ClusterHealthFinding(Level.WARN, "Warning of the cluster", warning, "/admin/cluster")));
        addSpaceFinding(cluster, findings);
        long requests =
                recent.stream().mapToLong(span -> span.requests().total()).sum();
        long errors = recent.stream().mapToLong(TrafficStatistics::serverErrors).sum();
        if (errors > requests * MANY_ERRORS) {
            findings.add(new ClusterHealthFinding(
                    Level.BAD,
                    FORMAT.count(errors, "request", "requests") + " failed in the last five minutes",
                    "The logs of the gateways contain the causes.",
                    "/admin/overview"));
        }
        if (sweep.halted()) {
            findings.add(new ClusterHealthFinding(
                    Level.WARN,
                    "Deletion of shards is halted",
                    "The catalogue was restored from a backup. Read \"After restoring a database\" in the documentation,"
                            + " then run `anvil admin sweep resume`.",
                    "/admin/tasks"));
        }
        long failed = count(tasks, "", "dead-letter");
        if (failed > 0) {
            findings.add(new ClusterHealthFinding(
                    Level.WARN,
                    FORMAT.count(failed, "background task", "background tasks") + " failed permanently",
                    "See the errors and retry them.",
                    "/admin/tasks?state=dead-letter"));
        }
        long repairs = count(tasks, "repair-blob", "pending") + count(tasks, "repair-blob", "running");
        if (repairs > 0) {
            findings.add(new ClusterHealthFinding(
                    Level.INFO,
                    "Restoring the redundancy of " + FORMAT.count(repairs, "object", "objects"),
                    "Nothing is lost, and nothing needs to be done.",
                    "/admin/cluster"));
        }
        findings.sort(Comparator.comparing(ClusterHealthFinding::level));
        return findings;
    }

    private static void addDriveFindings(NodeInfo node, List<ClusterHealthFinding> findings) {
        if (node.hasUnreachableDrives()) {
            findings.add(new ClusterHealthFinding(
                    Level.BAD,
                    "No other node reaches the drives of node " + node.address(),
                    "They add no redundancy. Open the port that `anvil status` names on this node, or correct its address.",
                    "/admin/cluster"));
        }
        long unwritable = node.drives().stream()
                .filter(drive -> drive.state().equals("down") || drive.state().equals("read-only"))
                .count();
        if (unwritable > 0) {
            findings.add(new ClusterHealthFinding(
                    Level.BAD,
                    FORMAT.count(unwritable, "drive", "drives") + " of node " + node.address() + " cannot be written",
                    "The drive is full or reports errors. Its objects are safe on the other drives.",
                    "/admin/cluster"));
        }
    }

    private static void addSpaceFinding(ClusterInfo cluster, List<ClusterHealthFinding> findings) {
        DriveSpace space = DriveSpace.of(cluster.nodes());
        if (space.fraction() >= ALMOST_FULL) {
            findings.add(new ClusterHealthFinding(
                    space.fraction() >= FULL ? Level.BAD : Level.WARN,
                    "The drives are " + space.percent() + " % full",
                    "Add drives or a node, or delete objects. Uploads fail when the drives are full.",
                    "/admin/cluster"));
        }
    }

    /** Returns the number of tasks. An empty type means all types. */
    static long count(TaskCounts tasks, String type, String state) {
        return tasks.counts().stream()
                .filter(count -> count.state().equals(state)
                        && (type.isEmpty() || count.type().equals(type)))
                .mapToLong(TaskCounts.Count::count)
                .sum();
    }
}
