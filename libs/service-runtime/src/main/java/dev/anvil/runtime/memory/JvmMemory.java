package dev.anvil.runtime.memory;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/** The limits of the memory of this JVM, as its options set them. */
final class JvmMemory {
    private JvmMemory() {}

    /** The memory of the machine or its container. The launcher passes {@code ANVIL_MEMORY} as {@code MaxRAM}. */
    static long machineBytes() {
        return isGiven("-XX:MaxRAM=")
                ? option("MaxRAM")
                : ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getTotalMemorySize();
    }

    static boolean isGiven(String prefix) {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(argument -> argument.startsWith(prefix));
    }

    static long minHeapBytes() {
        return option("MinHeapSize");
    }

    static long maxHeapBytes() {
        return option("MaxHeapSize");
    }

    static long option(String name) {
        return Long.parseLong(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .getVMOption(name)
                .getValue());
    }
}
