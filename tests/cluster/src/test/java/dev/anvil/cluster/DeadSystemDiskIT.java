package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.DeadDisk;
import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.LoopDisk;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
            assertThat(DeadDisk.processesOf(data)).containsExactly(failed.toHandle());

            failed.destroyForcibly().waitFor();
            assertThat(DeadDisk.processesOf(data)).isEmpty();
        } finally {
            healthy.destroy();
            failed.destroy();
            disk.unmount();
        }
    }

    @Test
    void instanceAndThenItsPostgresAreFoundOnADiskThatCanStillBeRead(@TempDir Path root) throws Exception {
        LoopDisk.assumeLoopDevices();
        DataFolder data = new DataFolder(Files.createDirectory(root.resolve("data")));
        LoopDisk disk = new LoopDisk(root.resolve("image"), data.root());
        disk.mount();
        Files.writeString(data.lock(), "1\n");
        Files.writeString(data.supervisor(), "1\n");
        Path log = Files.createFile(data.log());
        Path shell = Path.of("/bin/sh");
        Process instance = read(shell, data.lock());
        Process postgres = read(Files.copy(shell, root.resolve("postgres")), log);
        Process viewer = read(shell, log);
        DataFolder linked = new DataFolder(Files.createSymbolicLink(root.resolve("link"), data.root()));
        try {
            assertThat(DeadDisk.processesOf(data)).isEmpty();

            disk.makeReadOnly();
            assertThat(DeadDisk.processesOf(data)).containsExactly(instance.toHandle());
            assertThat(DeadDisk.processesOf(linked)).containsExactly(instance.toHandle());

            instance.destroyForcibly().waitFor();
            assertThat(DeadDisk.processesOf(data)).containsExactly(postgres.toHandle());

            postgres.destroyForcibly().waitFor();
            assertThat(new Tool(root, Map.of())
                            .run(Checkout.anvil(), "down", "--data", data.toString())
                            .succeeded()
                            .output())
                    .contains("no running instance", "read-only");
        } finally {
            List.of(instance, postgres, viewer).forEach(Process::destroy);
            disk.unmount();
        }
    }

    private static Process read(Path shell, Path file) throws IOException {
        Process process =
                new ProcessBuilder(shell.toString(), "-c", "exec 3<\"$0\"; echo; read end", file.toString()).start();
        assertThat(process.getInputStream().read()).isEqualTo('\n');
        return process;
    }

    private static Process openLock(DataFolder data) throws IOException {
        return new ProcessBuilder("cat").redirectOutput(data.lock().toFile()).start();
    }
}
