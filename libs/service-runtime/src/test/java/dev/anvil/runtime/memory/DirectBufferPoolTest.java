package dev.anvil.runtime.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Test;

class DirectBufferPoolTest {
    @Test
    void emptiedPoolReturnsItsMemory() {
        MemoryBudget budget = MemoryBudget.ofThisProcess();
        MemoryAccount account = budget.open("buffers", MemoryArea.DIRECT, 1 << 20);
        readOneRecord(new DirectBufferPool(account));
        assertThat(account.usedBytes()).isPositive();

        budget.emptyPools();

        await().untilAsserted(() -> {
            System.gc();
            assertThat(account.usedBytes()).isZero();
        });
    }

    private static void readOneRecord(DirectBufferPool pool) {
        try (DirectBufferPool.PooledBuffer buffer = pool.newBuffer()) {
            assertThat(buffer.take(100).isDirect()).isTrue();
        }
    }
}
