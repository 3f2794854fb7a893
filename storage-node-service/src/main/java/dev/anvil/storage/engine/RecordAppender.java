package dev.anvil.storage.engine;

import dev.anvil.storage.engine.disk.DiskFullException;
import dev.anvil.storage.engine.disk.DriveDirectory;
import dev.anvil.storage.engine.segment.RecordHeader;
import dev.anvil.storage.engine.segment.RecordLocation;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Appends records to the log and translates I/O errors into failures of the drive. Requires the drive's lock. */
final class RecordAppender {
    private final SegmentLog log;
    private final ShardIndex index;
    private final GroupCommit commits;
    private final DriveHealth health;
    private final DriveDirectory directory;
    private final long reserveBytes;

    RecordAppender(
            SegmentLog log,
            ShardIndex index,
            GroupCommit commits,
            DriveHealth health,
            DriveDirectory directory,
            long reserveBytes) {
        this.log = log;
        this.index = index;
        this.commits = commits;
        this.health = health;
        this.directory = directory;
        this.reserveBytes = reserveBytes;
    }

    /** Appends a record of a new shard. Leaves the reserve free. */
    long append(RecordHeader header, ByteBuffer... payload) {
        health.requireWritable();
        try {
            if (!directory.space().spend(header.recordSize(), directory, reserveBytes)) {
                throw new StorageFailure.DriveFull("drive " + health.drive() + " has no free space above its reserve");
            }
        } catch (IOException e) {
            throw health.fail("determining the free space", e);
        }
        return appendFromReserve(header, payload);
    }

    /** Appends a record of a deletion or a compaction. These free space later, so they may use the reserve. */
    long appendFromReserve(RecordHeader header, ByteBuffer... payload) {
        health.requireWritable();
        if (index.isFull()) {
            throw new StorageFailure.DriveFull("drive " + health.drive() + " has no free space for its index");
        }
        try {
            RecordLocation location = log.append(header, payload);
            commits.appended(location.size());
            return location.pack();
        } catch (DiskFullException e) {
            throw new StorageFailure.DriveFull("drive " + health.drive() + " is full: " + e.getMessage());
        } catch (IOException | RuntimeException e) {
            // The end of the log is unknown.
            throw health.fail("append", e);
        }
    }
}
