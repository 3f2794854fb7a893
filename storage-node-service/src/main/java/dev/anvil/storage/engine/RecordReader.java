package dev.anvil.storage.engine;

import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.SegmentFiles.SharedFile;
import dev.anvil.storage.engine.StorageFailure.ShardCorrupt;
import dev.anvil.storage.engine.index.IndexException;
import dev.anvil.storage.engine.segment.ReadBufferAllocator;
import dev.anvil.storage.engine.segment.RecordHeader;
import dev.anvil.storage.engine.segment.RecordLocation;
import dev.anvil.storage.engine.segment.Segment;
import dev.anvil.storage.engine.segment.SegmentEntry;
import dev.anvil.storage.engine.segment.SegmentFooter;
import dev.anvil.storage.engine.segment.SegmentScan;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Reads records and verifies their checksums. If a record is corrupt or unreadable, its shard is quarantined, to be
 * reconstructed elsewhere. Needs no lock.
 */
final class RecordReader {
    private final SegmentFiles files;
    private final ShardIndex index;
    private final DriveHealth health;
    private final ReadErrorClassifier readErrors;
    private final Quarantine quarantine;
    private final LongAdder corruptions = new LongAdder();

    RecordReader(
            SegmentFiles files,
            ShardIndex index,
            DriveHealth health,
            ReadErrorClassifier readErrors,
            Quarantine quarantine) {
        this.files = files;
        this.index = index;
        this.health = health;
        this.readErrors = readErrors;
        this.quarantine = quarantine;
    }

    record StoredRecord(RecordHeader header, ByteBuffer payload) {}

    /** @throws ShardCorrupt if the record is corrupt or unreadable, which is no damage if it has died meanwhile */
    StoredRecord read(Segment segment, ShardRecord wanted, ReadBufferAllocator buffers) {
        long offset = RecordLocation.unpack(wanted.location()).offset();
        ByteBuffer record = buffers.take(wanted.size());
        try (SharedFile shared = open(segment)) {
            if (shared == null) {
                throw corrupt(segment, wanted, "the file cannot be opened");
            }
            shared.file().read(offset, record);
        } catch (IOException e) {
            throw unreadable(segment, wanted, e);
        }
        return verify(segment, wanted, record);
    }

    /** Reads from the disk itself. If the file cannot be opened for that, the ordinary read finds out why. */
    StoredRecord readUncached(Segment segment, ShardRecord wanted, UncachedBlocks blocks, ReadBufferAllocator buffers) {
        ByteBuffer record = buffers.take(wanted.size());
        try {
            if (blocks.tryRead(RecordLocation.unpack(wanted.location()).offset(), record)) {
                return verify(segment, wanted, record);
            }
        } catch (IOException e) {
            throw unreadable(segment, wanted, e);
        }
        if (blocks.isFileMissing()) {
            rescue(segment);
        }
        return read(segment, wanted, buffers);
    }

    /** A deleted file remains readable while it is open, so compaction can still copy its records to another one. */
    private void rescue(Segment segment) {
        index.update(update -> {
            boolean known = segment.is(Segment.Flag.DAMAGED) && segment.is(Segment.Flag.COMPACT_SOON);
            if (!known && !segment.is(Segment.Flag.DROPPING)) {
                corruptions.increment();
                update.set(segment, Segment.Flag.DAMAGED, true);
                update.set(segment, Segment.Flag.COMPACT_SOON, true);
            }
        });
    }

    /** Returns the failure for a unit that an incomplete shard lacks. */
    ShardCorrupt lost(ShardId shard, int stripe) {
        quarantine.add(shard);
        return new ShardCorrupt(health.drive(), shard, stripe);
    }

    private ShardCorrupt unreadable(Segment segment, ShardRecord wanted, IOException cause) {
        readErrors.add(segment.name(), RecordLocation.unpack(wanted.location()).offset(), cause);
        return corrupt(segment, wanted, "read failed: " + cause.getMessage());
    }

    private StoredRecord verify(Segment segment, ShardRecord wanted, ByteBuffer record) {
        long offset = RecordLocation.unpack(wanted.location()).offset();
        if (record.hasRemaining()) {
            throw corrupt(segment, wanted, "the file ends inside the record");
        }
        RecordHeader header = RecordHeader.decode(record.flip(), segment.salt(), offset);
        if (header == null || header.recordSize() != wanted.size()) {
            throw corrupt(segment, wanted, "the record's header does not match its checksum");
        }
        if (!ShardRecord.of(segment, SegmentEntry.of(header, offset)).equals(wanted)) {
            throw corrupt(segment, wanted, "the record belongs to another shard or unit");
        }
        ByteBuffer payload = record.slice(RecordHeader.SIZE, header.length());
        if (!header.matches(payload)) {
            throw corrupt(segment, wanted, "the unit does not match its checksum");
        }
        return new StoredRecord(header, payload);
    }

    private ShardCorrupt corrupt(Segment segment, ShardRecord record, String what) {
        if (index.isLive(record)) {
            corruptions.increment();
            segment.set(Segment.Flag.DAMAGED, true);
            quarantine.add(record.shard());
        }
        long offset = RecordLocation.unpack(record.location()).offset();
        return new ShardCorrupt(health.drive(), record.shard(), segment.name(), offset, what);
    }

    /** Lists the readable records of a full segment, from its footer or else by scanning it. */
    List<SegmentEntry> entriesOf(Segment segment) {
        List<SegmentEntry> entries = readEntries(segment);
        if (!entries.isEmpty() && entries.getLast().end() > segment.end()) {
            // A truncated file has been replaced by a complete copy.
            throw index.fail(new IndexException(segment.name() + " has records that are not in the index"));
        }
        return entries;
    }

    private List<SegmentEntry> readEntries(Segment segment) {
        try (SharedFile shared = open(segment)) {
            if (shared == null) {
                return List.of();
            }
            long size = shared.file().size();
            BadBlockTolerantFile bytes = new BadBlockTolerantFile(shared.file(), segment.name(), readErrors);
            List<SegmentEntry> listed = SegmentFooter.readFrom(bytes, size, segment.salt());
            return listed != null
                    ? listed
                    : SegmentScan.of(bytes, size, segment.salt()).entries();
        } catch (IOException e) {
            throw health.fail("listing the records of " + segment.name(), e);
        }
    }

    /** Returns null if the segment was dropped, or if its file is damaged while the rest of the drive works. */
    private @Nullable SharedFile open(Segment segment) {
        try {
            return files.open(segment);
        } catch (IOException e) {
            if (e instanceof NoSuchFileException && segment.is(Segment.Flag.DROPPING)) {
                return null;
            }
            if (!ReadErrorClassifier.mayBeDamage(e)) {
                throw health.fail("opening " + segment.name(), e);
            }
            readErrors.add(segment.name(), 0, e);
            return null;
        }
    }

    /** Returns the number of corrupt records since the drive was opened. */
    long corruptions() {
        return corruptions.sum();
    }
}
