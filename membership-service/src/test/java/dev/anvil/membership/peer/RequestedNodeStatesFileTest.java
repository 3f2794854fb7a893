package dev.anvil.membership.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.membership.view.RequestedNodeStateChange;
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

class RequestedNodeStatesFileTest {
    private static final Instant WHEN = Instant.parse("2026-01-01T00:00:00.123Z");

    @TempDir
    Path folder;

    @Test
    void requestsSurviveARestart() {
        List<RequestedNodeStateChange> intents = List.of(
                new RequestedNodeStateChange(
                        NodeId.create(), RequestedNodeStateChange.RequestedState.DRAIN, WHEN, Set.of()),
                new RequestedNodeStateChange(
                        NodeId.create(), RequestedNodeStateChange.RequestedState.SERVE, WHEN.plusMillis(1), Set.of()),
                new RequestedNodeStateChange(
                        NodeId.create(),
                        RequestedNodeStateChange.RequestedState.DECOMMISSION,
                        WHEN,
                        Set.of(DriveId.create(), DriveId.create())));
        Path path = folder.resolve("intents");
        new RequestedNodeStatesFile(path).write(intents);
        assertThat(new RequestedNodeStatesFile(path).read()).isEqualTo(intents);
        new RequestedNodeStatesFile(path).write(List.of());
        assertThat(new RequestedNodeStatesFile(path).read()).isEmpty();
    }

    @Test
    void damagedFileDoesNotPreventTheStart() throws IOException {
        Path path = folder.resolve("intents");
        assertThat(new RequestedNodeStatesFile(path).read()).isEmpty();
        Files.writeString(path, "no node at all\n");
        assertThat(new RequestedNodeStatesFile(path).read()).isEmpty();
    }
}
