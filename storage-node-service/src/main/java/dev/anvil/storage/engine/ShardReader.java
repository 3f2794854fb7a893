package dev.anvil.storage.engine;

import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.StorageFailure.ShardCorrupt;
import dev.anvil.storage.engine.StorageFailure.ShardNotFound;
import dev.anvil.storage.engine.StorageFailure.ShardRefused;
import dev.anvil.storage.engine.segment.ReadBufferAllocator;
import dev.anvil.storage.engine.segment.RecordHeader;
import dev.anvil.storage.engine.segment.RecordLocation;
import dev.anvil.storage.engine.segment.RecordType;
import dev.anvil.storage.engine.segment.Segment;
import java.io.IOException;

/** Reads the units of sealed shards. Needs no lock. */
final class ShardReader {
    /** How often compaction may move a record between its look-up and the read. */
    private static final int MAX_MOVES = 16;

    private final SegmentLog log;
    private final ShardIndex index;
    private final DriveHealth health;
    private final RecordReader records;

    ShardReader(SegmentLog log, ShardIndex index, DriveHealth health, RecordReader records) {
        this.log = log;
        this.index = index;
        this.health = health;
        this.records = records;
    }

    int units(ShardId shard) {
        return recordsOf(shard).units();
    }

    UnitData read(ShardId shard, int stripe, ReadBufferAllocator buffers) {
        for (int moves = 0; moves <= MAX_MOVES; moves++) {
            ShardRecordLocations where = recordsOf(shard);
            if (stripe < 0 || stripe >= where.units()) {
                throw new ShardRefused(shard, "has " + where.units() + " units, but no unit " + stripe);
            }
            RecordLocation location = where.unit(stripe);
            Segment segment = log.find(location.segment());
            if (segment != null && segment.acquire()) {
                try {
                    return readAndRelease(segment, location, shard, stripe, buffers);
                } catch (ShardCorrupt e) {
                    if (records.isCurrent(shard, location)) {
                        throw e;
                    }
                }
            }
            // The record was moved or deleted, and then dropped or wiped. The index reflects that already.
        }
        // A drive that was closed meanwhile has no segments.
        health.requireWritable();
        throw new IllegalStateException("shard " + shard + " refers to a missing segment");
    }

    private ShardRecordLocations recordsOf(ShardId shard) {
        return index.find(shard).orElseThrow(() -> new ShardNotFound(shard));
    }

    private UnitData readAndRelease(
            Segment segment, RecordLocation location, ShardId shard, int stripe, ReadBufferAllocator buffers) {
        try {
            try {
                return unit(segment, location, shard, stripe, buffers);
            } finally {
                segment.release();
            }
        } catch (IOException e) {
            throw health.fail("closing " + segment.name(), e);
        }
    }

    private UnitData unit(
            Segment segment, RecordLocation location, ShardId shard, int stripe, ReadBufferAllocator buffers) {
        RecordReader.StoredRecord record = records.read(segment, location, shard, buffers);
        RecordHeader header = record.header();
        boolean isUnit = header.type() == RecordType.UNIT || header.type() == RecordType.LAST_UNIT;
        if (!isUnit || header.number() != stripe || !header.shard().equals(shard)) {
            throw records.corrupt(segment, location, shard, "the record belongs to another shard or unit");
        }
        return new UnitData(stripe, header.payloadCrc(), true, record.payload());
    }
}
