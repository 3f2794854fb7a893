package dev.anvil.runtime.memory;

import static org.awaitility.Awaitility.await;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

/** Keeps more than the usual heap alive, waits for a full collection, and prints the heap for requests. */
final class GrowingHeap {
    private GrowingHeap() {}

    public static void main(String[] arguments) {
        SoftHeapLimit.start(32 << 20);
        List<byte[]> live = new ArrayList<>();
        while (live.size() < Integer.parseInt(arguments[0])) {
            live.add(new byte[1 << 20]);
        }
        await().forever()
                .until(() -> live.isEmpty()
                        || ManagementFactory.getGarbageCollectorMXBeans().stream()
                                .anyMatch(collector -> collector.getName().equals("MarkSweepCompact")
                                        && collector.getCollectionCount() > 0));
        System.out.println(
                "heap for requests: " + (MachineBudget.ofThisProcess().heapBytes() >> 20) + " MiB");
    }
}
