package dev.anvil.runtime.memory;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;

/** The limits of the memory of this JVM, as its options set them. */
final class JvmMemory {
    private JvmMemory() {}

    /** The heap that clients share. It is less than the maximum if the rest is meant for lists of segments. */
    static long heapBytes() {
        Long usualMib = Long.getLong("anvil.usual-heap-mib");
        boolean fixed = ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(argument -> argument.startsWith("-Xmx") || argument.startsWith("-XX:MaxHeapSize="));
        return usualMib == null || fixed ? maxHeapBytes() : Math.min(usualMib << 20, maxHeapBytes());
    }

    static long minHeapBytes() {
        return option("MinHeapSize");
    }

    static long maxHeapBytes() {
        return option("MaxHeapSize");
    }

    /** Without the option, the JVM allows as much memory for buffers outside of the heap as for the heap. */
    static long directBytes() {
        long configured = option("MaxDirectMemorySize");
        return configured > 0 ? configured : maxHeapBytes();
    }

    private static long option(String name) {
        return Long.parseLong(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .getVMOption(name)
                .getValue());
    }
}
