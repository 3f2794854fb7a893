package dev.anvil.gateway.operation.body;

import java.io.IOException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Computes one digest on a virtual thread, which receives blocks in order through a bounded queue. */
final class DigestThread {
    /** The number of blocks is limited already; this limits the chunk boundaries between them. */
    private static final int MAX_QUEUED = 64;

    sealed interface Event permits DigestBlock, ChunkEnd, End {}

    record ChunkEnd(String signature) implements Event {}

    record End() implements Event {}

    private final BlockingQueue<Event> queue = new ArrayBlockingQueue<>(MAX_QUEUED);
    /** The number of blocks that may wait for batching: all except the one that is being filled and one spare. */
    private static final int MAX_BATCHED_BLOCKS = ParallelDigests.BLOCKS - 2;

    /** The number of blocks that are not processed yet. */
    private final AtomicInteger pending = new AtomicInteger();

    private volatile boolean ending;

    private final CountDownLatch ended = new CountDownLatch(1);
    private final Digest digest;
    private final Thread thread;
    private volatile @Nullable RuntimeException failure;

    private DigestThread(Digest digest) {
        this.digest = digest;
        this.thread = Thread.ofVirtual().name("digest").unstarted(this::run);
    }

    static DigestThread start(Digest digest) {
        DigestThread started = new DigestThread(digest);
        started.thread.start();
        return started;
    }

    void put(Event event) throws IOException {
        rethrow();
        try {
            switch (event) {
                case DigestBlock _ -> pending.incrementAndGet();
                case ChunkEnd _ -> {}
                case End _ -> ending = true;
            }
            queue.put(event);
            stopBatchingIfDue();
        } catch (InterruptedException _) {
            throw ParallelDigests.interrupted();
        }
    }

    void awaitEnd() throws IOException {
        try {
            ended.await();
        } catch (InterruptedException _) {
            throw ParallelDigests.interrupted();
        }
        rethrow();
    }

    void stop() {
        thread.interrupt();
    }

    private void rethrow() {
        RuntimeException thrown = failure;
        if (thrown != null) {
            throw thrown;
        }
    }

    private void run() {
        try {
            while (handle(queue.take())) {
                // Runs until the end of the body or until it is stopped.
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            ended.countDown();
        }
    }

    /**
     * After a failure, events are still consumed so that the sender does not block. Returns whether more events follow.
     */
    private boolean handle(Event event) {
        switch (event) {
            case DigestBlock block -> {
                try {
                    runUnlessFailed(() -> {
                        digest.allowBatching();
                        stopBatchingIfDue();
                        block.feed(digest);
                    });
                } finally {
                    pending.decrementAndGet();
                    block.release();
                }
            }
            case ChunkEnd end -> runUnlessFailed(() -> digest.endChunk(end.signature()));
            case End _ -> {
                return false;
            }
        }
        return true;
    }

    private void stopBatchingIfDue() {
        if (ending || pending.get() > MAX_BATCHED_BLOCKS) {
            digest.stopBatching();
        }
    }

    private void runUnlessFailed(Runnable step) {
        if (failure == null) {
            try {
                step.run();
            } catch (RuntimeException e) {
                failure = e;
            } catch (Throwable e) {
                // Without this, an Error would leave the digest incomplete and the sender waiting.
                failure = new IllegalStateException("cannot compute a digest", e);
            }
        }
    }
}
