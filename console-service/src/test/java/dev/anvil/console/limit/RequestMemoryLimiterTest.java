package dev.anvil.console.limit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.console.request.TestRequest;
import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.server.ResponseStatusException;

class RequestMemoryLimiterTest {
    private static final long MIB = 1 << 20;

    private final MemoryAccount account = new MemoryBudget(100 * MIB, 0).open("previews", MemoryArea.HEAP, 12 * MIB);
    private final RequestMemoryLimiter memory = new RequestMemoryLimiter(account);

    private static HttpServletRequest requestOf(String user) {
        HttpServletRequest request = new TestRequest().request();
        RequestMemoryLimiter.setUser(request, () -> user);
        return request;
    }

    @Test
    @RunsIn(Level.CI)
    void aRequestKeepsItsMemoryUntilItEnds() {
        HttpServletRequest first = requestOf("alice");
        HttpServletRequest second = requestOf("bob");
        memory.reserve(first, 4 * MIB);
        memory.reserve(first, 3 * MIB);
        assertThat(account.usedBytes()).isEqualTo(7 * MIB);

        assertThatThrownBy(() -> memory.reserve(second, 6 * MIB)).isInstanceOf(ResponseStatusException.class);
        memory.release(first);
        assertThat(account.usedBytes()).isZero();
        assertThat(memory.tryReserve(second, 9 * MIB)).isTrue();
    }

    @Test
    void onlyFewRequestsWait() throws Exception {
        List<HttpServletRequest> running = List.of(requestOf("alice"), requestOf("bob"));
        running.forEach(request -> memory.reserve(request, 6 * MIB));
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            CompletionService<Boolean> results = new ExecutorCompletionService<>(threads);
            for (int i = 0; i <= RequestMemoryLimiter.MAX_WAITING; i++) {
                HttpServletRequest request = requestOf("user" + i);
                var _ = results.submit(() -> memory.tryReserve(request, 1));
            }
            assertThat(results.take().get()).isFalse();

            running.forEach(memory::release);
            for (int i = 0; i < RequestMemoryLimiter.MAX_WAITING; i++) {
                assertThat(results.take().get()).isTrue();
            }
        }
    }

    @Test
    void oneUserLeavesMemoryForOthers() throws Exception {
        HttpServletRequest largest = requestOf("mallory");
        memory.reserve(largest, 100 * MIB);
        assertThat(account.usedBytes()).isEqualTo(9 * MIB);
        int waiting = RequestMemoryLimiter.shareOf(RequestMemoryLimiter.MAX_WAITING);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            CompletionService<Boolean> results = new ExecutorCompletionService<>(threads);
            for (int i = 0; i <= waiting; i++) {
                var _ = results.submit(() -> memory.tryReserve(requestOf("mallory"), 1));
            }
            assertThat(results.take().get()).isFalse();
            assertThat(memory.tryReserve(requestOf("alice"), 3 * MIB)).isTrue();

            memory.release(largest);
            for (int i = 0; i < waiting; i++) {
                assertThat(results.take().get()).isTrue();
            }
        }
    }

    static final class ListingController {
        @ReservesMemory(mebibytes = 3)
        public void list() {}
    }

    @Test
    void anAnnotatedPageReservesMemoryUntilItsRequestEnds() throws Exception {
        MemoryBudget budget = new MemoryBudget(128 * MIB, 0, ConsoleMemoryLimits.PROCESS_HEAP_BYTES);
        ConsoleMemoryLimits limits = ConsoleMemoryLimits.open(budget);
        TestRequest page = new TestRequest();
        LimitConfiguration.annotatedMemoryReservation(limits)
                .preHandle(page.request(), page.response(), new HandlerMethod(new ListingController(), "list"));
        assertThat(budget.accounts()).extracting(MemoryAccount::usedBytes).containsOnlyOnce(3 * MIB);
        limits.release(page.request());
        assertThat(budget.accounts()).extracting(MemoryAccount::usedBytes).containsOnly(0L);
    }

    /** The smallest heap for which the documentation promises that the console works. */
    @Test
    void allAccountsFitIntoASmallHeap() {
        assertThat(ConsoleMemoryLimits.open(new MemoryBudget(128 * MIB, 0, ConsoleMemoryLimits.PROCESS_HEAP_BYTES)))
                .isNotNull();
    }
}
