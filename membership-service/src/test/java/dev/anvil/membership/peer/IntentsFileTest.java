package dev.anvil.membership.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.membership.view.NodeIntent;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IntentsFileTest {
    private static final Instant WHEN = Instant.parse("2026-01-01T00:00:00.123Z");

    @TempDir
    Path folder;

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
        Path path = folder.resolve("intents");
        new IntentsFile(path).write(intents);
        assertThat(new IntentsFile(path).read()).isEqualTo(intents);
        new IntentsFile(path).write(List.of());
        assertThat(new IntentsFile(path).read()).isEmpty();
    }

    @Test
    void damagedFileDoesNotPreventTheStart() throws IOException {
        Path path = folder.resolve("intents");
        assertThat(new IntentsFile(path).read()).isEmpty();
        Files.writeString(path, "no node at all\n");
        assertThat(new IntentsFile(path).read()).isEmpty();
    }
}
