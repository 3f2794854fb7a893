package dev.anvil.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.NodeState;
import org.junit.jupiter.api.Test;

class DriveSpaceTest {
    private static final long DISK = TestCluster.DISK_BYTES;

    @Test
    void filesOfOtherProgramsAreNotFree() {
        DriveSpace space = DriveSpace.of(new TestCluster(1, 2).nodes());

        assertThat(space).isEqualTo(new DriveSpace(1_200, DISK, 2 * DISK));
        assertThat(space.otherBytes()).isEqualTo(4_800);
        assertThat(space.isAlmostFull(0)).isFalse();
    }

    @Test
    void sharedDiskCountsOnce() {
        assertThat(DriveSpace.of(new TestCluster(1, 6).onOneDisk().nodes()))
                .isEqualTo(new DriveSpace(60, DISK / 2, DISK));
        assertThat(DriveSpace.of(new TestCluster(3, 2).onOneDisk().nodes()))
                .isEqualTo(new DriveSpace(60, DISK / 2, DISK));
        assertThat(DriveSpace.of(new TestCluster(1, 6).onOneDisk().fail(0, 2).nodes()))
                .isEqualTo(new DriveSpace(60, DISK / 2, DISK));
    }

    @Test
    void diskThatAnotherProgramHasFilledHasNoFreeSpace() {
        DriveSpace space = DriveSpace.of(
                new TestCluster(1, 2).onOneDisk().fill(0, 0).fill(0, 1).nodes());

        assertThat(space.freeBytes()).isZero();
        assertThat(space.isAlmostFull(0)).isTrue();
        assertThat(new DriveSpace(10, 200, DISK).isAlmostFull(0))
                .as("before it is full")
                .isTrue();
    }

    @Test
    void drivesThatTakeNoShardsHaveNoFreeSpace() {
        TestCluster cluster = new TestCluster(4, 1)
                .fail(0, 0)
                .set(1, NodeState.NODE_STATE_DOWN)
                .set(2, NodeState.NODE_STATE_DRAINING);

        assertThat(DriveSpace.of(cluster.nodes())).isEqualTo(new DriveSpace(2_400, DISK / 2, DISK));
    }
}
