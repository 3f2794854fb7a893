package dev.anvil.storage.engine.disk;

import dev.anvil.model.EphemeralMode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A file that is accessed through a {@link FileChannel}. Interrupting a thread during I/O would close the channel for
 * all threads, so threads that do I/O must not be interrupted.
 */
final class ChannelFile implements DriveFile {
    private static final String NO_SPACE = "No space left on device";
    private static final String OVER_QUOTA = "Disk quota exceeded";

    /** Smaller writes are likely to be read soon and gain little from bypassing the page cache. */
    private static final long MIN_DIRECT_BYTES = 128 << 10;

    /** The page size of the kernel on nearly every machine. */
    private static final int PAGE = 4096;

    private final FileChannel channel;
    /** Up to this position the file is preallocated and contains no valid data. */
    private final long preallocatedUpTo;

    private @Nullable DirectWriter direct;

    /**
     * The end of the data that was written through the page cache. Direct writes must not overlap pages that are not
     * written back yet.
     */
    private long cachedUpTo;

    private final StickyFailureFsync syncs = new StickyFailureFsync();

    private ChannelFile(FileChannel channel, @Nullable DirectWriter direct, long preallocatedUpTo, long cachedUpTo) {
        this.channel = channel;
        this.direct = direct;
        this.preallocatedUpTo = preallocatedUpTo;
        this.cachedUpTo = cachedUpTo;
    }

    /**
     * Opens a file to overwrite it from the start, regardless of its content.
     *
     * @param direct the channel for large writes, or null if they use the page cache as well
     */
    static ChannelFile forOverwriting(FileChannel channel, @Nullable DirectWriter direct) throws IOException {
        return new ChannelFile(channel, direct, channel.size(), 0);
    }

    /** Opens a file whose content is complete. */
    static ChannelFile complete(FileChannel channel) throws IOException {
        return new ChannelFile(channel, null, 0, channel.size());
    }

    @Override
    public long size() throws IOException {
        return channel.size();
    }

    @Override
    public void write(long position, ByteBuffer... buffers) throws IOException {
        BufferSequence bytes = new BufferSequence(buffers);
        long end = position + bytes.remaining();
        try {
            long done = direct == null ? position : writeWholeBlocks(direct, position, end, bytes);
            writeCached(done, end, bytes.rest());
        } catch (IOException e) {
            throw translate(e);
        }
    }

    @Override
    public void prepare(long position, ByteBuffer zeros) throws IOException {
        try {
            writeCached(position, position + zeros.remaining(), zeros);
        } catch (IOException e) {
            throw translate(e);
        }
    }

    /**
     * Writes everything up to the last whole block directly, if that is worthwhile. Returns the end of the written
     * data.
     */
    private long writeWholeBlocks(DirectWriter direct, long position, long end, BufferSequence bytes)
            throws IOException {
        int blockBytes = direct.blockBytes();
        long from = roundUp(Math.max(position, cachedUpTo), blockBytes);
        long upTo = end - end % blockBytes;
        if (upTo - from < MIN_DIRECT_BYTES) {
            return position;
        }
        writeCached(position, from, bytes.take((int) (from - position)));
        direct.write(from, upTo - from, bytes);
        return upTo;
    }

    private void writeCached(long position, long end, ByteBuffer... buffers) throws IOException {
        long pageEnd = Math.min(roundUp(end, PAGE), preallocatedUpTo);
        if (end > cachedUpTo && end < pageEnd) {
            // Fills the last page completely. Otherwise the kernel would first read it from the drive, although it is
            // overwritten next.
            ByteBuffer[] padded = Arrays.copyOf(buffers, buffers.length + 1);
            padded[buffers.length] = ByteBuffer.allocate((int) (pageEnd - end));
            writeFully(position, pageEnd, padded);
        } else {
            writeFully(position, end, buffers);
        }
    }

    private void writeFully(long position, long end, ByteBuffer... buffers) throws IOException {
        // Gathering writes use the channel's own position. This is safe because there is only one writer, and reads do
        // not move it.
        channel.position(position);
        long at = position;
        while (at < end) {
            at += channel.write(buffers);
        }
        cachedUpTo = Math.max(cachedUpTo, end);
    }

    private static long roundUp(long position, int blockBytes) {
        return (position + blockBytes - 1) / blockBytes * blockBytes;
    }

    @Override
    public void read(long position, ByteBuffer buffer) throws IOException {
        long from = position;
        while (buffer.hasRemaining()) {
            int count = channel.read(buffer, from);
            if (count < 0) {
                return;
            }
            from += count;
        }
    }

    @Override
    public void truncate(long size) throws IOException {
        // The file is complete and becomes one of many, so it keeps only one file descriptor.
        closeDirect();
        channel.truncate(size);
    }

    @Override
    public void sync() throws IOException {
        if (!EphemeralMode.isEnabled()) {
            syncs.run(() -> channel.force(false));
        }
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            closeDirect();
        }
    }

    private void closeDirect() throws IOException {
        DirectWriter open = direct;
        direct = null;
        if (open != null) {
            open.close();
        }
    }

    /** The JDK reports a full disk only by the message of the operating system, which SystemMessages fixes. */
    static IOException translate(IOException e) {
        String message = e.getMessage();
        if (message != null && (message.contains(NO_SPACE) || message.contains(OVER_QUOTA))) {
            return new DiskFullException(message);
        }
        return e;
    }
}
