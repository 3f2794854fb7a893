package dev.anvil.membership.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.membership.view.OperatorNodeRequest;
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

class OperatorRequestsFileTest {
    private static final Instant WHEN = Instant.parse("2026-01-01T00:00:00.123Z");

    @TempDir
    Path folder;

    @Test
    void requestsSurviveARestart() {
        List<OperatorNodeRequest> intents = List.of(
                new OperatorNodeRequest(NodeId.create(), OperatorNodeRequest.RequestedState.DRAIN, WHEN, Set.of()),
                new OperatorNodeRequest(
                        NodeId.create(), OperatorNodeRequest.RequestedState.SERVE, WHEN.plusMillis(1), Set.of()),
                new OperatorNodeRequest(
                        NodeId.create(),
                        OperatorNodeRequest.RequestedState.DECOMMISSION,
                        WHEN,
                        Set.of(DriveId.create(), DriveId.create())));
        Path path = folder.resolve("intents");
        new OperatorRequestsFile(path).write(intents);
        assertThat(new OperatorRequestsFile(path).read()).isEqualTo(intents);
        new OperatorRequestsFile(path).write(List.of());
        assertThat(new OperatorRequestsFile(path).read()).isEmpty();
    }

    @Test
    void damagedFileDoesNotPreventTheStart() throws IOException {
        Path path = folder.resolve("intents");
        assertThat(new OperatorRequestsFile(path).read()).isEmpty();
        Files.writeString(path, "no node at all\n");
        assertThat(new OperatorRequestsFile(path).read()).isEmpty();
    }
}
