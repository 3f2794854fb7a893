package dev.anvil.benchmarks.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreTurnsTest {
    private final FakeStore measured = new FakeStore(new ProcessBuilder("cat").start());
    private final FakeStore other = new FakeStore(new ProcessBuilder("cat").start());

    @TempDir
    private Path proc;

    StoreTurnsTest() throws IOException {}

    private record FakeStore(Process process) implements StoreProcess {
        @Override
        public S3BenchmarkCommand.Target target() {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<ProcessHandle> processes() {
            return List.of(process.toHandle());
        }

        @Override
        public void stop() {
            process.destroy();
        }

        @Override
        public void close() {
            process.destroyForcibly();
        }

        boolean isPaused() throws IOException {
            return Files.readString(Path.of("/proc/" + process.pid() + "/stat")).contains(") T ");
        }
    }

    @AfterEach
    void closeStores() {
        measured.close();
        other.close();
    }

    @Test
    void onlyTheMeasuredStoreRuns() throws Exception {
        StoreTurns.runOnly(measured, List.of(measured, other));
        await().until(() -> other.isPaused() && !measured.isPaused());

        StoreTurns.runOnly(other, List.of(measured, other));
        await().until(() -> measured.isPaused() && !other.isPaused());
    }

    @Test
    void theStoreTheClientsAndTheKernelAreNoForeignLoad() throws IOException {
        ProcessorUse use = new ProcessorUse(proc, measured);
        Files.writeString(proc.resolve("stat"), "cpu  500 0 500 0 0 0 0 0");
        setTicks(measured.process().pid(), 1, 300, 100);
        setTicks(ProcessHandle.current().pid(), 1, 200, 100);
        setTicks(other.process().pid(), 2, 0, 300);

        assertThat(use.result()).isEqualTo(new ProcessorUse.Result(4, 1, 0));
    }

    @Test
    void otherProcessesContainersAndVirtualMachinesAreForeignLoad() throws IOException {
        ProcessorUse use = new ProcessorUse(proc, measured);
        Files.writeString(proc.resolve("stat"), "cpu  100 0 100 750 0 0 0 50");
        setTicks(other.process().pid(), 1, 40, 100);

        assertThat(use.result().foreignShare()).isEqualTo(0.25);
        assertThat(use.result().isVoid()).isTrue();
    }

    private void setTicks(long pid, int parent, int user, int system) throws IOException {
        Files.writeString(
                Files.createDirectory(proc.resolve(String.valueOf(pid))).resolve("stat"),
                pid + " (a (name)) S " + parent + " 0 0 0 0 0 0 0 0 0 " + user + " " + system + " 0 0");
    }
}
