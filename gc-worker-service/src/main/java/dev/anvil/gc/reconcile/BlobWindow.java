package dev.anvil.gc.reconcile;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;

/**
 * Limits the blobs that are worked on at once, and starts them in the order of the calls. Ids begin with a time
 * and drives are logs, so callers that follow the ids read each disk from front to back. Thread-safe.
 */
final class BlobWindow {
    /** A large blob is read in stripes, and needs as much memory as this many small ones. */
    private static final int PERMITS_PER_LARGE_BLOB = 8;

    private static final int BYTES_PER_PERMIT = 256 << 10;

    private final Semaphore permits;

    BlobWindow(int largeBlobs) {
        this.permits = new Semaphore(largeBlobs * PERMITS_PER_LARGE_BLOB, true);
    }

    /** Waits until the window has room for a blob of this length. */
    <T> Future<T> start(ExecutorService threads, long length, Callable<T> work) throws InterruptedException {
        int needed = Math.clamp(Math.ceilDiv(length, BYTES_PER_PERMIT), 1, PERMITS_PER_LARGE_BLOB);
        try {
            permits.acquire(needed);
        } catch (InterruptedException e) {
            threads.shutdownNow();
            throw e;
        }
        return threads.submit(() -> {
            try {
                return work.call();
            } finally {
                permits.release(needed);
            }
        });
    }

    /** Returns the result of work that has ended, or throws its exception. */
    static <T> T resultOf(Future<T> work) {
        if (work.state() == Future.State.FAILED) {
            throw work.exceptionNow() instanceof RuntimeException failure
                    ? failure
                    : new IllegalStateException("the work on a blob failed unexpectedly", work.exceptionNow());
        }
        return work.resultNow();
    }
}
