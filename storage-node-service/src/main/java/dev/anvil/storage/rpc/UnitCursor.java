package dev.anvil.storage.rpc;

import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.model.Urgency;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.memory.DirectBufferPool;
import dev.anvil.storage.drive.LocalDrives;
import dev.anvil.storage.engine.Drive;
import dev.anvil.storage.v1.ReadShardRequest;

/** Reads the units that a request asks for, one after the other. */
final class UnitCursor {
    private final Drive drive;
    private final ShardId shard;
    private final Urgency urgency;
    private final DirectBufferPool buffers;
    private final int end;
    private int next;

    UnitCursor(LocalDrives drives, ReadShardRequest request, Urgency urgency, DirectBufferPool buffers) {
        DriveId id = IdProtoConverter.drive(request.getDriveId());
        this.drive = drives.find(id).orElseThrow(() -> StorageFailureMapping.unknownDrive(id));
        IdProtoConverter.stamp(request.getCatalogue()).ifPresent(drive::requireCatalogue);
        this.shard = IdProtoConverter.shard(request.getShardId());
        this.urgency = urgency;
        this.buffers = buffers;
        this.next = request.getFirstStripe();
        // Reading the only unit of a small shard checks that it exists, which saves a lookup.
        this.end = next + (next == 0 && request.getStripes() == 1 ? 1 : checkedCount(request, drive.units(shard)));
    }

    private int checkedCount(ReadShardRequest request, int units) {
        int count = request.getStripes() == 0 ? units - next : request.getStripes();
        if (next < 0 || count < 0 || next > units - count) {
            throw ServiceFailure.invalid("shard " + shard + " has " + units + " units; requested were " + count
                    + " from unit " + next + " on");
        }
        return count;
    }

    boolean hasNext() {
        return next < end;
    }

    /** The caller closes the buffer of the result. */
    OutgoingShardUnit next() {
        DirectBufferPool.PooledBuffer buffer = buffers.newBuffer();
        try (var _ = drive.budget().use(urgency)) {
            return new OutgoingShardUnit(drive.read(shard, next++, end, urgency, buffer::take), buffer);
        } catch (RuntimeException e) {
            buffer.close();
            throw e;
        }
    }
}
