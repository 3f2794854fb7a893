package dev.anvil.runtime.membership.peer;

import dev.anvil.admin.v1.Node;
import dev.anvil.runtime.membership.ClusterView;
import java.util.Map;
import java.util.TreeMap;

/** Builds complete views from the messages of one stream, which may contain only changes. Not thread-safe. */
final class ViewAssembler {
    private final Map<String, Node> nodes = new TreeMap<>();
    private ClusterView view = ClusterView.EMPTY;

    ClusterView apply(dev.anvil.admin.v1.ClusterView message) {
        if (!message.getChangesOnly()) {
            nodes.clear();
        } else if (message.getVersion() == view.version()) {
            return view;
        }
        message.getRemovedNodeIdsList().forEach(nodes::remove);
        message.getNodesList().forEach(node -> nodes.put(node.getNodeId(), node));
        view = MembershipProtoConverter.view(
                message.toBuilder().clearNodes().addAllNodes(nodes.values()).build());
        return view;
    }
}
