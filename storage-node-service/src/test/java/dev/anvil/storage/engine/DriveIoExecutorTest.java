package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class DriveIoExecutorTest {
    private static final int CALLERS = 200;

    /** Blocks the carrier thread, as reading a file does. Parking would release it. */
    private static int hang(AtomicBoolean hanging, CountDownLatch begun) {
        begun.countDown();
        while (hanging.get()) {
            Thread.onSpinWait();
        }
        return 1;
    }

    @Test
    void writerIsRefusedIfTheLockIsNotReleased() {
        ReentrantLock lock = new ReentrantLock();
        lock.lock();
        try (DriveIoExecutor hung = new DriveIoExecutor("hung", Duration.ofMillis(10))) {
            FutureTask<Integer> writer = new FutureTask<>(() -> hung.write(lock, () -> 1));
            Thread.startVirtualThread(writer);
            assertThatThrownBy(() -> writer.get(20, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(StorageFailure.DriveBusy.class);
        } finally {
            lock.unlock();
        }
    }

    @Test
    void hangingDriveDoesNotBlockOthers() throws Exception {
        AtomicBoolean hanging = new AtomicBoolean(true);
        CountDownLatch begun = new CountDownLatch(1);
        List<Thread> callers = new ArrayList<>();
        try (DriveIoExecutor hung = new DriveIoExecutor("hung", StallDetector.LIMIT);
                DriveIoExecutor healthy = new DriveIoExecutor("healthy", StallDetector.LIMIT)) {
            for (int i = 0; i < CALLERS; i++) {
                callers.add(Thread.startVirtualThread(() -> {
                    var _ = hung.read(() -> hang(hanging, begun));
                }));
            }
            begun.await();
            ReentrantLock lock = new ReentrantLock();
            FutureTask<Integer> other = new FutureTask<>(() -> healthy.read(() -> 2) + healthy.write(lock, () -> 3));
            Thread.startVirtualThread(other);
            assertThat(other.get(20, TimeUnit.SECONDS))
                    .as("another drive is not blocked")
                    .isEqualTo(5);
            FutureTask<Integer> failing = new FutureTask<>(() -> healthy.read(() -> {
                throw new StorageFailure.DriveFull("full");
            }));
            Thread.startVirtualThread(failing);
            assertThatThrownBy(() -> failing.get(20, TimeUnit.SECONDS))
                    .as("an exception of another thread keeps its type")
                    .hasCauseInstanceOf(StorageFailure.DriveFull.class);
            hanging.set(false);
            for (Thread caller : callers) {
                caller.join();
            }
        } finally {
            hanging.set(false);
        }
    }
}
