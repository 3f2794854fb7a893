package dev.anvil.membership.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.membership.view.Announcement;
import dev.anvil.membership.view.NodeEntry;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodesFileTest {
    @TempDir
    Path folder;

    @Test
    void lostNodesSurviveARestart() {
        List<NodeEntry> lost = List.of(new NodeEntry(
                new Announcement(
                        NodeId.create(),
                        NodeRole.STORAGE,
                        "203.0.113.1:50071",
                        "rack-1",
                        List.of(new DriveView(DriveId.create(), 1_000, 10, true, true)),
                        "host",
                        "node-1"),
                NodeState.LOST,
                Instant.parse("2026-01-01T00:00:00.123Z")));
        Path path = folder.resolve("lost");
        new NodesFile(path).write(lost);
        assertThat(new NodesFile(path).read()).isEqualTo(lost);
        new NodesFile(path).write(List.of());
        assertThat(new NodesFile(path).read()).isEmpty();
    }

    @Test
    void damagedFileDoesNotPreventTheStart() throws IOException {
        Path path = folder.resolve("lost");
        assertThat(new NodesFile(path).read()).isEmpty();
        Files.writeString(path, "no node at all");
        assertThat(new NodesFile(path).read()).isEmpty();
    }
}
