package dev.anvil.client;

import java.util.List;

/** The nodes of the cluster according to one member. */
public record ClusterInfo(
        String clusterAddress, String region, List<RegisteredService> services, List<String> warnings) {
    public static ClusterInfo of(dev.anvil.admin.v1.ClusterView view) {
        return new ClusterInfo(
                view.getClusterAddress(),
                view.getRegion(),
                view.getNodesList().stream()
                        .map(node -> RegisteredService.of(node, view.getDrainingDrivesList()))
                        .toList(),
                List.copyOf(view.getWarningsList()));
    }

    /** Combines the services of one process to a node. */
    public List<NodeInfo> nodes() {
        return NodeInfo.of(services);
    }

    /** Returns the nodes that are not decommissioned. */
    public List<NodeInfo> activeNodes() {
        return nodes().stream().filter(node -> !node.isDecommissioned()).toList();
    }
}
