package dev.anvil.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DrainFeasibilityTest {
    private static DrainFeasibility ofFirst(TestCluster cluster) {
        return DrainFeasibility.of(cluster.nodes().getFirst(), cluster.nodes());
    }

    @Test
    void onlyNodeCannotBeDrained() {
        assertThat(ofFirst(new TestCluster(1, 6)).canStart()).isFalse();
    }

    @Test
    void eachShardNeedsADriveOfAnotherNode() {
        assertThat(ofFirst(new TestCluster(6, 1)).obstacle().orElseThrow())
                .contains("4+2 need 6 drives", "add 1 drive.");
        assertThat(ofFirst(new TestCluster(3, 4)).obstacle().orElseThrow())
                .contains("8+4 need 12 drives", "add 4 drives.");
        assertThat(ofFirst(new TestCluster(7, 1)).obstacle()).isEmpty();
        assertThat(ofFirst(new TestCluster(7, 1).fill(3, 0)).obstacle()).isPresent();
    }

    @Test
    void otherDrivesNeedEnoughFreeSpace() {
        TestCluster cluster = new TestCluster(7, 1);
        cluster.drive(0, 0).setUsedBytes(4 * TestCluster.DISK_BYTES);

        assertThat(ofFirst(cluster).obstacle().orElseThrow()).contains("less free space");
    }
}
