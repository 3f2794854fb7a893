package dev.anvil.gateway.memory;

import dev.anvil.gateway.security.admission.ClientMemory;
import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;

/** Memory whose limits do not matter for a test. */
public final class LargeMemory {
    private LargeMemory() {}

    public static ClientMemory withPermits(int permits) {
        return new ClientMemory(1 << 30, permits, permits);
    }

    public static MemoryAccount account() {
        return new MemoryBudget(1 << 30, 1 << 30).openShare("test", MemoryArea.HEAP, 10);
    }
}
