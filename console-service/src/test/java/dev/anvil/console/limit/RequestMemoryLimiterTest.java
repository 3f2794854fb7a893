package dev.anvil.console.limit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.console.request.TestRequest;
import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import jakarta.servlet.http.HttpServletRequest;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.springframework.web.server.ResponseStatusException;

class RequestMemoryLimiterTest {
    private static final long MIB = 1 << 20;

    private final MemoryAccount account = new MemoryBudget(100 * MIB, 0).open("previews", MemoryArea.HEAP, 10 * MIB);
    private final RequestMemoryLimiter memory = new RequestMemoryLimiter(account);
    private final HttpServletRequest first = new TestRequest().request();
    private final HttpServletRequest second = new TestRequest().request();

    @Test
    void aRequestKeepsItsMemoryUntilItEnds() {
        memory.reserve(first, 4 * MIB);
        memory.reserve(first, 3 * MIB);

        assertThat(account.usedBytes()).isEqualTo(7 * MIB);
        assertThatThrownBy(() -> memory.reserve(second, 4 * MIB)).isInstanceOf(ResponseStatusException.class);
        memory.release(first);
        assertThat(account.usedBytes()).isZero();
        assertThat(memory.tryReserve(second, 4 * MIB)).isTrue();
    }

    @Test
    void onlyFewRequestsWait() throws Exception {
        memory.reserve(first, 10 * MIB);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            CompletionService<Boolean> results = new ExecutorCompletionService<>(threads);
            for (int i = 0; i <= RequestMemoryLimiter.MAX_WAITING; i++) {
                var _ = results.submit(() -> memory.tryReserve(new TestRequest().request(), 1));
            }

            assertThat(results.take().get()).isFalse();
            memory.release(first);
            for (int i = 0; i < RequestMemoryLimiter.MAX_WAITING; i++) {
                assertThat(results.take().get()).isTrue();
            }
        }
    }

    @Test
    void aLargeRequestGetsAllMemory() {
        assertThat(memory.tryReserve(first, 100 * MIB)).isTrue();
        assertThat(account.usedBytes()).isEqualTo(10 * MIB);
    }

    /** The smallest heap for which the documentation promises that the console works. */
    @Test
    void allAccountsFitIntoASmallHeap() {
        assertThat(ConsoleMemoryLimits.open(new MemoryBudget(128 * MIB, 0, ConsoleMemoryLimits.PROCESS_HEAP_BYTES)))
                .isNotNull();
    }
}
