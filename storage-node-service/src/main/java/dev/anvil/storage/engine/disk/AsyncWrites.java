package dev.anvil.storage.engine.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * Asynchronous writes of whole blocks to one file. They never overlap, so their order does not matter. Guarded by its
 * owner, except for the returned futures.
 */
final class AsyncWrites {
    /** Two writes keep the drive busy while the completion of one is being processed. */
    private static final int MAX_CONCURRENT_WRITES = 2;

    /** Uses at most {@link #MAX_CONCURRENT_WRITES} threads per drive, and none while there are no writes. */
    private static final Executor EXECUTOR = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("write-behind-", 1).factory());

    private final DirectWriter direct;
    private final StagingBuffers staging;
    private final Deque<CompletableFuture<Void>> running = new ArrayDeque<>();

    AsyncWrites(DirectWriter direct, StagingBuffers staging) {
        this.direct = direct;
        this.staging = staging;
    }

    /**
     * Takes ownership of the buffer. Blocks while the maximum number of writes is running.
     *
     * @throws IOException if an earlier write failed
     */
    void write(long position, ByteBuffer blocks) throws IOException {
        while (running.size() >= MAX_CONCURRENT_WRITES) {
            await(running.remove());
        }
        running.add(CompletableFuture.runAsync(() -> writeNow(position, blocks), EXECUTOR));
    }

    /** Completes when all writes that were submitted so far are in the file. */
    CompletableFuture<Void> all() {
        return CompletableFuture.allOf(running.toArray(new CompletableFuture<?>[0]));
    }

    static void await(CompletableFuture<Void> writes) throws IOException {
        try {
            writes.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof UncheckedIOException failure) {
                throw failure.getCause();
            }
            throw e;
        }
    }

    private void writeNow(long position, ByteBuffer blocks) {
        try {
            direct.write(position, blocks);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            staging.release(blocks);
        }
    }
}
