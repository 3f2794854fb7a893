package dev.anvil.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.membership.v1.NodeState;
import dev.anvil.model.BlobId;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.placement.DriveState;
import dev.anvil.placement.PlacementDrive;
import dev.anvil.placement.PlacementView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureToleranceTest {
    private static FailureTolerance of(TestCluster cluster) {
        return FailureTolerance.of(cluster.nodes()).orElseThrow();
    }

    @Test
    void countsTheDisksAndNodesThatMayFail() {
        assertThat(of(new TestCluster(1, 6)).text()).isEqualTo("4+2. Survives the loss of 2 disks.");
        assertThat(of(new TestCluster(6, 1)).text()).isEqualTo("4+2. Survives the loss of 2 disks or 2 nodes.");
        assertThat(of(new TestCluster(2, 6)).text())
                .isEqualTo("8+4. Survives the loss of 4 disks. The loss of a node loses data: add nodes.");
        assertThat(of(new TestCluster(1, 1)).text()).contains("Does not survive", "only one drive");
        assertThat(FailureTolerance.of(new TestCluster(1, 0).nodes())).isEmpty();
    }

    @Test
    void foldersOfOneDiskFailTogether() {
        assertThat(of(new TestCluster(1, 6).onOneDisk()).text())
                .isEqualTo("4+2. Does not survive the loss of a disk. Drives share a disk: mount a disk for each.");
    }

    @Test
    void missingDrivesUseUpTheParity() {
        TestCluster cluster = new TestCluster(1, 6);
        assertThat(of(cluster.fail(0, 0)).text())
                .isEqualTo("4+2. Survives the loss of 1 more disk. 1 drive is missing.");
        assertThat(of(cluster.fail(0, 1)).summary()).isEqualTo("One more failure loses data");
        assertThat(of(cluster.fail(0, 2)).summary()).isEqualTo("Some data may be unreadable");
    }

    @Test
    void lostNodesAreMissingAndDecommissionedOnesAreNot() {
        assertThat(of(new TestCluster(7, 1).set(0, NodeState.NODE_STATE_LOST)).disks())
                .isOne();
        assertThat(of(new TestCluster(7, 1).set(0, NodeState.NODE_STATE_DECOMMISSIONED))
                        .disks())
                .isEqualTo(2);
    }

    @Test
    void failedDriveOfADrainingNodeIsMissing() {
        assertThat(of(new TestCluster(7, 1)
                                .set(0, NodeState.NODE_STATE_DRAINING)
                                .fail(0, 0))
                        .missingDrives())
                .isOne();
    }

    @Test
    void fullDrivesReduceTheRedundancyOfNewObjects() {
        assertThat(of(new TestCluster(1, 12).fill(0, 0).fill(0, 1)).text()).contains("2 disks", "full or drained");
    }

    @Test
    void drivesThatNoOtherNodeReachesDoNotCount() {
        TestCluster cluster = new TestCluster(6, 1);
        for (int node = 2; node < 6; node++) {
            cluster.node(node).setUnreachable(true);
        }
        assertThat(cluster.nodes()).filteredOn(NodeInfo::hasUnreachableDrives).hasSize(4);
        assertThat(of(cluster).disks()).isOne();
    }

    /** The truth is the worst of many blobs that the placement of the gateways distributes. */
    @ParameterizedTest
    @CsvSource({"1,6,0", "1,6,1", "1,6,2", "1,7,1", "3,2,2", "3,4,4", "6,4,4", "6,4,5", "2,6,3", "4,1,1"})
    void spareShardsAreThoseOfTheWorstBlob(int nodes, int drivesPerNode, int failed) {
        TestCluster cluster = new TestCluster(nodes, drivesPerNode);
        for (int i = 0; i < failed; i++) {
            cluster.fail(i / drivesPerNode, i % drivesPerNode);
        }
        List<PlacementDrive> drives = new ArrayList<>();
        Map<DriveId, Boolean> readable = new HashMap<>();
        for (NodeInfo node : cluster.nodes()) {
            NodeId id = NodeId.create();
            for (NodeInfo.Drive drive : node.drives()) {
                drives.add(new PlacementDrive(DriveId.parse(drive.driveId()), id, "", 1, DriveState.UP));
                readable.put(drives.getLast().id(), drive.isReadable());
            }
        }
        PlacementView placement = new PlacementView(drives);
        var scheme = placement.defaultScheme().orElseThrow();
        long worst = Long.MAX_VALUE;
        for (int i = 0; i < 2_000; i++) {
            worst = Math.min(
                    worst,
                    placement.drivesFor(BlobId.create(Instant.EPOCH)).stream()
                                    .limit(scheme.shards())
                                    .filter(readable::get)
                                    .count()
                            - scheme.data());
        }

        assertThat(of(cluster).spareShards()).isEqualTo(worst);
    }
}
