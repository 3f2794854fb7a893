package dev.anvil.storage.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import org.junit.jupiter.api.Test;

class ReadBufferPoolTest {
    @Test
    void emptiedPoolReturnsItsMemory() {
        MemoryBudget budget = MemoryBudget.ofThisProcess();
        MemoryAccount account = budget.open("buffers", MemoryArea.DIRECT, 1 << 20);
        readOneRecord(new ReadBufferPool(account));
        assertThat(account.usedBytes()).isPositive();

        budget.emptyPools();

        await().untilAsserted(() -> {
            System.gc();
            assertThat(account.usedBytes()).isZero();
        });
    }

    private static void readOneRecord(ReadBufferPool pool) {
        try (ReadBufferPool.PooledBuffer buffer = pool.newBuffer()) {
            assertThat(buffer.take(100).isDirect()).isTrue();
        }
    }
}
