package dev.anvil.gateway.backend.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RefreshingCacheTest {
    private final Map<String, String> source = new HashMap<>(Map.of("a", "1"));
    private Runnable duringQuery = () -> {};
    private boolean unavailable;
    private int queries;
    private long nanos;
    private final MemoryAccount memory = new MemoryBudget(1 << 30, 1 << 30).open("values", MemoryArea.HEAP, 10);
    private final RefreshingCache<String, String> cache = new RefreshingCache<>(
            new CacheSettings(Duration.ofSeconds(3), Duration.ofMinutes(15)),
            memory,
            String::length,
            () -> nanos,
            this::ask);

    @Test
    void usesAFreshEntry() {
        for (int i = 0; i < 10; i++) {
            assertThat(cache.find("a")).contains("1");
        }
        assertThat(queries).isEqualTo(1);
    }

    @Test
    void passesOnWhyThereIsNoPrimary() {
        ServiceFailure noPrimary = RefusalReason.NO_PRIMARY.failure();
        duringQuery = () -> {
            throw noPrimary;
        };
        assertThatThrownBy(() -> cache.find("a")).isSameAs(noPrimary);
    }

    @Test
    void refreshesAnOldEntry() {
        cache.find("a");
        source.put("a", "2");
        pass(Duration.ofSeconds(3));
        assertThat(cache.find("a")).contains("2");
        assertThat(queries).isEqualTo(2);
    }

    @Test
    void unchangedEntryStaysTheSameObject() {
        String first = cache.find("a").orElseThrow();
        source.put("a", String.valueOf(1));
        pass(Duration.ofSeconds(3));
        assertThat(cache.find("a").orElseThrow()).isSameAs(first);
        assertThat(queries).isEqualTo(2);
    }

    @Test
    void removesInvalidatedEntries() {
        cache.find("a");
        source.put("a", "2");
        cache.invalidate("a");
        assertThat(cache.find("a")).contains("2");
    }

    @Test
    void removesEntriesWithMatchingValues() {
        source.put("b", "2");
        cache.find("a");
        cache.find("b");
        cache.invalidateIf("1"::equals);
        source.put("a", "3");
        source.put("b", "3");
        assertThat(cache.find("a")).contains("3");
        assertThat(cache.find("b")).contains("2");
    }

    @Test
    void refreshesAllEntriesAfterAnInterruptedFeed() {
        cache.find("a");
        source.put("a", "2");
        cache.markAllStale();
        assertThat(cache.find("a")).contains("2");
        cache.find("a");
        assertThat(queries).isEqualTo(2);
    }

    @Test
    void answerThatArrivesDuringAChangeIsNotCached() {
        duringQuery = () -> {
            source.put("a", "2");
            cache.invalidate("a");
        };
        assertThat(cache.find("a")).contains("1");
        assertThat(cache.find("a")).contains("2");
    }

    /** The outdated answer has not been stored yet when the entries are removed. */
    @Test
    void answerThatArrivesDuringAChangeOfMatchingValuesIsNotCached() {
        duringQuery = () -> {
            source.put("a", "2");
            cache.invalidateIf("1"::equals);
        };
        assertThat(cache.find("a")).contains("1");
        assertThat(cache.find("a")).contains("2");
    }

    @Test
    void doesNotCacheMissingEntries() {
        assertThat(cache.find("b")).isEmpty();
        source.put("b", "1");
        assertThat(cache.find("b")).contains("1");
        source.remove("b");
        pass(Duration.ofSeconds(3));
        assertThat(cache.find("b")).isEmpty();
        assertThat(cache.find("b")).isEmpty();
    }

    @Test
    void usesEntriesDuringAnOutageForALimitedTime() {
        cache.find("a");
        unavailable = true;
        cache.markAllStale();
        assertThat(cache.find("a")).contains("1");
        pass(Duration.ofMinutes(14));
        assertThat(cache.find("a")).contains("1");
        pass(Duration.ofMinutes(1));
        assertThatThrownBy(() -> cache.find("a")).isInstanceOf(ServiceFailure.class);
    }

    @Test
    void countsEachLookUpByItsResult() {
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        cache.statistics().bindTo(meters, "values");
        cache.find("a");
        cache.find("a");
        pass(Duration.ofSeconds(3));
        cache.find("a");
        unavailable = true;
        cache.markAllStale();
        for (int i = 0; i < 3; i++) {
            cache.find("a");
        }
        assertThat(meters.get("anvil.cache.lookups").functionCounters())
                .map(counter -> counter.getId().getTag("result") + "=" + (int) counter.count())
                .containsExactlyInAnyOrder("hit=1", "miss=2", "stale=3");
    }

    @Test
    void retriesPeriodicallyDuringAnOutage() {
        cache.find("a");
        unavailable = true;
        cache.markAllStale();
        for (int i = 0; i < 100; i++) {
            cache.find("a");
            pass(Duration.ofMillis(100));
        }
        assertThat(queries).isBetween(9, 13);
        unavailable = false;
        source.put("a", "2");
        pass(Duration.ofSeconds(1));
        assertThat(cache.find("a")).contains("2");
    }

    private void pass(Duration time) {
        nanos += time.toNanos();
    }

    private Optional<String> ask(String key) {
        queries++;
        Optional<String> found = Optional.ofNullable(source.get(key));
        Runnable during = duringQuery;
        duringQuery = () -> {};
        during.run();
        if (unavailable) {
            throw new ServiceFailure(ServiceFailure.Kind.UNAVAILABLE, "UNAVAILABLE", "the catalogue is unavailable");
        }
        return found;
    }
}
