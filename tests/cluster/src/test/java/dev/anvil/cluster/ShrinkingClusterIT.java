package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.admin.v1.NodeState;
import dev.anvil.admin.v1.SetNodeStateRequest;
import dev.anvil.status.NodeInfo;
import dev.anvil.testkit.Document;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/** Follows "Removing a node" in docs/operations/scaling.md from three machines down to one, and removes a drive. */
@RunsIn(Level.OPERATIONS)
@Timeout(1_800)
class ShrinkingClusterIT {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final Document document =
            Document.read("docs/operations/scaling.md").section("## Removing a node");
    private final StoredObjects objects = new StoredObjects("shrinking");

    @Test
    void threeMachinesBecomeOneWithFewerDrives(@TempDir Path folder) {
        try (JoinedCluster cluster = new JoinedCluster(folder, "")) {
            cluster.useDisks(4);
            try (S3Client s3 = cluster.add().node().client()) {
                objects.createBucket(s3);
                s3.createBucket(b -> b.bucket(HotKeys.BUCKET));
            }
            cluster.addTwo();
            cluster.awaitHealthy();

            assertThat(removePrimary(cluster))
                    .contains("4+2 (before: 8+4)", "2 disks (before: 4 disks or 1 node)", "gets the only catalogue");
            assertThat(removePrimary(cluster)).contains("2+2 (before: 4+2)");
            Machine last = cluster.machines().getFirst();
            removeADrive(last.node());
            last.cutPower();
            last.start();

            writeAndRead(cluster);
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(last.node().run("status").output())
                            .contains("3 copies", "Survives the loss of 2 disks"));
        }
    }

    @Test
    void machineThatStaysDeadAfterAPowerFailureOfAllCanBeReplaced(@TempDir Path folder) {
        try (JoinedCluster cluster = new JoinedCluster(folder, "")) {
            try (S3Client s3 = cluster.add().node().client()) {
                objects.createBucket(s3);
            }
            cluster.addTwo();
            cluster.awaitHealthy();
            writeAndRead(cluster);
            Machine dead = cluster.primary();

            cluster.machines().parallelStream().forEach(Machine::cutPower);
            cluster.remove(dead);
            cluster.machines().forEach(Machine::launch);
            cluster.machines().forEach(machine -> machine.node().awaitReady());

            ClusterNode other = cluster.machines().getFirst().node();
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(other.run("status").output())
                            .contains("2 up, 1 lost", "Node " + dead.name() + " does not answer"));
            cluster.add();
            other.run("admin", "nodes", "decommission", dead.name(), "--accept-loss", "--yes")
                    .succeeded();
            cluster.awaitHealthy();
            writeAndRead(cluster);
        }
    }

    /** Returns what the command has said about the costs. */
    private String removePrimary(JoinedCluster cluster) {
        writeAndRead(cluster);
        Machine leaving = cluster.primary();
        ClusterNode other = cluster.except(leaving).getFirst().node();
        assertThat(run(other, "anvil admin nodes list", leaving).succeeded().output())
                .contains(leaving.name());
        Tool.Outcome unconfirmed = run(other, "anvil admin nodes drain NODE --wait", leaving);
        assertThat(unconfirmed.status()).isEqualTo(1);
        assertThat(unconfirmed.output()).contains("nothing was changed", "--yes");

        try (PauseMeter clients = new PauseMeter(cluster.except(leaving))) {
            run(other, "anvil admin nodes drain NODE --wait", leaving, "--yes").succeeded();
            System.out.println("The longest pause during the drain: " + clients.awaitRounds(1));
            assertThat(clients.errors()).isEmpty();
        }
        run(other, "anvil admin nodes decommission NODE", leaving).succeeded();
        run(leaving.node(), "anvil down", leaving).succeeded();
        leaving.node().close();
        cluster.remove(leaving);
        return unconfirmed.output();
    }

    private Tool.Outcome run(ClusterNode node, String command, Machine leaving, String... options) {
        Stream<String> words = Stream.of(
                document.command(command).replace("NODE", leaving.name()).split(" "));
        return node.run(Stream.concat(words.skip(1), Stream.of(options)).toArray(String[]::new));
    }

    private static void removeADrive(ClusterNode node) {
        String drive =
                NodeInfo.active(node.view()).getFirst().drives().getLast().driveId();
        assertThatThrownBy(() -> node.administration()
                        .nodes()
                        .setNodeState(SetNodeStateRequest.newBuilder()
                                .setNodeId(drive)
                                .setState(NodeState.NODE_STATE_DECOMMISSIONED)
                                .build()))
                .hasMessageContaining("drain it first");
        var _ = node.administration()
                .nodes()
                .setNodeState(SetNodeStateRequest.newBuilder()
                        .setNodeId(drive)
                        .setState(NodeState.NODE_STATE_DRAINING)
                        .build());
        Waiting.until("the drive is empty", LIMIT, () -> node.shardsOn(drive) == 0);
        var _ = node.administration()
                .nodes()
                .setNodeState(SetNodeStateRequest.newBuilder()
                        .setNodeId(drive)
                        .setState(NodeState.NODE_STATE_DECOMMISSIONED)
                        .build());
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(node.data().resolve("membership/intents"))
                        .content()
                        .contains(drive + " DECOMMISSION"));
    }

    private void writeAndRead(JoinedCluster cluster) {
        for (int size : List.of(100, 70_000, 3 << 20)) {
            String key = "object-" + objects.keys().size();
            boolean _ = cluster.ask("a put", node -> {
                try (S3Client s3 = node.client()) {
                    objects.put(s3, key, size);
                    return true;
                }
            });
        }
        try (S3Client s3 = cluster.nextNode().client()) {
            objects.allReadBack(s3, "with " + cluster.machines().size() + " machines");
        }
    }
}
