package dev.anvil.status;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.admin.v1.Drive;
import dev.anvil.admin.v1.Node;
import dev.anvil.admin.v1.NodeState;
import dev.anvil.admin.v1.Role;
import java.util.List;
import java.util.UUID;

/** A view as membership sends it. Each drive has a disk of its own, of which a tenth is used and half is free. */
final class TestCluster {
    static final long DISK_BYTES = 6_000;

    private final ClusterView.Builder view = ClusterView.newBuilder();

    TestCluster(int nodes, int drivesPerNode) {
        for (int node = 0; node < nodes; node++) {
            Node.Builder added = view.addNodesBuilder()
                    .setNodeId("node-" + node)
                    .setGrpcAddress("10.0.0." + node + ":1")
                    .setRole(Role.ROLE_STORAGE)
                    .setState(NodeState.NODE_STATE_UP);
            for (int drive = 0; drive < drivesPerNode; drive++) {
                added.addDrivesBuilder()
                        .setDriveId(new UUID(node, drive).toString())
                        .setFolder("/data/drive-" + (drive + 1))
                        .setDiskId(1 + 100L * node + drive)
                        .setCapacityBytes(DISK_BYTES)
                        .setUsedBytes(DISK_BYTES / 10)
                        .setUsableBytes(DISK_BYTES / 2)
                        .setReadable(true)
                        .setWritable(true);
            }
        }
    }

    /** Makes all drives folders of one disk. Each node divides the disk among its own drives. */
    TestCluster onOneDisk() {
        for (Node.Builder node : view.getNodesBuilderList()) {
            int count = node.getDrivesCount();
            node.getDrivesBuilderList()
                    .forEach(drive -> drive.setDiskId(7)
                            .setCapacityBytes(DISK_BYTES / count)
                            .setUsedBytes(10)
                            .setUsableBytes(DISK_BYTES / 2 / count));
        }
        return this;
    }

    Node.Builder node(int node) {
        return view.getNodesBuilder(node);
    }

    Drive.Builder drive(int node, int drive) {
        return node(node).getDrivesBuilder(drive);
    }

    TestCluster fail(int node, int drive) {
        drive(node, drive).setReadable(false).setWritable(false).setCapacityBytes(0);
        return this;
    }

    TestCluster fill(int node, int drive) {
        drive(node, drive).setWritable(false).setUsableBytes(0);
        return this;
    }

    TestCluster set(int node, NodeState state) {
        node(node).setState(state);
        return this;
    }

    List<NodeInfo> nodes() {
        return NodeInfo.all(view.build());
    }
}
