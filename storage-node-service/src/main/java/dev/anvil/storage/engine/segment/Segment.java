package dev.anvil.storage.engine.segment;

import dev.anvil.storage.engine.disk.DriveFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A file of records. Its counters of live and dead records are guarded by the drive's lock.
 *
 * <p>Readers acquire the segment before they read and release it afterwards. A segment that is dropped in the meantime
 * is removed after the last of them has released it.
 */
public final class Segment {
    /** Numbers are never used again. With segments of 64 MiB, they last until 127 PB have been written to a drive. */
    public static final int MAX_NUMBER = 1_900_000_000;

    private static final String PREFIX = "segment-";
    private static final String SUFFIX = ".log";

    private final int number;
    private final long salt;
    private final DriveFile file;
    private final AtomicInteger users = new AtomicInteger(1);
    private volatile long end;

    private long liveBytes;
    private int deletions;
    private int pendingDeletions;
    private boolean stale;
    private boolean exhausted;
    private boolean held;
    private volatile boolean damaged;

    /**
     * Segments with records of shards whose deletion is recorded in this segment; see the fifth rule of the package.
     */
    private final Set<Integer> segmentsWithDeletedShards = new HashSet<>();

    public Segment(int number, long salt, DriveFile file, long end) {
        this.number = number;
        this.salt = salt;
        this.file = file;
        this.end = end;
    }

    public static String nameOf(int number) {
        return PREFIX + String.format("%08d", number) + SUFFIX;
    }

    /** Returns the number in a segment's file name, or -1 if the file is not a segment. */
    public static int numberOf(String name) {
        if (!name.startsWith(PREFIX) || !name.endsWith(SUFFIX)) {
            return -1;
        }
        String digits = name.substring(PREFIX.length(), name.length() - SUFFIX.length());
        return digits.matches("\\d{8}|[1-9]\\d{8}|1\\d{9}") ? Integer.parseInt(digits) : -1;
    }

    public int number() {
        return number;
    }

    /** Identifies the segment in memory, in fewer bits than its number. No two files of a drive have the same key. */
    public int key() {
        return keyOf(number);
    }

    public static int keyOf(int number) {
        return (number - 1) % RecordLocation.MAX_SEGMENT + 1;
    }

    public String name() {
        return nameOf(number);
    }

    public long salt() {
        return salt;
    }

    public DriveFile file() {
        return file;
    }

    /** Returns the position of the next record. */
    public long end() {
        return end;
    }

    public void endAt(long newEnd) {
        end = newEnd;
    }

    public boolean acquire() {
        return users.getAndUpdate(n -> n == 0 ? 0 : n + 1) > 0;
    }

    /** Closes the file unless it is being read. In that case returns false, and the last reader closes it. */
    public boolean closeUnlessRead() throws IOException {
        if (users.compareAndSet(1, 0)) {
            file.close();
            return true;
        }
        release();
        return false;
    }

    public void release() throws IOException {
        if (users.decrementAndGet() == 0) {
            file.close();
        }
    }

    public long liveBytes() {
        return liveBytes;
    }

    public void addLive(long bytes) {
        liveBytes += bytes;
        assert liveBytes >= 0 : "segment " + number + " has " + liveBytes + " live bytes";
    }

    public void addPendingDeletions(int count) {
        pendingDeletions += count;
    }

    public void addDeletion() {
        deletions++;
    }

    public Set<Integer> segmentsWithDeletedShards() {
        return segmentsWithDeletedShards;
    }

    public void addSegmentWithDeletedShards(int segment) {
        if (segment != number) {
            segmentsWithDeletedShards.add(segment);
        }
    }

    /** Returns whether nothing in this segment is needed any more. */
    public boolean isDead() {
        return !held && liveBytes == 0 && pendingDeletions == 0 && segmentsWithDeletedShards.isEmpty();
    }

    /**
     * Returns whether the segment may have records of a shard that is not in the index only because the disk could not
     * read all of it at the start. Such a segment is neither compacted nor dropped.
     */
    public boolean isHeld() {
        return held;
    }

    public void setHeld(boolean held) {
        this.held = held;
    }

    /**
     * Returns whether the segment contains older copies of records, because a compaction was interrupted and must be
     * repeated.
     */
    public boolean isStale() {
        return stale;
    }

    public void markStale() {
        stale = true;
    }

    /** Returns whether data was lost. Such a segment takes no more records, and its file is not reused. */
    public boolean isDamaged() {
        return damaged;
    }

    public void markDamaged() {
        damaged = true;
    }

    /**
     * Returns whether compaction has copied everything that is readable. The segment is removed once the shards with
     * unreadable records are deleted.
     */
    public boolean isExhausted() {
        return exhausted;
    }

    public void markExhausted() {
        exhausted = true;
    }

    public int deletions() {
        return deletions;
    }

    public boolean hasPendingDeletions() {
        return pendingDeletions > 0;
    }

    /** Returns the share of bytes that compaction would not copy. */
    public double deadRatio() {
        long needed =
                segmentsWithDeletedShards.isEmpty() ? liveBytes : liveBytes + (long) deletions * RecordHeader.SIZE;
        return 1.0 - (double) needed / Math.max(1, end - RecordHeader.SIZE);
    }

    /** Returns the whole record including its header, or null if the file ends before it. */
    @Nullable
    public ByteBuffer read(long offset, int size, ReadBufferAllocator buffers) throws IOException {
        ByteBuffer record = buffers.take(size);
        file.read(offset, record);
        return record.hasRemaining() ? null : record.flip();
    }
}
