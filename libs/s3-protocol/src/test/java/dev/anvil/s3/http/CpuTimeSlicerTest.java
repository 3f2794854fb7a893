package dev.anvil.s3.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class CpuTimeSlicerTest {
    @Test
    void aSingleComputationDoesNotWait() {
        CpuTimeSlicer.Turns turns = new CpuTimeSlicer.Turns(1);
        long now = System.nanoTime();
        for (int i = 0; i < 10; i++) {
            now += 100;
            assertThat(turns.waitAfter(100, now)).isZero();
        }
    }

    @Test
    void computationsShareTheirProcessors() {
        CpuTimeSlicer.Turns turns = new CpuTimeSlicer.Turns(2);
        long now = System.nanoTime() + 100;
        assertThat(List.of(
                        turns.waitAfter(100, now),
                        turns.waitAfter(100, now),
                        turns.waitAfter(100, now),
                        turns.waitAfter(100, now)))
                .containsExactly(0L, 50L, 100L, 150L);
        assertThat(turns.waitAfter(100, now + 1_000)).as("after a pause").isZero();
    }

    @Test
    void otherVirtualThreadsRunDuringLongComputations() throws InterruptedException {
        AtomicBoolean ended = new AtomicBoolean();
        int computations = 2 * Runtime.getRuntime().availableProcessors();
        CountDownLatch started = new CountDownLatch(computations);
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < computations; i++) {
            threads.add(Thread.ofVirtual().start(() -> {
                started.countDown();
                CpuTimeSlicer slice = new CpuTimeSlicer();
                while (!ended.get()) {
                    slice.pauseIfOver();
                }
            }));
        }
        try {
            assertThat(started.await(30, TimeUnit.SECONDS)).isTrue();
            assertThat(Thread.ofVirtual().start(() -> {}).join(Duration.ofSeconds(30)))
                    .isTrue();
        } finally {
            ended.set(true);
        }
        for (Thread thread : threads) {
            thread.join();
        }
    }
}
