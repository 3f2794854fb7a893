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
    /** The length is compared before the last digits, so that storage-2 is before storage-10. */
    private static final Comparator<String> BY_NAME = Comparator.comparing(
                    (String name) -> name.replaceFirst("\\d+$", ""))
            .thenComparingInt(String::length)
            .thenComparing(Comparator.naturalOrder());

    /** Returns the zones by name, each with the nodes first that need attention, and then those with drives. */
    static List<Zone> of(List<NodeInfo> nodes) {
        Map<String, List<NodeInfo>> zones = nodes.stream()
                .sorted(Comparator.comparing((NodeInfo node) -> node.state() == NodeInfo.State.UP)
                        .thenComparing(node -> node.drives().isEmpty())
                        .thenComparing(NodeInfo::label, BY_NAME))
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
