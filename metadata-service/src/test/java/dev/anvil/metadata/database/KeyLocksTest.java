package dev.anvil.metadata.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.runtime.database.PrimaryWait;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.dao.CannotAcquireLockException;

class KeyLocksTest {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final int CHANGES = 50;

    private final ChangedKey key = new ChangedKey(BucketId.create(), new ObjectKey("k"));
    private final ChangedKey other = new ChangedKey(key.bucket(), new ObjectKey("other"));

    @Test
    void changesOfOneKeyDoNotOverlap() throws InterruptedException {
        KeyLocks locks = new KeyLocks(LONG, PrimaryWait.NONE);
        AtomicInteger running = new AtomicInteger();
        AtomicInteger alone = new AtomicInteger();
        CountDownLatch ended = new CountDownLatch(CHANGES);
        for (int i = 0; i < CHANGES; i++) {
            Thread.startVirtualThread(() -> {
                locks.exclusive(key, () -> {
                    if (running.incrementAndGet() == 1) {
                        alone.incrementAndGet();
                    }
                    Thread.yield();
                    return running.decrementAndGet();
                });
                ended.countDown();
            });
        }
        assertThat(ended.await(LONG.toSeconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(alone).hasValue(CHANGES);
        assertThat(locks.size()).as("remaining locks").isZero();
    }

    @Test
    void onlyChangesOfTheSameKeyWait() throws InterruptedException {
        KeyLocks locks = new KeyLocks(Duration.ofMillis(1), PrimaryWait.NONE);
        CountDownLatch started = new CountDownLatch(1);
        CountDownLatch end = new CountDownLatch(1);
        Thread part = Thread.startVirtualThread(() -> locks.shared(key, () -> {
            started.countDown();
            return await(end);
        }));
        assertThat(await(started)).isTrue();

        assertThat(locks.exclusive(other, () -> "changed")).isEqualTo("changed");
        assertThat(locks.shared(key, () -> "another part")).isEqualTo("another part");
        assertThatThrownBy(() -> locks.exclusive(key, () -> "changed")).isInstanceOf(CannotAcquireLockException.class);
        end.countDown();
        part.join();
        assertThat(locks.exclusive(key, () -> "changed")).isEqualTo("changed");
        assertThat(locks.size()).as("remaining locks").isZero();
    }

    @Test
    void aChangeOutwaitsAFailoverThatDelaysTheOneBeforeIt() {
        CountDownLatch started = new CountDownLatch(1);
        CountDownLatch failover = new CountDownLatch(2);
        CountDownLatch ended = new CountDownLatch(1);
        KeyLocks locks = new KeyLocks(Duration.ofMillis(1), () -> {
            failover.countDown();
            return failover.getCount() == 0 && await(ended) ? 2 : 1;
        });
        Thread.startVirtualThread(() -> {
            locks.exclusive(key, () -> {
                started.countDown();
                return await(failover);
            });
            ended.countDown();
        });
        assertThat(await(started)).isTrue();

        assertThat(locks.exclusive(key, () -> "changed")).isEqualTo("changed");
    }

    private static boolean await(CountDownLatch latch) {
        try {
            return latch.await(LONG.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
