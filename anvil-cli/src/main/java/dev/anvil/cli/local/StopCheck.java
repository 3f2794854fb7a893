package dev.anvil.cli.local;

import dev.anvil.model.CommandFailure;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.redundancy.CatalogueServer;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.status.NodeInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Whether the cluster keeps serving if a node stops now. It uses the redundancy and the nodes, and not the findings
 * of the store, so that neither an unrelated problem nor a mute changes the answer. If in doubt, the answer is no.
 *
 * @param reasons sentences that say why it must keep running
 */
record StopCheck(boolean canStop, String node, List<String> reasons) {
    static final String THIS_NODE = "this node";
    private static final String ANY_NODE = "any one node";
    private static final Set<NodeInfo.State> RUNNING = Set.of(NodeInfo.State.UP, NodeInfo.State.DRAINING);

    /** @param node the name, id or address of a node; empty for the one on this machine, or else for any one */
    static StopCheck of(InstanceStatus status, String node) {
        String subject = !node.isEmpty() ? node : status.isLocal() ? THIS_NODE : ANY_NODE;
        if (!status.state().equals(InstanceStatusReader.READY)) {
            return new StopCheck(
                    false, subject, List.of((status.isLocal() ? "It is " : "The store is ") + status.state() + "."));
        }
        RedundancyReport report = status.redundancy();
        if (report == null || status.nodes().isEmpty()) {
            return new StopCheck(
                    false,
                    subject,
                    List.of(
                            status.isLocal()
                                    ? "It cannot report the redundancy. Ask a node with a gateway."
                                    : "The redundancy is not known."));
        }
        return of(report, status.nodes(), subject, node.isEmpty() ? NodeInfo.ROLES : rolesOf(node, status.nodes()));
    }

    private static List<String> rolesOf(String node, List<NodeInfo> nodes) {
        List<String> roles = nodes.stream()
                .filter(known ->
                        List.of(known.name(), known.nodeId(), known.address()).contains(node))
                .flatMap(known -> known.roles().stream())
                .toList();
        if (roles.isEmpty()) {
            throw new CommandFailure("unknown node '" + node + "': list the nodes with `anvil status --verbose`");
        }
        return roles;
    }

    /** @param roles those of the node that would stop */
    static StopCheck of(RedundancyReport report, List<NodeInfo> nodes, String subject, List<String> roles) {
        // An external PostgreSQL does not stop with a node, so its standbys do not matter.
        boolean external = report.catalogue().stream().allMatch(CatalogueServer::isExternal);
        List<String> reasons = new ArrayList<>();
        if (roles.contains("storage") || !external) {
            reasons.addAll(reasonsOfData(report, nodes, external));
        }
        for (String role : List.of("gateway", "metadata")) {
            long running = nodes.stream()
                    .filter(node ->
                            RUNNING.contains(node.state()) && node.roles().contains(role))
                    .count();
            if (roles.contains(role) && running < 2) {
                reasons.add("No second node runs the role " + role + ".");
            }
        }
        return new StopCheck(reasons.isEmpty(), subject, reasons);
    }

    private static List<String> reasonsOfData(RedundancyReport report, List<NodeInfo> nodes, boolean external) {
        if ((external ? report.objects().nodes() : report.nodes()) < 1) {
            return List.of(("The store is not known to survive the loss of a node. " + report.weakestPart()).strip());
        }
        List<String> reasons = new ArrayList<>();
        report.findings().stream()
                .filter(finding -> finding.kind() == Finding.Kind.LINKS_MISSING)
                .forEach(finding -> reasons.add(finding.text()));
        if (nodes.stream().filter(StopCheck::takesShards).count() == 2
                && nodes.stream().filter(StopCheck::isInService).count() > 2) {
            reasons.add("Only two nodes take new shards, and uploads need both.");
        }
        nodes.stream()
                .filter(node -> node.starting() && RUNNING.contains(node.state()))
                .forEach(node -> reasons.add(
                        "Node " + node.label() + " has just started, and waits for gateways or for repairs."));
        return reasons;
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
        if (canStop) {
            return switch (node) {
                case THIS_NODE -> "This node can stop now.";
                case ANY_NODE -> "Any one node can stop now.";
                default -> "Node " + node + " can stop now.";
            };
        }
        return "Do not stop " + (node.equals(ANY_NODE) ? "a node" : node) + " now. " + String.join(" ", reasons);
    }
}
