package dev.anvil.status;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NodeInfoTest {
    @Test
    void drivesAreNamedByTheDistinctEndOfTheirFolders() {
        TestCluster cluster = new TestCluster(1, 4);
        cluster.drive(0, 0).setFolder("/mnt/a/anvil");
        cluster.drive(0, 1).setFolder("/mnt/b/anvil");
        cluster.drive(0, 2).setFolder("/disk");
        NodeInfo node = cluster.nodes().getFirst();

        assertThat(node.drives()).extracting(node::nameOf).containsExactly("/disk", "a/anvil", "b/anvil", "drive-4");
    }
}
