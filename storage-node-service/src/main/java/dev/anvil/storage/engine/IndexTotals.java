package dev.anvil.storage.engine;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The sums over all rows of an index. Each change of the index works on a copy. */
final class IndexTotals {
    private static final int SIZE = Integer.BYTES + 6 * Long.BYTES;

    /** The highest number of a segment that the index has seen. It contains all records of the earlier ones. */
    int lastSegment;

    /** No shard in the index has an id whose upper half, which begins with the time, is higher. */
    long newestId;

    long shards;
    long payloadBytes;
    long deletionRecords;
    long segmentBytes;
    long liveRecordBytes;

    IndexTotals(byte @Nullable [] stored) {
        ByteBuffer row = ByteBuffer.wrap(stored == null ? new byte[SIZE] : stored);
        lastSegment = row.getInt();
        newestId = row.getLong();
        shards = row.getLong();
        payloadBytes = row.getLong();
        deletionRecords = row.getLong();
        segmentBytes = row.getLong();
        liveRecordBytes = row.getLong();
    }

    /** Adds a shard with the sign 1, and subtracts it with -1. */
    void count(IndexedShard shard, int sign) {
        newestId = Math.max(newestId, shard.id().value().getMostSignificantBits());
        if (shard.isStored()) {
            shards += sign;
            payloadBytes += sign * shard.length();
        } else if (shard.isDeleted()) {
            deletionRecords += sign;
        }
    }

    byte[] encode() {
        return ByteBuffer.allocate(SIZE)
                .putInt(lastSegment)
                .putLong(newestId)
                .putLong(shards)
                .putLong(payloadBytes)
                .putLong(deletionRecords)
                .putLong(segmentBytes)
                .putLong(liveRecordBytes)
                .array();
    }
}
