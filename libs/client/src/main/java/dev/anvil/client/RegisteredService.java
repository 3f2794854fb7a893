package dev.anvil.client;

import java.time.Instant;
import java.util.List;

/**
 * A service that is registered with the cluster, with its drives if it is a storage node.
 *
 * @param host equal for all services of one process; empty for a service that runs alone
 * @param name the name of the node, which may be empty
 */
public record RegisteredService(
        String id,
        String host,
        String name,
        String role,
        String state,
        String address,
        String zone,
        Instant since,
        List<NodeInfo.Drive> drives) {
    static RegisteredService of(dev.anvil.admin.v1.Node node, List<String> drainingDrives) {
        return new RegisteredService(
                node.getNodeId(),
                node.getProcessNodeId(),
                node.getName(),
                ProtoEnumNames.of(node.getRole().name(), "ROLE_"),
                ProtoEnumNames.of(node.getState().name(), "NODE_STATE_"),
                node.getGrpcAddress(),
                node.getZone(),
                Instant.ofEpochMilli(node.getSinceMillis()),
                node.getDrivesList().stream()
                        .map(drive -> NodeInfo.Drive.of(
                                drive, node.getUnreachable(), drainingDrives.contains(drive.getDriveId())))
                        .toList());
    }

    /** Returns the id of the node that the service belongs to. */
    String nodeId() {
        return host.isEmpty() ? id : host;
    }
}
