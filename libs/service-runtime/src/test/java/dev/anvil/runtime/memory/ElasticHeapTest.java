package dev.anvil.runtime.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@RunsIn(Level.CI)
class ElasticHeapTest {
    @ParameterizedTest
    @CsvSource({"standalone, Serial, true", "standalone, Serial, false", "deploy/images, G1, true"})
    void heapFollowsTheLoadOnlyIfTheProcessMayPause(
            String options, String collector, boolean mayPause, @TempDir Path folder) {
        new Tool(folder, Map.of())
                .run(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "@" + Checkout.root().resolve(options + "/jvm-options"),
                        "-XX:+Use" + collector + "GC",
                        "-XX:MaxRAM=4g",
                        "-cp",
                        System.getProperty("java.class.path"),
                        ChangingLoad.class.getName(),
                        String.valueOf(mayPause))
                .succeeded();
    }

    /** Runs in a JVM with the options of {@code anvil up} or of the images. */
    static final class ChangingLoad {
        private final List<byte[]> pool = new ArrayList<>();
        private final byte[][] requests = new byte[8_000][];
        private final GarbageCollectorMXBean young = collector("Copy|G1 Young Generation");
        private final GarbageCollectorMXBean full = collector("MarkSweepCompact|G1 Old Generation");

        void main(String[] arguments) {
            boolean mayPause = Boolean.parseBoolean(arguments[0]);
            MemoryBudget budget = MemoryBudget.ofThisProcess();
            budget.forAnotherService().open("pool", MemoryArea.HEAP, 1).whenIdle(pool::clear);
            ElasticHeap heap = ElasticHeap.ofThisProcess(budget::emptyPools, () -> mayPause)
                    .orElseThrow();
            for (int round = 0; round < 2; round++) {
                while (pool.size() < 640) {
                    pool.add(new byte[128 << 10]);
                }
                assertThat(collections(heap, 4, this::work)).as("under load").isEqualTo(mayPause ? 1 : 0);
                assertThat(heapMib()).isGreaterThan(mayPause ? 200 : 80);
                assertThat(collections(heap, 5, () -> {}))
                        .as("in a short break")
                        .isZero();
                assertThat(collections(heap, 4 * ElasticHeap.IDLE_INTERVALS, () -> {}))
                        .as("when idle")
                        .isEqualTo(mayPause ? 1 : 0);
                assertThat(heapMib() < 80).as("%d MiB are small", heapMib()).isEqualTo(mayPause);
            }
        }

        /** Returns the number of full collections that the heap has requested. */
        private long collections(ElasticHeap heap, int intervals, Runnable interval) {
            long requested = 0;
            for (int i = 0; i < intervals; i++) {
                interval.run();
                long before = full.getCollectionCount();
                heap.adjust();
                requested += full.getCollectionCount() - before;
            }
            return requested;
        }

        private void work() {
            long end = young.getCollectionTime() + ElasticHeap.BUSY_MILLIS;
            while (young.getCollectionTime() < end) {
                for (int i = 0; i < requests.length; i++) {
                    requests[i] = new byte[64];
                }
            }
        }

        private static long heapMib() {
            return Runtime.getRuntime().totalMemory() >> 20;
        }

        private static GarbageCollectorMXBean collector(String name) {
            return ManagementFactory.getGarbageCollectorMXBeans().stream()
                    .filter(collector -> collector.getName().matches(name))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
