package dev.anvil.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.client.DriveSpace;
import dev.anvil.client.FailureTolerance;
import dev.anvil.model.RedundancyScheme;
import java.util.List;
import org.junit.jupiter.api.Test;

class InstanceStatusTest {
    @Test
    void showsSpaceRedundancyAndTheFolderOfAFailedDrive() {
        assertThat(instance().text(false, false))
                .contains("1.0 KiB used, 3.0 MiB free, which is room for up to 2.0 MiB of objects")
                .contains("4+2. Survives the loss of 1 more disk. 1 drive is missing.")
                .contains("/data/drive-3 of first: Input/output error");
    }

    @Test
    void listsBackgroundTasksOnRequest() {
        InstanceStatus status = instance();
        assertThat(status.text(true, false)).containsPattern("upkeep +metadata +every 60.0 s");
        assertThat(status.text(false, false)).doesNotContain("upkeep");
    }

    @Test
    void listsTheMemoryForClientsOnRequest() {
        InstanceStatus status = instance();
        assertThat(status.text(false, true)).containsPattern("grpc-calls +heap +1.0 KiB +9.0 MiB");
        assertThat(status.text(false, false)).doesNotContain("grpc-calls");
    }

    private static InstanceStatus instance() {
        return new InstanceStatus(
                true,
                "ready",
                1,
                "./anvil-data",
                "127.0.0.1:50051",
                "127.0.0.1:9000",
                "http://127.0.0.1:20052",
                "local",
                "",
                List.of(new InstanceStatus.Service("gateway", "127.0.0.1:50051", "ready")),
                List.of(new InstanceStatus.BackgroundTaskStatus("metadata", "upkeep", "every 60.0 s")),
                List.of(new InstanceStatus.Memory("grpc-calls", "heap", 1 << 10, 9 << 20)),
                List.of(),
                List.of(new InstanceStatus.Drive(
                        "/data/drive-3", "first", "id", "down", "Input/output error", 0, 0, 0)),
                new DriveSpace(1 << 10, 3 << 20, 4 << 20),
                new FailureTolerance(new RedundancyScheme(4, 2), 1, 1, 0, 1, 1),
                "ISA-L",
                null,
                List.of());
    }
}
