package dev.anvil.storage.engine;

import dev.anvil.model.ShardId;
import dev.anvil.model.Urgency;
import dev.anvil.storage.engine.StorageFailure.ShardCorrupt;
import dev.anvil.storage.engine.StorageFailure.ShardNotFound;
import dev.anvil.storage.engine.StorageFailure.ShardRefused;
import dev.anvil.storage.engine.disk.DriveDirectory;
import dev.anvil.storage.engine.index.IndexException;
import dev.anvil.storage.engine.segment.ReadBufferAllocator;
import dev.anvil.storage.engine.segment.RecordLocation;
import dev.anvil.storage.engine.segment.Segment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/** Reads the units of stored shards, including the intact units of incomplete ones. Needs no lock. */
final class ShardReader {
    /** How often compaction may move a record between its look-up and the read. */
    private static final int MAX_MOVES = 16;

    private final SegmentTable segments;
    private final ShardIndex index;
    private final RecordReader records;
    private final ReadAhead readAhead;
    private final DriveDirectory directory;
    private final Quarantine quarantine;

    ShardReader(
            SegmentTable segments,
            ShardIndex index,
            RecordReader records,
            ReadAhead readAhead,
            DriveDirectory directory,
            Quarantine quarantine) {
        this.segments = segments;
        this.index = index;
        this.records = records;
        this.readAhead = readAhead;
        this.directory = directory;
        this.quarantine = quarantine;
    }

    int units(ShardId shard) {
        return unitsOf(stored(shard));
    }

    /** A shard that has lost its seal may have lost any number of units with it. */
    private static int unitsOf(IndexedShard shard) {
        return shard.hasSeal() ? shard.units() : Integer.MAX_VALUE;
    }

    /** The page cache would tell a repair that a shard is intact which the scrub has found damaged. */
    UnitData read(ShardId shard, int stripe, int end, Urgency urgency, ReadBufferAllocator buffers) {
        return read(shard, stripe, (where, segment, unit) -> {
            if (urgency != Urgency.CLIENT && quarantine.contains(shard)) {
                return readFromDisk(segment, unit, buffers);
            }
            if (stripe == 0 && urgency != Urgency.CLIENT) {
                readAhead.beforeScan(unit);
            }
            readAhead.beforeRead(where, stripe, end);
            return records.read(segment, unit, buffers);
        });
    }

    UnitData readUncached(ShardId shard, int stripe, ReadBufferAllocator buffers) {
        return read(shard, stripe, (_, segment, unit) -> readFromDisk(segment, unit, buffers));
    }

    private interface UnitSource {
        RecordReader.StoredRecord read(IndexedShard shard, Segment segment, ShardRecord unit);
    }

    private UnitData read(ShardId shard, int stripe, UnitSource source) {
        for (int moves = 0; moves <= MAX_MOVES; moves++) {
            IndexedShard where = stored(shard);
            if (stripe < 0 || stripe >= unitsOf(where)) {
                throw new ShardRefused(shard, "has " + where.units() + " units, but no unit " + stripe);
            }
            ShardRecord unit = new ShardRecord(shard, stripe, where.locationOf(stripe));
            if (unit.location() == 0 && where.isIncomplete()) {
                throw records.lost(shard, stripe);
            }
            Segment segment = segments.withKey(RecordLocation.segmentOf(unit.location()));
            if (segment != null) {
                try {
                    RecordReader.StoredRecord record = source.read(where, segment, unit);
                    return new UnitData(stripe, record.header().payloadCrc(), true, record.payload());
                } catch (ShardCorrupt e) {
                    if (index.isLive(unit)) {
                        throw e;
                    }
                }
            }
            // The record was moved or deleted, and then dropped or wiped. The index reflects that already.
        }
        throw index.fail(new IndexException("shard " + shard + " refers to a missing segment"));
    }

    /** These reads take turns, because each needs a buffer for direct I/O. */
    private synchronized RecordReader.StoredRecord readFromDisk(
            Segment segment, ShardRecord unit, ReadBufferAllocator buffers) {
        try (UncachedBlocks blocks = new UncachedBlocks(directory, segment.name(), ByteBuffer.allocate(0))) {
            return records.readUncached(segment, unit, blocks, buffers);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private IndexedShard stored(ShardId shard) {
        IndexedShard found = index.find(shard);
        if (!found.isStored()) {
            throw new ShardNotFound(shard);
        }
        return found;
    }
}
