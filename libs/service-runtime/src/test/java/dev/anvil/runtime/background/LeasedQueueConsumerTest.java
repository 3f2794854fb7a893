package dev.anvil.runtime.background;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class LeasedQueueConsumerTest {
    private final BlockingQueue<Integer> limits = new LinkedBlockingQueue<>();

    /** Returns an item for each free permit and remembers how many were free. */
    private final LeasedQueueConsumer.Queue<Integer> fullQueue = (limit, _) -> {
        limits.add(limit);
        return List.of(1, 2, 3).subList(0, limit);
    };

    @Test
    void leasesOnlyForFreePermits() throws InterruptedException {
        CountDownLatch end = new CountDownLatch(1);
        LeasedQueueConsumer<Integer> consumer = new LeasedQueueConsumer<>(
                "test",
                3,
                fullQueue,
                item -> {
                    if (item > 1) {
                        await(end);
                    }
                },
                Object::toString);
        assertThat(consumer.run()).isPositive();
        // Waits for the permit of the first item, because the other two are occupied.
        consumer.run();
        assertThat(limits).containsExactly(3, 1);
        end.countDown();
    }

    @Test
    void failuresReleaseTheirPermits() throws InterruptedException {
        LeasedQueueConsumer<Integer> consumer = new LeasedQueueConsumer<>(
                "test",
                1,
                fullQueue,
                _ -> {
                    throw new IllegalStateException("no connection");
                },
                Object::toString);
        consumer.run();
        consumer.run();
        LeasedQueueConsumer<Integer> withoutQueue = new LeasedQueueConsumer<>(
                "test",
                1,
                (_, _) -> {
                    throw new IllegalStateException("no queue");
                },
                _ -> {},
                Object::toString);
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(withoutQueue::run).hasMessage("no queue");
        }
    }

    @Test
    void theAttemptAfterAFailureDoesNotWaitForItems() throws InterruptedException {
        List<Boolean> waits = new CopyOnWriteArrayList<>();
        LeasedQueueConsumer.Queue<Integer> failingOnce = (_, mayWait) -> {
            waits.add(mayWait);
            if (waits.size() == 1) {
                throw new IllegalStateException("no primary");
            }
            return List.of();
        };
        LeasedQueueConsumer<Integer> consumer =
                new LeasedQueueConsumer<>("test", 1, failingOnce, _ -> {}, Object::toString);

        assertThatThrownBy(consumer::run).hasMessage("no primary");
        consumer.run();
        consumer.run();

        assertThat(waits).containsExactly(true, false, true);
    }

    @Test
    void zeroPermitsDisableTheWork() throws InterruptedException {
        assertThat(new LeasedQueueConsumer<>("test", 0, fullQueue, _ -> {}, Object::toString).run())
                .isEqualTo(Duration.ZERO);
        assertThat(limits).isEmpty();
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
