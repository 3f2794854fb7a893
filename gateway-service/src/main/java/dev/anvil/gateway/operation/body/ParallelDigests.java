package dev.anvil.gateway.operation.body;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Computes digests while the body is read. MD5 alone is slower than all other steps of an upload, and together
 * with SHA-256 on one thread it would halve the speed, so each digest has a thread of its own.
 *
 * <p>The bytes are copied to blocks that all digests share; a block is reused when the slowest digest has processed it.
 * The fixed number of {@link #BLOCKS} limits the memory and slows the reader down if a digest is slower. Together the
 * blocks are larger than a stripe, so that MD5 computations of several uploads can be batched while stripes are
 * written.
 */
final class ParallelDigests implements DigestPipeline {
    static final int BLOCKS = 12;

    private final BodyBufferPool pool;
    private final List<DigestThread> threads;
    private final Semaphore freeBlocks = new Semaphore(BLOCKS);
    private @Nullable DigestBlock currentBlock;

    ParallelDigests(BodyBufferPool pool, List<Digest> digests) {
        this.pool = pool;
        List<DigestThread> started = new ArrayList<>();
        for (Digest digest : digests) {
            started.add(DigestThread.start(digest));
        }
        this.threads = List.copyOf(started);
    }

    @Override
    public void update(byte[] bytes, int offset, int length) throws IOException {
        int position = offset;
        int remaining = length;
        while (remaining > 0) {
            DigestBlock block = currentBlock == null ? newBlock() : currentBlock;
            int copied = block.fill(bytes, position, remaining);
            position += copied;
            remaining -= copied;
            if (block.isFull()) {
                submitBlock();
            }
        }
    }

    @Override
    public void endChunk(String signature) throws IOException {
        submitBlock();
        submit(new DigestThread.ChunkEnd(signature));
    }

    @Override
    public void complete() throws IOException {
        submitBlock();
        submit(new DigestThread.End());
        for (DigestThread thread : threads) {
            thread.awaitEnd();
        }
    }

    @Override
    public void close() {
        threads.forEach(DigestThread::stop);
        if (currentBlock != null) {
            currentBlock.release();
            currentBlock = null;
        }
    }

    private DigestBlock newBlock() throws IOException {
        try {
            freeBlocks.acquire();
        } catch (InterruptedException _) {
            throw interrupted();
        }
        DigestBlock block = new DigestBlock(pool.acquire(), threads.size(), bytes -> {
            pool.release(bytes);
            freeBlocks.release();
        });
        currentBlock = block;
        return block;
    }

    private void submitBlock() throws IOException {
        DigestBlock block = currentBlock;
        if (block != null) {
            currentBlock = null;
            submit(block);
        }
    }

    private void submit(DigestThread.Event event) throws IOException {
        for (DigestThread thread : threads) {
            thread.put(event);
        }
    }

    static IOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("interrupted while computing the digests of a request body");
    }
}
