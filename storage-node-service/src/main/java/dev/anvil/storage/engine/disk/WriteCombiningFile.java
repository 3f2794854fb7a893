package dev.anvil.storage.engine.disk;

import dev.anvil.model.FailureMessage;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A preallocated file that is overwritten from the start. Writes are combined in memory and sent to the drive in whole
 * blocks, bypassing the page cache: in the background when a buffer is full, and synchronously on sync. Beyond the
 * preallocated length the file grows as usual, so that a full drive is reported to the writer and not to threads that
 * wait for a sync.
 *
 * <p>The last block is usually not full. It is written as it is, and again together with the following data. The part
 * that was acknowledged is identical in both writes, so a power failure between them does no harm.
 *
 * <p>Writes must follow each other without gaps. A byte is first in {@link #currentBuffer}, then submitted to the drive
 * ({@link #submittedUpTo}), and then known to be in the file ({@link #writtenUpTo}). A read beyond that last position
 * flushes first. After a failed write, no flush or sync succeeds any more.
 *
 * <p>Syncs and reads may run beside the writer. The monitor of this object guards the buffer, and is not held while
 * data is written to the drive, so the writer can fill the buffer during a sync. {@link #writeLock} orders the writes
 * to the drive, and is taken before the monitor.
 */
final class WriteCombiningFile implements DriveFile {
    private final ChannelFile file;
    private final DirectWriter direct;
    private final StagingBuffers staging;
    private final long preallocatedUpTo;

    /**
     * Held from taking a buffer until its last block is written. Otherwise an older version of a block could overwrite
     * a newer one.
     */
    private final Object writeLock = new Object();

    private final AsyncWrites asyncWrites;

    private ByteBuffer currentBuffer;

    /** The position in the file where the current buffer starts. */
    private long start;

    /** All data before this position is in the file or being written. Guarded by {@link #writeLock}. */
    private long submittedUpTo;

    /** All data before this position is in the file. */
    private volatile long writtenUpTo;

    /** The reason why accepted bytes were not written. After that, no sync may succeed. */
    private volatile @Nullable IOException writeFailure;

    private boolean released;

    /** @param file closes the direct channel too when it is complete */
    WriteCombiningFile(ChannelFile file, DirectWriter direct, StagingBuffers staging) throws IOException {
        this.file = file;
        this.direct = direct;
        this.staging = staging;
        preallocatedUpTo = file.size();
        asyncWrites = new AsyncWrites(direct, staging);
        currentBuffer = staging.take(direct.blockBytes());
    }

    @Override
    public long size() throws IOException {
        return file.size();
    }

    @Override
    public void write(long position, ByteBuffer... buffers) throws IOException {
        BufferSequence bytes = new BufferSequence(buffers);
        if (position + bytes.remaining() > preallocatedUpTo) {
            flush();
            file.write(position, buffers);
            return;
        }
        requireNext(position);
        while (!fillBuffer(bytes)) {
            writeFullBuffer();
        }
    }

    /**
     * Within the preallocated length, writes the zeros in whole blocks past the page cache, like the data that will
     * replace them.
     */
    @Override
    public void prepare(long position, ByteBuffer zeros) throws IOException {
        long end = position + zeros.remaining();
        if (end > preallocatedUpTo) {
            flush();
            file.prepare(position, zeros);
            return;
        }
        // The first block may already contain data.
        int blockBytes = direct.blockBytes();
        long from = Math.ceilDiv(position, blockBytes) * blockBytes;
        long upTo = end - end % blockBytes;
        if (from < upTo) {
            direct.write(from, upTo - from, new BufferSequence(zeros));
        }
    }

    @Override
    public void read(long position, ByteBuffer buffer) throws IOException {
        if (position + buffer.remaining() > writtenUpTo) {
            flushForReader();
        }
        file.read(position, buffer);
    }

    @Override
    public void truncate(long size) throws IOException {
        flush();
        release();
        file.truncate(size);
    }

    @Override
    public void sync() throws IOException {
        flush();
        file.sync();
    }

    @Override
    public void close() throws IOException {
        try (file) {
            release();
        }
    }

    private synchronized void requireNext(long position) {
        if (released || position != start + currentBuffer.position()) {
            throw new IllegalStateException("a write at " + position + " that is not behind the last one");
        }
    }

    /** Adds bytes to the buffer while there is space. Returns whether all of them fitted. */
    private synchronized boolean fillBuffer(BufferSequence bytes) {
        bytes.drainTo(currentBuffer);
        return bytes.remaining() == 0;
    }

    /** A full buffer consists of whole blocks, which are not written again. */
    private void writeFullBuffer() throws IOException {
        synchronized (writeLock) {
            requireNoFailure();
            try {
                submitFullBuffer();
            } catch (IOException | RuntimeException | Error e) {
                throw recordFailure(e);
            }
        }
    }

    private void submitFullBuffer() throws IOException {
        long from;
        ByteBuffer full;
        synchronized (this) {
            if (currentBuffer.hasRemaining()) {
                return;
            }
            from = start;
            full = currentBuffer;
            start += full.position();
            submittedUpTo = start;
            currentBuffer = staging.take(direct.blockBytes());
        }
        asyncWrites.write(from, full.flip());
    }

    private void flushForReader() throws IOException {
        try {
            flush();
        } catch (IOException e) {
            throw new WriteLostException(e);
        }
    }

    /** Returns when all earlier writes are in the file. */
    private void flush() throws IOException {
        long end;
        CompletableFuture<Void> before;
        synchronized (writeLock) {
            requireNoFailure();
            end = end();
            if (end == writtenUpTo) {
                return;
            }
            before = asyncWrites.all();
            // The same bytes must not be written a second time. If the file has grown, a write through the page cache
            // may have added newer data to the last block, which this would overwrite.
            if (end > submittedUpTo) {
                writeLast();
            }
        }
        try {
            AsyncWrites.await(before);
        } catch (IOException | RuntimeException | Error e) {
            throw recordFailure(e);
        }
        synchronized (this) {
            writtenUpTo = Math.max(writtenUpTo, end);
        }
    }

    private void writeLast() throws IOException {
        try {
            long from;
            ByteBuffer last;
            synchronized (this) {
                from = start;
                submittedUpTo = start + currentBuffer.position();
                last = finishBuffer();
            }
            direct.write(from, last);
            staging.release(last);
        } catch (IOException | RuntimeException | Error e) {
            throw recordFailure(e);
        }
    }

    private synchronized long end() {
        return released ? writtenUpTo : start + currentBuffer.position();
    }

    private void requireNoFailure() throws IOException {
        if (writeFailure != null) {
            throw new IOException("earlier writes were lost", writeFailure);
        }
    }

    /**
     * Makes all later flushes and syncs fail, because bytes that {@link #write} had accepted are lost. This applies to
     * any failure, including a lack of memory or threads. The failure must not look like a full disk, since the writer
     * would then continue.
     */
    private IOException recordFailure(Throwable e) {
        IOException reason = e instanceof IOException failure ? failure : new IOException(FailureMessage.of(e), e);
        writeFailure = reason;
        return reason;
    }

    /** Completes the buffer to whole blocks. The next buffer starts with the block that is not full yet. */
    private ByteBuffer finishBuffer() {
        ByteBuffer last = currentBuffer;
        int end = last.position();
        int lastBlock = end - end % direct.blockBytes();
        currentBuffer = staging.take(direct.blockBytes()).put(last.slice(lastBlock, end - lastBlock));
        start += lastBlock;
        int padding = Math.floorMod(-end, direct.blockBytes());
        MemorySegment.ofBuffer(last).asSlice(0, padding).fill((byte) 0);
        return last.position(end + padding).flip();
    }

    private void release() {
        synchronized (writeLock) {
            // Failed writes were not acknowledged, but the channel must not be closed while writes are running.
            asyncWrites.all().handle((done, _) -> done).join();
            synchronized (this) {
                if (!released) {
                    released = true;
                    staging.release(currentBuffer);
                    // The reference to the buffer is dropped. This file stays open for reads, and would otherwise keep
                    // the direct memory after the pool has dropped it.
                    currentBuffer = ByteBuffer.allocate(0);
                }
            }
        }
    }
}
