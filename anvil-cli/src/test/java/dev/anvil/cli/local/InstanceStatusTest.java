package dev.anvil.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class InstanceStatusTest {
    @Test
    void showsHowManyLossesAreTolerated() {
        assertThat(status("4+2", 2)).contains("4+2  (survives the loss of any 2 drives)", "ISA-L");
        assertThat(status("1+1", 1)).contains("1+1  (survives the loss of any one drive)");
    }

    @Test
    void warnsIfNoLossIsTolerated() {
        assertThat(status("1+0", 0))
                .contains("1+0  WARNING: the loss of one drive loses objects; use more drives")
                .doesNotContain("survives");
    }

    @Test
    void listsBackgroundTasksOnRequest() {
        InstanceStatus status = instance("4+2", 2);
        assertThat(status.text(true, false)).containsPattern("upkeep +metadata +every 60.0 s");
        assertThat(status.text(false, false)).doesNotContain("upkeep");
    }

    @Test
    void listsTheMemoryForClientsOnRequest() {
        InstanceStatus status = instance("4+2", 2);
        assertThat(status.text(false, true)).containsPattern("grpc-calls +heap +1.0 KiB +9.0 MiB");
        assertThat(status.text(false, false)).doesNotContain("grpc-calls");
    }

    private static String status(String scheme, int losses) {
        return instance(scheme, losses).text(false, false);
    }

    private static InstanceStatus instance(String scheme, int losses) {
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
                List.of(new InstanceStatus.Task("metadata", "upkeep", "every 60.0 s")),
                List.of(new InstanceStatus.Memory("grpc-calls", "heap", 1 << 10, 9 << 20)),
                List.of(),
                List.of(),
                scheme,
                losses,
                0,
                "ISA-L",
                null,
                List.of());
    }
}
