package dev.anvil.blob;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

class BufferPoolTest {
    private static final int STRIPE = 1 << 20;
    private static final int UNIT = 256 << 10;

    @Test
    void poolSizeIsLimited() {
        BufferPool pool = new BufferPool(256 * 1024);
        byte[] first = pool.acquire(200_000);
        assertThat(first.length).isGreaterThanOrEqualTo(200_000);
        pool.release(first);
        assertThat(pool.acquire(199_999)).isSameAs(first);
        byte[] second = pool.acquire(200_000);
        pool.release(first);
        pool.release(second);
        assertThat(pool.acquire(200_000)).isSameAs(first);
        assertThat(pool.acquire(200_000)).isNotSameAs(second);
        pool.release(new byte[5]);
        assertThat(pool.acquire(1)).hasSize(4096);
    }

    @Test
    void aLowerLimitDropsArrays() {
        BufferPool pool = new BufferPool(4 * UNIT);
        List.of(new byte[UNIT], new byte[UNIT], new byte[2 * UNIT]).forEach(pool::release);
        pool.limitTo(0);
        pool.release(new byte[UNIT]);
        assertThat(pool.keptBytes()).isZero();
        pool.limitTo(UNIT);
        pool.release(new byte[UNIT]);
        assertThat(pool.keptBytes()).isEqualTo(UNIT);
    }

    @Test
    void readsReplaceUnusedBuffersOfWrites() {
        BufferPool pool = new BufferPool(4 * STRIPE);
        List<byte[]> stripes = taken(pool, 4, STRIPE);
        stripes.forEach(pool::release);
        List<byte[]> units = taken(pool, 8, UNIT);
        units.forEach(pool::release);
        assertThat(taken(pool, 8, UNIT)).containsExactlyInAnyOrderElementsOf(units);
        assertThat(taken(pool, 4, STRIPE)).filteredOn(stripes::contains).hasSize(2);
    }

    @Test
    void frequentlyUsedBuffersAreKept() {
        BufferPool pool = new BufferPool(2 * STRIPE);
        byte[] late = pool.acquire(UNIT);
        List<byte[]> stripes = taken(pool, 2, STRIPE);
        stripes.forEach(pool::release);
        pool.release(late);
        assertThat(taken(pool, 2, STRIPE)).containsExactlyInAnyOrderElementsOf(stripes);
        assertThat(pool.acquire(UNIT)).isNotSameAs(late);
    }

    @Test
    @RunsIn(Level.CI)
    void poolSizeIsLimitedWithManyThreads() throws Exception {
        long seed = Seed.value();
        BufferPool pool = new BufferPool(8 * STRIPE);
        List<Future<?>> users = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
            for (int user = 0; user < 4; user++) {
                SplittableRandom random = new SplittableRandom(seed + user);
                users.add(threads.submit(() -> {
                    for (int i = 0; i < 2_000; i++) {
                        taken(pool, 1 + random.nextInt(12), random.nextBoolean() ? UNIT : STRIPE)
                                .forEach(pool::release);
                    }
                }));
            }
        }
        for (Future<?> user : users) {
            user.get();
        }
        assertThat(pool.keptBytes()).as("seed %d", seed).isBetween(0L, 8L * STRIPE);
        long kept = pool.keptBytes();
        int stripes = found(pool, STRIPE);
        int units = found(pool, UNIT);
        assertThat((long) stripes * STRIPE + (long) units * UNIT).isEqualTo(kept);
        assertThat(pool.keptBytes()).isZero();
    }

    /** Returns how many buffers of the pool are reused. */
    private static int found(BufferPool pool, int size) {
        int found = 0;
        for (long before = pool.keptBytes(); ; before = pool.keptBytes()) {
            pool.acquire(size);
            if (pool.keptBytes() == before) {
                return found;
            }
            found++;
        }
    }

    private static List<byte[]> taken(BufferPool pool, int count, int length) {
        List<byte[]> taken = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            taken.add(pool.acquire(length));
        }
        return taken;
    }
}
