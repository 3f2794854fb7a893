package dev.anvil.storage.engine;

import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.StorageFailure.ShardCorrupt;
import dev.anvil.storage.engine.segment.ReadBufferAllocator;
import dev.anvil.storage.engine.segment.RecordHeader;
import dev.anvil.storage.engine.segment.RecordLocation;
import dev.anvil.storage.engine.segment.Segment;
import dev.anvil.storage.engine.segment.SegmentEntry;
import dev.anvil.storage.engine.segment.SegmentFooter;
import dev.anvil.storage.engine.segment.SegmentScan;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/**
 * Reads records and verifies their checksums. If a record is corrupt or unreadable, its shard is quarantined, to be
 * reconstructed elsewhere. Needs no lock.
 */
final class RecordReader {
    private final ShardIndex index;
    private final DriveHealth health;
    private final ReadErrorClassifier readErrors;
    private final Quarantine quarantine;
    private final LongAdder corruptions = new LongAdder();

    RecordReader(ShardIndex index, DriveHealth health, ReadErrorClassifier readErrors, Quarantine quarantine) {
        this.index = index;
        this.health = health;
        this.readErrors = readErrors;
        this.quarantine = quarantine;
    }

    record StoredRecord(RecordHeader header, ByteBuffer payload) {}

    /** @throws ShardCorrupt if the record is corrupt or unreadable */
    StoredRecord read(Segment segment, RecordLocation location, ShardId shard, ReadBufferAllocator buffers) {
        ByteBuffer record = bytes(segment, location, shard, buffers);
        RecordHeader header = RecordHeader.decode(record, segment.salt(), location.offset());
        if (header == null || header.recordSize() != location.size()) {
            throw corrupt(segment, location, shard, "the record's header does not match its checksum");
        }
        ByteBuffer payload = record.slice(RecordHeader.SIZE, header.length());
        if (!header.matches(payload)) {
            throw corrupt(segment, location, shard, "the unit does not match its checksum");
        }
        return new StoredRecord(header, payload);
    }

    ShardCorrupt corrupt(Segment segment, RecordLocation location, ShardId shard, String what) {
        if (isCurrent(shard, location)) {
            corruptions.increment();
            segment.markDamaged();
            quarantine.add(shard);
        }
        return new ShardCorrupt(health.drive(), shard, segment.name(), location.offset(), what);
    }

    /** Returns false if the record was moved or deleted. It may then have been wiped, which is no damage. */
    boolean isCurrent(ShardId shard, RecordLocation location) {
        return index.find(shard)
                .filter(records -> records.contains(location.pack()))
                .isPresent();
    }

    /** Lists the readable records of a full segment, from its footer or else by scanning it. */
    List<SegmentEntry> entriesOf(Segment segment) throws IOException {
        BadBlockTolerantFile bytes = new BadBlockTolerantFile(segment.file(), segment.name(), readErrors);
        List<SegmentEntry> listed = SegmentFooter.readFrom(bytes, segment.file().size(), segment.salt());
        return listed != null ? listed : SegmentScan.of(segment, bytes).entries();
    }

    /** Returns the number of corrupt records since the drive was opened. */
    long corruptions() {
        return corruptions.sum();
    }

    private ByteBuffer bytes(Segment segment, RecordLocation location, ShardId shard, ReadBufferAllocator buffers) {
        ByteBuffer record;
        try {
            record = segment.read(location.offset(), location.size(), buffers);
        } catch (IOException e) {
            readErrors.add(segment.name(), location.offset(), e);
            throw corrupt(segment, location, shard, "read failed: " + e.getMessage());
        }
        if (record == null) {
            throw corrupt(segment, location, shard, "the file ends inside the record");
        }
        return record;
    }
}
