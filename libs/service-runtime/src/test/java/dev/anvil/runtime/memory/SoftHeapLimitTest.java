package dev.anvil.runtime.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@RunsIn(Level.CI)
class SoftHeapLimitTest {
    @ParameterizedTest
    @CsvSource({"-XX:MaxRAM=8g, 100, 1088", "-Xmx256m, 0, 256"})
    void heapGrowsBeyondThePartOfClientsUnlessItsSizeIsGiven(
            String option, String liveMib, int requestMib, @TempDir Path folder) throws Exception {
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-XX:+UseSerialGC",
                        "-Xms16m",
                        "-XX:ActiveProcessorCount=2",
                        option,
                        "-cp",
                        System.getProperty("java.class.path"),
                        GrowingHeap.class.getName(),
                        liveMib)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }
        assertThat(output).content().contains("heap for requests: " + requestMib + " MiB");
    }
}
