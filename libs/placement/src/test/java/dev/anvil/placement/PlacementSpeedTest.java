package dev.anvil.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.BlobId;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Measures the CPU time in which a put chooses its drives. */
@RunsIn(Level.BY_HAND)
class PlacementSpeedTest {
    private static final int DRIVES_PER_NODE = 12;
    private static final int BLOBS_PER_ROUND = 10_000;
    private static final int ROUNDS = 4;

    @Test
    void costByNodes() {
        for (int nodes : List.of(3, 10, 100, 1_000)) {
            List<PlacementDrive> drives = new ArrayList<>();
            for (int i = 0; i < nodes; i++) {
                NodeId node = NodeId.create();
                for (int drive = 0; drive < DRIVES_PER_NODE; drive++) {
                    drives.add(new PlacementDrive(DriveId.create(), node, "", 1, DriveState.UP));
                }
            }
            PlacementView view = new PlacementView(drives);
            List<BlobId> blobs = Stream.generate(() -> BlobId.create(Instant.EPOCH))
                    .limit(BLOBS_PER_ROUND)
                    .toList();
            long fastest = Long.MAX_VALUE;
            for (int round = 0; round < ROUNDS; round++) {
                long began = cpuNanos();
                long ranked = 0;
                for (BlobId blob : blobs) {
                    ranked += view.drivesFor(blob).size();
                }
                fastest = Math.min(fastest, cpuNanos() - began);
                assertThat(ranked)
                        .isEqualTo((long) blobs.size() * Math.min(drives.size(), PlacementView.MAX_CANDIDATES));
            }
            System.out.printf("%d nodes, %d drives: %d us%n", nodes, drives.size(), fastest / blobs.size() / 1_000);
        }
    }

    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }
}
