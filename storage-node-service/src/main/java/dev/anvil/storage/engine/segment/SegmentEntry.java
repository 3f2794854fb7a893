package dev.anvil.storage.engine.segment;

import dev.anvil.model.ShardId;
import java.util.UUID;

/** A record of a segment without its payload, as listed in footers and found by scans. */
public record SegmentEntry(RecordType type, long idHigh, long idLow, int number, int length, long total, long offset) {
    public static SegmentEntry of(RecordHeader header, long offset) {
        return new SegmentEntry(
                header.type(),
                header.idHigh(),
                header.idLow(),
                header.number(),
                header.length(),
                header.total(),
                offset);
    }

    public ShardId shard() {
        return new ShardId(new UUID(idHigh, idLow));
    }

    public int recordSize() {
        return RecordHeader.recordSize(length);
    }

    /** Returns the position of the next record. */
    public long end() {
        return offset + recordSize();
    }

    public RecordLocation locationIn(Segment segment) {
        return new RecordLocation(segment.key(), offset, recordSize());
    }
}
