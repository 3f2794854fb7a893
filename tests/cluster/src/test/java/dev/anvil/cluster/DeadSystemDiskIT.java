package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.InstanceLock;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.LoopDisk;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RunsIn(Level.CI)
class DeadSystemDiskIT {
    @Test
    void healthyInstanceWithTheSamePathIsNotTakenForThatOfTheDeadDisk(@TempDir Path root) throws Exception {
        LoopDisk.assumeLoopDevices();
        DataFolder data = new DataFolder(Files.createDirectory(root.resolve("data")));
        LoopDisk disk = new LoopDisk(root.resolve("image"), data.root());
        Process healthy = openLock(data);
        disk.mount();
        Process failed = openLock(data);
        try {
            LoopDisk.destroy(List.of(disk));
            assertThat(InstanceLock.holderOnDeadDisk(data)).contains(failed.toHandle());

            failed.destroyForcibly().waitFor();
            assertThat(InstanceLock.holderOnDeadDisk(data)).isEmpty();
        } finally {
            healthy.destroy();
            failed.destroy();
            disk.unmount();
        }
    }

    @Test
    void instanceIsFoundOnADiskThatCanStillBeRead(@TempDir Path root) throws Exception {
        LoopDisk.assumeLoopDevices();
        DataFolder data = new DataFolder(Files.createDirectory(root.resolve("data")));
        LoopDisk disk = new LoopDisk(root.resolve("image"), data.root());
        disk.mount();
        Files.writeString(data.lock(), "1\n");
        Process instance = new ProcessBuilder("sleep", "infinity")
                .redirectInput(data.lock().toFile())
                .start();
        try {
            assertThat(InstanceLock.holderOnDeadDisk(data)).isEmpty();

            disk.makeReadOnly();
            assertThat(InstanceLock.holderOnDeadDisk(data)).contains(instance.toHandle());
        } finally {
            instance.destroy();
            disk.unmount();
        }
    }

    private static Process openLock(DataFolder data) throws IOException {
        return new ProcessBuilder("cat").redirectOutput(data.lock().toFile()).start();
    }
}
