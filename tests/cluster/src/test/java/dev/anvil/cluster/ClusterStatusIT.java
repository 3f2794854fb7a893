package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Latency;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What {@code anvil status} says about a machine that is slow, frozen or in trouble. */
@RunsIn(Level.OPERATIONS)
@Timeout(900)
class ClusterStatusIT {
    @Test
    void reportsAFailingTaskAndAFrozenPrimaryInTime(@TempDir Path folder) throws IOException {
        try (JoinedCluster cluster = new JoinedCluster(folder, "")) {
            Machine first = cluster.add();
            // The task that saves the joining nodes cannot replace a folder.
            Path saved = first.node().data().resolve("membership/nodes");
            Files.deleteIfExists(saved);
            Files.createDirectories(saved.resolve("obstacle"));
            cluster.addTwo();
            cluster.awaitHealthy();
            awaitWarning(cluster.except(first).getFirst(), "node-1 is stuck.*saved-nodes fails");

            Machine primary = cluster.primary();
            Machine other = cluster.except(primary).getFirst();
            Machine third = cluster.except(primary).getLast();
            primary.node().signal("STOP");
            primary.signalPostgres("STOP");
            try {
                // With the third member, a failover could end just before the deadline of the command.
                third.node().signal("STOP");
                try {
                    assertThat(check(other).output()).contains("has not answered within 3 seconds");
                } finally {
                    third.node().signal("CONT");
                }
                awaitWarning(other, "Node " + primary.name() + " does not answer");
                assertThat(primary.node().run("status").output()).contains("not responding");
            } finally {
                primary.signalPostgres("CONT");
                primary.node().signal("CONT");
            }
        }
    }

    @Test
    void waitsForASingleMachineThatIsSlow(@TempDir Path folder) {
        try (Instance up = Instance.up(folder.resolve("data"), Map.of())) {
            up.signal("STOP");
            CompletableFuture<Tool.Outcome> status = CompletableFuture.supplyAsync(() -> up.anvil("status"));
            try {
                assertThat(status).failsWithin(Duration.ofSeconds(7));
            } finally {
                up.signal("CONT");
            }
            assertThat(status.join().succeeded().output()).contains("4+2").doesNotContain("has not answered");
        }
    }

    private static void awaitWarning(Machine machine, String pattern) {
        Tool.Outcome warned = await(pattern)
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> check(machine), status -> status.output().matches("(?s).*" + pattern + ".*"));
        assertThat(warned.status()).isNotZero();
    }

    private static Tool.Outcome check(Machine machine) {
        long began = System.nanoTime();
        Tool.Outcome status = machine.node().run("status", "--check");
        Duration took = Duration.ofNanos(System.nanoTime() - began);
        System.out.println("The status took " + took.toMillis() + " ms: " + status.output());
        Latency.assertAtMost("The status", took, Duration.ofSeconds(5));
        return status;
    }
}
