package dev.anvil.postgres.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.failover.Roster;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.LoopDisk;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three members with a disk each, on which another program has also taken the first half of the reserve. */
@RunsIn(Level.DATABASES)
@Timeout(600)
class FullMembersIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private final List<TestNode> nodes = new CopyOnWriteArrayList<>();
    private final List<LoopDisk> disks = new ArrayList<>();

    @AfterEach
    void stopAll() throws Exception {
        try {
            for (TestNode node : nodes) {
                node.close();
            }
        } finally {
            disks.forEach(LoopDisk::unmount);
        }
    }

    @Test
    void twoFullStandbysElectAPrimaryThatCanDelete(@TempDir Path root) throws Exception {
        LoopDisk.assumeLoopDevices();
        for (int i = 0; i < Roster.SIZE; i++) {
            LoopDisk disk = new LoopDisk(root.resolve("image" + i), root.resolve("disk" + i));
            disk.mount();
            disks.add(disk);
            new TestNode(disk.folder().resolve("data"), nodes).start();
        }
        TestNode any = nodes.getFirst();
        await().atMost(LIMIT)
                .ignoreExceptions()
                .until(() ->
                        any.sql("show synchronous_standby_names").getFirst().startsWith("ANY 2"));
        any.sql("create table written as select generate_series(1, 2) id");
        String address = any.node().roster().primary().orElseThrow().address();
        List<TestNode> standbys = new ArrayList<>(nodes);
        TestNode primary = nodes.stream()
                .filter(node -> node.address.toString().equals(address))
                .findFirst()
                .orElseThrow();
        standbys.remove(primary);
        for (TestNode standby : standbys) {
            fillWhenReserveHas(128, standby);
            fillWhenReserveHas(64, standby);
        }

        primary.close();

        await().atMost(LIMIT)
                .ignoreExceptions()
                .untilAsserted(() -> standbys.getFirst().sql("delete from written where id = 1"));
        assertThat(standbys.getLast().sql("select id from written")).containsExactly("2");
    }

    /** Leaves enough for the running server, but too little for a vote. */
    private static void fillWhenReserveHas(long mebibytes, TestNode node) {
        Path folder = node.folder.root();
        await().atMost(LIMIT)
                .until(() -> Files.size(node.folder.postgres().resolve("reserve")) == mebibytes << 20
                        && folder.toFile().getUsableSpace() > 63 << 20);
        long bytes = folder.toFile().getUsableSpace() - (1 << 20);
        new Tool(folder, Map.of())
                .run("fallocate", "-l", String.valueOf(bytes), "filler-" + UUID.randomUUID())
                .succeeded();
    }
}
