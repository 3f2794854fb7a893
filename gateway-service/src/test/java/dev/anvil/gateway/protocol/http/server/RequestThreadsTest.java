package dev.anvil.gateway.protocol.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RequestThreadsTest {
    private static final int BATCH = 4;

    /** Stands for the scheduler: a thread that was started begins to run only with a permit. */
    private final Semaphore carriers = new Semaphore(0);

    private final RequestThreads threads = new RequestThreads(
            BATCH,
            task -> Thread.ofVirtual().unstarted(() -> {
                carriers.acquireUninterruptibly();
                task.run();
            }));

    private final List<String> begun = new CopyOnWriteArrayList<>();

    @Test
    void requestOfAnotherAddressIsInTheNextBatchOfAFlood() {
        for (int i = 0; i < 100; i++) {
            threads.start(() -> "flood", () -> begun.add("flood"));
        }
        threads.start(() -> "honest", () -> begun.add("honest"));

        runBatch();
        assertThat(begun).containsOnly("flood");
        runBatch();
        assertThat(begun).containsOnlyOnce("honest");

        carriers.release(100);
        await().until(() -> begun.size() == 101);
    }

    @Test
    void onlyARequestThatStillWaitsCanBeWithdrawn() {
        List<RequestThreads.Queued> queued = IntStream.range(0, BATCH + 2)
                .mapToObj(i -> threads.start(() -> "client", () -> begun.add("request " + i)))
                .filter(Objects::nonNull)
                .toList();

        assertThat(queued.getFirst().withdraw()).isTrue();
        carriers.release(100);

        await().until(() -> begun.contains("request " + (BATCH + 1)));
        assertThat(queued.getLast().withdraw()).isFalse();
        assertThat(begun).doesNotContain("request " + BATCH);
    }

    private void runBatch() {
        int before = begun.size();
        await("exactly one batch has started").until(() -> carriers.getQueueLength() == BATCH);
        carriers.release(BATCH);
        await().until(() -> begun.size() == before + BATCH);
    }

    @Test
    void requestsThatBlockDoNotHoldOthersBack() {
        Semaphore ends = new Semaphore(0);
        carriers.release(100);
        for (int i = 0; i < 100; i++) {
            threads.start(() -> "client", ends::acquireUninterruptibly);
        }

        await().until(() -> ends.getQueueLength() == 100);
        ends.release(100);
    }

    @Test
    void noRequestOfConcurrentEventLoopsIsLeftWaiting() {
        RequestThreads real = new RequestThreads(BATCH, Thread.ofVirtual().factory());
        AtomicInteger served = new AtomicInteger();

        IntStream.range(0, 20_000).parallel().forEach(i -> real.start(() -> "a" + i % 3, served::incrementAndGet));

        await().until(() -> served.get() == 20_000);
    }
}
