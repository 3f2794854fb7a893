package dev.anvil.storage.engine.disk;

import com.sun.nio.file.ExtendedOpenOption;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/** Reads whole blocks of a file directly from the drive, bypassing the page cache. */
final class DirectReader implements ReadableFile {
    private final FileChannel channel;
    private final StagingBuffers staging;
    private final int blockBytes;

    private DirectReader(FileChannel channel, StagingBuffers staging, int blockBytes) {
        this.channel = channel;
        this.staging = staging;
        this.blockBytes = blockBytes;
    }

    /** Returns null if the file system does not support direct reads. */
    static @Nullable DirectReader open(Path file, StagingBuffers staging) throws IOException {
        int blockBytes = DirectWriter.blockBytes(file);
        if (StagingBuffers.BYTES % blockBytes != 0) {
            return null;
        }
        try {
            FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, ExtendedOpenOption.DIRECT);
            return new DirectReader(channel, staging, blockBytes);
        } catch (IOException | UnsupportedOperationException _) {
            // The file could be opened before, so the file system rejects only direct access.
            return null;
        }
    }

    @Override
    public void read(long position, ByteBuffer buffer) throws IOException {
        long at = position;
        ByteBuffer blocks = staging.take(blockBytes);
        try {
            while (buffer.hasRemaining()) {
                int offsetInBlock = (int) (at % blockBytes);
                // A bad sector behind the wanted bytes must not fail this read.
                int length = Math.ceilDiv(offsetInBlock + buffer.remaining(), blockBytes) * blockBytes;
                blocks.clear().limit(Math.min(blocks.capacity(), length));
                int count = channel.read(blocks, at - offsetInBlock) - offsetInBlock;
                if (count <= 0) {
                    return;
                }
                int wanted = Math.min(count, buffer.remaining());
                buffer.put(blocks.slice(offsetInBlock, wanted));
                at += wanted;
            }
        } finally {
            staging.release(blocks);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
