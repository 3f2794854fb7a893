package dev.anvil.console.admin;

import dev.anvil.status.DriveSpace;
import dev.anvil.status.NodeInfo;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The nodes of a zone. The name is empty if the nodes have no zone. */
public record Zone(String name, List<NodeInfo> nodes) {
    /** Returns the zones by name, each with the nodes first that need attention. */
    static List<Zone> of(List<NodeInfo> nodes) {
        Map<String, List<NodeInfo>> zones = nodes.stream()
                .sorted(Comparator.comparing(node -> node.state() == NodeInfo.State.UP))
                .collect(Collectors.groupingBy(NodeInfo::zone, TreeMap::new, Collectors.toList()));
        return zones.entrySet().stream()
                .map(zone -> new Zone(zone.getKey(), zone.getValue()))
                .toList();
    }

    public DriveSpace spaceOf(NodeInfo node) {
        return DriveSpace.of(List.of(node));
    }

    public DriveSpace space() {
        return DriveSpace.of(nodes);
    }
}
