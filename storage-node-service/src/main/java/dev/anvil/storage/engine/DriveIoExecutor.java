package dev.anvil.storage.engine;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Isolates drives from each other, so that one that hangs does not block the others. A virtual thread that waits for a
 * disk pins its carrier thread, and there are only as many carriers as cores: two reads of a hung drive would block a
 * node with two cores. Therefore calls run directly on the virtual thread only while at least one carrier stays free;
 * other calls run on platform threads of their drive, while the virtual thread waits without a carrier. Reads and
 * writes use separate threads, because writes wait for each other.
 */
final class DriveIoExecutor implements AutoCloseable {
    private static final int READERS = 16;
    private static final int WRITERS = 2;
    private static final int MAX_WAITING = 4_096;
    private static final long IDLE_SECONDS = 30;

    /** Shared by all drives of the process, as are the carriers. */
    private static final Semaphore CARRIER_PERMITS = new Semaphore(carriers() - 1);

    private final String drive;
    private final Duration maxLockWait;
    private final ThreadPoolExecutor readers;
    private final ThreadPoolExecutor writers;

    DriveIoExecutor(String drive, Duration maxLockWait) {
        this.drive = drive;
        this.maxLockWait = maxLockWait;
        this.readers = threads(READERS, MAX_WAITING, "read-" + drive);
        this.writers = threads(WRITERS, MAX_WAITING, "write-" + drive);
    }

    private static int carriers() {
        return Integer.getInteger(
                "jdk.virtualThreadScheduler.parallelism", Runtime.getRuntime().availableProcessors());
    }

    private static ThreadPoolExecutor threads(int count, int maxWaiting, String name) {
        ThreadFactory factory = Thread.ofPlatform().daemon().name(name + "-", 1).factory();
        ThreadPoolExecutor threads = new ThreadPoolExecutor(
                count, count, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(maxWaiting), factory);
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    /** Returns a thread that works in order. Its queue has room for more than a {@link RunWriter} can submit. */
    Executor newRunThread(int maxOpenShards) {
        return threads(1, MAX_WAITING + maxOpenShards, "runs-" + drive);
    }

    <T> T read(Supplier<T> call) {
        if (tryStayOnCarrier()) {
            return callDirectly(call);
        }
        return callOn(readers, call);
    }

    /**
     * Runs the call while holding the lock, for which a virtual thread waits without a carrier.
     *
     * @throws StorageFailure.DriveBusy if the lock is not released in time, for example by a write that hangs
     */
    <T> T write(ReentrantLock lock, Supplier<T> call) {
        long deadline = System.nanoTime() + maxLockWait.toNanos();
        acquire(lock, deadline);
        try {
            if (tryStayOnCarrier()) {
                return callDirectly(call);
            }
        } finally {
            lock.unlock();
        }
        return callOn(writers, () -> {
            acquire(lock, deadline);
            try {
                return call.get();
            } finally {
                lock.unlock();
            }
        });
    }

    private void acquire(ReentrantLock lock, long deadline) {
        try {
            if (!lock.tryLock(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                throw new StorageFailure.DriveBusy("drive " + drive + " has not completed earlier writes within "
                        + maxLockWait.toMillis() + " ms");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new StorageFailure.DriveBusy("the wait for drive " + drive + " was interrupted");
        }
    }

    private static boolean tryStayOnCarrier() {
        return !Thread.currentThread().isVirtual() || CARRIER_PERMITS.tryAcquire();
    }

    private static <T> T callDirectly(Supplier<T> call) {
        try {
            return call.get();
        } finally {
            if (Thread.currentThread().isVirtual()) {
                CARRIER_PERMITS.release();
            }
        }
    }

    private <T> T callOn(ThreadPoolExecutor threads, Supplier<T> call) {
        try {
            return CompletableFuture.supplyAsync(call, threads).join();
        } catch (RejectedExecutionException _) {
            throw new StorageFailure.DriveBusy(MAX_WAITING + " calls are waiting for drive " + drive + " already");
        } catch (CompletionException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e;
        }
    }

    @Override
    public void close() {
        readers.shutdown();
        writers.shutdown();
    }
}
