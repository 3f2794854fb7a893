package dev.anvil.membership.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.membership.view.Announcement;
import dev.anvil.membership.view.NodeEntry;
import dev.anvil.membership.view.NodeRegistry;
import dev.anvil.membership.view.SilentNodeTimeouts;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavedNodesTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final NodeId NODE = NodeId.create();
    private static final DriveId DRIVE = DriveId.create();

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final NodeRegistry registry = newRegistry();
    private final Path lostPath;
    private final NodesFile lost;
    private final NodesFile expected;
    private final SavedNodes saved;

    SavedNodesTest(@TempDir Path folder) {
        lostPath = folder.resolve("lost");
        lost = new NodesFile(lostPath);
        expected = new NodesFile(folder.resolve("nodes"));
        saved = new SavedNodes(lost, expected, registry, () -> now);
    }

    @Test
    void newNodeIsSavedAtOnceAndItsUsageOnceAMinute() {
        NodeRegistry.Registration registration = registry.register();
        registration.announce(using(10));
        saved.saveChanges();
        registration.announce(using(20));
        saved.saveChanges();
        assertThat(expected.read())
                .extracting(node -> node.announcement().drives())
                .containsExactly(using(10).drives());

        now = now.plusSeconds(60);
        saved.saveChanges();

        assertThat(expected.read())
                .extracting(node -> node.announcement().drives())
                .containsExactly(using(20).drives());
    }

    @Test
    void nodeStaysExpectedUntilItIsSavedAsLost() throws IOException {
        registry.expect(List.of(new NodeEntry(using(10), NodeState.LOST, now)));
        saved.saveChanges();
        registry.expect(List.of());
        registry.addLost(List.of(new NodeEntry(using(10), NodeState.LOST, now)));
        Files.createDirectory(lostPath);

        assertThatThrownBy(saved::saveChanges).isInstanceOf(UncheckedIOException.class);
        assertThat(expected.read()).hasSize(1);

        Files.delete(lostPath);
        saved.saveChanges();
        assertThat(lost.read()).hasSize(1);
        assertThat(expected.read()).isEmpty();
    }

    @Test
    void peerWithOldFilesDoesNotReplaceTheDrivesOfALostNode() {
        NodeRegistry.Registration registration = registry.register();
        registration.announce(using(10));
        saved.saveChanges();
        List<DriveView> later = List.of(new DriveView(DriveId.create(), 1_000, 10, true, true));
        registration.announce(new Announcement(NODE, NodeRole.STORAGE, "a:1", "", later, "", ""));
        registration.disconnected();
        now = now.plus(HOUR.multipliedBy(3));
        registry.tick();

        NodeRegistry restored = newRegistry();
        var _ = new SavedNodes(lost, expected, restored, () -> now);
        now = now.plus(HOUR);
        restored.tick();
        assertThat(restored.lost()).hasSize(1);
        registry.addLost(restored.lost());
        saved.saveChanges();
        restored.addLost(lost.read());

        assertThat(registry.lost())
                .extracting(node -> node.announcement().drives())
                .containsExactly(later);
        assertThat(restored.lost()).isEqualTo(registry.lost());
    }

    private NodeRegistry newRegistry() {
        return new NodeRegistry(
                new SilentNodeTimeouts(HOUR, HOUR.multipliedBy(2), HOUR.multipliedBy(3), Duration.ZERO, HOUR),
                () -> now);
    }

    private static Announcement using(long bytes) {
        return new Announcement(
                NODE, NodeRole.STORAGE, "a:1", "", List.of(new DriveView(DRIVE, 1_000, bytes, true, true)), "", "");
    }
}
