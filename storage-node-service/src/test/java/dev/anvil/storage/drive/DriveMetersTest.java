package dev.anvil.storage.drive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DriveMetersTest {
    @Test
    void onlyTheDriveThatIsInAFolderNowHasMetrics() {
        LocalDrives drives = new LocalDrives(NodeId.create(), List.of());
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        new DriveMeters(drives).bindTo(registry);
        DriveId first = DriveId.create();

        for (DriveId id : List.of(first, DriveId.create(), first)) {
            drives.put(new LocalDrive.Refused(Path.of("d1"), Optional.of(id), "not mounted"));

            assertThat(registry.getMeters())
                    .map(meter -> meter.getId().getTag("drive"))
                    .containsOnly(id.toString());
        }
    }
}
