package dev.anvil.storage.engine.disk;

import com.sun.nio.file.ExtendedOpenOption;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Writes whole blocks of a file directly to the drive (O_DIRECT). Data that is written once and read much later, or
 * never, would otherwise evict frequently read data from the page cache, and page cache writes cost more CPU time than
 * copying the bytes to an aligned buffer.
 */
final class DirectWriter implements AutoCloseable {
    private static final long SECTOR_BYTES = 4096;

    private final FileChannel channel;
    private final StagingBuffers staging;
    private final int blockBytes;

    private DirectWriter(FileChannel channel, StagingBuffers staging, int blockBytes) {
        this.channel = channel;
        this.staging = staging;
        this.blockBytes = blockBytes;
    }

    /** Returns null if the file system does not support direct writes. */
    static @Nullable DirectWriter open(Path file, StagingBuffers staging) throws IOException {
        int blockBytes = blockBytes(file);
        if (StagingBuffers.BYTES % blockBytes != 0) {
            return null;
        }
        try {
            FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE, ExtendedOpenOption.DIRECT);
            return new DirectWriter(channel, staging, blockBytes);
        } catch (IOException | UnsupportedOperationException _) {
            // The file could be opened for writing before, so the file system rejects only direct access.
            return null;
        }
    }

    /** The sectors of a drive may be larger than the blocks of the file system. */
    static int blockBytes(Path file) throws IOException {
        return (int) Math.max(SECTOR_BYTES, Files.getFileStore(file).getBlockSize());
    }

    int blockBytes() {
        return blockBytes;
    }

    /** Writes {@code length} bytes from the buffers. Position and length must be multiples of the block size. */
    void write(long position, long length, BufferSequence from) throws IOException {
        long at = position;
        long end = position + length;
        ByteBuffer blocks = staging.take(blockBytes);
        try {
            while (at < end) {
                blocks.clear().limit((int) Math.min(blocks.capacity(), end - at));
                from.drainTo(blocks);
                write(at, blocks.flip());
                at += blocks.limit();
            }
        } finally {
            staging.release(blocks);
        }
    }

    /** Writes whole blocks from a buffer that is aligned correctly. */
    void write(long position, ByteBuffer blocks) throws IOException {
        long at = position;
        while (blocks.hasRemaining()) {
            at += channel.write(blocks, at);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
