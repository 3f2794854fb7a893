package dev.anvil.cli.local;

import dev.anvil.model.finding.Finding;
import dev.anvil.model.redundancy.CatalogueServer;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.status.NodeInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Whether the cluster keeps serving if this node stops now. It uses the redundancy and the nodes, and not the findings
 * of the store, so that neither an unrelated problem nor a mute changes the answer. If in doubt, the answer is no.
 *
 * @param reasons sentences that say why it must keep running
 */
record StopCheck(boolean canStop, List<String> reasons) {
    private static final Set<NodeInfo.State> RUNNING = Set.of(NodeInfo.State.UP, NodeInfo.State.DRAINING);

    static StopCheck of(InstanceStatus status) {
        if (!status.state().equals(InstanceStatusReader.READY)) {
            return new StopCheck(false, List.of("It is " + status.state() + "."));
        }
        RedundancyReport report = status.redundancy();
        return report == null
                ? new StopCheck(false, List.of("It cannot report the redundancy. Ask a node with a gateway."))
                : of(report, status.nodes());
    }

    static StopCheck of(RedundancyReport report, List<NodeInfo> nodes) {
        List<String> reasons = new ArrayList<>();
        // An external PostgreSQL does not stop with a node, so its standbys do not matter.
        boolean external = report.catalogue().stream().allMatch(CatalogueServer::isExternal);
        if ((external ? report.objects().nodes() : report.nodes()) < 1) {
            reasons.add(("The store is not known to survive the loss of a node. " + report.weakestPart()).strip());
        } else {
            report.findings().stream()
                    .filter(finding -> finding.kind() == Finding.Kind.LINKS_MISSING)
                    .forEach(finding -> reasons.add(finding.text()));
            if (nodes.stream().filter(StopCheck::takesShards).count() == 2
                    && nodes.stream().filter(StopCheck::isInService).count() > 2) {
                reasons.add("Only two nodes take new shards, and uploads need both.");
            }
        }
        for (String role : List.of("gateway", "metadata")) {
            if (nodes.stream()
                            .filter(node -> RUNNING.contains(node.state())
                                    && node.roles().contains(role))
                            .count()
                    < 2) {
                reasons.add("No second node runs the role " + role + ".");
            }
        }
        return new StopCheck(reasons.isEmpty(), reasons);
    }

    private static boolean takesShards(NodeInfo node) {
        return node.drives().stream().anyMatch(drive -> drive.state() == NodeInfo.State.UP);
    }

    private static boolean isInService(NodeInfo node) {
        return !node.drives().isEmpty()
                && node.state() != NodeInfo.State.DRAINING
                && node.state() != NodeInfo.State.DECOMMISSIONED;
    }

    String text() {
        return canStop ? "This node can stop now." : "Do not stop this node now. " + String.join(" ", reasons);
    }
}
