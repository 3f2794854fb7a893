package dev.anvil.runtime.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.benmanes.caffeine.cache.Cache;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
    private static final long MIB = 1L << 20;

    private final MemoryBudget budget = new MemoryBudget(400 * MIB, 100 * MIB);

    @Test
    void anAccountRefusesReservationsBeyondItsLimit() {
        MemoryAccount account = budget.open("documents", MemoryArea.HEAP, 10 * MIB);

        assertThat(account.tryReserve(6 * MIB)).isTrue();
        assertThat(account.tryReserve(5 * MIB)).isFalse();
        assertThat(account.tryReserve(Long.MAX_VALUE)).isFalse();
        assertThat(account.usedBytes()).isEqualTo(6 * MIB);
        account.release(6 * MIB);
        assertThat(account.tryReserve(10 * MIB)).isTrue();
    }

    @Test
    void poolsBorrowOnlyWhatTheAccountsOfAllServicesDoNotUse() {
        // Clients can use 236 MiB.
        MemoryAccount requests = budget.forAnotherService().openShare("requests", MemoryArea.HEAP, 100);
        AtomicLong small = new AtomicLong();
        AtomicLong large = new AtomicLong();
        budget.openBorrowing("small", 20 * MIB, small::get, small::set);
        budget.openBorrowing("large", 60 * MIB, large::get, large::set);
        budget.requireSufficientMemory();

        budget.limitBorrowers();
        assertThat(budget.accounts()).extracting(MemoryAccount::usedBytes).containsExactly(60 * MIB, 20 * MIB);
        assertThat(requests.tryReserve(196 * MIB)).isTrue();
        budget.limitBorrowers();
        assertThat(budget.accounts()).extracting(MemoryAccount::usedBytes).containsExactly(30 * MIB, 10 * MIB);
        assertThat(requests.tryReserve(40 * MIB)).isTrue();
        budget.limitBorrowers();
        assertThat(budget.accounts()).extracting(MemoryAccount::usedBytes).containsExactly(0L, 0L);
    }

    @Test
    void aCacheEvictsEntriesByTheirSize() {
        MemoryAccount account = budget.open("settings", MemoryArea.HEAP, 1000);
        Cache<Integer, String> cache = account.cache((_, value) -> value.length(), options -> options);

        for (int i = 0; i < 100; i++) {
            cache.put(i, "x".repeat(100));
        }

        assertThat(account.usedBytes()).isPositive().isLessThanOrEqualTo(1000);
        assertThat(cache.estimatedSize()).isLessThanOrEqualTo(10);
    }

    @Test
    void sharesOfAllServicesFitIntoTheMemory() {
        budget.openShare("requests", MemoryArea.HEAP, 75);
        budget.forAnotherService().openShare("caches", MemoryArea.HEAP, 25);

        assertThatCode(budget::requireSufficientMemory).doesNotThrowAnyException();
    }

    @Test
    void accountsOfAllServicesBeyondTheMemoryAreRefusedWithTheNeededSize() {
        budget.open("requests", MemoryArea.HEAP, 300 * MIB);
        budget.forAnotherService().openShare("caches", MemoryArea.HEAP, 25);

        assertThatThrownBy(budget::requireSufficientMemory)
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining("-Xmx is 400 MiB")
                .hasMessageContaining("give at least 619 MiB")
                .hasMessageContaining("59 MiB for caches, 300 MiB for requests");
        MemoryBudget larger = new MemoryBudget(619 * MIB, 100 * MIB);
        larger.open("requests", MemoryArea.HEAP, 300 * MIB);
        larger.openShare("caches", MemoryArea.HEAP, 25);
        assertThatCode(larger::requireSufficientMemory).doesNotThrowAnyException();
    }

    @Test
    void twoAccountsCannotHaveTheSameName() {
        budget.open("requests", MemoryArea.HEAP, MIB);

        assertThatThrownBy(() -> budget.open("requests", MemoryArea.HEAP, MIB))
                .isInstanceOf(IllegalStateException.class);
    }
}
