package dev.anvil.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DrainFeasibilityTest {
    private static DrainFeasibility ofFirst(TestCluster cluster) {
        return DrainFeasibility.of(cluster.nodes().getFirst(), cluster.nodes());
    }

    @Test
    void onlyNodeCannotBeDrained() {
        assertThat(ofFirst(new TestCluster(1, 6)).obstacle()).isPresent();
    }

    @Test
    void fewerDrivesThanShardsAreNoObstacle() {
        assertThat(ofFirst(new TestCluster(6, 1)).obstacle()).isEmpty();
    }

    @Test
    void otherDrivesNeedEnoughFreeSpace() {
        TestCluster cluster = new TestCluster(2, 1);
        cluster.drive(1, 0).setUsedBytes(9 * TestCluster.DISK_BYTES);

        assertThat(ofFirst(cluster).obstacle().orElseThrow()).contains("little free space");
    }
}
