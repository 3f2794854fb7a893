package dev.anvil.storage.engine.segment;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.regex.Pattern;

/** What a drive keeps in memory about a file of records. Only updates of the index change its counters. */
public final class Segment {
    /** Numbers are never used again. With segments of 64 MiB, they last until 127 PB have been written to a drive. */
    public static final int MAX_NUMBER = 1_900_000_000;

    private static final String PREFIX = "segment-";
    private static final String SUFFIX = ".log";

    private static final Pattern DIGITS = Pattern.compile("\\d{8}|[1-9]\\d{8}|1\\d{9}");

    /** The bits are stored in the index. */
    public enum Flag {
        /** Data was lost. The segment takes no more records, and its file is not reused. */
        DAMAGED(1),
        /** The segment is compacted however little of it is dead. */
        COMPACT_SOON(2),
        /** A start has found bytes in the segment that may be damaged records. It is neither compacted nor dropped. */
        HELD(4),
        /** No record of the file could be read, so its salt is unknown. It is also held. */
        UNRECOGNIZED(8),
        /** The segment is dead, and the rows of its shards may no longer mention it. */
        DROPPING(16),
        /**
         * Compaction has copied everything that is readable, and tries again only after a restart. The segment is
         * dropped once the shards with unreadable records are deleted.
         */
        EXHAUSTED(32),

        /** The units of shards alternate. Compaction sorts them when it has no space to free. */
        FRAGMENTED(64);

        private final int bit;

        Flag(int bit) {
            this.bit = bit;
        }
    }

    private final int number;
    private final long salt;
    private volatile long end = RecordHeader.SIZE;
    private volatile long indexedEnd;
    private volatile long liveBytes;
    private volatile long recoveredSeconds;
    private int flags;
    private double rank;

    public Segment(int number, long salt) {
        this.number = number;
        this.salt = salt;
    }

    /** Reads a row of the index. */
    public static Segment decode(int number, byte[] stored) {
        ByteBuffer row = ByteBuffer.wrap(stored);
        Segment segment = new Segment(number, row.getLong());
        segment.indexedEnd = row.getLong();
        segment.end = segment.indexedEnd;
        segment.liveBytes = row.getLong();
        segment.flags = row.get();
        segment.recoveredSeconds = row.hasRemaining() ? row.getLong() : 0;
        return segment;
    }

    public synchronized byte[] encode() {
        ByteBuffer row = ByteBuffer.allocate((recoveredSeconds != 0 ? 4 : 3) * Long.BYTES + 1)
                .putLong(salt)
                .putLong(indexedEnd)
                .putLong(liveBytes)
                .put((byte) (flags & ~Flag.EXHAUSTED.bit));
        return (recoveredSeconds != 0 ? row.putLong(recoveredSeconds) : row).array();
    }

    public static String nameOf(int number) {
        String digits = Integer.toString(number);
        return PREFIX + "0".repeat(Math.max(0, 8 - digits.length())) + digits + SUFFIX;
    }

    /** Returns the number in a segment's file name, or -1 if the file is not a segment. */
    public static int numberOf(String name) {
        if (!name.startsWith(PREFIX) || !name.endsWith(SUFFIX)) {
            return -1;
        }
        String digits = name.substring(PREFIX.length(), name.length() - SUFFIX.length());
        return DIGITS.matcher(digits).matches() ? Integer.parseInt(digits) : -1;
    }

    public int number() {
        return number;
    }

    /** Identifies the segment in a location, in fewer bits than its number. No two files have the same key. */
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

    /** Returns the position of the next record. */
    public long end() {
        return end;
    }

    public void endAt(long newEnd) {
        end = newEnd;
    }

    /** Returns the position of the first record that the index does not contain yet. */
    public long indexedEnd() {
        return indexedEnd;
    }

    public void indexedUpTo(long position) {
        indexedEnd = position;
    }

    public boolean isIndexed() {
        return indexedEnd == end;
    }

    /** Returns the size of the indexed records that are still needed, including those of deletions. */
    public long liveBytes() {
        return liveBytes;
    }

    public void setLiveBytes(long bytes) {
        liveBytes = bytes;
    }

    public synchronized boolean is(Flag flag) {
        return (flags & flag.bit) != 0;
    }

    public synchronized void set(Flag flag, boolean value) {
        flags = value ? flags | flag.bit : flags & ~flag.bit;
    }

    /** Returns when a start had to scan this segment, or the epoch if none had. */
    public Instant recoveredAt() {
        return Instant.ofEpochSecond(recoveredSeconds);
    }

    public synchronized void setRecoveredAt(Instant time) {
        recoveredSeconds = time.getEpochSecond();
    }

    /** Returns whether none of the indexed records is needed any more. */
    public boolean isDead() {
        return liveBytes == 0 && !is(Flag.HELD);
    }

    /** Returns the share of bytes that compaction would not copy. */
    public double deadRatio() {
        return 1.0 - (double) liveBytes / Math.max(1, indexedEnd - RecordHeader.SIZE);
    }

    /** Returns the value by which the table of segments has sorted this one. */
    public double rank() {
        return rank;
    }

    public void setRank(double rank) {
        this.rank = rank;
    }
}
