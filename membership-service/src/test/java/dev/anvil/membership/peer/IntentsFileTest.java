package dev.anvil.membership.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.membership.view.NodeIntent;
import dev.anvil.membership.view.NodeRegistry;
import dev.anvil.membership.view.SilentNodeTimeouts;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IntentsFileTest {
    private static final Instant WHEN = Instant.parse("2026-01-01T00:00:00.123Z");

    private final NodeId node = NodeId.create();
    private final NodeIntent drain = new NodeIntent(node, NodeIntent.RequestedState.DRAIN, WHEN, Set.of());
    private final NodeRegistry registry = newRegistry();
    private final Path path;
    private final IntentsFile file;

    IntentsFileTest(@TempDir Path folder) {
        path = folder.resolve("intents");
        file = new IntentsFile(path, registry);
    }

    @Test
    void requestsSurviveARestart() {
        List<NodeIntent> intents = List.of(
                NodeIntent.maintenance(NodeId.create(), WHEN, WHEN.plusSeconds(60)),
                new NodeIntent(NodeId.create(), NodeIntent.RequestedState.DRAIN, WHEN, Set.of()),
                new NodeIntent(NodeId.create(), NodeIntent.RequestedState.SERVE, WHEN.plusMillis(1), Set.of()),
                new NodeIntent(
                        NodeId.create(),
                        NodeIntent.RequestedState.DECOMMISSION,
                        WHEN,
                        Set.of(DriveId.create(), DriveId.create())));
        intents.forEach(file::accept);
        assertThat(afterRestart()).containsExactlyInAnyOrderElementsOf(intents);
    }

    @Test
    void requestThatCannotBeWrittenIsRefusedAndChangesNothing() throws IOException {
        Files.createDirectory(path);
        assertThatThrownBy(() -> file.accept(drain)).hasMessageContaining("cannot be written");
        assertThat(registry.intents()).isEmpty();
    }

    @Test
    void requestOfAnotherPeerIsSavedOnceTheDiskWorksAgain() throws IOException {
        registry.addIntent(drain);
        Files.createDirectory(path);
        assertThatThrownBy(file::saveChanges).isInstanceOf(UncheckedIOException.class);

        Files.delete(path);
        file.saveChanges();
        assertThat(afterRestart()).containsExactly(drain);
    }

    @Test
    void requestReplacesOneFromAClockThatIsAhead() {
        registry.addIntent(new NodeIntent(node, NodeIntent.RequestedState.SERVE, WHEN.plusSeconds(3_600), Set.of()));
        file.accept(drain);
        assertThat(afterRestart())
                .isEqualTo(registry.intents())
                .extracting(NodeIntent::requestedState)
                .containsExactly(NodeIntent.RequestedState.DRAIN);
    }

    @Test
    void damagedFileDoesNotPreventTheStart() throws IOException {
        assertThat(afterRestart()).isEmpty();
        Files.writeString(path, "no node at all\n");
        assertThat(afterRestart()).isEmpty();
    }

    private List<NodeIntent> afterRestart() {
        NodeRegistry restarted = newRegistry();
        new IntentsFile(path, restarted).load();
        return restarted.intents();
    }

    private static NodeRegistry newRegistry() {
        Duration hour = Duration.ofHours(1);
        return new NodeRegistry(
                new SilentNodeTimeouts(hour, hour.multipliedBy(2), hour.multipliedBy(3), Duration.ZERO, hour),
                () -> WHEN);
    }
}
